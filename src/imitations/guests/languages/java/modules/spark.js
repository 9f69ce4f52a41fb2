/* The Spark web framework. */
const { Server } = require('./http');
const { shown } = require('./_java/values');

let sparkPort = 4567;
const sparkRoutes = [];

function answer(request, response) {
  const [place, query] = request.url.split(/\?(.*)/s);
  const route = sparkRoutes.find((one) => one.verb === request.method && one.pattern.test(place));
  response.setHeader('Content-Type', 'text/html;charset=utf-8');
  if (!route) return response.writeHead(404).end('<html><body><h2>404 Not found</h2></body></html>');
  const { groups } = route.pattern.exec(place);
  const own = {
    params: (name) => groups?.[name.replace(':', '')] ?? null,
    queryParams: (name) => new URLSearchParams(query).get(name),
    body: () => request.text,
    headers: (name) => request.headers[name.toLowerCase()] ?? null,
  };
  const reply = {
    status(code) {
      response.statusCode = code;
    },
    type: (type) => response.setHeader('Content-Type', type),
    header: (name, value) => response.setHeader(name, value),
  };
  return response.end(shown(route.work(own, reply)));
}

/** Adds a Spark route. The server starts listening with the first route. */
function spark(verb, path, work) {
  const pattern = new RegExp(`^${path.replace(/:(\w+)/g, '(?<$1>[^/]+)').replace(/\*/g, '.*')}$`);
  if (sparkRoutes.push({ verb, pattern, work }) > 1) return;
  new Server(answer).listen(sparkPort);
}

module.exports = {
  Spark: {
    port(number) {
      sparkPort = number;
    },
    ...Object.fromEntries(
      ['get', 'post', 'put', 'delete', 'patch'].map((name) => [
        name,
        (path, work) => spark(name.toUpperCase(), path, work),
      ]),
    ),
  },
};
