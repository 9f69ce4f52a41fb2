/* The parts of Express that small applications use. */
const { Buffer } = require('node:buffer');
const { createHash } = require('node:crypto');
const { STATUS_CODES, Server, ServerResponse } = require('node:http');
const { extname, resolve } = require('node:path');

const types = {
  html: 'text/html; charset=utf-8',
  json: 'application/json; charset=utf-8',
  text: 'text/plain; charset=utf-8',
  txt: 'text/plain; charset=utf-8',
  css: 'text/css; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  svg: 'image/svg+xml',
};
const decoded = (text) => decodeURIComponent(text.replaceAll('+', ' '));

/** Parses a query string or form body. A repeated name yields an array. */
function fields(text) {
  const all = new Map();
  for (const [name, value] of new URLSearchParams(text))
    all.set(name, all.has(name) ? [all.get(name), value].flat() : value);
  return Object.fromEntries(all);
}

const answers = {
  status(code) {
    this.statusCode = code;
    return this;
  },
  set(name, value) {
    for (const [key, one] of typeof name === 'object' ? Object.entries(name) : [[name, value]])
      this.setHeader(key, one);
    return this;
  },
  get(name) {
    return this.getHeader(name);
  },
  type(name) {
    return this.set('Content-Type', types[name.replace(/^\./, '')] ?? name);
  },
  send(body = '') {
    if (body instanceof Promise) return this.endLater(body, this.send);
    const isBytes = Buffer.isBuffer(body);
    if (typeof body === 'object' && body !== null && !isBytes) return this.json(body);
    const text = String(body ?? '');
    if (!this.getHeader('content-type')) this.type(isBytes ? 'application/octet-stream' : 'html');
    const size = Buffer.byteLength(text).toString(16);
    const sum = createHash('sha1').update(text).digest('base64');
    this.set('Content-Length', Buffer.byteLength(text));
    if (!this.getHeader('etag')) this.set('ETag', `W/"${size}-${sum.slice(0, 27)}"`);
    return this.end(text);
  },
  json(value) {
    if (!this.getHeader('content-type')) this.type('json');
    return this.send(JSON.stringify(value));
  },
  sendStatus(code) {
    return this.status(code)
      .type('txt')
      .send(STATUS_CODES[code] ?? String(code));
  },
  redirect(...given) {
    const url = given.pop();
    this.status(given[0] ?? 302)
      .set('Location', url)
      .type('txt');
    const text = `${STATUS_CODES[this.statusCode]}. Redirecting to ${url}`;
    return this.set('Content-Length', Buffer.byteLength(text)).end(text);
  },
  /** Renders a view with the engine that its file extension or the `view engine` setting selects. */
  render(name, values, done) {
    const { settings } = this.app;
    const kind = extname(name).slice(1) || settings['view engine'];
    const folder = settings.views ?? resolve('views');
    const engine = settings.engines[kind] ?? require(kind).__express;
    const all = { settings, ...this.app.locals, ...this.locals, ...values };
    engine(resolve(folder, extname(name) ? name : `${name}.${kind}`), all, (error, text) => {
      if (done) return done(error, text);
      if (error) throw error;
      return this.send(text);
    });
  },
  sendFile(name, options) {
    const path = resolve(options?.root ?? '/', name);
    const text = ask('read', path);
    if (text === null)
      throw Object.assign(new Error(`ENOENT: no such file or directory, stat '${path}'`), { status: 404 });
    return this.type(extname(path)).send(text);
  },
  append(name, value) {
    return this.set(name, [this.getHeader(name) ?? [], value].flat().join(', '));
  },
  cookie(name, value) {
    return this.append('Set-Cookie', `${name}=${encodeURIComponent(value)}; Path=/`);
  },
};
answers.header = answers.set;
answers.contentType = answers.type;

/**
 * Returns a matcher for a route such as `/users/:id`. The matcher returns the parameter values, or null if a URL
 * doesn't match.
 */
function matcher(path, isWhole) {
  if (path instanceof RegExp) return (url) => path.exec(url) && { values: {}, start: '', rest: url };
  const names = [];
  const form = path
    .replace(/\/$/, '')
    .replace(/[.+^${}()|[\]\\]/g, '\\$&')
    .replace(/\*\w*|(\/?):(\w+)(\?)?/g, (whole, slash, name, mayLack) => {
      names.push(name ?? (whole.slice(1) || 0));
      return name === undefined ? '(.*)' : `(?:${slash}([^/]+))${mayLack ?? ''}`;
    });
  const pattern = new RegExp(`^${form}${isWhole ? '/?$' : '(?=/|$)'}`, 'i');
  return (url) => {
    const found = pattern.exec(url);
    return (
      found && {
        values: Object.fromEntries(names.map((name, at) => [name, found[at + 1] && decoded(found[at + 1])])),
        start: found[0],
        rest: url.slice(found[0].length) || '/',
      }
    );
  };
}

function router() {
  const layers = [];
  const self = (request, response, out) => {
    const path = request.url.split('?')[0];
    let at = 0;
    const next = (error) => {
      if (error === 'router') return out();
      const layer = layers[at++];
      if (!layer) return out(error);
      const found =
        [undefined, 'ALL', request.method, request.method.replace('HEAD', 'GET')].includes(layer.method) &&
        layer.match(path);
      if (!found || (layer.work.length === 4) !== Boolean(error)) return next(error);
      const { url, params, baseUrl } = request;
      request.params = { ...params, ...found.values };
      if (layer.method) request.route = { path: layer.path };
      else
        Object.assign(request, {
          url: found.rest + url.slice(path.length),
          path: found.rest,
          baseUrl: baseUrl + found.start,
        });
      const done = (fault) => {
        Object.assign(request, { url, path, params, baseUrl });
        next(fault);
      };
      try {
        const result = error ? layer.work(error, request, response, done) : layer.work(request, response, done);
        result?.catch?.(done);
      } catch (fault) {
        done(fault);
      }
    };
    next();
  };
  const add = (method, given) => {
    const [first] = given.flat(2);
    const paths = typeof first === 'string' || first instanceof RegExp ? [given.shift()].flat() : [''];
    for (const path of paths)
      for (const work of given.flat(2)) layers.push({ method, path, match: matcher(path, Boolean(method)), work });
    return self.app ?? self;
  };
  for (const method of ['all', 'delete', 'get', 'head', 'options', 'patch', 'post', 'put'])
    self[method] = (...given) => add(method.toUpperCase(), given);
  self.use = (...given) => add(undefined, given);
  self.route = (path) =>
    new Proxy(
      {},
      {
        get:
          (_, method, route) =>
          (...works) => {
            self[method](path, ...works);
            return route;
          },
      },
    );
  return self;
}

const entities = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;', '\n': '<br>', '  ': ' &nbsp;' };
const escaped = (text) => text.replace(/[&<>"'\n]| {2}/g, (found) => entities[found]);
const page = (text) =>
  `<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Error</title>\n</head>\n<body>\n<pre>${text}</pre>\n</body>\n</html>\n`;

function express() {
  const own = router();
  const settings = { engines: {} };
  const { get } = own;
  const app = Object.assign(
    (request, response) => {
      Object.setPrototypeOf(answers, ServerResponse.prototype);
      for (const [name, work] of Object.entries(answers)) response[name] = work;
      Object.assign(response, { locals: {}, req: request, app });
      const [path, query = ''] = request.url.split(/\?(.*)/s);
      const host = request.headers.host ?? '';
      Object.assign(request, {
        path,
        originalUrl: request.url,
        query: fields(query),
        params: {},
        hostname: host.split(':')[0],
        ip: request.socket.remoteAddress,
        protocol: 'http',
        app,
        baseUrl: '',
        secure: false,
        get: (name) => request.headers[name.toLowerCase()],
        header: (name) => request.get(name),
      });
      if (settings['x-powered-by'] !== false) response.set('X-Powered-By', 'Express');
      own(request, response, (error) => {
        let text = error ? error.message : `Cannot ${request.method} ${path}`;
        if (error && !error.status) {
          const { isReal, stackOf } = require('./_errors');
          // Sends no error page if the simulation may have caused the error, so the response counts as unknown.
          if (!isReal(error)) return;
          const env = process.env.NODE_ENV;
          if (env !== 'test') ask('page fails', `${stackOf(error)}\n`);
          response.status(error.statusCode ?? (response.statusCode < 400 ? 500 : response.statusCode));
          text = env === 'production' ? STATUS_CODES[response.statusCode] : escaped(stackOf(error));
        } else response.status(error?.status ?? 404);
        response
          .set({ 'Content-Security-Policy': "default-src 'none'", 'X-Content-Type-Options': 'nosniff' })
          .type('html');
        response.set('Content-Length', Buffer.byteLength(page(text))).end(page(text));
      });
    },
    own,
    {
      set: (name, value) => {
        settings[name] = value;
        return app;
      },
      get: (...given) => (given.length === 1 ? settings[given[0]] : get(...given)),
      disable: (name) => {
        settings[name] = false;
        return app;
      },
      enable: (name) => {
        settings[name] = true;
      },
      engine: (kind, work) => {
        settings.engines[kind.replace(/^\./, '')] = work;
        return app;
      },
      settings,
      listen: (...given) => new Server(app).listen(...given),
      locals: {},
    },
  );
  own.app = app;
  return app;
}

const reads = (form, work) => (request, _response, next) => {
  try {
    if (form.test(request.headers['content-type'] ?? '')) request.body = request.text ? work(request.text) : {};
  } catch (error) {
    return next(Object.assign(error, { status: 400 }));
  }
  return next();
};

module.exports = Object.assign(express, {
  Router: router,
  json: () => reads(/json/, JSON.parse),
  urlencoded: () => reads(/x-www-form-urlencoded/, fields),
  text: () => reads(/^text/, String),
  static: (folder) => (request, response, next) => {
    const name = decoded(request.url.split('?')[0]);
    if (name.includes('..') || !['GET', 'HEAD'].includes(request.method)) return next();
    const path = resolve(folder, `.${name}${name.endsWith('/') ? 'index.html' : ''}`);
    if (ask('read', path) === null) return next();
    return response.sendFile(path);
  },
});
