import type { Profile } from '../../../api';
import { listFilters } from '../../../api';
import { tryParseDuration } from '../../../formats/duration';
import { strconvError } from '../../../formats/template/literals';
import type { BuildLine } from '../../daemon';
import { Build, messageOf, parseReference, readTar, unpackError } from '../../daemon';
import { isSecretEntry } from '../../daemon/build/secrets';
import type { EngineResponse, RouteContext } from '../http';
import { builderHeader, EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { archiveIn } from '../router/body';
import type { FilterArgs } from '../router/filters';
import { checkFilterKeys, isTrue, parseFilters } from '../router/filters';
import { parseTimeOrAge } from '../router/times';
import { atLeast } from '../router/version';
import type { NodeRoute } from './answers';
import { ok, reads, writes } from './answers';
import { readPlatform } from './platform';
import { Progress } from './progress';

type Context = RouteContext<NodeEngine>;

/** Validates the age filter: either `until` or `unused-for`, with a single valid value. */
function checkAge(filters: FilterArgs, { sim }: Context['engine']['cluster'], { ownFaults }: Profile): void {
  const keys = ['until', 'unused-for'].filter((key) => filters.get(key)?.length);
  const [key = '', other] = keys;
  const [age, more] = filters.get(key) ?? [];
  const refuse = (why: string) => new EngineError(ownFaults ? 500 : 400, `failed to prune build cache: ${why}`);
  if (other !== undefined) throw refuse('conflicting filters: "until" and "unused-for"');
  if (more !== undefined) throw refuse('filters expect only one value');
  if (age === undefined) return;
  const expects = `${JSON.stringify(key)} filter expects a duration (e.g., '24h')`;
  if (!ownFaults) {
    try {
      parseTimeOrAge(age, sim.now);
    } catch (error) {
      throw refuse(`${expects} or a timestamp: ${messageOf(error)}`);
    }
  } else if (tryParseDuration(age) === undefined) {
    throw refuse(`${expects}: time: invalid duration ${JSON.stringify(age)}`);
  }
}

/**
 * Validates the request and clears the build cache, always reporting no reclaimed space. `docker system prune` calls
 * this route too.
 */
function prune({ engine, query, apiVersion }: Context) {
  const { profile } = engine;
  let filters: FilterArgs;
  try {
    filters = parseFilters(query, profile);
  } catch (error) {
    if (!profile.oldWords) throw error;
    throw new EngineError((error as EngineError).status, `could not parse filters: ${messageOf(error)}`);
  }
  const sizes = atLeast(apiVersion, '1.48')
    ? ['reserved-space', 'keep-storage', 'max-used-space', 'min-free-space']
    : ['keep-storage'];
  for (const name of sizes) {
    const size = query.get(name) || '0';
    if (/^[+-]?\d+$/.test(size)) continue;
    const why = `${name} is in bytes and expects an integer, got ${size}: ${strconvError('Atoi', size)}`;
    throw new EngineError(profile.ownFaults ? 500 : 400, why);
  }
  try {
    checkFilterKeys(filters, listFilters['unused builds'], profile.oldWords);
  } catch (error) {
    throw new EngineError(400, `failed to prune build cache: ${messageOf(error)}`);
  }
  checkAge(filters, engine.cluster, profile);
  engine.daemon.images.cachedSteps.clear();
  return ok({ CachesDeleted: null, SpaceReclaimed: 0 });
}

/** Accepts a cancel request without effect, since a build ends before a client can cancel it. */
function cancel({ engine, query }: Context): EngineResponse {
  if (query.get('id')) return { status: 200, headers: {} };
  throw new EngineError(engine.profile.ownFaults ? 500 : 400, 'build ID not provided');
}

/**
 * `POST /grpc` and `POST /session`: upgrades a BuildKit client's connection to HTTP/2. `listeners/buildkit` serves that
 * protocol, and turns each build into a `POST /build`.
 */
const upgrade =
  (refusal: number) =>
  ({ engine, request }: Context): EngineResponse => {
    const protocol = request.headers?.upgrade;
    if (!protocol) throw new EngineError(refusal, 'no upgrade proto in request');
    if (protocol !== 'h2c') throw new EngineError(refusal, `protocol ${protocol} not supported`);
    const headers = { Connection: 'Upgrade', Upgrade: protocol, [builderHeader]: engine.profile.name };
    return { status: 101, headers, hijack: true, bare: true, stream: () => {} };
  };

/** Parses a query parameter that is a JSON object of strings. Throws 400 if it is invalid. */
function parseStringMap(query: URLSearchParams, name: string): Readonly<Record<string, string | null>> {
  const text = query.get(name) ?? '';
  if (text === '') return {};
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === 'object' && value !== null && !Array.isArray(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, item]) => [key, item === null || item === undefined ? null : String(item)]),
      );
  } catch {
    // Invalid JSON falls through to the error below.
  }
  throw new EngineError(400, `error reading ${name}: ${JSON.stringify(text)} isn't a JSON object`);
}

function contextOf(body: unknown, profile: Profile): ReturnType<typeof readTar> {
  try {
    return readTar(archiveIn(body), { links: true });
  } catch (error) {
    throw unpackError(error, profile);
  }
}

/** `POST /build`: the classic builder. Its steps take virtual time, and the response streams their progress. */
function build({ engine: { daemon }, query, request }: Context): EngineResponse {
  if (['client-session', 'upload-request'].includes(query.get('remote') ?? '')) {
    const advice = 'install the buildx plugin, or set DOCKER_BUILDKIT=0';
    throw new EngineError(501, `the BuildKit client that is built into this program isn't simulated: ${advice}`);
  }
  if (query.get('remote')) {
    const why = "the simulation doesn't reach the real network; clone the repository and build its folder";
    throw new EngineError(500, `error fetching: ${query.get('remote')}: ${why}`);
  }
  readPlatform(query.get('platform') ?? '', daemon.architecture, daemon.profile.oldWords);
  const names = query.getAll('t').filter((name) => name !== '');
  for (const name of names) parseReference(name);
  const labels = Object.entries(parseStringMap(query, 'labels')).map(([name, value]) => [name, value ?? ''] as const);
  const progress = new Progress();
  const isQuiet = isTrue(query.get('q'));
  const report = (line: BuildLine) => {
    if (!isQuiet || 'error' in line) progress.say(line);
    else if ('aux' in line) progress.say({ stream: `${line.aux.ID}\n` });
  };
  const asBuildKit = query.get('version') === '2';
  const entries = contextOf(request.body, daemon.profile);
  const run = new Build(
    daemon,
    {
      context: entries.filter((entry) => !isSecretEntry(entry)),
      secrets: entries.filter(isSecretEntry),
      dockerfile: query.get('dockerfile') || 'Dockerfile',
      names,
      args: parseStringMap(query, 'buildargs'),
      labels: Object.fromEntries(labels),
      target: query.get('target') ?? '',
      neededOnly: asBuildKit,
      ...(asBuildKit && request.signal && { signal: request.signal }),
      pull: isTrue(query.get('pull')),
      noCache: isTrue(query.get('nocache')),
      network: query.get('networkmode') ?? '',
      hosts: query.getAll('extrahosts'),
    },
    report,
  );
  run.start(() => progress.end());
  return {
    status: 200,
    headers: { 'content-type': 'application/json' },
    stream: (sink) => progress.attach(sink),
  };
}

export const buildRoutes: readonly NodeRoute[] = [
  { method: 'POST', path: '/build', writes: true, handle: build },
  writes('POST', '/build/prune', prune),
  reads('POST', '/build/cancel', cancel),
  reads('POST', '/grpc', upgrade(500)),
  reads('POST', '/session', upgrade(400)),
];
