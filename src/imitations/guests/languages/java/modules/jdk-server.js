/* The JDK's built-in HTTP server, `com.sun.net.httpserver`. */
const { Server } = require('./http');
const { JavaObject } = require('./_java/values');

/** Passes a request to the handler whose path is the longest prefix of the request's. */
function answer(handlers, request, response) {
  const path = request.url.split('?')[0];
  const [, handler] =
    handlers.filter(([start]) => path.startsWith(start)).sort(([a], [b]) => b.length - a.length)[0] ?? [];
  if (!handler) return void response.writeHead(404).end('<h1>404 Not Found</h1>No context found for request');
  const body = {
    text: '',
    write: (more) => {
      body.text += more;
    },
    close() {},
    flush() {},
  };
  const exchange = {
    getRequestMethod: () => request.method,
    getRequestURI: () => ({
      getPath: () => path,
      getQuery: () => request.url.split('?')[1] ?? null,
      toString: () => request.url,
    }),
    getResponseHeaders: () => ({
      set: (name, value) => response.setHeader(name, value),
      add: (name, value) => response.setHeader(name, value),
    }),
    sendResponseHeaders: (status) => {
      response.statusCode = status;
    },
    getResponseBody: () => body,
    close() {},
  };
  (typeof handler === 'function' ? handler : (one) => handler.handle(one))(exchange);
  return response.end(body.text);
}

module.exports = {
  InetSocketAddress: (...given) => ({ port: given.at(-1) }),
  Executors: { newFixedThreadPool: () => null, newCachedThreadPool: () => null },
  HttpServer: {
    create({ port }) {
      const handlers = [];
      return {
        createContext: (path, handler) => void handlers.push([path, handler]),
        setExecutor() {},
        start() {
          new Server((request, response) => answer(handlers, request, response)).listen(port);
        },
      };
    },
  },
  HttpHandler: JavaObject,
};
