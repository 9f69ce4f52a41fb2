import type { Process } from '../../../../simulation/unix';
import { globOf } from './data';
import type { Reply } from './reply';
import type { Subscriber } from './subscriber';
import { subscribing } from './subscriber';

/** The subscriptions on one Redis server. Each lasts as long as its client. */
export class RedisChannels {
  #clients: Subscriber[] = [];

  constructor(private readonly process: Process) {}

  /** Runs `PUBLISH`, `SUBSCRIBE` or `PSUBSCRIBE`. Returns undefined for forms that aren't simulated. */
  command(command: string, words: readonly string[]): Reply | undefined {
    this.#clients = this.#clients.filter(
      (one) => one.wake && one.process?.alive !== false && one.server === this.process,
    );
    const [first = '', ...rest] = words;
    if (command === 'publish' && rest.length === 1) {
      let count = 0;
      for (const { channels, patterns, messages, wake } of this.#clients) {
        const heads = [...patterns].filter((name) => globOf(name).test(first)).map((name) => ['pmessage', name]);
        if (channels.has(first)) heads.unshift(['message']);
        messages.push(...heads.map((head) => [...head, ...words]));
        if (heads.length > 0) wake?.();
        count += heads.length;
      }
      return count;
    }
    const client = subscribing.get(this.process.sim);
    // Keyspace events, whose channels start with `__`, aren't simulated.
    if (!client || !/^p?subscribe$/.test(command) || words.some((name) => /^__|\[/.test(name))) return undefined;
    client.server = this.process;
    if (!this.#clients.includes(client)) this.#clients.push(client);
    return [...new Set(words)].map((name) => {
      client.namesFor(command).add(name);
      return [command, name, client.count];
    });
  }
}
