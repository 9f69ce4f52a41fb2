// Builds the advice for fixes that change or restart a service, and names any harmful side effect.

import type { Service } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import type { Fix, SpecEdit, TaskStep } from '../problems/fix';
import type { DataPlace } from './data/mounts';
import { dataPlaceOf } from './data/mounts';
import { hadContainer, isFirstTask } from './history/tasks';
import { isGlobal, isJob, runsNow, sharesDataInUpdates, stackOf, takesTasks } from './observation';
import type { ServiceView } from './slots';
import { nodeMeetsConstraints } from './slots';
import type { SwarmProblem } from './swarm-problem';
import { hostnameOf, shortList } from './swarm-problem';

/** The fields of a problem that say what to do. */
export type Advice = Pick<SwarmProblem, 'fix' | 'command' | 'repair'>;

/** One change of a service's spec, for `docker service update` and for a stack file. */
export interface SpecChange {
  readonly flags: string;
  /** The same change as data. Absent if the user has to choose a value. */
  readonly edit?: SpecEdit;
  /** The key in a stack file, such as `deploy.update_config.order`. */
  readonly key: string;
  /** The key's new value. Absent if the user has to choose it. */
  readonly value?: string | number;
  /** A side effect besides the replacement of tasks. */
  readonly effect?: Message | undefined;
  /** True if the change pins the service to the node that has its data. */
  readonly pins?: boolean;
}

/** Joins sentences, and skips the absent ones. */
export const joinSentences = (first: Message, ...others: readonly (Message | false | undefined)[]): Message =>
  others.reduce<Message>((text, next) => (next ? say('{0} {1}', [text], [next]) : text), first);

export const planCommand = (stack: string): string => `swarmscope plan --stack ${quoteIfNeeded(stack)} FILE`;

/**
 * Extends a fix with the advice to edit the stack file and run `plan`. Returns the fix unchanged if there is no stack.
 */
export const editFix = (fix: Message, stack: string | undefined): Advice =>
  stack === undefined
    ? { fix }
    : {
        fix: joinSentences(fix, say('Edit the stack file, and run a plan before you deploy.')),
        command: planCommand(stack),
      };

/** Returns the volumes and folders whose data is in one of the given places. */
function sourcesIn({ Spec }: Service, places: readonly DataPlace[]): string[] {
  const container = Spec.TaskTemplate.ContainerSpec;
  const mounts = container?.Mounts?.filter((mount) => places.includes(dataPlaceOf(mount, container))) ?? [];
  return mounts.flatMap(({ Source }) => Source || []);
}

/** Returns the volumes and folders in which a service keeps data. */
export const writtenSources = (service: Service): string[] => sourcesIn(service, ['node', 'shared', 'unknown']);

/** Returns the volumes and folders whose data may stay behind when a task moves. */
export const localSources = (service: Service): string[] => sourcesIn(service, ['node', 'unknown']);

/** True if the swarm still lists all tasks that a service has had, and none of them got a container. */
export const hasNeverStarted = ({ service, slots }: ServiceView): boolean =>
  slots.every(({ tasks }) => tasks.some((task) => isFirstTask(task, service)) && !tasks.some(hadContainer));

const updateRepair = ({ name }: ServiceView, title: Message, edit: SpecEdit | undefined): Fix<TaskStep> | undefined =>
  edit && { title, steps: [{ kind: 'update', service: name, edit }] };

/** Extends a fix with an update that changes nothing. It replaces only the tasks that are out of date. */
export const resendFix = (view: ServiceView, fix: Message): Advice => ({
  fix,
  command: `docker service update ${quoteIfNeeded(view.name)}`,
  repair: updateRepair(view, fix, {}),
});

/**
 * Extends a fix with a `docker service update` that replaces tasks. If a new task could start away from its data, the
 * command also constrains the service to the node with that data. Without one such node, there is no command.
 */
function replaceTasks(view: ServiceView, fix: Message, { flags, edit }: Pick<SpecChange, 'flags' | 'edit'>): Advice {
  const { service, name, history, swarm } = view;
  const data = shortList(localSources(service));
  const constraints = service.Spec.TaskTemplate.Placement?.Constraints;
  const allowed = (swarm.nodes ?? []).filter((node) => nodeMeetsConstraints(constraints, node));
  if (!data || isGlobal(service) || allowed.length === 1 || hasNeverStarted(view))
    return {
      fix,
      command: `docker service update ${flags} ${quoteIfNeeded(name)}`,
      repair: updateRepair(view, fix, edit),
    };

  const used = new Set(history.tasks.filter(hadContainer).map(({ NodeID }) => NodeID));
  const home = allowed.find((node) => used.has(node.ID) && takesTasks(node));
  if (!home || used.size > 1 || view.wanted > 1)
    return {
      fix: joinSentences(
        fix,
        say('A new task may start on another node, and local data in {0} stays behind.', data),
        say('When you set {0}, also add a constraint that keeps the service on the nodes that have its data.', flags),
      ),
    };

  const constraint = `node.hostname==${hostnameOf(home)}`;
  const keepData = say('Keep the service on {0}, which has its data in {1}.', hostnameOf(home), data);
  return {
    fix: joinSentences(
      fix,
      say('The constraint keeps the service on {0}, which has the service’s data in {1}.', hostnameOf(home), data),
    ),
    command: `docker service update ${flags} --constraint-add ${quoteIfNeeded(constraint)} ${quoteIfNeeded(name)}`,
    repair: updateRepair(view, joinSentences(fix, keepData), edit && { ...edit, addsConstraint: constraint }),
  };
}

/**
 * Extends a fix with a change of the service's spec. For a service of a stack, advises editing the stack file, because
 * the next deployment would undo a command. For any other service, returns the command and names its side effects.
 */
export function changeFix(view: ServiceView, fix: Message, change: SpecChange): Advice {
  const { flags, key, value, effect, pins } = change;
  const { service, name } = view;
  const repair = updateRepair(view, fix, change.edit);
  const stack = stackOf(service);
  if (stack === undefined) {
    const text = joinSentences(fix, say('The change can replace all tasks of {0}.', name), effect);
    return pins
      ? { fix: text, command: `docker service update ${flags} ${quoteIfNeeded(name)}`, repair }
      : replaceTasks(view, text, change);
  }

  const inFile = name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
  const edit =
    value === undefined
      ? say('In the stack file, change {0} of {1}, and run a plan before you deploy.', key, inFile)
      : say('In the stack file, set {0} of {1} to {2}, and run a plan before you deploy.', key, inFile, value);
  return { fix: joinSentences(fix, edit, effect), command: planCommand(stack), repair };
}

export const forced = { flags: '--force', edit: { isForced: true } } as const;

/** Adds the update order `stop-first` to a change. */
export const stopFirst = ({ flags, edit }: Pick<SpecChange, 'flags' | 'edit'>): SpecChange => ({
  flags: `--update-order stop-first ${flags}`,
  edit: { ...edit, stopsFirst: true },
  key: 'deploy.update_config.order',
  value: 'stop-first',
  effect: say('With this setting, each replica is down while its task is replaced.'),
});

/** Extends a fix with a restart of all tasks, in a way that never lets two tasks use the same data at once. */
export function restartFix(view: ServiceView, fix: Message): Advice {
  const { service, slots, swarm } = view;
  if (isJob(service))
    return replaceTasks(view, joinSentences(fix, say('This change makes the whole job run again.')), forced);

  const isRunning = slots.some(({ tasks }) => tasks.some((task) => runsNow(task, swarm)));
  if (!isRunning || !sharesDataInUpdates(service))
    return replaceTasks(
      view,
      joinSentences(fix, isRunning && say("This change also replaces the service's running tasks.")),
      forced,
    );

  const change = changeFix(view, fix, stopFirst(forced));
  if (stackOf(service) === undefined) return change;

  const { edit } = stopFirst(forced);
  const { fix: text, command, repair } = replaceTasks(view, change.fix, { flags: forced.flags, edit });
  return {
    ...change,
    repair,
    fix: joinSentences(text, command !== undefined && say('After the deployment, run: {0}', command)),
  };
}

/**
 * Extends a fix with the removal of a constraint. Suggests no command for a service with data, because its task could
 * then leave the node with that data.
 */
export function unpinFix(view: ServiceView, fix: Message, constraint: string): Advice {
  const sources = localSources(view.service);
  if (sources.length > 0 && !isGlobal(view.service))
    return {
      fix: say(
        'Bring back a node that meets the constraint {0}. Before you change the constraint, copy the data in {1} to the new node.',
        constraint,
        shortList(sources),
      ),
    };
  return changeFix(view, fix, {
    flags: `--constraint-rm ${quoteIfNeeded(constraint)}`,
    edit: { removesConstraint: constraint },
    key: 'deploy.placement.constraints',
    effect: say(
      "Without the constraint {0}, the service's tasks may run on any node that meets the other constraints.",
      constraint,
    ),
  });
}
