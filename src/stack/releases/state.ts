// Compares the state of a running stack with its releases.
import type { Service, ServiceSpec } from '../../api';
import { stackOf } from '../../observation/observation';
import { memoizeByObject } from '../../simulation/runtime/once';
import { imageOf } from '../change/specs';
import type { ClusterView } from '../checks/cluster/cluster-view';
import { comparable, withoutFalseDifferences } from '../compare/comparable';
import { namesByID } from '../compare/compare-stack';
import { differingMembers } from '../compare/differing-members';
import type { NamesByID } from '../compare/predefined';
import { networkOf } from '../compare/predefined';
import { taggedImage } from '../deploy/image';
import { isGood } from './facts';
import { shortHash } from './labels';
import type { ReleaseRecord } from './record';

/** The specs of all services of a stack, with names in place of IDs. */
export type StackState = readonly ServiceSpec[];

/** Returns a spec that stays valid when its networks, secrets and configs are created anew. A restart doesn't change it. */
export function withNames({ Networks: older, ...spec }: ServiceSpec, names: NamesByID): ServiceSpec {
  const { ContainerSpec: container, Networks = older, ForceUpdate: _, ...task } = spec.TaskTemplate;
  const credentials = container?.Privileges?.CredentialSpec;

  const ContainerSpec = container && {
    ...container,
    Secrets: container.Secrets?.map((use) => ({ ...use, SecretID: use.SecretName })),
    Configs: container.Configs?.map((use) => ({ ...use, ConfigID: use.ConfigName })),
    Privileges: credentials?.Config
      ? { ...container.Privileges, CredentialSpec: { Config: names.get(credentials.Config) ?? credentials.Config } }
      : container.Privileges,
  };
  const named = Networks?.map((use) => ({ ...use, Target: networkOf(use.Target, names) }));
  return { ...spec, TaskTemplate: { ...task, ContainerSpec, Networks: named } };
}

export const servicesOfStack = ({ services = [] }: ClusterView, stack: string): Service[] =>
  services.filter((service) => stackOf(service) === stack);

export function readState(cluster: ClusterView, stack: string): StackState {
  const names = namesByID(cluster);
  return servicesOfStack(cluster, stack).map(({ Spec }) => withNames(Spec, names));
}

export const specsByName = (state: StackState) => new Map(state.map((spec) => [spec.Name, spec]));

/** Returns the settings in which two specs differ, such as `TaskTemplate.ContainerSpec.Env`. A digest counts. */
export function listDifferences(stored: ServiceSpec, wanted: ServiceSpec): string[] {
  const after = comparable(wanted);
  const members = differingMembers(withoutFalseDifferences(comparable(stored), after), after);
  const hasSameImage = taggedImage(imageOf(stored.TaskTemplate)) === taggedImage(imageOf(wanted.TaskTemplate));
  return hasSameImage ? members : [...members, 'TaskTemplate.ContainerSpec.Image'];
}

/** A service that is absent on both sides is the same too. */
export const isSameService = (stored: ServiceSpec | undefined, wanted: ServiceSpec | undefined): boolean =>
  stored === wanted || Boolean(stored && wanted && compareWith(stored)(wanted));

/** A run compares the same specs with each other many times. */
const compareWith = memoizeByObject((stored: ServiceSpec) =>
  memoizeByObject((wanted: ServiceSpec) => listDifferences(stored, wanted).length === 0),
);

/** True if the engine replaces a service's tasks for this change, or creates them. */
export const replacesTasks = (running: ServiceSpec | undefined, wanted: ServiceSpec): boolean =>
  !running || listDifferences(running, wanted).some((member) => taskMember.test(member));

const taskMember = /^(TaskTemplate|EndpointSpec)/;

/** Returns the names of the services in which two states differ. */
export function listChangedServices(stored: StackState, wanted: StackState): string[] {
  const before = specsByName(stored);
  const after = specsByName(wanted);
  const names = new Set([...after.keys(), ...before.keys()]);
  return [...names].filter((name) => !isSameService(before.get(name), after.get(name)));
}

export const isSameState = (stored: StackState, wanted: StackState): boolean =>
  listChangedServices(stored, wanted).length === 0;

/** An engine drops the settings that it doesn't know, so a record also has a mark of what the engine has stored. */
export const markState = (stored: StackState): string =>
  shortHash(JSON.stringify(stored.toSorted((a, b) => (a.Name < b.Name ? -1 : 1))));

export const runsRelease = (state: StackState, { mark, services }: ReleaseRecord): boolean =>
  (mark !== undefined && mark === markState(state)) || isSameState(state, services);

/**
 * Returns the releases from which the running specs can come, if only `deploy` has written them. That is more than the
 * newest one if a run has stopped half way, or if Docker has rolled a service back.
 */
export function listPossibleSources(records: readonly ReleaseRecord[]): readonly ReleaseRecord[] {
  const own = records.slice(0, records.findLastIndex(({ isFound }) => !isFound) + 1);
  return own.slice(Math.max(0, own.findLastIndex(isSettled)));
}

/** True if the stack has had exactly this state. */
const isSettled = (record: ReleaseRecord): boolean => isGood(record) || record.isFound === true;

/** Returns the services whose state none of our releases explains. */
export function listForeignChanges(state: StackState, records: readonly ReleaseRecord[]): string[] {
  const sources = listPossibleSources(records);
  const newest = sources.at(-1);
  if (newest && runsRelease(state, newest)) return [];

  const running = specsByName(state);
  const known = sources.map((source) => ({ source, specs: specsByName(source.services) }));
  const isNewStack = sources[0]?.number === 1 && !isSettled(sources[0]);
  const isExplained = (name: string) =>
    (isNewStack && !running.has(name)) ||
    known.some(({ source, specs }) => isFrom(source, running.get(name), specs.get(name)));

  const names = new Set([...running.keys(), ...(newest?.services ?? []).map(({ Name }) => Name)]);
  return [...names].filter((name) => !isExplained(name));
}

/**
 * Returns a spec whose update goes as a rollback does: by `rollback_config`, or else by Docker's defaults in the
 * update's order. The engine can't reverse it.
 */
export function atRollbackPace(spec: ServiceSpec): ServiceSpec {
  const pace = spec.RollbackConfig ?? { Parallelism: 1, MaxFailureRatio: 0, Order: spec.UpdateConfig?.Order };
  return {
    ...spec,
    UpdateConfig: { ...pace, FailureAction: pace.FailureAction === 'continue' ? 'continue' : 'pause' },
  };
}

function isFrom(source: ReleaseRecord, running: ServiceSpec | undefined, recorded: ServiceSpec | undefined): boolean {
  const isOpenRollback = source.restores !== undefined && source.written === 'partly';
  return (
    isSameService(running, recorded) || (isOpenRollback && isSameService(running, recorded && atRollbackPace(recorded)))
  );
}
