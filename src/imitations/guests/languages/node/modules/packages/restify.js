/* The `restify` package, built on Express's router. */
const express = require('./express');
const { Server } = require('./http');
const { completed } = require('./_stand-in');

/** Implements `response.send(STATUS, BODY)`. Both arguments are optional. */
function send(...given) {
  if (typeof given[0] === 'number') this.statusCode = given.shift();
  const [body] = given;
  if (body instanceof Error) throw new TypeError("errors of restify aren't simulated");
  if (body === undefined) return this.end();
  if (!this.hasHeader('content-type')) this.setHeader('Content-Type', 'application/json');
  const text = /json/.test(this.getHeader('content-type')) ? JSON.stringify(body) : String(body);
  return this.setHeader('Content-Length', Buffer.byteLength(text)).end(text);
}

function createServer({ name = 'restify' } = {}) {
  const app = express().disable('x-powered-by');
  const [routes, rest] = [express.Router(), express.Router()];
  app.use((_request, response, next) => {
    Object.assign(response.setHeader('Server', name), { send, json: send });
    next();
  });
  // In restify, a handler calls `next` even after responding, so a matched route must end the chain.
  app.use(routes, (request, _response, next) => request.route || next(), rest);
  app.use(({ path }, response) => response.send(404, { code: 'ResourceNotFound', message: `${path} does not exist` }));
  const own = {
    name,
    use: (...works) => routes.use(...works) && server,
    listen(...given) {
      const made = new Server(app).listen(...given);
      own.url = `http://${made.address().address.replace('::', '[::]')}:${made.port}`;
      own.close = (done) => made.close(done);
      return made;
    },
  };
  for (const method of ['del', 'get', 'head', 'patch', 'post', 'put'])
    own[method] = (path, ...works) => {
      rest.all(path, ({ method: asked }, response) =>
        response.send(405, { code: 'MethodNotAllowed', message: `${asked} is not allowed` }),
      );
      routes[method.replace('del', 'delete')](path, ...works);
    };
  const server = completed(own, 'restify.createServer()');
  return server;
}

const plugins = {
  bodyParser: () => [express.json(), express.urlencoded()],
  jsonBodyParser: express.json,
  queryParser: () => [],
};

module.exports = { createServer, plugins: completed(plugins, 'restify.plugins') };
