// Small plans as plain data, so that a report's tests need no trial.
import type { FileLine } from '../../../formats/file-line';
import { say } from '../../../formats/message';
import { inVariable } from '../../../formats/place';
import { verbatim } from '../../../observation/finding';
import type { PlannedRollout, RolloutTask } from '../../../observation/rollout';
import type { Gate } from '../../../problems/gate';
import type { Problem } from '../../../problems/problem';
import { firstService } from '../../../problems/problem';
import { causeOf } from '../../../rules/codes';
import type { DataProblem } from '../../../rules/data/left-data';
import { doubtOf, effectOf, limitOf } from '../../../rules/on-copy';
import { refusalProblem } from '../../../rules/syntax/refused';
import type { TriedConnection } from '../../connections/connection';
import { connectionKey } from '../../connections/connection';
import { findConnectionProblems } from '../../plan/connection-problem';
import { failureOf } from '../../plan/outcome';
import { lineOfService } from '../../plan/places';
import type { JudgedPlan } from '../../plan/plan';
import { emptyPlan } from '../../plan/plan';
import type { ServicePlan } from '../../plan/services';

export const service = (name: string, change: ServicePlan['change'] = 'create'): ServicePlan => ({
  service: name,
  change,
  fields: [],
});

/** A plan's facts, and its problems in several lists, so that a test can spread one sketch over another. */
export type Sketch = Partial<JudgedPlan> &
  Partial<Record<'failures' | 'flaws' | 'leftData' | 'warnings' | 'notChecked', readonly Problem[]>>;

/** Returns a harmless plan that creates the service `web`, unless `more` says otherwise. */
export function planWith(more: Sketch = {}): JudgedPlan {
  const { failures = [], flaws = [], leftData = [], warnings = [], notChecked = [], ...rest } = more;
  const plan = { ...emptyPlan('shop'), services: [service('web')], settledAt: 2_000, ...rest };

  const refusals = plan.refusal === undefined ? [] : [refusalProblem(plan.refusal)];
  const all = [
    ...refusals,
    ...failures,
    ...leftData,
    ...findConnectionProblems(plan.compared),
    ...warnings,
    ...flaws,
    ...notChecked,
  ];
  const placed = all.map((problem) => {
    const line = problem.kind === 'task' ? lineOfService(plan, firstService(problem)) : undefined;
    return { stack: plan.stack, ...(line && { places: [line] }), ...problem };
  });
  return {
    ...plan,
    problems: [...plan.problems, ...placed.filter(({ kind }) => kind !== 'limit')],
    limits: placed.filter(({ kind }) => kind === 'limit'),
  };
}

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

export const failure = (name: string, ...evidence: string[]): Problem => ({
  ...failureOf(name, 'crash-loop', verbatim(`${name} crashes.`)),
  evidence: evidence.map(verbatim),
});

export const failing = (...failures: Problem[]): Sketch => ({ failures, settledAt: undefined });

export const flaw = (code: string, { isNew, ...more }: Partial<Problem> & { isNew?: boolean } = {}): Problem => ({
  kind: 'file',
  places: [line(7)],
  severity: 'error',
  code,
  message: verbatim(`A flaw of the kind ${code}.`),
  isOld: !isNew,
  ...(isNew && { level: 'harm', clause: 'the change brings in an error of check' }),
  ...more,
});

export const effect = (code: string, message = ''): Problem => effectOf(causeOf({ code })!, [], verbatim(message));

export const doubt = (code: string, message: string, kind: 'specific' | 'standing' = 'specific'): Problem =>
  (kind === 'specific' ? doubtOf : limitOf)(causeOf({ code })!, ['web'], verbatim(message));

export const leftData = (more: Partial<DataProblem> = {}): DataProblem => ({
  kind: 'data',
  code: 'data-left-behind',
  severity: 'warning',
  services: ['db'],
  volume: 'data',
  storage: 'anonymous',
  isCertain: true,
  level: 'harm',
  clause: 'data stays behind',
  message: verbatim('db starts on another node than its volume.'),
  summary: verbatim('the volume data'),
  ...more,
});

export const quorum = (spare: number): Sketch => ({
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

export const withConnections = (...connections: TriedConnection[]): Sketch => ({
  compared: { connections, changes: [], services: [] },
});
