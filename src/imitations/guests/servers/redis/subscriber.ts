// Implements Redis's `SUBSCRIBE`. A request gets only one response, so the client passes the server an object that
// receives later messages.
import type { Simulation } from '../../../../simulation/runtime';
import { second } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix/process';
import { either, sleep } from '../../../../simulation/unix/process';
import type { Run } from '../../../../simulation/unix/run-command';
import type { Reply } from './reply';

/** The client whose `SUBSCRIBE` request is in flight, for each simulation. */
export const subscribing = new WeakMap<Simulation, Subscriber>();

export class Subscriber {
  /** The process of the server that accepted the subscription. */
  server?: Process;
  /** The subscribing program's process, tracked because a killed process can't close its connection. */
  process?: Process;
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();
  readonly messages: Reply[] = [];
  /** Wakes the client while it waits for a message. Undefined once the client has exited. */
  wake: (() => void) | undefined;

  get count(): number {
    return this.channels.size + this.patterns.size;
  }

  /** Returns the set that a command changes: the channels or the patterns. */
  namesFor(command: string): Set<string> {
    return command.startsWith('p') ? this.patterns : this.channels;
  }

  /** Prints messages as they arrive, until the server exits. */
  *listen({ sim }: Process, show: (message: Reply) => void): Run<void> {
    while (this.server?.alive) {
      for (const message of this.messages.splice(0)) show(message);
      yield either(sleep(sim, second), (resume) => {
        let cancel: (() => void) | undefined;
        this.wake = () => (cancel ??= sleep(sim, 0)(resume));
        return () => {
          cancel?.();
          this.wake = undefined;
        };
      });
    }
  }
}
