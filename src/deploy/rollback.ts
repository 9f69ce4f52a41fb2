// Turns an earlier release into a new one. No request concerns a volume, and none starts a job.

import type { Service, ServiceSpec } from '../api';
import { withTask } from '../api/spec-edits';
import type { EngineClient } from '../client/engine-client';
import { isRunning } from '../observation/observation';
import { imageOf, mayComplete } from '../stack/change/specs';
import type { ClusterView } from '../stack/checks';
import { isPredefined } from '../stack/compare/predefined';
import { keepStoredForms } from '../stack/deploy/stored-forms';
import { inWritingOrder, runsOnce } from '../stack/releases/order';
import type { ReleaseRecord } from '../stack/releases/record';
import type { StackState } from '../stack/releases/state';
import { atRollbackPace, isSameService, isSound, listDifferences, specsByName } from '../stack/releases/state';
import { prepareChange } from '../trials/run/prepared/prepare';
import type { History } from './history';
import { findPrevious, findWayBack, originOf } from './history';
import type { LoginOf, Release } from './release';

/** A number, the release before the running one, or the one before a release that has failed or is unfinished. */
export type RollbackTarget = number | 'previous' | 'before-failure';

/** Thrown if the stack has no release to return to. */
export class NoWayBack extends Error {
  override name = 'NoWayBack';
}

/** Throws NoWayBack. */
export function findTarget(history: History, target: RollbackTarget): ReleaseRecord {
  const { stack, records } = history;
  const newest = records.at(-1);
  if (!newest) throw new NoWayBack(`the swarm has no stack ${stack}`);

  if (typeof target === 'number') {
    const record = records.find(({ number }) => number === target);
    const numbers = records.map(({ number }) => number).join(', ');
    if (!record) throw new NoWayBack(`${stack} has no release ${target}. The swarm keeps these: ${numbers}`);
    if (record.result === 'sending' || record.result === 'unfinished')
      throw new NoWayBack(`release ${target} of ${stack} was never sent as a whole, so it has never run`);
    return record;
  }

  if (target === 'before-failure' && isSound(newest)) {
    const state = newest.result === 'found' ? 'was made by another tool' : "hasn't failed";
    throw new NoWayBack(
      `release ${newest.number} of ${stack} ${state}, so nothing was taken back. To take it back anyway, add --to previous`,
    );
  }

  const record = target === 'previous' ? findPrevious(history) : findWayBack(records);
  if (!record) throw new NoWayBack(`the swarm keeps no sound release of ${stack} before the running one`);
  return record;
}

/** True if a release since the target has sent the user's logins, so that the nodes may need them now too. */
export const needsLogins = ({ records }: History, target: ReleaseRecord): boolean =>
  records.some(({ number, sendsLogins }) => sendsLogins && number >= target.number);

export interface Rollback extends Release {
  readonly target: ReleaseRecord;
}

/** Throws if the release needs a network, a secret or a config that is gone. */
export function makeRollback(history: History, target: ReleaseRecord, loginOf: LoginOf | undefined): Rollback {
  const { cluster, running } = history;
  const state = withoutJobRuns(history, target.services);
  const before = specsByName(history.state);
  const changed = state.filter((spec) => !isSameService(before.get(spec.Name), spec));
  const specs = inWritingOrder(changed, history.state, new Map()).map((spec) => withIDs(spec, cluster));

  // The engine follows `rollback_config` only for a service's very last spec, and then ignores a new login.
  const needsPace = (spec: ServiceSpec) => {
    const now = before.get(spec.Name);
    const replacesTasks = now && listDifferences(now, spec).some((member) => member.startsWith('TaskTemplate'));
    return Boolean(replacesTasks) && !isSameService(atRollbackPace(spec), spec);
  };
  const paced = new Set(changed.filter(needsPace).map(({ Name }) => Name));
  const first = specs.map((spec) => (paced.has(spec.Name) ? atRollbackPace(spec) : spec));
  const kept = specsByName(state);
  const removed = running.filter(({ Spec }) => !kept.has(Spec.Name));

  async function complete(client: EngineClient) {
    const last = specs.filter(({ Name }) => paced.has(Name));
    const services = await Promise.all(last.map(({ Name }) => client.services.inspect(Name)));
    return prepareChange(client, (to) => write(to, { specs: last, services, removed: [], loginOf }), services);
  }

  const { commit, defaulted } = target;
  return {
    history,
    target,
    state,
    prerequisites: new Map(),
    versions: [],
    details: { commit, defaulted, restores: originOf(target), sendsLogins: loginOf !== undefined },
    prepare: (client) =>
      prepareChange(client, (to) => write(to, { specs: first, services: running, removed, loginOf }), running),
    complete: paced.size > 0 ? complete : undefined,
  };
}

/** True for a job, and for a service whose tasks have done their work and don't restart. */
export function isOneShot(service: Service, { tasks = [] }: ClusterView): boolean {
  const own = tasks.filter(({ ServiceID }) => ServiceID === service.ID);
  const hasCompleted = !own.some(isRunning) && own.some(({ Status }) => Status.State === 'complete');
  return runsOnce(service.Spec) || (mayComplete(service) && hasCompleted);
}

/** Each write runs a job again, so a job keeps its present spec, and one that is gone stays away. */
function withoutJobRuns({ running, state, cluster }: History, target: StackState): StackState {
  const present = specsByName(state);
  const jobs = new Set(running.filter((service) => isOneShot(service, cluster)).map(({ Spec }) => Spec.Name));

  // A server that has completed only because its new version is broken has no such mark in the target.
  const wasServer = (spec: ServiceSpec) => !runsOnce(spec) && !mayComplete({ Spec: spec });
  return target.flatMap((spec) => {
    const isJob = runsOnce(spec) || (jobs.has(spec.Name) && !wasServer(spec));
    return isJob ? (present.get(spec.Name) ?? []) : spec;
  });
}

interface Writes {
  readonly specs: StackState;
  readonly services: readonly Service[];
  readonly removed: readonly Service[];
  readonly loginOf: LoginOf | undefined;
}

/** The removals come first, because they may free a port. */
async function write(client: EngineClient, { specs, services, removed, loginOf }: Writes) {
  for (const { ID } of removed) await client.services.remove(ID);

  const byName = new Map(services.map((service) => [service.Spec.Name, service]));
  const written = [];
  for (const spec of specs) {
    const now = byName.get(spec.Name);
    const login = loginOf?.(imageOf(spec.TaskTemplate));
    if (now) {
      const update = keepStoredForms(withTask(spec, { ForceUpdate: now.Spec.TaskTemplate.ForceUpdate }), now.Spec);
      await client.services.update(now.ID, now.Version.Index, update, {}, login);
    }
    written.push({ id: now?.ID ?? (await client.services.create(spec, login)).ID, name: spec.Name });
  }
  return written;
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
