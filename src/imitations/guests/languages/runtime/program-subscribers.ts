import type { Process } from '../../../../simulation/unix/process';
import { Subscriber, subscribing } from '../../servers/redis/subscriber';

/** The connections on which a program waits for Redis messages. The program assigns each an ID. */
export class ProgramSubscribers {
  /** The callback that resumes the program when a message arrives. */
  onMessage: (() => void) | undefined;
  readonly #all = new Map<number, Subscriber>();

  constructor(private readonly process: Process) {}

  /** Sends a request on the connection with this ID. */
  send<Answer>(id: number, request: () => Answer): Answer {
    const { sim, outside } = this.process;
    const client = this.#all.get(id) ?? new Subscriber();
    this.#all.set(id, client);
    client.wake ??= () => sim.after(0, () => client.wake && client.messages.length > 0 && this.onMessage?.());
    client.process = this.process;
    if (!outside) subscribing.set(sim, client);
    try {
      return request();
    } finally {
      subscribing.delete(sim);
    }
  }

  /** Returns a connection's new messages, or false once its server has stopped. */
  messages(id: number): readonly unknown[] | false {
    const client = this.#all.get(id);
    if (client && (client.server?.alive || client.messages.length > 0)) return client.messages.splice(0);
    this.close(id);
    return false;
  }

  /** Cancels subscriptions, and returns the server's confirmations. */
  leave(id: number, command: string, names: readonly string[]): readonly unknown[] {
    const client = this.#all.get(id) ?? new Subscriber();
    return names.map((name) => {
      client.namesFor(command).delete(name);
      return [command, name, client.count];
    });
  }

  /** Closes the connection with this ID, or all connections. */
  close(id?: number): void {
    for (const [key, client] of this.#all) {
      if (id !== undefined && key !== id) continue;
      client.wake = undefined;
      this.#all.delete(key);
    }
  }
}
