/* Java web servers: Spring controllers, Spark, and the JDK's built-in HTTP server. */
const { STATUS_CODES, Server } = require('./http');
const { JavaObject, Throwable, shown, isList } = require('./_java/values');

const mappings = {
  GetMapping: 'GET',
  PostMapping: 'POST',
  PutMapping: 'PUT',
  DeleteMapping: 'DELETE',
  PatchMapping: 'PATCH',
  RequestMapping: '',
};

/** The prefix of a string that stands for a whole number which JSON must show with a fraction, such as `1.0`. */
const fraction = '\0';

/** Converts a value to JSON data as Jackson does: the fields that have getters, in declaration order. */
function plain(value) {
  if (isList(value) || value instanceof Set) return [...value].map(plain);
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, one]) => [shown(key), plain(one)]));
  if (!(value instanceof JavaObject) || value.toJSON) return value ?? null;
  const told = value.constructor.told ?? [];
  const fields = told.filter(({ kind }) => kind === 'field').map(({ name }) => name);
  const getters = told
    .filter(({ kind, name }) => kind === 'method' && /^(?:get|is)[A-Z]/.test(name))
    .map(({ name }) => name);
  const named = (getter) => getter.replace(/^(?:get|is)(.)/, (_, sign) => sign.toLowerCase());
  const isOpen = (field) =>
    getters.some((getter) => named(getter) === field) ||
    field in Object.getPrototypeOf(value) ||
    /Data|Getter|Value/.test(Object.keys(value.constructor.notes ?? {}).join());
  const names = [...fields.filter(isOpen), ...getters.map(named).filter((name) => !fields.includes(name))];
  return Object.fromEntries(
    names.map((name) => {
      const getter = getters.find((one) => named(one) === name);
      const { type } = told.find((one) => one.name === (getter ?? name));
      const own = plain(getter ? value[getter]() : value[`$${name}`]);
      return [name, /^(?:double|float)$/i.test(type) && Number.isInteger(own) ? `${fraction}${own}.0` : own];
    }),
  );
}

module.exports = (java, types) => {
  const beans = new Map();
  const notesOf = (type) => type?.notes ?? {};
  const isBean = (type) =>
    /(?:^|,)(?:SpringBootApplication|RestController|Controller|Service|Component|Repository|Configuration)(?:,|$)/.test(
      Object.keys(notesOf(type)).join(),
    );

  /**
   * Looks up a setting in the command line, then the environment (also in upper case), then the application's files.
   */
  const property = (name, usual) =>
    java.options[name] ??
    process.env[name] ??
    process.env[name.toUpperCase().replace(/[.-]/g, '_')] ??
    (name in java.settings ? setting(java.settings[name]) : usual);
  /** Replaces each `${name:default}` in a string with the setting's value. */
  const setting = (text) => text.replace(/\$\{([^:}]+):?([^}]*)\}/g, (_, name, usual) => property(name, usual));
  const contextPath = () => property('server.servlet.context-path', '').replace(/\/$/, '');
  const typed = (value, type) => {
    if (value === null || value === undefined) return null;
    if (/^(?:int|long|Integer|Long|double|Double)$/.test(type)) {
      if (Number.isNaN(Number(value))) throw new Refused(400);
      return Number(value);
    }
    return /^[bB]oolean$/.test(type) ? value === 'true' || value === true : value;
  };

  /** Returns the single instance of a bean, creating it and injecting its dependencies on first use. */
  function bean(name) {
    const own = java.type(name.replace(/<.*/, ''));
    const type = own.isInterface ? [...types.values()].find((one) => one.interfaces?.includes(own.name)) : own;
    if (beans.has(type)) return beans.get(type);
    if (typeof type !== 'function') java.type(`beans of ${name}`);
    const told = type.told ?? [];
    const maker = told.find(({ kind }) => kind === 'maker');
    const made = new type(...(maker?.types ?? []).map(bean));
    beans.set(type, made);
    for (const { name: field, notes, type: of } of told.filter(({ kind }) => kind === 'field')) {
      if (notes.Value) made[`$${field}`] = typed(setting(notes.Value.value), of);
      else if (notes.Autowired) made[`$${field}`] = bean(of);
    }
    return made;
  }

  const routes = [];
  const joined = (...parts) => `/${parts.join('/')}`.replace(/\/+/g, '/').replace(/(.)\/$/, '$1');
  const pathsOf = (note) => [note?.value ?? note?.path ?? ''].flat();

  function readControllers() {
    for (const [name, type] of [...types]) {
      if (typeof type !== 'function' || !isBean(type)) continue;
      const own = bean(name);
      const isPage = notesOf(type).Controller !== undefined;
      for (const { kind, name: method, notes, parameters } of type.told) {
        const mapping = kind === 'method' && Object.keys(mappings).find((one) => notes[one]);
        if (!mapping) continue;
        if (isPage && !notes.ResponseBody) java.type('views of Spring');
        const verb = mappings[mapping] || /\.?([A-Z]+)$/.exec(String(notes[mapping].method ?? ''))?.[1];
        for (const outer of pathsOf(notesOf(type).RequestMapping))
          for (const inner of pathsOf(notes[mapping])) {
            const path = joined(contextPath(), outer, inner);
            const pattern = new RegExp(`^${path.replace(/\{(\w+)[^}]*\}/g, '(?<$1>[^/]+)').replace(/\*\*/g, '.*')}/?$`);
            routes.push({
              verb,
              pattern,
              size: path.replace(/\{.*?\}/g, '').length,
              status: notes.ResponseStatus,
              work: (...given) => own[method](...given),
              parameters,
            });
          }
      }
    }
    routes.sort((a, b) => b.size - a.size);
  }

  function send(response, status, value, headers = {}) {
    const isText = typeof value === 'string';
    const isEmpty = value === null || value === undefined;
    if (!isEmpty) response.setHeader('Content-Type', isText ? 'text/plain;charset=UTF-8' : 'application/json');
    for (const [name, one] of Object.entries(headers)) response.setHeader(name, one);
    response.writeHead(status);
    response.end(isEmpty ? '' : isText ? value : JSON.stringify(plain(value)).replace(/"\\u0000([^"]*)"/g, '$1'));
  }
  const failed = (response, status, path) =>
    send(
      response,
      status,
      new Map([
        ['timestamp', new Date().toISOString().replace('Z', '+00:00')],
        ['status', status],
        ['error', STATUS_CODES[status]],
        ['path', path],
      ]),
    );

  function made(type, value) {
    const own = types.get(type.replace(/<.*/, ''));
    if (typeof own !== 'function' || !own.told) return isList(value) ? value : new Map(Object.entries(value));
    const fields = own.told.filter(({ kind }) => kind === 'field');
    const result = new own(
      ...(own.told.some(({ kind }) => kind === 'maker') ? [] : fields.map(({ name }) => value[name] ?? null)),
    );
    for (const { name, type: of } of fields) if (name in value) result[`$${name}`] = typed(value[name], of);
    return result;
  }

  /**
   * Returns true if the application's database is certainly unreachable. Spring profiles aren't read, and external
   * hosts are unknown.
   */
  function lacksDatabase() {
    if (!java.settings.jdbc) return false;
    const isOff = ['db', 'defaults'].some((name) => property(`management.health.${name}.enabled`) === 'false');
    const hasMore = property('spring.profiles.active') ?? property('spring.config.import');
    if (isOff || (hasMore && !process.env.SPRING_DATASOURCE_URL)) return false;
    const [, kind, host, port = kind === 'postgresql' ? 5432 : 3306] =
      /^jdbc:(mariadb|mysql|postgresql):\/\/(?!localhost)([\w-]+)(?::(\d+))?\//.exec(
        property('spring.datasource.url'),
      ) ?? [];
    return host !== undefined && 'failure' in ask('server', { host, port, path: '/', body: '' });
  }

  function answer(request, response) {
    const [path, query = ''] = request.url.split(/\?(.*)/s);
    const found = routes.filter(({ pattern }) => pattern.test(path));
    const route = found.find(({ verb }) => !verb || verb === request.method || request.method === 'HEAD');
    if (!route && path === `${contextPath()}/actuator/health` && java.settings.actuator) {
      const isDown = lacksDatabase();
      return send(response, isDown ? 503 : 200, new Map([['status', isDown ? 'DOWN' : 'UP']]));
    }
    if (java.settings.guarded) ask('doubts');
    if (!route) return failed(response, found.length > 0 ? 405 : 404, path);
    const params = new URLSearchParams(
      query || (/form/.test(request.headers['content-type'] ?? '') ? request.text : ''),
    );
    const values = route.pattern.exec(path).groups ?? {};
    try {
      const given = route.parameters.map(({ name, type, notes }) => {
        const note = notes.PathVariable ?? notes.RequestParam ?? notes.RequestHeader;
        const key = note?.value ?? note?.name ?? name;
        if (notes.RequestBody) return type === 'String' ? request.text : made(type, JSON.parse(request.text || '{}'));
        if (type === 'HttpServletRequest')
          return {
            getRemoteAddr: () => request.socket.remoteAddress.replace('::ffff:', ''),
            getHeader: (one) => request.headers[one.toLowerCase()] ?? null,
            getRequestURI: () => path,
            getMethod: () => request.method,
            getServerName: () => (request.headers.host ?? '').replace(/:.*/, ''),
            getLocalAddr: () => java.type('InetAddress').getLocalHost().getHostAddress(),
          };
        const value = notes.PathVariable
          ? decodeURIComponent(values[key])
          : notes.RequestHeader
            ? request.headers[key.toLowerCase()]
            : params.get(key);
        const usual = value ?? note?.defaultValue;
        if ((usual === null || usual === undefined) && note && note.required !== false) throw new Refused(400);
        return typed(usual, type);
      });
      const value = route.work(...given);
      if (value instanceof Entity) return send(response, value.status, value.body, value.headers);
      return send(response, codeOf(route.status?.value ?? route.status?.code ?? 'OK'), value);
    } catch (error) {
      if (error instanceof Refused) return failed(response, error.status, path);
      if (!(error instanceof Throwable)) throw error;
      return failed(response, error.status ?? 500, path);
    }
  }

  class Refused extends Error {
    constructor(status) {
      super();
      this.status = status;
    }
  }
  const codes = {
    OK: 200,
    CREATED: 201,
    ACCEPTED: 202,
    NO_CONTENT: 204,
    BAD_REQUEST: 400,
    UNAUTHORIZED: 401,
    FORBIDDEN: 403,
    NOT_FOUND: 404,
    CONFLICT: 409,
    INTERNAL_SERVER_ERROR: 500,
    SERVICE_UNAVAILABLE: 503,
  };
  const codeOf = (value) => (typeof value === 'number' ? value : codes[String(value).replace(/^.*\./, '')]);
  class Entity extends JavaObject {
    headers = {};
    constructor(body = null, status = 200) {
      super();
      Object.assign(this, typeof body === 'number' && status === 200 ? { body: null, status: body } : { body, status });
    }
  }
  const builder = (status) => ({ body: (value) => new Entity(value, status), build: () => new Entity(null, status) });

  function listen(port, work) {
    new Server(work).listen(port);
  }

  let sparkPort = 4567;
  const sparkRoutes = [];
  /** Adds a Spark route. The server starts listening with the first route. */
  function spark(verb, path, work) {
    const pattern = new RegExp(`^${path.replace(/:(\w+)/g, '(?<$1>[^/]+)').replace(/\*/g, '.*')}$`);
    if (sparkRoutes.push({ verb, pattern, work }) > 1) return;
    listen(sparkPort, (request, response) => {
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
    });
  }

  return {
    SpringApplication: {
      run(type) {
        const begun = Date.now();
        readControllers();
        const port = Number(property('server.port', 8080));
        const { getLogger } = java.type('LoggerFactory');
        getLogger(type).info(`Starting ${type.name} with PID 1`);
        getLogger('o.s.b.w.embedded.tomcat.TomcatWebServer').info(
          `Tomcat started on port ${port} (http) with context path '${contextPath() || '/'}'`,
        );
        getLogger(type).info(`Started ${type.name} in ${((Date.now() - begun + 2000) / 1000).toFixed(3)} seconds`);
        listen(port, answer);
      },
    },
    HttpStatus: codes,
    ResponseStatusException: (status, reason) =>
      Object.assign(new (java.type('RuntimeException'))(reason), { status: codeOf(status) }),
    ResponseEntity: Object.assign(Entity, {
      ok: (...given) => (given.length > 0 ? new Entity(given[0]) : builder(200)),
      status: (status) => builder(codeOf(status)),
      notFound: () => builder(404),
      badRequest: () => builder(400),
      noContent: () => builder(204),
      created: () => builder(201),
    }),
    InetSocketAddress: (...given) => ({ port: given.at(-1) }),
    Executors: { newFixedThreadPool: () => null, newCachedThreadPool: () => null },
    HttpServer: {
      create({ port }) {
        const handlers = [];
        return {
          createContext: (path, handler) => void handlers.push([path, handler]),
          setExecutor() {},
          start: () =>
            listen(port, (request, response) => {
              const path = request.url.split('?')[0];
              const [, handler] =
                handlers.filter(([start]) => path.startsWith(start)).sort(([a], [b]) => b.length - a.length)[0] ?? [];
              if (!handler)
                return void response.writeHead(404).end('<h1>404 Not Found</h1>No context found for request');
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
            }),
        };
      },
    },
    HttpHandler: JavaObject,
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
};
