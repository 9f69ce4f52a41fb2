/* Node's `http` module: web servers and clients in the simulation. */
const EventEmitter = require('node:events');

const STATUS_CODES = {
  200: 'OK',
  201: 'Created',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** Go and Java programs use this server too, but send different headers. */
const isGo = ask('program').go;
const isNode = !isGo && !ask('program').java;

/** The listening servers, by port. */
const listeners = new Map();

/** An incoming request, or a response from another server. `data` listeners receive its whole body. */
class IncomingMessage extends EventEmitter {
  constructor(given) {
    super();
    Object.assign(this, given, { httpVersion: '1.1', httpVersionMajor: 1, httpVersionMinor: 1 });
  }

  on(name, work) {
    super.on(name, work);
    if (name === 'data' && this.text) setTimeout(() => work(this.text));
    if (name === 'end') setTimeout(work, 1);
    return this;
  }

  resume() {
    return this;
  }

  setEncoding() {
    return this;
  }
}

class ServerResponse extends EventEmitter {
  statusCode = 200;
  headersSent = false;
  finished = false;
  #headers = {};
  #spellings = [];
  #text = '';
  #isHeadWritten = false;

  #keptFor;

  constructor(request, keptFor = 5000) {
    super();
    this.#keptFor = keptFor;
    this.req = request;
  }

  setHeader(name, value) {
    this.#headers[name.toLowerCase()] = String(value);
    if (!isGo) this.#spellings.push(name);
    return this;
  }

  getHeader(name) {
    return this.#headers[name.toLowerCase()];
  }

  removeHeader(name) {
    delete this.#headers[name.toLowerCase()];
  }

  hasHeader(name) {
    return name.toLowerCase() in this.#headers;
  }

  getHeaders() {
    return { ...this.#headers };
  }

  writeHead(status, ...more) {
    this.#isHeadWritten = true;
    this.statusCode = status;
    for (const [name, value] of Object.entries(more.at(-1) ?? {}))
      if (typeof more.at(-1) === 'object') this.setHeader(name, value);
    return this;
  }

  write(text) {
    this.#text += text;
    return true;
  }

  end(text) {
    if (this.headersSent) return this;
    if (text instanceof Promise) return this.endLater(text, this.end);
    const isWhole = !this.#isHeadWritten && this.#text === '';
    if (text !== undefined && typeof text !== 'function') this.write(text);
    if (!this.#isHeadWritten) this.writeHead(this.statusCode);
    this.headersSent = this.finished = true;
    const headers = isNode ? this.#sent(isWhole) : this.#headers;
    ask('answer', { status: this.statusCode, headers, spellings: this.#spellings, body: this.#text });
    // Access logs must show the status that the client received, which may be that of a stand-in page.
    this.statusCode = ask('status', this.statusCode);
    this.emit('finish');
    return this;
  }

  /**
   * Handles a promise that is passed as the body. `prom-client` returned its metrics directly before version 13, but
   * the bundled version returns a promise.
   */
  endLater(promise, end) {
    const isOld = /"prom-client":\s*"\D*(?:\d|1[0-2])\./.test(ask('read', `${process.cwd()}/package.json`));
    if (!isOld && end === this.end) throw new TypeError('The "chunk" argument must be of type string');
    if (isOld) promise.then((text) => end.call(this, text));
    else end.call(this, {});
    return this;
  }

  /**
   * Returns the program's headers, followed by Node's own. Node sends Content-Length only if it gets the whole body
   * before the head is written.
   */
  #sent(isWhole) {
    const all = { ...this.#headers };
    all.date ??= '';
    if (!all.connection) {
      const closes = /close/i.test(this.req?.headers.connection ?? '');
      all.connection = closes ? 'close' : 'keep-alive';
      if (!closes) all['keep-alive'] ??= `timeout=${Math.floor(this.#keptFor / 1000)}`;
    }
    const hasBody = this.req?.method !== 'HEAD' && this.statusCode !== 204 && this.statusCode !== 304;
    if (!hasBody || 'content-length' in all || 'transfer-encoding' in all) return all;
    return { ...all, ...(isWhole ? { 'content-length': '' } : { 'transfer-encoding': 'chunked' }) };
  }
}

class Server extends EventEmitter {
  #host;

  constructor(work) {
    super();
    if (work) this.on('request', work);
  }

  listen(...given) {
    const [first] = given;
    this.port = Number((typeof first === 'object' ? first?.port : first) ?? 0);
    // The port came from a stand-in for an unsimulated package, so its number is unknown.
    if (typeof first === 'function' && Number.isNaN(this.port) && first.port)
      throw new TypeError('the port is unknown');
    listeners.set(this.port, this);
    const host =
      typeof first === 'object' ? first?.host : given.find((one) => typeof one === 'string' && one !== first);
    this.#host = host;
    ask('port', [this.port, host ?? '']);
    const done = given.findLast((one) => typeof one === 'function');
    if (done) setTimeout(() => done.call(this));
    setTimeout(() => this.emit('listening'));
    return this;
  }

  address() {
    const address = this.#host === 'localhost' ? '127.0.0.1' : this.#host || '::';
    return { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port: this.port };
  }

  get listening() {
    return listeners.get(this.port) === this;
  }

  close(done) {
    if (this.listening) {
      listeners.delete(this.port);
      ask('closes', this.port);
    }
    if (done) this.once('close', done);
    // The `close` event waits until open requests have been answered.
    setTimeout(() => this.emit('close'), ask('busy') ?? 0);
    return this;
  }

  closeAllConnections() {}

  closeIdleConnections() {}
}

/** Returns the container's address in a client's network: the one with the longest common prefix. */
function addressFor(client) {
  const alike = (address) => `${address}.x`.split('.').findIndex((part, at) => part !== client.split('.')[at]);
  return [...ask('machine').addresses, '127.0.0.1'].reduce((one, other) => (alike(other) > alike(one) ? other : one));
}

/** Sends an HTTP request. Throws Node's connection error if no server answers. */
function asked(method, url, headers = {}, body = '') {
  const told = ask('http', { method, url: String(url), headers, body });
  if (!told.failure) return told;
  const { hostname, port, protocol } = new URL(url);
  const [address] = hostname === 'localhost' ? ['127.0.0.1'] : ask('addresses', hostname);
  const [code, text] = address
    ? ['ECONNREFUSED', `connect ECONNREFUSED ${address}:${port || (protocol === 'https:' ? 443 : 80)}`]
    : ['ENOTFOUND', `getaddrinfo ENOTFOUND ${hostname}`];
  throw Object.assign(new Error(text), { code });
}

class ClientRequest extends EventEmitter {
  #text = '';

  constructor(method, url, headers) {
    super();
    Object.assign(this, { method, url, headers });
  }

  write(text) {
    this.#text += text;
  }

  setHeader(name, value) {
    this.headers[name] = value;
  }

  /** Ignores the timeout, because responses arrive at once. */
  setTimeout() {
    return this;
  }

  destroy() {}

  end(text = '') {
    setTimeout(() => {
      let told;
      try {
        told = asked(this.method, this.url, this.headers, this.#text + text);
      } catch (error) {
        // An unhandled connection error doesn't end a server, because the other host may be missing only in the
        // simulation.
        if (this.emit('error', error) || listeners.size > 0) return;
        throw Object.assign(error, { isSure: require('./_errors').isReal(error) });
      }
      try {
        this.emit('response', new IncomingMessage({ statusCode: told.status, headers: told.headers, text: told.body }));
      } catch (error) {
        // The handler may have failed only because the simulated response lacks a method, so this rethrows if a
        // fallback can replace the program.
        if (ask('program').isCareful) throw error;
        this.emit('error', error);
      }
    });
    return this;
  }
}

function request(given, ...more) {
  const options =
    typeof given === 'object' && !given.href
      ? given
      : { method: 'GET', headers: {}, ...more.find((one) => typeof one === 'object') };
  const { method = 'GET', headers = {}, hostname, host = 'localhost', port = 80, path = '/' } = options;
  const url = options === given ? `http://${hostname ?? host}:${port}${path}` : String(given);
  const made = new ClientRequest(method, url, { ...headers });
  const done = more.find((one) => typeof one === 'function');
  return done ? made.on('response', done) : made;
}

module.exports = {
  STATUS_CODES,
  IncomingMessage,
  ServerResponse,
  // Older programs call `Server` without `new`.
  Server: new Proxy(Server, { apply: (_, __, given) => new Server(...given) }),
  createServer: (...given) => new Server(given.find((one) => typeof one === 'function')),
  request,
  get: (...given) => request(...given).end(),
  /** Implements the browser's `fetch` function. */
  async fetch(url, { method = 'GET', headers = {}, body = '' } = {}) {
    const told = asked(method, url, headers, body);
    return {
      status: told.status,
      ok: told.status < 400,
      headers: new Map(Object.entries(told.headers)),
      text: async () => told.body,
      json: async () => JSON.parse(told.body),
    };
  },
  isServing: () => listeners.size > 0,
  /** Passes the incoming request to the server on its port, and returns the response object. */
  answer() {
    const { path, method, headers, body, client, port } = ask('request');
    const server = listeners.get(port);
    const { family } = server.address();
    const shown = (address) => (family === 'IPv6' ? `::ffff:${address}` : address);
    const socket = {
      remoteAddress: shown(client),
      remoteFamily: family,
      remotePort: 40000,
      localAddress: shown(addressFor(client)),
      localPort: port,
    };
    const incoming = new IncomingMessage({ method, url: path, headers, text: body, socket, connection: socket });
    const response = new ServerResponse(incoming, server.keepAliveTimeout);
    server.emit('request', incoming, response);
    return response;
  },
};
