import { formatDuration } from '../../formats/duration';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { formatValue } from '../../stack/compare/format-value';
import type { RolloutTask } from '../copy/rollout';
import type { ObjectChange } from './changes';
import { gateSummary, marksOf } from './marks';
import type { Gate } from './objections';
import { defaultGate, rulingsOn } from './objections';
import type { Plan, PlanFlaw, PlannedRollout } from './plan';
import type { ServicePlan } from './services';
import type { Outage } from './verdict';
import {
  brokenConnectionsOf,
  doubtEntries,
  flawsOf,
  hasChanges,
  isLostValue,
  isRefusedByChance,
  otherConnectionChanges,
  outagesOf,
  planSucceeds,
  unexplainedNames,
  unexplainedTasks,
  warningTexts,
} from './verdict';

const marks: Readonly<Record<ObjectChange['change'], string>> = { create: '+', update: '~', remove: '-' };

interface Entry {
  readonly message: string;
  readonly evidence?: readonly string[];
  readonly fix?: string | undefined;
}

export const acceptHint = 'The marked lines stop the deployment. To accept one of these problems, pass its code, as in';

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`), ''] : [];

/**
 * Formats a plan: the verdict, connections, left-behind data, outages and assumptions, followed by warnings, changes and rollouts.
 */
export function planText(plan: Plan, gate: Gate = defaultGate): string {
  const { stack, refusal, rollouts, settledAt, connectionNotes = [], warnings = [] } = plan;
  const { failures = [], assumed = [], refusalNotes = [], leftData = [], unusedData = [] } = plan;
  const pending = unexplainedTasks(plan);
  const { accepted, blocking } = gateSummary(plan, gate);

  const entryMarks = marksOf(plan, gate);
  const marked = (text: string, entry: object) => (entryMarks.has(entry) ? `${text}  ${entryMarks.get(entry)}` : text);
  const entryLines = (entry: Entry, place?: string) => [
    marked(place ? `${place}  ${entry.message}` : entry.message, entry),
    ...(entry.evidence ?? []).map((line) => `  ${line}`),
    ...(entry.fix ? [`  fix: ${entry.fix}`] : []),
  ];
  const linesOf = (entries: readonly Entry[]) => entries.flatMap((entry) => entryLines(entry));
  const flawLines = (severity: PlanFlaw['severity']) =>
    flawsOf(plan, severity).flatMap((flaw) => entryLines(flaw, `${flaw.file}:${flaw.line}`));
  const connectionLines = (areNew: boolean) =>
    brokenConnectionsOf(plan, areNew).flatMap((broken) => entryLines(broken, broken.place));

  return [
    `Plan for stack ${stack}: ${verdictText(plan, gate)}`,
    ...(refusal === undefined ? [] : [refusal, ...refusalNotes, entryMarks.get(plan) ?? ''].flatMap(indented)),
    ...linesOf(warnings.filter(isLostValue)).map((text) => `  Warning: ${text}`),
    ...linesOf(failures).map((line) => `  ${line}`),
    ...(planSucceeds(plan) && rollouts.length > 0
      ? [`  All services would be ready after ${seconds(settledAt!)}.`]
      : []),
    '',
    ...section('Connections that would fail:', connectionLines(true)),
    ...section('Connections that change:', linesOf(otherConnectionChanges(plan))),
    ...section('Connections that fail already:', connectionLines(false)),
    ...(connectionNotes.length > 0 ? [...connectionNotes, ''] : []),
    ...section('Data stays behind:', linesOf(leftData)),
    ...section('Data that no task uses afterwards:', linesOf(unusedData)),
    ...section(
      'Goes down:',
      outagesOf(plan).map((outage) => `${outage.service} ${outageText(outage)}`),
    ),
    ...section('Not checked:', [
      ...linesOf(doubtEntries(plan)),
      ...section('Assumed to be set up by these commands:', assumed).slice(0, -1),
    ]),
    ...section('Wrong in the files:', flawLines('error')),
    ...section('Warnings:', [...warningTexts(plan).others, ...flawLines('warning')]),
    ...section('Accepted:', accepted),
    ...(blocking.length > 0 ? [`${acceptHint} --accept ${blocking[0]}`, ''] : []),
    ...(plan.withExamples ? exampleLines(plan.withExamples) : ['Changes:', ...changeLines(plan)]),
    '',
    ...rollouts.flatMap((rollout) => [...rolloutLines(rollout, plan), '']),
    ...(pending.length > 0 ? ['These tasks would not run:', ...pendingLines(pending), ''] : []),
    ...section(
      'These names would no longer resolve:',
      unexplainedNames(plan).map(({ from, name }) => `${name}  from ${from}`),
    ),
  ].join('\n');
}

/** Returns a plan's headline. It says "would work" only if nothing harms, and the gate lets the deployment pass. */
export function verdictText(plan: Plan, gate: Gate = defaultGate): string {
  if (plan.isUntried) return 'the deployment isn’t checked, because Docker refuses an example value';
  if (isRefusedByChance(plan)) return 'the deployment would be refused or not, by chance';
  if (plan.refusal !== undefined) return 'the deployment would be refused';
  if (!planSucceeds(plan)) return 'the deployment would fail';

  const drawbacks = drawbacksOf(plan, gate);
  const works = drawbacks.length > 0 ? 'the tasks would start' : 'the deployment would work';
  const hasOpenConnection = plan.connections?.some(({ result, isPartial }) => result === 'not checked' || isPartial);

  const clauses = [hasChanges(plan) ? works : 'the deployment would change nothing'];
  if (plan.doubts.length > 0 || plan.assumed?.length || hasOpenConnection) clauses.push('as far as it was checked');
  if (drawbacks.length > 0) clauses.push(`but ${drawbacks.join(' and ')}`);
  return clauses.join(', ');
}

function drawbacksOf(plan: Plan, gate: Gate): string[] {
  const counted: readonly (readonly [entries: readonly object[], one: string, several: string])[] = [
    [brokenConnectionsOf(plan, true), 'a connection would fail', '# connections would fail'],
    [brokenConnectionsOf(plan, false), 'a connection fails already', '# connections fail already'],
    [flawsOf(plan, 'error'), 'the files have an error', 'the files have # errors'],
  ];
  const drawbacks = counted
    .filter(([entries]) => entries.length > 0)
    .map(([{ length }, one, several]) => (length === 1 ? one : several.replace('#', String(length))));

  // An error of check that the plan shows as a warning is a drawback only if it stops the deployment.
  const named = new Set(counted.flatMap(([entries]) => entries));
  const warnings = new Set<object>(flawsOf(plan, 'warning'));
  for (const { entry, objection, summary, isBlocking } of rulingsOn(plan, gate)) {
    const isHarm = objection.level === 'harm' && !warnings.has(entry);
    if ((isBlocking || isHarm) && !named.has(entry)) drawbacks.push(summary);
  }
  return [...new Set(drawbacks)];
}

export const outageText = ({ milliseconds, keepsConnections }: Outage): string =>
  milliseconds === undefined
    ? 'stays down'
    : `is down for about ${seconds(Math.max(100, milliseconds))}${keepsConnections ? '; open connections last until the old task ends' : ''}`;

function pendingLines(pending: Plan['pending']): string[] {
  return groupWaitingTasks(pending).flatMap(({ tasks, more }) => [
    ...tasks.flatMap(({ service, slot, state, message, remedies }) => [
      `  ${service}.${slot}  ${state}: ${message}`,
      ...remedies.map((remedy) => `    ${remedy}`),
    ]),
    ...(more > 0
      ? [`  and ${more} more ${more === 1 ? 'task' : 'tasks'} of ${tasks[0]!.service} for the same reason`]
      : []),
  ]);
}

/** Describes the deployment's outcome with examples in place of the missing inputs. */
function exampleLines({ refusal, pending, settledAt, isUntried }: Plan): string[] {
  if (isUntried) return ['Docker refuses the examples that the plan tried in their place.'];
  if (refusal !== undefined) return ['With examples in their place, it would still be refused:', ...indented(refusal)];
  if (settledAt !== undefined)
    return [`With examples in their place, all services would be ready after ${seconds(settledAt)}.`];
  return ['With examples in their place, these tasks would not run:', ...pendingLines(pending)];
}

/** Groups waiting tasks by service and reason. Each group lists its first tasks and counts the rest. */
export function groupWaitingTasks(
  pending: Plan['pending'],
): { readonly tasks: Plan['pending']; readonly more: number }[] {
  const groups = new Map<string, Plan['pending'][number][]>();
  for (const task of pending) {
    const key = JSON.stringify([task.service, task.state, task.message]);
    const group = groups.get(key);
    if (group) group.push(task);
    else groups.set(key, [task]);
  }
  return [...groups.values()].map((all) => ({
    tasks: all.slice(0, maxSlots),
    more: Math.max(0, all.length - maxSlots),
  }));
}

/** Formats a plan's assumptions for the top of a report. */
export function assumptionLines({
  assumed = [],
  assumedImages = [],
  meantImages = {},
}: Pick<Plan, 'assumed' | 'assumedImages' | 'meantImages'>): string[] {
  const lines: string[] = [];
  if (assumed.length > 0)
    lines.push('Assumed to be set up by these commands:', ...assumed.map((line) => `  ${line}`), '');
  if (assumedImages.length > 0) {
    lines.push('Assumed to work, as these images have no description (add one with "x-swarmscope" or --images):');
    const question = (image: string) =>
      Object.hasOwn(meantImages, image) ? `  (did you mean ${meantImages[image]}?)` : '';
    lines.push(...assumedImages.map((image) => `  ${image}${question(image)}`), '');
  }
  for (const [image, meant] of Object.entries(meantImages))
    if (!assumedImages.includes(image)) lines.push(`There is no image ${image} (did you mean ${meant}?)`, '');
  return lines;
}

function changeLines({ objects, services = [], isUntried }: Plan): string[] {
  if (isUntried) return ['  The changes are unknown.'];

  const known = new Set(services.map(({ service }) => service));
  const others = objects.filter(({ kind, name }) => kind !== 'service' || !known.has(name));
  const same = services.filter(({ change }) => change === 'none').map(({ service }) => service);
  const changed = services.filter(({ change }) => change !== 'none');
  return [
    ...(others.length + changed.length === 0 ? ['  Nothing changes.'] : []),
    ...others.map(changeLine),
    ...changed.flatMap((planned) => [
      `  ${serviceMarks[planned.change]} service ${planned.service}  ${changeText(planned)}`,
      ...planned.fields.map((field) => `      ${fieldText(field)}`),
    ]),
    ...(same.length > 0 ? [`  = unchanged: ${someOf(same)}`] : []),
  ];
}

const serviceMarks = { update: '~', replace: '~', create: '+', remove: '-', leave: '=', none: '=' } as const;

const changeWords = {
  none: 'unchanged',
  update: 'updated in place, its tasks stay',
  replace: 'its tasks are replaced',
  create: 'created',
  remove: 'removed',
  leave: 'not in the files any more; --prune removes it',
} as const;

export const changeText = ({ change, reason }: ServicePlan): string =>
  changeWords[change] + (reason ? `: ${reason}` : '');

/** Formats a field change, such as `deploy.replicas: 2 → 3`, or as "added" or "removed". */
export function fieldText({ path, old, new: now }: FieldChange): string {
  const name = path.join('.');
  if (old === undefined && now === undefined) return `${name} (another order, or a value that no stack file can set)`;
  if (old === undefined) return `${name}: added ${formatValue(path, now!)}`.trimEnd();
  if (now === undefined) return `${name}: removed ${formatValue(path, old)}`.trimEnd();
  const [before, after] = [old, now].map((value) => formatValue(path, value) || '(empty)');
  return before === after ? `${name}: changed ${after}` : `${name}: ${before} → ${after}`;
}

function someOf(names: readonly string[]): string {
  const rest = names.length - maxSlots;
  return rest > 0 ? `${names.slice(0, maxSlots).join(', ')} and ${rest} more` : names.join(', ');
}

function changeLine({ kind, name, change, fields = [] }: ObjectChange): string {
  const shown = fields.map((field) => field.replace(/^TaskTemplate\.(ContainerSpec\.)?/, ''));
  return `  ${marks[change]} ${kind} ${name}${shown.length > 0 ? `  (${shown.join(', ')})` : ''}`;
}

/** Formats a rollout with one line per slot, listing the slot's tasks in order. */
function rolloutLines({ service, tasks, before, lowest, updates }: PlannedRollout, { pending }: Plan): string[] {
  const slots = [...new Set(tasks.map((task) => task.slot))];
  const shown = slots.slice(0, maxSlots).map((slot) => {
    const courses = tasks.filter((task) => task.slot === slot).flatMap((task) => taskRunText(task) ?? []);
    const waiting = pending.some((task) => task.service === service && task.slot === slot);
    const never = courses.length > 0 ? 'keeps restarting' : 'never runs';
    const isLong = courses.length > maxTasksPerSlot;
    const course = isLong ? `${courses.at(-1)}, after ${courses.length - 1} tasks that ended` : courses.join(', then ');
    return `    ${String(slot).padEnd(4)} ${isLong && waiting ? never : course || never}`;
  });
  const counts = before > 0 ? `  (${before} running before, minimum ${lowest})` : '';
  const last = updates.at(-1);
  return [
    `  ${service}${counts}`,
    ...shown,
    ...(slots.length > maxSlots ? [`    and ${slots.length - maxSlots} more`] : []),
    ...(last && last.state !== 'completed' ? [`    update: ${last.state}`] : []),
  ];
}

/** Returns text such as `nginx:1.28 on swarm-2 from 3.1s`, or undefined for a task that never ran. */
function taskRunText({ states, image, node, stopAt }: RolloutTask): string | undefined {
  const ran = states.find(({ state }) => state === 'running');
  if (!ran) return undefined;
  const from = ran.at === 0 ? '' : ` from ${seconds(ran.at)}`;
  const until = stopAt === undefined ? '' : ` until ${seconds(stopAt)}`;
  return `${image} on ${node}${from}${until}`;
}

const maxSlots = 20;
/** A slot that ran more tasks than this is summarized instead of listed. */
const maxTasksPerSlot = 3;

const indented = (text: string) =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => `  ${line}`);

/** Formats milliseconds as a Go duration, rounded to a tenth of a second. */
export function seconds(milliseconds: number): string {
  return formatDuration(Math.round(milliseconds / 100) * 100e6);
}
