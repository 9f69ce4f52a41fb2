// Small plans as plain data, so that a report's tests need no trial.
import type { FileLine } from '../../../formats/file-line';
import { english, say } from '../../../formats/message';
import { inVariable } from '../../../formats/place';
import type { Gate } from '../../../problems/gate';
import { causeKey } from '../../connections/causes';
import type { TriedConnection } from '../../connections/connection';
import { connectionKey } from '../../connections/connection';
import { connectionData, connectionLine, isNewlyBroken } from '../../connections/words';
import type { RolloutTask } from '../../copy/rollout';
import type { LeftData } from '../../plan/data/left-data';
import type { Doubt } from '../../plan/doubts';
import type { Plan, PlanFailure, PlanFlaw, PlannedRollout } from '../../plan/plan';
import type { ServicePlan } from '../../plan/services';

export const service = (name: string, change: ServicePlan['change'] = 'create'): ServicePlan => ({
  service: name,
  change,
  fields: [],
});

/** Returns a harmless plan that creates the service `web`, unless `more` says otherwise. */
export const planWith = (more: Partial<Plan> = {}): Plan => ({
  stack: 'shop',
  objects: [],
  services: [service('web')],
  rollouts: [],
  pending: [],
  lostNames: [],
  settledAt: 2_000,
  doubts: [],
  ...more,
});

export const gate = (failOn: Gate['failOn'], ...accept: string[]): Gate => ({ failOn, accept });

export const line = (number: number): FileLine => ({ file: 'stack.yml', line: number });

/** The stack starts in line 1, and each connection is declared in the line after the start of its service. */
export function linesOf(services: Readonly<Record<string, number>>, connections: readonly TriedConnection[] = []) {
  const places = {
    stack: line(1),
    services: new Map(Object.entries(services).map(([name, number]) => [name, line(number)])),
    connections: new Map(connections.map((one) => [connectionKey(one), line((services[one.service] ?? 0) + 1)])),
  };
  return { places };
}

export const failure = (name: string, ...evidence: string[]): PlanFailure => ({
  service: name,
  code: 'crash-loop',
  message: `${name} crashes.`,
  evidence,
  fix: '',
});

export const failing = (...failures: PlanFailure[]): Partial<Plan> => ({ failures, settledAt: undefined });

export const flaw = (code: string, more: Partial<PlanFlaw> = {}): PlanFlaw => ({
  ...line(7),
  severity: 'error',
  code,
  message: `A flaw of the kind ${code}.`,
  ...more,
});

export const doubt = (code: string, message: string, kind: Doubt['kind'] = 'specific'): Doubt<string> => ({
  kind,
  code,
  services: ['web'],
  message,
});

export const leftData = (more: Partial<LeftData<string>> = {}): LeftData<string> => ({
  service: 'db',
  volume: 'data',
  storage: 'anonymous',
  isCertain: true,
  level: 'harm',
  message: 'db starts on another node than its volume.',
  summary: 'the volume data',
  ...more,
});

export const quorum = (spare: number): Partial<Plan> => ({
  quorum: { before: { managers: 3, spare: 1 }, after: { managers: 2, spare } },
});

/** A task that ran before the change, and stops at `stopAt`. */
export const oldTask = (stopAt?: number): RolloutTask => ({
  id: 'old',
  slot: 1,
  image: 'shop:1',
  node: 'swarm-1',
  states: [
    { at: 0, state: 'running', message: '' },
    ...(stopAt === undefined ? [] : [{ at: stopAt, state: 'shutdown', message: '' } as const]),
  ],
  stopAt,
});

/** A task of the change, which runs from `runsAt` on, or never. */
export const newTask = (runsAt?: number, slot = 1): RolloutTask => ({
  id: 'new',
  slot,
  image: 'shop:2',
  node: 'swarm-2',
  states: [
    { at: 0, state: 'new', message: '' },
    { at: runsAt ?? 1, state: runsAt === undefined ? 'pending' : 'running', message: '' },
  ],
});

/** The three numbers count the running tasks before, at the worst moment of, and after the change. */
export const rollout = (
  name: string,
  [before, lowest, running]: readonly [number, number, number],
  ...tasks: RolloutTask[]
): PlannedRollout => ({ service: name, before, lowest, tasks, capacity: [{ at: 0, running }], updates: [] });

export const briefOutage = (name: string, milliseconds = 3_000): PlannedRollout =>
  rollout(name, [1, 0, 1], oldTask(1_000), newTask(1_000 + milliseconds));

export const lastingOutage = (name: string): PlannedRollout => rollout(name, [1, 0, 0], oldTask(1_000), newTask());

export const connection = (client: string, host: string, more: Partial<TriedConnection> = {}): TriedConnection => ({
  kind: 'reference',
  service: client,
  host,
  declaredIn: inVariable('URL'),
  leadsTo: [host],
  result: 'works',
  ...more,
});

export const broken = (client: string, host: string, more: Partial<TriedConnection> = {}): TriedConnection =>
  connection(client, host, { result: 'fails', cause: say('{0} is deaf.', host), fix: say('Wake it.'), ...more });

export const withConnections = (...connections: TriedConnection[]): Partial<Plan> => ({
  connections: connections.map((one) => connectionData(one)),
  compared: { connections, changes: [], services: [] },
  brokenConnections: connections
    .filter(({ result }) => result === 'fails')
    .map((one) => ({
      kind: one.kind,
      service: one.service,
      host: one.host,
      causeKey: causeKey(one),
      isNew: isNewlyBroken(one),
      message: english(connectionLine(one)),
      fix: '',
      codes: [],
    })),
});
