// `SUBSCRIBE` of Redis. A request gets only one answer, so the client hands itself to the server for the later messages.
import type { Simulation } from '../../../../simulation/runtime';
import { second } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix/process';
import { either, sleep } from '../../../../simulation/unix/process';
import type { Run } from '../../../../simulation/unix/run-command';
import type { Reply } from './reply';

/** The client whose `SUBSCRIBE` is on its way. */
export const subscribing = new WeakMap<Simulation, Subscriber>();

export class Subscriber {
  /** The process of the server that took it. */
  server?: Process;
  /** The process of a program. A kill leaves it no time to close its connection. */
  process?: Process;
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();
  readonly messages: Reply[] = [];
  /** Ends its wait for a message. A client that has ended has none. */
  wake: (() => void) | undefined;

  get count(): number {
    return this.channels.size + this.patterns.size;
  }

  /** The channels or patterns that a command changes. */
  namesFor(command: string): Set<string> {
    return command.startsWith('p') ? this.patterns : this.channels;
  }

  /** Shows messages as they come, until the server ends. */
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
