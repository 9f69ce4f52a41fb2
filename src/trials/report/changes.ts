// Words the changed settings of a plan, and the course of its tasks.

import { formatDuration } from '../../formats/duration';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { PlannedRollout, RolloutTask } from '../../observation/rollout';
import { shortList } from '../../observation/swarm-problem';
import { describeFields } from '../../stack/change/field-text';
import type { ObjectChange } from '../plan/changes';
import type { Plan } from '../plan/plan';
import type { ServicePlan } from '../plan/services';
import type { ChangeRow, Report, Words } from './report';

const maxSlots = 20;
/** A slot that ran more tasks than this is summarized instead of listed. */
const maxTasksPerSlot = 3;

/** Formats milliseconds as a Go duration, rounded to a tenth of a second. */
export const seconds = (milliseconds: number): string => formatDuration(Math.round(milliseconds / 100) * 100e6);

const serviceChanges = {
  none: ['none', say('unchanged')],
  update: ['update', say('updated in place, its tasks stay')],
  replace: ['update', say('its tasks are replaced')],
  create: ['create', say('created')],
  remove: ['remove', say('removed')],
  leave: ['none', say('not in the files any more; --prune removes it')],
} as const;

export function changesOf({ objects, services = [], rollouts, isUntried }: Plan, words: Words): Report['changes'] {
  if (isUntried) return { rows: [], note: 'The changes are unknown.' };

  const known = new Set(services.map(({ service }) => service));
  const others = objects.filter(({ kind, name }) => kind !== 'service' || !known.has(name));
  const changed = services.filter(({ change }) => change !== 'none');
  const rows = [...others.map(objectRow), ...changed.map((service) => serviceRow(service, rollouts, words))];

  const unknown = services.filter(({ isUnknown }) => isUnknown).map(({ service }) => service);
  const same = services
    .filter(({ change, isUnknown }) => change === 'none' && !isUnknown)
    .map(({ service }) => service);
  const notes = rows.length + unknown.length === 0 ? ['Nothing changes.'] : [];
  if (unknown.length > 0) notes.push(`May change, as the snapshot hides a value: ${shortList(unknown, maxSlots)}.`);
  if (same.length > 0) notes.push(`Unchanged: ${shortList(same, maxSlots)}`);
  return { rows, note: notes.join(' ') || undefined };
}

/** Of a secret or a config, only the labels can change. */
const objectRow = (object: ObjectChange): ChangeRow => ({
  ...object,
  fields: object.change === 'update' && object.kind !== 'service' ? ['labels'] : [],
});

/** An update in place replaces no task, but fewer replicas or nodes end some. */
function describeStops({ service, fields }: ServicePlan, rollouts: Plan['rollouts']): Message | undefined {
  const scaled = fields.find(({ path }) => path.join('.') === 'deploy.replicas');
  const rollout = rollouts.find((one) => one.service === service);
  const before = scaled ? Number(scaled.old ?? 1) : (rollout?.before ?? 0);
  const after = scaled ? Number(scaled.new ?? 1) : (rollout?.capacity.at(-1)?.running ?? before);
  if (after >= before) return undefined;

  return after === 0 ? say('all its tasks stop') : say('updated in place, it keeps {0} of {1} tasks', after, before);
}

function serviceRow(plan: ServicePlan, rollouts: Plan['rollouts'], words: Words): ChangeRow {
  const { service, change, reason, fields } = plan;
  const [kindOfChange, usual] = serviceChanges[change];
  const stops = change === 'update' && describeStops(plan, rollouts);
  const effect = stops || usual;
  return {
    kind: 'service',
    name: service,
    change: kindOfChange,
    effect: reason ? `${words(effect)}: ${reason}` : words(effect),
    fields: [...describeFields(fields), ...describeSources(plan)].map(words),
  };
}

function describeSources({ sources = [] }: ServicePlan): Message[] {
  return [...Map.groupBy(sources, ({ file }) => file)].map(([file, own]) => {
    const names = shortList([...new Set(own.map(({ variable }) => variable))], maxSlots);
    return file === undefined ? say('from the shell: {0}', names) : say('from {0}: {1}', file, names);
  });
}

export const rolloutLines = (plan: Plan): string[] => plan.rollouts.flatMap((rollout) => slotLines(rollout, plan));

/** Formats a rollout with one line per slot, listing the slot's tasks in order. */
function slotLines({ service, tasks, before, lowest, updates }: PlannedRollout, { pending }: Plan): string[] {
  const slots = [...Map.groupBy(tasks, ({ slot }) => slot)];
  const lines = slots.slice(0, maxSlots).map(([slot, own]) => {
    const isWaiting = pending.some((task) => task.service === service && task.slot === slot);
    return `${String(slot).padEnd(4)} ${slotText(own, isWaiting)}`;
  });

  const last = updates.at(-1);
  if (slots.length > maxSlots) lines.push(`and ${slots.length - maxSlots} more`);
  if (last && last.state !== 'completed') lines.push(`update: ${last.state}`);

  const counts = before > 0 ? `  (${before} running before, minimum ${lowest})` : '';
  return [service + counts, ...lines.map((line) => `  ${line}`)];
}

function slotText(tasks: readonly RolloutTask[], isWaiting: boolean): string {
  const runs = tasks.flatMap((task) => taskRunText(task) ?? []);
  if (runs.length === 0) return 'never runs';
  if (runs.length <= maxTasksPerSlot) return runs.join(', then ');

  return isWaiting ? 'keeps restarting' : `${runs.at(-1)}, after ${runs.length - 1} tasks that ended`;
}

/** Returns text such as `nginx:1.28 on swarm-2 from 3.1s`, or undefined for a task that never ran. */
function taskRunText({ states, image, node, stopAt }: RolloutTask): string | undefined {
  const ran = states.find(({ state }) => state === 'running');
  if (!ran) return undefined;

  const from = ran.at === 0 ? '' : ` from ${seconds(ran.at)}`;
  const until = stopAt === undefined ? '' : ` until ${seconds(stopAt)}`;
  return `${image} on ${node}${from}${until}`;
}

/** So many services share a change before it is printed once for all of them. */
const minSharers = 3;

/** Gives the settings that several services change alike one row. A service keeps its own row for the rest. */
export function foldSharedChanges(rows: readonly ChangeRow[]): ChangeRow[] {
  const edits = rows.flatMap((row) =>
    row.kind === 'service' && row.change === 'update' ? row.fields.map((field) => ({ row, field })) : [],
  );
  const shared = [...Map.groupBy(edits, ({ row, field }) => `${row.effect}\n${field}`).values()].filter(
    ({ length }) => length >= minSharers,
  );

  const byServices = Map.groupBy(shared, (same) => same.map(({ row }) => row.name).join(', '));
  const folded = [...byServices].flatMap(([name, groups]) => {
    const firsts = groups.flatMap(([first]) => first ?? []);
    return firsts[0] ? { ...firsts[0].row, kind: 'services', name, fields: firsts.map(({ field }) => field) } : [];
  });

  const taken = Map.groupBy(shared.flat(), ({ row }) => row);
  const rest = rows.flatMap((row) => {
    const fields = row.fields.filter((field) => !taken.get(row)?.some((edit) => edit.field === field));
    return taken.has(row) && fields.length === 0 ? [] : { ...row, fields };
  });
  return [...folded, ...rest];
}
