/* Spring's responses: status codes, `ResponseEntity`, and JSON as Jackson writes it. */
const { STATUS_CODES } = require('./http');
const { JavaObject, shown, isList } = require('./_java/values');

/** Marks a string that holds a whole-valued float, so that the JSON shows `1.0` instead of `1`. */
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

function send(response, status, value, headers = {}) {
  const isText = typeof value === 'string';
  const isEmpty = value === null || value === undefined;
  if (!isEmpty) response.setHeader('Content-Type', isText ? 'text/plain;charset=UTF-8' : 'application/json');
  for (const [name, one] of Object.entries(headers)) response.setHeader(name, one);
  response.writeHead(status);
  response.end(isEmpty ? '' : isText ? value : JSON.stringify(plain(value)).replace(/"\\u0000([^"]*)"/g, '$1'));
}

/** Sends Spring's default error response. */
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

/** Thrown for a request that Spring rejects before it calls the controller. */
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

module.exports = { send, failed, Refused, codes, codeOf, Entity, builder };
