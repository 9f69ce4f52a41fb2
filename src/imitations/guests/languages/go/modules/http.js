/* Go's net/http package, built on the simulated Node HTTP server. */
const { Server, fetch } = require('./http');
const { existsSync, readFileSync } = require('./fs');
const { GoMap, Panic } = require('./_go/values');

const phrases = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  422: 'Unprocessable Entity',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
};
const constants = Object.fromEntries(
  Object.entries(phrases).map(([code, phrase]) => [
    `Status${phrase === 'OK' ? 'OK' : phrase.replaceAll(' ', '')}`,
    Number(code),
  ]),
);
const methods = Object.fromEntries(
  ['Get', 'Post', 'Put', 'Patch', 'Delete', 'Head', 'Options'].map((name) => [`Method${name}`, name.toUpperCase()]),
);

const headers = (own) => ({
  Set: (name, value) => {
    own[name.toLowerCase()] = value;
  },
  Add: (name, value) => {
    own[name.toLowerCase()] = value;
  },
  Get: (name) => own[name.toLowerCase()] ?? '',
  Del: (name) => void delete own[name.toLowerCase()],
});

class ResponseWriter {
  own = {};
  status = 200;
  text = '';
  Header = () => headers(this.own);
  /** True once the status is set. Later calls of `WriteHeader` don't change it. */
  isSent = false;
  WriteHeader = (status) => {
    if (!this.isSent) this.status = status;
    this.isSent = true;
  };
  Write(text) {
    this.isSent = true;
    this.text += text;
    return [text.length, null];
  }

  end(response) {
    const isPage = /^\s*<(?:!doctype html|html|head|body|h1|div|p|b|table|title|!--)[\s>]/i.test(this.text);
    this.own['content-type'] ??= this.text ? `text/${isPage ? 'html' : 'plain'}; charset=utf-8` : undefined;
    for (const [name, value] of Object.entries(this.own)) if (value !== undefined) response.setHeader(name, value);
    response.writeHead(this.status);
    response.end(this.text);
  }
}

const valuesOf = (params) =>
  Object.assign(
    new GoMap(
      () => [],
      params.map(([key, value]) => [key, [value]]),
    ),
    {
      Get: (name) => params.find(([key]) => key === name)?.[1] ?? '',
      Has: (name) => params.some(([key]) => key === name),
    },
  );

const canonical = (name) => name.replace(/(?<=^|-)[a-z]/g, (sign) => sign.toUpperCase());

function requestOf({ method, url, headers: own, text = '', socket }) {
  const address = new URL(url, 'http://localhost');
  const query = [...address.searchParams];
  const isForm = /x-www-form-urlencoded/.test(own['content-type'] ?? '');
  const form = valuesOf([...(isForm ? new URLSearchParams(text) : []), ...query]);
  const values = {};
  const fields = Object.entries(own).flatMap(([name, value]) => (name === 'host' ? [] : [[canonical(name), value]]));
  return {
    Method: method,
    Proto: 'HTTP/1.1',
    Host: own.host ?? '',
    RequestURI: url,
    RemoteAddr: `${socket.remoteAddress.replace('::ffff:', '')}:${socket.remotePort}`,
    URL: {
      Path: decodeURIComponent(address.pathname),
      RawQuery: address.search.slice(1),
      Query: () => valuesOf(query),
      String: () => url,
    },
    Header: Object.assign(valuesOf(fields), headers({ ...own })),
    dump(withBody) {
      const lines = [`${method} ${url} HTTP/1.1`, `Host: ${own.host}`, ...fields.map((one) => one.join(': ')).sort()];
      return `${lines.join('\r\n')}\r\n\r\n${withBody ? text : ''}`;
    },
    Body: { Read: () => text, Close: () => null },
    Form: form,
    values,
    ParseForm: () => null,
    FormValue: (name) => form.Get(name),
    PathValue: (name) => values[name] ?? '',
    UserAgent: () => own['user-agent'] ?? '',
    BasicAuth() {
      const text = Buffer.from(/^basic (.*)/i.exec(own.authorization)?.[1] ?? '', 'base64').toString();
      const [, user = '', password = ''] = /^(.*?):(.*)/s.exec(text) ?? [];
      return [user, password, text.includes(':')];
    },
    Context: () => ({ Value: () => null }),
    WithContext(context) {
      return { ...this, Context: () => context };
    },
  };
}

/**
 * Routes a request to the longest matching pattern. Supports methods and `{name}` wildcards, as newer Go versions do.
 */
class ServeMux {
  routes = [];
  HandleFunc = (pattern, work) => void this.routes.push({ pattern, work });
  Handle = (pattern, handler) => this.HandleFunc(pattern, serving(handler));

  async ServeHTTP(writer, request) {
    const found = this.routes
      .map(({ pattern, work }) => {
        const [, method, path] = /^(?:([A-Z]+) +)?(.*)$/.exec(pattern);
        const form = path
          .replace('{$}', '')
          .replace(/[.+*?^$()|[\]\\]/g, '\\$&')
          .replace(/\{(\w+)(\\\.\\\.\\\.)?\}/g, (_, name, rest) => `(?<${name}>${rest ? '.*' : '[^/]+'})`);
        const end = path.endsWith('/') ? '' : '$';
        const match = (!method || method === request.Method) && new RegExp(`^${form}${end}`).exec(request.URL.Path);
        // Ranks the patterns: a literal character counts more than a wildcard, and a wildcard more than a method.
        const size = path.replace(/\{.*?\}/g, '').length + (path.match(/\{[\w$]+\}/g)?.length ?? 0) / 2;
        return match && { size: size + (method ? 0.1 : 0), work, values: match.groups };
      })
      .filter(Boolean)
      .sort((a, b) => b.size - a.size)[0];
    if (!found) return NotFound(writer);
    Object.assign(request.values, found.values);
    await found.work(writer, request);
  }
}

const own = new ServeMux();
const serving = (handler) => (typeof handler === 'function' ? handler : (...given) => handler.ServeHTTP(...given));

function failed(writer, text, status) {
  Object.assign(writer.own, { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' });
  writer.WriteHeader(status);
  writer.Write(`${text}\n`);
}
const NotFound = (writer) => failed(writer, '404 page not found', 404);

/** The error that `ListenAndServe` returns once the server is closed. Until then it blocks. */
const ErrServerClosed = new Error('http: Server closed');

/** Serves requests until the server is closed. `closable` receives the function that closes it. */
function listen(address, handler, closable) {
  const [, host, port] = /^(.*?):?(\d+)?$/.exec(address);
  const server = new Server(async (request, response) => {
    const writer = new ResponseWriter();
    const asked = requestOf(request);
    try {
      await serving(handler ?? own)(writer, asked);
    } catch (error) {
      if (!(error instanceof Panic) || writer.mayRecover) throw error;
      // A panic closes the connection without a response.
      const now = require('./_go/time').Now().Format('2006/01/02 15:04:05');
      process.stderr.write(`${now} http: panic serving ${asked.RemoteAddr}: ${error.message}\n`);
      response.headersSent = true;
      return ask('answer', { body: null });
    }
    writer.end(response);
  }).listen(Number(port ?? 80), host || undefined);
  return new Promise((done) => closable?.(() => server.close(() => done(ErrServerClosed))));
}
const ListenAndServe = (address, handler) => listen(address, handler);

/** Returns Go's error message for a failed connection. */
const failure = ({ code, message }) => {
  const place = message.replace(/^.* /, '');
  return code === 'ENOTFOUND'
    ? `dial tcp: lookup ${place} on 127.0.0.11:53: no such host`
    : `dial tcp ${place}: connect: connection refused`;
};

function NewRequest(method, url, Body) {
  const own = {};
  const request = { Method: method || 'GET', url, own, Header: headers(own), Body, WithContext: () => request };
  return [request, null];
}

/** Go's HTTP client. It never times out, because responses arrive at once. */
class Client {
  async Do({ Method, url, own, Body }) {
    const body = Body ? await Body.Read() : '';
    const refused = (why) => [null, new Error(`${Method[0]}${Method.slice(1).toLowerCase()} "${url}": ${why}`)];
    const scheme = /^([a-z][\w+.-]*):/i.exec(url)?.[1] ?? '';
    if (!/^https?$/i.test(scheme)) return refused(`unsupported protocol scheme "${scheme}"`);
    try {
      const answer = await fetch(url, {
        method: Method,
        headers: { 'user-agent': 'Go-http-client/1.1', ...own },
        body,
      });
      const text = await answer.text();
      const StatusCode = answer.status;
      const Status = `${StatusCode} ${phrases[StatusCode] ?? ''}`;
      const Header = headers(Object.fromEntries(answer.headers));
      return [{ StatusCode, Status, Header, Body: { Read: () => text, Close: () => null } }, null];
    } catch (error) {
      return refused(failure(error));
    }
  }

  Get = (url) => this.Do({ Method: 'GET', url });
  Head = (url) => this.Do({ Method: 'HEAD', url });
  Post = (url, kind, Body) => this.Do({ Method: 'POST', url, own: { 'content-type': kind }, Body });
}
const DefaultClient = new Client();

const FileServer = (folder) => async (writer, request) => {
  const path = `${folder}${request.URL.Path}`.replace(/\/$/, '/index.html');
  if (path.includes('..') || !existsSync(path)) return NotFound(writer);
  writer.own['content-type'] = {
    css: 'text/css; charset=utf-8',
    js: 'text/javascript; charset=utf-8',
    html: 'text/html; charset=utf-8',
  }[path.split('.').pop()];
  writer.Write(readFileSync(path));
};

module.exports = {
  ...constants,
  ...methods,
  StatusText: (code) => phrases[code] ?? '',
  HandleFunc: own.HandleFunc,
  Handle: own.Handle,
  HandlerFunc: (work) => ({ ServeHTTP: work }),
  NewServeMux: () => new ServeMux(),
  DefaultServeMux: own,
  ListenAndServe,
  Server: class {
    constructor(given = {}) {
      Object.assign(this, given);
    }

    #close;
    ListenAndServe = () =>
      listen(this.Addr ?? ':80', this.Handler, (close) => {
        this.#close = close;
      });
    Close = () => {
      this.#close?.();
      return null;
    };
    Shutdown = async () => {
      this.Close();
      if (ask('busy')) await new Promise((done) => setTimeout(done, ask('busy')));
      return null;
    };
  },
  ErrServerClosed,
  Error: failed,
  NotFound,
  Redirect(writer, _request, url, status) {
    writer.own.location = url;
    writer.WriteHeader(status);
  },
  Client,
  DefaultClient,
  NewRequest,
  NewRequestWithContext: (_context, ...given) => NewRequest(...given),
  Get: DefaultClient.Get,
  Head: DefaultClient.Head,
  Post: DefaultClient.Post,
  Dir: (folder) => folder,
  FileServer,
  StripPrefix: (prefix, handler) => async (writer, request) => {
    request.URL.Path = request.URL.Path.replace(prefix, '') || '/';
    await serving(handler)(writer, request);
  },
};
