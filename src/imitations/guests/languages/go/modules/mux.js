/* The gorilla/mux router: the first route that matches a request handles it. */
const http = require('./_go/http');

const serving = (handler) => handler.ServeHTTP ?? handler;

/** Converts a path such as `/users/{id:[0-9]+}` to the source of a regular expression. */
const formOf = (path) =>
  path.replace(/\{(\w+)(?::((?:[^{}]|\{[^}]*\})*))?\}|[.+*?^$()|[\]\\]/g, (sign, name, own = '[^/]+') =>
    name ? `(?<${name}>${own})` : `\\${sign}`,
  );

class Router {
  #routes = [];
  #middleware = [];

  constructor(prefix = '', isStrict = false) {
    Object.assign(this, { prefix, isStrict });
  }

  Use = (...middleware) => void this.#middleware.push(...middleware);
  StrictSlash = (isStrict) => Object.assign(this, { isStrict });
  Path = (path) => this.#add(path, false);
  PathPrefix = (path) => this.#add(path, true);
  Handle = (path, handler) => this.Path(path).Handler(handler);
  HandleFunc = this.Handle;

  #add(own, isPrefix) {
    const path = this.prefix.replace(/\/$/, '') + own;
    const isStrict = this.isStrict && !isPrefix;
    const form = new RegExp(
      `^${formOf(isStrict ? path.replace(/\/$/, '') : path)}${isStrict ? '/?$' : isPrefix ? '' : '$'}`,
    );
    const route = { path, form, isStrict };
    this.#routes.push(route);
    const made = {
      Name: () => made,
      Methods: (...methods) => Object.assign(route, { methods: methods.map((one) => one.toUpperCase()) }) && made,
      Handler: (handler) => Object.assign(route, { handler }) && made,
      HandlerFunc: (handler) => made.Handler(handler),
      Subrouter: () => Object.assign(route, { inner: new Router(path, this.isStrict) }).inner,
    };
    return made;
  }

  /**
   * Finds a request's handler and wraps it in the middleware. Sets `seen.path` if a route matches the path but not the
   * method.
   */
  async find(request, seen) {
    const { Path: asked } = request.URL;
    for (const { path, form, isStrict, methods, handler, inner } of this.#routes) {
      const match = form.exec(asked);
      if (!match) continue;
      if (methods && !methods.includes(request.Method)) {
        seen.path = true;
        continue;
      }
      const other = path.endsWith('/') ? `${asked}/` : asked.slice(0, -1);
      const isMoved = isStrict && path.endsWith('/') !== asked.endsWith('/');
      let found = isMoved
        ? (writer) => http.Redirect(writer, request, other, 301)
        : (handler ?? (await inner?.find(request, seen)));
      if (!found) continue;
      Object.assign(request.values, match.groups);
      for (const wrap of [...this.#middleware].reverse()) found = await wrap({ ServeHTTP: serving(found) });
      return found;
    }
    return undefined;
  }

  ServeHTTP = async (writer, request) => {
    const seen = {};
    const found = await this.find(request, seen);
    if (!found && seen.path) return writer.WriteHeader(405);
    await serving(found ?? this.NotFoundHandler ?? http.NotFound)(writer, request);
  };
}

module.exports = { Router, serving };
