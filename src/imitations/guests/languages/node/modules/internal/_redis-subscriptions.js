/* The subscriptions of one Redis client. They are restored when the server comes back. */
let count = 0;

module.exports = class Subscriptions {
  #id = ++count;
  /** The listeners for each channel and each pattern. */
  #all = { subscribe: new Map(), psubscribe: new Map() };
  #timer;

  constructor(client) {
    this.client = client;
  }

  /** Runs `subscribe`, `unsubscribe`, `psubscribe` or `punsubscribe`. */
  async change(command, given) {
    const { client } = this;
    const work = given.find((one) => typeof one === 'function');
    const [listener, done] = client.hasListeners ? [work] : [undefined, work];
    const known = this.#all[command.replace('un', '')];
    const names = given.flat().filter((one) => typeof one === 'string');
    // Waits one microtask, so that event handlers added right after this call still get its events.
    await null;
    let told;
    if (command.includes('un')) {
      for (const name of listener ? names : []) known.get(name)?.delete(listener);
      const gone = (names.length > 0 ? names : [...known.keys()]).filter((name) => !listener || !known.get(name)?.size);
      for (const name of gone) known.delete(name);
      told = ask('unsubscribe', [this.#id, command, gone]);
    } else {
      this.#timer ??= Object.assign(
        setInterval(() => this.#hear(), 1000),
        { isEager: true },
      );
      try {
        told = this.#sent(command, names);
        while (!told && this.#timer) {
          await new Promise((next) => setTimeout(next, 500));
          told = this.#sent(command, names);
        }
      } catch (error) {
        if (done) return done(error);
        throw error;
      }
      for (const name of names) known.set(name, new Set([...(known.get(name) ?? []), listener].filter(Boolean)));
    }
    for (const words of told ?? []) client.emit(...words);
    const [, name, total = 0] = told?.at(-1) ?? [];
    done?.(null, client.isOfRedis ? name : total);
    return client.hasListeners ? undefined : total;
  }

  /** Sends a subscription and returns the server's confirmations, or undefined if the server is unreachable. */
  #sent(command, names) {
    try {
      return this.client.request([command, ...names], { subscriber: this.#id });
    } catch (error) {
      if (error.message.includes('simulated')) ask('lacks', 'redis');
      if (typeof error.code !== 'string') throw error;
      this.client.emit('error', error);
      return undefined;
    }
  }

  #hear() {
    const came = ask('messages', this.#id);
    if (!came)
      for (const [command, known] of Object.entries(this.#all))
        if (known.size > 0) this.#sent(command, [...known.keys()]);
    for (const words of came || []) {
      const listeners = this.#all[words[0] === 'message' ? 'subscribe' : 'psubscribe'].get(words[1]) ?? [];
      for (const listener of listeners) listener(words.at(-1), words.at(-2));
      if (!this.client.hasListeners) this.client.emit(...words);
    }
  }

  close() {
    clearInterval(this.#timer);
    this.#timer = undefined;
    ask('hang up', this.#id);
  }
};
