/* Go web frameworks: gin, echo, chi, httprouter and gorilla/mux. */
const { GoMap, Panic, _builtins } = require('./_go/values');
const http = require('./_go/http');
const { Router, serving } = require('./_go/mux');
const json = require('./_go/json');
const { Sprintf } = require('./_go/fmt');

/**
 * Converts a path such as `/users/:id`, `/users/{id}` or `/files/*` to a `ServeMux` pattern. The value of a `*name`
 * wildcard in gin and httprouter includes its leading slash.
 */
const route = (method, path) =>
  `${method} ${path
    .replace(/:(\w+)/g, '{$1}')
    .replace(/\/$/, '/{$}')
    .replace(/\/\*(\w+)$/, '/{_$1...}')
    .replace(/\*$/, '{_...}')}`;

/** Returns the value of a named path parameter in a request. */
const partOf = ({ values }, name) =>
  `_${name}` in values ? `/${values[`_${name}`]}` : (values[name === '*' ? '_' : name] ?? '');

const joined = (prefix, path) => `/${prefix}${path && '/'}${path}`.replace(/\/+/g, '/');

/** Creates the context that a gin or echo handler receives. */
function contextOf(writer, request) {
  const send = (kind, status, text) => {
    if (!writer.isSent) writer.own['content-type'] = kind;
    writer.WriteHeader(status);
    writer.Write(text);
    return null;
  };
  const bind = async (target) => json.Unmarshal(await request.Body.Read(), target);
  return {
    JSON: (status, value) => send('application/json; charset=utf-8', status, json.Marshal(value)[0]),
    String: async (status, form, ...values) =>
      send('text/plain; charset=utf-8', status, await Sprintf(form, ...values)),
    HTML: (status, text) => send('text/html; charset=utf-8', status, text),
    NoContent: (status) => writer.WriteHeader(status) ?? null,
    Param: (name) => partOf(request, name),
    Query: (name) => request.Form.Get(name),
    QueryParam: (name) => request.Form.Get(name),
    DefaultQuery: (name, usual) => request.Form.Get(name) || usual,
    PostForm: (name) => request.Form.Get(name),
    FormValue: (name) => request.Form.Get(name),
    GetHeader: (name) => request.Header.Get(name),
    ClientIP: () => request.RemoteAddr.replace(/:\d+$/, ''),
    RealIP: () => request.RemoteAddr.replace(/:\d+$/, ''),
    BindJSON: bind,
    ShouldBindJSON: bind,
    Bind: bind,
  };
}

const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** A middleware that has no effect in the simulation. */
const passing = (next) => next;

/**
 * Runs a middleware. Keeps the response if the middleware hits an unsimulated feature only after `next` has returned,
 * as a logger might.
 */
async function around(work, next) {
  let isDone = false;
  let result;
  try {
    return await work(async (...given) => {
      result = await next(...given);
      isDone = true;
      return result;
    });
  } catch (error) {
    if (!isDone || error instanceof Panic) throw error;
    return result;
  }
}

/** Wraps a handler in middleware that takes the next handler and returns a new one, as in echo and chi. */
async function behind(middleware, handler, formOf = (work) => work) {
  let outer = handler;
  for (const wrap of [...middleware].reverse()) {
    const inner = outer;
    // Each request's next handler. The key is the request's `URL` object, which all copies of a request share.
    const nexts = new WeakMap();
    const keyOf = (given) => given.at(-1).URL ?? given.at(-1);
    const made = serving(await wrap(formOf((...given) => (nexts.get(keyOf(given)) ?? inner)(...given))));
    outer = (...given) => around((next) => nexts.set(keyOf(given), next) && made(...given), inner);
  }
  return outer;
}

/** Wraps a handler in its middleware once, on the first request, so that middleware can keep state between requests. */
function lazily(...parts) {
  let made;
  return async (...given) => {
    made ??= behind(...parts);
    return (await made)(...given);
  };
}

/** Calls gin's handlers in order until one aborts. */
function ginChain(works, path, writer, request) {
  const values = new Map();
  let at = 0;
  let isAborted = false;
  const rest = async () => {
    while (at < works.length && !isAborted)
      await around((next) => works[at++](Object.assign(context, { Next: next })), rest);
  };
  const Status = (status) => void Object.assign(writer, !writer.isSent && { status });
  const context = {
    ...contextOf(writer, request),
    Writer: Object.assign(writer, { Status: () => writer.status, Written: () => writer.isSent }),
    Request: request,
    Errors: [],
    Status,
    Header: (name, value) => writer.isSent || writer.Header().Set(name, value),
    FullPath: () => path,
    Set: (name, value) => void values.set(name, value),
    Get: (name) => [values.get(name) ?? null, values.has(name)],
    GetString: (name) => (typeof values.get(name) === 'string' ? values.get(name) : ''),
    MustGet: (name) => (values.has(name) ? values.get(name) : _builtins.panic(name)),
    IsAborted: () => isAborted,
    Abort() {
      isAborted = true;
    },
    AbortWithStatus: (status) => context.Abort() ?? writer.WriteHeader(status),
    AbortWithStatusJSON: (status, value) => context.Abort() ?? context.JSON(status, value),
  };
  return rest();
}

function gin() {
  const routes = http.NewServeMux();
  const group = (prefix, middleware) => {
    const own = {
      Use: (...more) => middleware.push(...more) && own,
      Group: (more, ...works) => group(joined(prefix, more), [...middleware, ...works]),
    };
    for (const method of methods)
      own[method] = (more, ...works) => {
        const [path, all] = [joined(prefix, more), [...middleware, ...works]];
        routes.HandleFunc(route(method, path), (writer, request) => ginChain(all, path, writer, request));
        return own;
      };
    return own;
  };
  const outermost = [];
  routes.HandleFunc('/', async (writer, request) => {
    writer.status = 404;
    await ginChain(outermost, '', writer, request);
    if (writer.isSent || writer.status !== 404) return;
    writer.own['content-type'] = 'text/plain';
    writer.Write('404 page not found');
  });
  const own = Object.assign(group('', outermost), {
    ServeHTTP: (writer, request) => routes.ServeHTTP(Object.assign(writer, { mayRecover: true }), request),
    Run: (address) => http.ListenAndServe(address ?? `:${process.env.PORT || 8080}`, own),
  });
  return own;
}

const ginLogin = (accounts) => (context) => {
  const [user, password] = context.Request.BasicAuth();
  if (accounts.get(user) === password) return context.Set('user', user);
  context.Header('WWW-Authenticate', 'Basic realm="Authorization Required"');
  return context.AbortWithStatus(401);
};

/** Wraps a handler so that it logs each request in Apache's format. */
const logged = (out, handler) => async (writer, request) => {
  await handler.ServeHTTP(writer, request);
  const [date, time] = new Date().toISOString().split(/[T.]/);
  const [year, month, day] = date.split('-');
  const name = 'JanFebMarAprMayJunJulAugSepOctNovDec'.slice(month * 3 - 3, month * 3);
  const { Method, RemoteAddr, RequestURI } = request;
  const line = `"${Method} ${RequestURI} HTTP/1.1" ${ask('status', writer.status)} ${writer.text.length}`;
  out.Write(`${RemoteAddr.replace(/:\d+$/, '')} - - [${day}/${name}/${year}:${time} +0000] ${line}\n`);
};

const asHandler = (work) => ({ ServeHTTP: work });

/**
 * Creates a chi router. Its middleware sees every request, while that of `With` and `Group` sees only their own routes.
 */
function chiRouter(prefix = '') {
  const routes = http.NewServeMux();
  const group = (middleware, inline) => {
    const add = (method, path, handler) => {
      const work = lazily(inline, serving(handler), asHandler);
      for (const one of prefix && path === '/' ? ['', path] : [path])
        routes.HandleFunc(route(method, prefix + one).trim(), work);
    };
    const With = (...more) => {
      const all = [...inline, ...more];
      return group(all, all);
    };
    const own = {
      Use: (...more) => void middleware.push(...more),
      With,
      Group: (fill) => fill(With()),
      async Route(path, fill) {
        const start = prefix + path.replace(/\/$/, '');
        const inner = chiRouter(start);
        await fill(inner);
        const work = lazily(inline, inner.ServeHTTP, asHandler);
        for (const one of [start, `${start}/{_...}`]) routes.HandleFunc(one, work);
      },
      Handle: (path, handler) => add('', path, handler),
      HandleFunc: (path, work) => add('', path, work),
    };
    for (const name of ['Get', 'Post', 'Put', 'Patch', 'Delete'])
      own[name] = (path, work) => add(name.toUpperCase(), path, work);
    return own;
  };
  const outermost = [];
  const whole = lazily(outermost, (...given) => routes.ServeHTTP(...given), asHandler);
  const ServeHTTP = (writer, request) => whole(Object.assign(writer, { mayRecover: true }), request);
  return { ...group(outermost, []), ServeHTTP };
}

const chi = { NewRouter: () => chiRouter(), URLParam: partOf };
const chiMiddleware = {
  ...Object.fromEntries(
    'CleanPath Logger NoCache RealIP Recoverer RequestID URLFormat'.split(' ').map((name) => [name, passing]),
  ),
  Timeout: () => passing,
  StripSlashes: (next) => (writer, request) => {
    request.URL.Path = request.URL.Path.replace(/(?<=.)\/$/, '');
    return serving(next)(writer, request);
  },
  NewWrapResponseWriter: (writer) => Object.assign(writer, { Status: () => (writer.isSent ? writer.status : 0) }),
};

/** Creates an httprouter router, whose handlers get the path parameters as a third argument. */
function httpRouter() {
  const routes = http.NewServeMux();
  const router = { ServeHTTP: (...given) => routes.ServeHTTP(...given) };
  for (const method of methods)
    router[method] = (path, work) =>
      routes.HandleFunc(route(method, path), (writer, request) =>
        work(writer, request, { ByName: (name) => partOf(request, name) }),
      );
  return router;
}

const NewHTTPError = (Code, Message = http.StatusText(Code)) =>
  Object.assign(new Error(`code=${Code}, message=${Message}`), { Code, Message });

function echoServer() {
  const routes = http.NewServeMux();
  const add = (pattern, work) => routes.HandleFunc(pattern, (found) => found(work));
  const lacking = () => NewHTTPError(404);
  const group = (prefix, middleware) => {
    const own = {
      // A group's middleware also runs for paths under its prefix that have no route.
      Use(...more) {
        if (middleware.push(...more) > 0)
          for (const end of ['', '/{_...}']) add(route('', prefix).trim() + end, lazily(middleware, lacking));
        return own;
      },
      Group: (more, ...works) => group(prefix + more, [...middleware]).Use(...works),
    };
    for (const method of methods)
      own[method] = (path, work, ...more) =>
        add(
          route(method, prefix + path || '/'),
          Object.assign(lazily([...middleware, ...more], work), { path: prefix + path || '/' }),
        );
    return own;
  };
  const outermost = [];
  const whole = lazily(outermost, (context) => context.handler(context));
  const own = Object.assign(group('', []), {
    Use: (...more) => void outermost.push(...more),
    async ServeHTTP(writer, request) {
      writer.mayRecover = true;
      const values = new Map();
      const usual = contextOf(writer, request);
      const context = {
        ...usual,
        JSON: (status, value) => usual.JSON(status, value) ?? writer.Write('\n')[1],
        Request: () => request,
        Path: () => context.handler.path ?? '',
        Response: () => writer,
        Set: (name, value) => void values.set(name, value),
        Get: (name) => values.get(name) ?? null,
      };
      await routes.ServeHTTP((work) => Object.assign(context, { handler: work }), request);
      const error = await whole(context);
      if (!error || writer.isSent) return;
      const { Code = 500, Message = http.StatusText(Code) } = error;
      context.JSON(Code, typeof Message === 'string' ? new GoMap(null, [['message', Message]]) : Message);
      writer.own['content-type'] = 'application/json';
    },
    Start: (address) => http.ListenAndServe(address, own),
    Logger: { Fatal() {}, SetLevel() {} },
  });
  add('/', lacking);
  return own;
}

const echo = {
  New: echoServer,
  NewHTTPError,
  ErrBadRequest: NewHTTPError(400),
  ErrUnauthorized: NewHTTPError(401),
  ErrForbidden: NewHTTPError(403),
  ErrNotFound: NewHTTPError(404),
  HeaderAuthorization: 'Authorization',
  HeaderContentType: 'Content-Type',
  HeaderServer: 'Server',
  HeaderXRequestID: 'X-Request-Id',
};

const echoMiddleware = { Logger: () => passing, Recover: () => passing };

function newUUID() {
  const text = require('node:crypto').randomUUID();
  return { String: () => text, toJSON: () => text };
}

module.exports = {
  'github.com/gin-gonic/gin': {
    Default: gin,
    New: gin,
    SetMode() {},
    ReleaseMode: 'release',
    H: { kind: 'MapType', zero: () => null },
    Logger: () => () => {},
    Recovery: () => () => {},
    HandlerFunc: passing,
    Accounts: { kind: 'MapType', zero: () => '' },
    AuthUserKey: 'user',
    BasicAuth: ginLogin,
  },
  'github.com/labstack/echo/v4': echo,
  'github.com/labstack/echo': echo,
  'github.com/labstack/echo/v4/middleware': echoMiddleware,
  'github.com/labstack/echo/middleware': echoMiddleware,
  'github.com/labstack/gommon/log': {},
  'github.com/go-chi/chi': chi,
  'github.com/pressly/chi': chi,
  'github.com/go-chi/chi/v5': chi,
  'github.com/go-chi/chi/middleware': chiMiddleware,
  'github.com/go-chi/chi/v5/middleware': chiMiddleware,
  'github.com/julienschmidt/httprouter': { New: httpRouter },
  'github.com/google/uuid': { New: newUUID, NewString: () => newUUID().String() },
  'github.com/joho/godotenv': {
    Load: (...files) =>
      (files.length > 0 ? files : ['.env'])
        .map((path) => require('dotenv').config({ path }).error && new Error(`open ${path}: no such file or directory`))
        .find(Boolean) ?? null,
  },
  'github.com/gorilla/handlers': { LoggingHandler: (out, handler) => ({ ServeHTTP: logged(out, handler) }) },
  'github.com/gorilla/mux': {
    NewRouter: () => new Router(),
    Vars: (request) => new GoMap(() => '', Object.entries(request.values)),
  },
};
