// Turns an earlier release into a new one. No request concerns a volume, and none starts a job.

import type { Service, ServiceSpec } from '../api';
import { attempt } from '../api/errors';
import { withTask } from '../api/spec-edits';
import type { EngineClient } from '../client/engine-client';
import { emptyLogin, registryKeyOf } from '../client/registry-login';
import { isRunning, tasksByService } from '../observation/observation';
import { hasSpec, isLive } from '../observation/slots';
import { sameSpec } from '../simulation/swarm/orchestrator/spec-equality';
import { imageOf } from '../stack/change/specs';
import type { ClusterView } from '../stack/checks';
import { namesByID } from '../stack/compare/compare-stack';
import { isPredefined } from '../stack/compare/predefined';
import { keepStoredForms } from '../stack/deploy/stored-forms';
import { runsOnce, toObservation } from '../stack/releases/lifetime';
import { inWritingOrder } from '../stack/releases/order';
import type { ReleaseRecord } from '../stack/releases/record';
import { atRollbackPace, isSameService, replacesTasks, specsByName, withNames } from '../stack/releases/state';
import { prepareChange } from '../trials/run/prepared/prepare';
import type { History } from './history';
import { withoutJobRuns } from './jobs';
import type { LoginOf, Release } from './release';
import type { WayBack } from './way-back';
import { originOf } from './way-back';
import { restoreWithheld } from './withheld';

/** True if a release since the target has sent the user's logins, so that the nodes may need them now too. */
export const needsLogins = ({ records }: History, target: ReleaseRecord): boolean =>
  records.some(({ number, sendsLogins }) => sendsLogins && number >= target.number);

export interface Rollback extends Release {
  readonly target: ReleaseRecord;
}

export const isRollback = (release: Release): release is Rollback => release.details.restores !== undefined;

/**
 * - `update`: one ordinary write is as gentle as a rollback.
 * - `engine`: the engine's own rollback leads to the spec.
 * - `paced`: the first write has the pace of a rollback, and a second one restores `update_config`.
 */
type Way = 'update' | 'engine' | 'paced';

interface Write {
  readonly spec: ServiceSpec;
  /** Undefined if the service is gone. */
  readonly service: Service | undefined;
  readonly way: Way;
}

/** Throws if the release needs a network, a secret or a config that is gone. */
export function makeRollback(history: History, { target, services }: WayBack, loginOf: LoginOf | undefined): Rollback {
  const { cluster, running } = history;
  const present = specsByName(history.state);
  const byName = new Map(running.map((service) => [service.Spec.Name, service]));

  const wanted = withoutJobRuns(history, restoreWithheld(history, target, services));
  const paused = wanted.filter((spec) => hasPausedAt(spec, history, byName.get(spec.Name), present.get(spec.Name)));
  const state = wanted.map((spec) => (paused.includes(spec) ? (present.get(spec.Name) ?? spec) : spec));

  // The engine's rollback brings back the login of the previous spec, which may have expired.
  const mayUseEngine = !loginOf && !needsLogins(history, target);
  const changed = state.filter((spec) => !isSameService(present.get(spec.Name), spec));
  const writes = inWritingOrder(changed, history.state, new Map()).map((recorded): Write => {
    const spec = withIDs(recorded, cluster);
    const service = byName.get(spec.Name);
    if (!service || !needsPace(recorded, history, service, present.get(spec.Name)))
      return { spec, service, way: 'update' };

    return { spec, service, way: mayUseEngine && isEnginesWayBack(spec, service, cluster) ? 'engine' : 'paced' };
  });

  const kept = specsByName(state);
  const removed = running.filter(({ Spec }) => !kept.has(Spec.Name));
  const paced = writes.filter(({ way }) => way === 'paced').map(({ spec }) => spec);

  const { commit, defaulted, given } = target;
  return {
    history,
    target,
    state,
    prerequisites: new Map(),
    versions: [],
    details: { commit, defaulted, given, restores: originOf(target), sendsLogins: loginOf !== undefined },
    prepare: (client) => prepareChange(client, (to) => write(to, writes, removed, loginOf), running),
    paced: paced.length > 0 ? { names: paced.map(({ Name }) => Name), prepare: (to) => endPace(to, paced) } : undefined,
    paused: paused.map(({ Name }) => Name),
  };
}

function hasOutdatedTasks(service: Service, { cluster }: History): boolean {
  const tasks = tasksByService(toObservation(cluster)).get(service.ID) ?? [];
  return tasks.some((task) => isLive(task) && isRunning(task) && !hasSpec(task, service.Spec.TaskTemplate));
}

const isPaused = ({ UpdateStatus }: Service): boolean => Boolean(UpdateStatus?.State.endsWith('paused'));

/** True if the engine has paused on its way to these very tasks, so that the remaining ones may be all that serves. */
function hasPausedAt(spec: ServiceSpec, history: History, service?: Service, present?: ServiceSpec): boolean {
  return (
    service !== undefined && isPaused(service) && !replacesTasks(present, spec) && hasOutdatedTasks(service, history)
  );
}

function needsPace(spec: ServiceSpec, history: History, service: Service, present: ServiceSpec | undefined): boolean {
  if (runsOnce(spec, toObservation(history.cluster)) || isSameService(atRollbackPace(spec), spec)) return false;
  return replacesTasks(present, spec) || hasOutdatedTasks(service, history);
}

/** Without `rollback_config`, the engine would stop a task first, even if the file starts its successor first. */
function isEnginesWayBack(spec: ServiceSpec, { PreviousSpec }: Service, cluster: ClusterView): boolean {
  if (!PreviousSpec || (!spec.RollbackConfig && spec.UpdateConfig?.Order === 'start-first')) return false;

  const names = namesByID(cluster);
  const listIDs = ({ TaskTemplate: { ContainerSpec } }: ServiceSpec) => [
    ContainerSpec?.Secrets?.map(({ SecretID }) => SecretID),
    ContainerSpec?.Configs?.map(({ ConfigID }) => ConfigID),
  ];
  return (
    isSameService(withNames(PreviousSpec, names), withNames(spec, names)) &&
    sameSpec(listIDs(PreviousSpec), listIDs(spec))
  );
}

/** The removals come first, because they may free a port on the copy. The run sends them as late as it can. */
async function write(client: EngineClient, writes: readonly Write[], removed: readonly Service[], loginOf?: LoginOf) {
  for (const { ID } of removed) await client.services.remove(ID);

  const written = [];
  for (const { spec, service, way } of writes) {
    const login = loginOf?.(imageOf(spec.TaskTemplate));
    if (service?.PreviousSpec && way === 'engine')
      await client.services.update(service.ID, service.Version.Index, service.PreviousSpec, { rollback: 'previous' });
    else if (service) await update(client, service, way === 'paced' ? atRollbackPace(spec) : spec, login);

    written.push({ id: service?.ID ?? (await client.services.create(spec, login)).ID, name: spec.Name });
  }
  return written;
}

const registryOf = (spec: ServiceSpec | undefined) => spec && attempt(() => registryKeyOf(imageOf(spec.TaskTemplate)));

/** Without a login of the user's, the service gets the one that the engine has for the image's registry, or none. */
function update(client: EngineClient, service: Service, spec: ServiceSpec, login?: string): Promise<unknown> {
  const { ID, Version, Spec, PreviousSpec } = service;
  const body = keepStoredForms(withTask(spec, { ForceUpdate: Spec.TaskTemplate.ForceUpdate }), Spec);
  if (login !== undefined && login !== emptyLogin) return client.services.update(ID, Version.Index, body, {}, login);
  if (registryOf(spec) === registryOf(Spec)) return client.services.update(ID, Version.Index, body);

  return registryOf(spec) === registryOf(PreviousSpec)
    ? client.services.update(ID, Version.Index, body, { registryAuthFrom: 'previous-spec' })
    : client.services.update(ID, Version.Index, body, {}, emptyLogin);
}

/** Leaves out each service whose update hasn't completed, because the write would resume it at the wrong pace. */
async function endPace(client: EngineClient, specs: readonly ServiceSpec[]) {
  const services = await Promise.all(specs.map(({ Name }) => client.services.inspect(Name)));

  async function writeAll(to: EngineClient) {
    for (const service of services) {
      const spec = specs.find(({ Name }) => Name === service.Spec.Name);
      if (spec && (service.UpdateStatus?.State ?? 'completed') === 'completed') await update(to, service, spec);
    }
  }
  return prepareChange(client, writeAll, services);
}

/** Gives a recorded spec the present IDs of its secrets and configs. The engine finds networks by their names. */
function withIDs(spec: ServiceSpec, { networks = [], secrets = [], configs = [] }: ClusterView): ServiceSpec {
  const refuse = (kind: string, name: string): never => {
    throw new Error(`${spec.Name} needs the ${kind} ${name}, which is gone. Create it again, and then roll back`);
  };
  const findSecret = (name: string) => secrets.find(({ Spec }) => Spec.Name === name)?.ID ?? refuse('secret', name);
  const findConfig = (name: string) => configs.find(({ Spec }) => Spec.Name === name)?.ID ?? refuse('config', name);

  const { ContainerSpec: container, Networks = [] } = spec.TaskTemplate;
  for (const { Target = '' } of Networks)
    if (!isPredefined(Target) && !networks.some(({ Name }) => Name === Target)) refuse('network', Target);
  if (!container) return spec;

  const credentials = container.Privileges?.CredentialSpec?.Config;
  return withTask(spec, {
    ContainerSpec: {
      ...container,
      Secrets: container.Secrets?.map((use) => ({ ...use, SecretID: findSecret(use.SecretName) })),
      Configs: container.Configs?.map((use) => ({ ...use, ConfigID: findConfig(use.ConfigName) })),
      Privileges: credentials
        ? { ...container.Privileges, CredentialSpec: { Config: findConfig(credentials) } }
        : container.Privileges,
    },
  });
}
