// Compose starts services in order and leaves them stopped. A swarm starts all at once, and starts them again and again.
import { tryParseDuration } from '../formats/duration';
import { say } from '../formats/message';
import { disablesTraefik, readTraefikPairs } from '../formats/proxies/traefik/labels';
import { imageFacts } from '../simulation/daemon/images/facts';
import { isRouteLabel } from '../stack/fixes/labels';
import { toItems } from '../stack/fixes/yaml/editor';
import { baseName } from '../stack/project/disk';
import { readPairs } from '../stack/proxies/pairs';
import type { YamlMap } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import { findCalledServices } from './called';
import type { Draft } from './draft';

const never: readonly string[] = ['no', 'false'];
const always: readonly string[] = ['always', 'unless-stopped'];
const startPeriod = '5m';

/** A service's place in the order in which Compose starts them. */
interface Role {
  /** True if it waits for others. */
  readonly waits: boolean;
  /** True if another one waits for its end. */
  readonly isJob: boolean;
  /** True if another one waits for its start. */
  readonly isNeeded: boolean;
}

/** `oneOffs` has the services that are known to end by themselves. */
export async function convertRestarts(draft: Draft, oneOffs: readonly string[]): Promise<void> {
  const { yaml } = draft;
  const jobs = findAwaited(draft, 'service_completed_successfully');
  const started = findAwaited(draft, 'service_started');
  for (const name of [...(await findCalledServices(draft)), ...findAwaited(draft, 'service_healthy')])
    draft.called.add(name);

  for (const name of draft.names()) {
    const service = yaml.get(['services', name]);
    if (!isMap(service)) continue;

    const waits = Object.keys(service.depends_on ?? {}).length > 0 || service.links !== undefined;
    if (jobs.has(name)) makeJob(draft, name);
    else if (hasHealthCheck(service)) giveStartPeriod(draft, name, waits);
    if (yaml.get(['services', name, 'deploy', 'restart_policy']) !== undefined) continue;

    const role = { waits, isJob: jobs.has(name), isNeeded: started.has(name) };
    const mayEnd = role.isJob || oneOffs.includes(name) || !isServer(draft, name, service, role);
    const condition = mayEnd ? choosePolicy(draft, service, role) : 'any';
    if (condition) setPolicy(draft, name, condition);
  }

  convertDependencies(draft);
}

function listDependencies(draft: Draft, service: string) {
  const written = draft.yaml.get(['services', service, 'depends_on']);
  const entries = isMap(written) ? Object.entries(written) : toItems(written).map((name) => [name, null] as const);

  return entries.map(([name, wait]) => {
    const { condition, required } = isMap(wait) ? wait : ({} as YamlMap);
    return { name: draft.resolve(name), condition: condition || 'service_started', isRequired: required !== false };
  });
}

/** Returns the services that another one waits for, with this condition. */
function findAwaited(draft: Draft, condition: string): Set<string> {
  const dependencies = draft.names().flatMap((service) => listDependencies(draft, service));
  return new Set(dependencies.filter((one) => one.condition === condition).map(({ name }) => name));
}

/** Keeps what `swarmscope deploy` follows: a service's dependencies on jobs, and all dependencies of such a job. */
function convertDependencies(draft: Draft): void {
  const { yaml } = draft;
  const names = draft.names();
  const isJob = (name: string) => draft.resolve(yaml.get(['services', name, 'deploy', 'mode'])).endsWith('-job');
  const listNeeded = (service: string) =>
    listDependencies(draft, service).flatMap(({ name, isRequired }) =>
      isRequired && names.includes(name) ? name : [],
    );

  const awaitedJobs = new Set(names.flatMap(listNeeded).filter(isJob));
  const kept = new Map(
    names.flatMap((name) => {
      const needed = listNeeded(name).filter((other) => awaitedJobs.has(name) || awaitedJobs.has(other));
      return needed.length > 0 ? [[name, needed]] : [];
    }),
  );

  for (const path of draft.pathsOf('depends_on')) {
    if (path[0] === 'services' && kept.has(String(path[1]))) continue;

    yaml.remove(path);
    draft.losses.add(
      path,
      say('A swarm ignores "depends_on". All services start at the same time, and start again when they fail.'),
    );
  }

  for (const [name, needed] of kept) {
    const path = ['services', name, 'depends_on'];
    yaml.set(path, needed);
    draft.changes.add(
      path,
      say(
        '"depends_on" keeps only {0}. swarmscope deploy waits for that, but docker stack deploy doesn’t.',
        needed.join(', '),
      ),
    );
  }
}

function makeJob(draft: Draft, name: string): void {
  const deploy = ['services', name, 'deploy'];
  const isGlobal = String(draft.yaml.get([...deploy, 'mode'])).startsWith('global');

  draft.yaml.set([...deploy, 'mode'], isGlobal ? 'global-job' : 'replicated-job');
  for (const key of ['update_config', 'rollback_config']) draft.yaml.remove([...deploy, key]);
  draft.changes.add(deploy, say('Others waited for it to complete, so it is a job.'), {
    explains: ['mode', 'update_config', 'rollback_config'].map((key) => ['deploy', key]),
  });
}

function isServer(draft: Draft, name: string, service: YamlMap, { isNeeded }: Role): boolean {
  if (draft.called.has(name) || hasVisitors(service)) return true;

  // An author who wrote "restart" may mean a migration, so one sign alone doesn't overrule that.
  const hasSigns = looksLikeServer(draft, service);
  return service.restart === undefined ? isNeeded || hasSigns : isNeeded && hasSigns;
}

function hasVisitors({ ports, labels }: YamlMap): boolean {
  const routing = readPairs(labels, []).filter(({ key }) => isRouteLabel(key));
  const hasRoute = routing.length > 0 && !readTraefikPairs(routing).some(disablesTraefik);
  return hasRoute || toItems(ports).length > 0;
}

function looksLikeServer(draft: Draft, { image, command, entrypoint, expose, scale, deploy }: YamlMap): boolean {
  const isScaled = scale !== undefined || (isMap(deploy) && (deploy.replicas ?? deploy.mode) !== undefined);
  if (toItems(expose).length > 0 || isScaled) return true;

  // A database's image also runs its clients.
  const facts = imageFacts(draft.resolve(image));
  const [program = '-'] = [...toItems(entrypoint), ...toItems(command)].flatMap((word) => String(word).split(' '));
  return (
    facts.ports !== undefined &&
    (program.startsWith('-') || facts.software.servers?.includes(baseName(program)) === true)
  );
}

/** Returns the policy of a service that may be meant to end, or undefined if its own `restart` suits a swarm. */
function choosePolicy(draft: Draft, service: YamlMap, { waits, isJob, isNeeded }: Role): 'on-failure' | undefined {
  const restart = draft.resolve(service.restart);

  // It may now start before those that it waited for, or be stopped by its health check or by a drain.
  if (never.includes(restart)) return waits || isNeeded || hasHealthCheck(service) ? 'on-failure' : undefined;
  if (restart.startsWith('on-failure:')) return waits || isNeeded ? 'on-failure' : undefined;

  // Without "restart", it may be a server that we don't recognize, which "none" would lose in the first drain.
  return restart === '' || (isJob && restart !== 'on-failure') ? 'on-failure' : undefined;
}

function setPolicy(draft: Draft, name: string, condition: 'any' | 'on-failure'): void {
  const path = ['services', name, 'restart'];
  if (always.includes(draft.resolve(draft.yaml.get(path))) && condition === 'any') return;

  if (condition === 'any') {
    draft.yaml.remove(path);
    draft.changes.add(path, say('It counts as a server, so the swarm always starts it again when it stops.'));
    return;
  }

  if (draft.yaml.get(path) !== undefined) draft.yaml.set(path, condition);
  else draft.yaml.set(['services', name, 'deploy', 'restart_policy', 'condition'], condition);
  draft.changes.add(
    path,
    say('The restart policy is "on-failure": it starts again until it succeeds, and not after that.'),
  );
}

const hasHealthCheck = ({ healthcheck }: YamlMap): boolean =>
  isMap(healthcheck) && healthcheck.disable !== true && toItems(healthcheck.test)[0] !== 'NONE';

/** A service that no longer waits for others needs longer to become healthy than its author has allowed for. */
function giveStartPeriod(draft: Draft, name: string, waits: boolean): void {
  const path = ['services', name, 'healthcheck', 'start_period'];
  const given = draft.yaml.get(path);
  const isShort = (tryParseDuration(draft.resolve(given)) ?? Infinity) < (tryParseDuration(startPeriod) ?? 0);
  if (given !== undefined && !(waits && isShort)) return;

  draft.yaml.set(path, startPeriod);
  draft.changes.add(
    path,
    say('The health check has a "start_period" of {0}, because a swarm stops a task that is unhealthy.', startPeriod),
  );
}
