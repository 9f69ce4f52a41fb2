// A simulated swarm that records the requests that change it. It hides the routes that a real engine lacks.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import { buffer, json } from 'node:stream/consumers';
import { root } from '../../scripts/lib.mjs';

export const program = `${root}/dist/swarmscope.js`;

const recordLabel = 'swarmscope.release';
const versionPrefix = /^\/v[\d.]+/;

/** Starts a swarm with one node, which has the folder `files`. Its sockets' paths begin with `prefix`. */
export async function startSwarm(prefix, files) {
  const socketPath = `${prefix}-engine.sock`;
  const options = ['--host', `unix://${socketPath}`, '--nodes', '1', '--speed', '100', '--files', files];
  const engine = spawn(process.execPath, [program, 'serve', ...options, '--log-level', 'error'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(engine, 'close');
  await Promise.race([once(engine.stdout, 'data'), ended]);
  if (engine.exitCode !== null) throw new Error(`serve ended with ${engine.exitCode}`);

  const writes = [];
  async function forward(request, response) {
    const { method, url, headers } = request;
    const route = url.replace(versionPrefix, '').split('?')[0];
    if (route.startsWith('/lab')) return response.writeHead(404).end('page not found');

    const body = await buffer(request);
    const write = { method, route, headers, body: body.toString() };
    if (method !== 'GET' && method !== 'HEAD') writes.push(write);

    const [answer] = await once(http.request({ socketPath, method, path: url, headers }).end(body), 'response');
    // An update that the engine refuses is the only way to compare a secret with a file.
    if (/^\/secrets\/\w+\/update$/.test(route) && answer.statusCode >= 400) writes.splice(writes.indexOf(write), 1);
    return answer.pipe(response.writeHead(answer.statusCode, answer.headers));
  }
  const recorder = http.createServer((request, response) => forward(request, response).catch(() => response.destroy()));
  await once(recorder.listen(`${prefix}.sock`), 'listening');

  const names = new Map();
  const recordIds = new Set();

  /** Returns the specs of all objects but the records of releases, by their kinds and names. */
  async function readSpecs() {
    const specs = {};
    for (const kind of ['networks', 'services', 'secrets', 'configs']) {
      const [answer] = await once(http.get({ socketPath, path: `/${kind}` }), 'response');
      for (const { ID, Name, Scope, Spec } of await json(answer)) {
        if (Spec) names.set(ID, `(ID of ${Spec.Name})`);

        if (Spec?.Labels?.[recordLabel]) recordIds.add(ID);
        else if (Spec) specs[`${kind}/${Spec.Name}`] = JSON.parse(JSON.stringify(Spec), withoutZeros);
        else if (Scope === 'swarm') specs[`${kind}/${Name}`] = {};
      }
    }
    return specs;
  }

  function isOfRecord({ route, body }) {
    const [, kind, id] = route.split('/');
    return kind === 'configs' && (recordIds.has(id) || (id === 'create' && JSON.parse(body).Labels?.[recordLabel]));
  }

  return {
    host: `unix://${prefix}.sock`,

    /**
     * Runs `act`, and returns its result with the `specs` before and after it, and the `writes` that it caused, in a form
     * that two swarms have in common. The writes to records of releases are in `records` instead.
     */
    async record(act) {
      const before = await readSpecs();
      writes.length = 0;
      const result = await act();
      const specs = { before, after: await readSpecs() };

      const { records = [], others = [] } = Object.groupBy(writes, (one) => (isOfRecord(one) ? 'records' : 'others'));
      return { ...result, specs, writes: comparableWrites(others, names), records: comparableWrites(records, names) };
    },

    async stop() {
      recorder.closeAllConnections();
      recorder.close();
      engine.kill();
      await ended;
    },
  };
}

const objectId = /\b[a-z0-9]{25}\b/g;

/** Replaces IDs with names. Docker sends the objects of one kind in a random order, so the result is sorted. */
function comparableWrites(writes, names) {
  const named = (text) => text.replace(objectId, (id) => names.get(id) ?? id);
  const comparable = writes.map(({ method, route, headers, body }) => {
    const spec = body && JSON.parse(named(body), withoutZeros);
    const login = headers['x-registry-auth'];
    return {
      request: `${method} ${named(route)} ${spec.Name ?? ''}`,
      login: login && JSON.parse(Buffer.from(login, 'base64url').toString()),
      spec,
    };
  });
  return comparable.sort((a, b) => a.request.localeCompare(b.request));
}

/** In these fields, the engine tells a zero from a missing value. */
const optionalFields = new Set(['Replicas', 'MaxConcurrent', 'TotalCompletions', 'Init', 'StopGracePeriod']);
const userMaps = new Set(['Labels', 'Options', 'Sysctls', 'DriverOpts']);

/** Drops the fields of an object that mean the same when they are missing. Go writes some of them, and omits others. */
function withoutZeros(key, value) {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return value;
  if (userMaps.has(key)) return Object.keys(value).length > 0 ? value : undefined;

  const isOptional = (field) => optionalFields.has(field) || (key === 'RestartPolicy' && field === 'Delay');
  const isZero = (field, member) => member === null || member.length === 0 || (!member && !isOptional(field));
  return Object.fromEntries(Object.entries(value).filter(([field, member]) => !isZero(field, member)));
}
