/* Clients of the Redis servers in the simulation, as the packages `redis` and `ioredis` have them. */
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

  /** A client that listens for errors tries until the server answers, unless it has a strategy of its own. */
  async connect() {
    // From version 4 on, `redis` needs this call, and its subscriptions have listeners of their own.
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

/** Each name that a client doesn't have by itself is a command, in small letters, large ones or both. */
const withCommands = (client) =>
  new Proxy(client, {
    get(own, name, self) {
      if (name in own || typeof name !== 'string' || name === 'then') return Reflect.get(own, name, self);
      if (/^(?:close|destroy|disconnect|end)$/.test(name)) return () => own.quit();
      if (/^p?(?:un)?subscribe$/i.test(name)) return (...given) => own.subscriptions.change(name.toLowerCase(), given);
      return (...given) => own.send([name.toUpperCase(), ...given]);
    },
  });

/** The server's address, from the options of any version. */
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
  // A connection takes a moment: the program's own server listens by then.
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
