/* Spring Boot: routes requests to a program's controllers. */
const { Server } = require('./http');
const { Throwable, isList } = require('./_java/values');
const { springContext, typed } = require('./_java/spring-context');
const { send, failed, Refused, codes, codeOf, Entity, builder } = require('./_java/spring-responses');

const mappings = {
  GetMapping: 'GET',
  PostMapping: 'POST',
  PutMapping: 'PUT',
  DeleteMapping: 'DELETE',
  PatchMapping: 'PATCH',
  RequestMapping: '',
};

const notesOf = (type) => type?.notes ?? {};
const isBean = (type) =>
  /(?:^|,)(?:SpringBootApplication|RestController|Controller|Service|Component|Repository|Configuration)(?:,|$)/.test(
    Object.keys(notesOf(type)).join(),
  );
const joined = (...parts) => `/${parts.join('/')}`.replace(/\/+/g, '/').replace(/(.)\/$/, '$1');
const pathsOf = (note) => [note?.value ?? note?.path ?? ''].flat();

/** Converts a JSON request body to an instance of the named class, or else to a list or map. */
function fromJson(types, type, value) {
  const own = types.get(type.replace(/<.*/, ''));
  if (typeof own !== 'function' || !own.told) return isList(value) ? value : new Map(Object.entries(value));
  const fields = own.told.filter(({ kind }) => kind === 'field');
  const result = new own(
    ...(own.told.some(({ kind }) => kind === 'maker') ? [] : fields.map(({ name }) => value[name] ?? null)),
  );
  for (const { name, type: of } of fields) if (name in value) result[`$${name}`] = typed(value[name], of);
  return result;
}

/** Returns a function that reads the value of a controller's parameter from a request. */
function argumentReader(java, types, request, route) {
  const [path, query = ''] = request.url.split(/\?(.*)/s);
  const params = new URLSearchParams(query || (/form/.test(request.headers['content-type'] ?? '') ? request.text : ''));
  const values = route.pattern.exec(path).groups ?? {};
  return ({ name, type, notes }) => {
    const note = notes.PathVariable ?? notes.RequestParam ?? notes.RequestHeader;
    const key = note?.value ?? note?.name ?? name;
    if (notes.RequestBody)
      return type === 'String' ? request.text : fromJson(types, type, JSON.parse(request.text || '{}'));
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
  };
}

module.exports = (java, types) => {
  const { property, contextPath, bean, lacksDatabase } = springContext(java, types);
  const routes = [];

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

  function answer(request, response) {
    const [path] = request.url.split('?');
    const found = routes.filter(({ pattern }) => pattern.test(path));
    const route = found.find(({ verb }) => !verb || verb === request.method || request.method === 'HEAD');
    if (!route && path === `${contextPath()}/actuator/health` && java.settings.actuator) {
      const isDown = lacksDatabase();
      return send(response, isDown ? 503 : 200, new Map([['status', isDown ? 'DOWN' : 'UP']]));
    }
    if (java.settings.guarded) ask('doubts');
    if (!route) return failed(response, found.length > 0 ? 405 : 404, path);
    const argumentOf = argumentReader(java, types, request, route);
    try {
      const given = route.parameters.map(argumentOf);
      const value = route.work(...given);
      if (value instanceof Entity) return send(response, value.status, value.body, value.headers);
      return send(response, codeOf(route.status?.value ?? route.status?.code ?? 'OK'), value);
    } catch (error) {
      if (error instanceof Refused) return failed(response, error.status, path);
      if (!(error instanceof Throwable)) throw error;
      return failed(response, error.status ?? 500, path);
    }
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
        new Server(answer).listen(port);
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
  };
};
