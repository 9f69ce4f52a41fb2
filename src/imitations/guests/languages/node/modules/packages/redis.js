/* The `redis` and `ioredis` packages, clients for the simulated Redis. */
const EventEmitter = require('node:events');
const server = require('./_servers');
const Subscriptions = require('./_redis-subscriptions');

const shown = (value) => {
  if (Array.isArray(value)) return value.map(shown);
  if (typeof value !== 'object' || value === null) return value;
  if (value.error) throw new Error(value.error);
  return value.state;
};

class Client extends EventEmitter {
  constructor(place, options) {
    super();
    this.place = place;
    this.options = options;
    this.isOfRedis = this.hasListeners = false;
    this.hasAnswered = false;
    this.givesUp = options?.socket?.reconnectStrategy !== undefined;
  }

  /**
   * Connects to the server. Retries until it answers if the client has an error listener and no reconnect strategy of
   * its own.
   */
  async connect() {
    // From version 4 on, the `redis` package requires `connect`, and each subscription has its own listener.
    this.hasListeners = this.isOfRedis;
    for (;;) {
      try {
        await this.send(['PING']);
        return this;
      } catch (error) {
        if (typeof error.code !== 'string' || this.givesUp || !this.emit('error', error)) throw error;
      }
      await new Promise((done) => setTimeout(done, 500));
    }
  }

  async quit() {
    this.subscriptions.close();
  }

  duplicate() {
    const { place, options, isOfRedis } = this;
    return Object.assign(new Redis(options), { place, isOfRedis });
  }

  request(words, more) {
    const headers = { authorization: this.place.password, ...more };
    return shown(server('redis', this.place, headers, JSON.stringify(words.map(String))));
  }

  async send(given) {
    const done = typeof given.at(-1) === 'function' ? given.pop() : undefined;
    const words = given.flat().flatMap((one) => (one?.constructor === Object ? Object.entries(one).flat() : [one]));
    try {
      let value = this.request(words);
      if (!this.hasAnswered) setTimeout(() => ['connect', 'ready'].map((name) => this.emit(name)));
      this.hasAnswered = true;
      if (words[0] === 'HGETALL')
        value = Object.fromEntries(value.flatMap((key, at) => (at % 2 ? [] : [[key, value[at + 1]]])));
      done?.(null, value);
      return value;
    } catch (error) {
      if (!done) throw error;
      return done(error);
    }
  }
}

/** Treats every unknown method of a client as a Redis command, in any letter case. */
const withCommands = (client) =>
  new Proxy(client, {
    get(own, name, self) {
      if (name in own || typeof name !== 'string' || name === 'then') return Reflect.get(own, name, self);
      if (/^(?:close|destroy|disconnect|end)$/.test(name)) return () => own.quit();
      if (/^p?(?:un)?subscribe$/i.test(name)) return (...given) => own.subscriptions.change(name.toLowerCase(), given);
      return (...given) => own.send([name.toUpperCase(), ...given]);
    },
  });

/** Returns the server's address and password from the options of any client version. */
function place(given) {
  const [first = {}, second] = given;
  if (/^\d+$/.test(first)) return { port: Number(first), host: second ?? '127.0.0.1', password: '' };
  const options = typeof first === 'string' ? { url: first } : first;
  const [, password, host, port] =
    /^rediss?:\/\/(?:[^:@]*:?([^@]*)@)?([^:/]+)(?::(\d+))?/.exec(options.url ?? '') ?? [];
  return {
    host: host ?? options.socket?.host ?? options.host ?? '127.0.0.1',
    port: Number(port ?? options.socket?.port ?? options.port ?? 6379),
    password: password ?? options.password ?? '',
  };
}

function Redis(...given) {
  const client = withCommands(new Client(place(given), given[0]));
  client.subscriptions = new Subscriptions(client);
  // Connects after a short delay, by which time the program's own server is listening.
  setTimeout(
    () => client.listenerCount('connect') + client.listenerCount('ready') && client.send(['PING', () => {}]),
    20,
  );
  return client;
}

module.exports = Object.assign(Redis, {
  createClient: (...given) => Object.assign(new Redis(...given), { isOfRedis: true }),
  Redis,
});
