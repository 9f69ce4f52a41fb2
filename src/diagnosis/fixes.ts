// Builds the advice for fixes that change or restart a service, and names any harmful side effect.
import type { Service } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import type { Finding } from './finding';
import { shortList } from './finding';
import { isGlobal, isJob, runsNow, sharesDataInUpdates, stackOf } from './observation';
import type { ServiceView } from './slots';
import { nodeMeetsConstraints } from './slots';

export type Advice = Pick<Finding, 'fix' | 'command'>;

/** One change of a service's spec, for `docker service update` and for a stack file. */
export interface SpecChange {
  readonly flags: string;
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
        fix: joinSentences(fix, say('Edit the stack file, and run plan before you deploy.')),
        command: planCommand(stack),
      };

/** Returns the volumes and folders that a service writes to. Sockets and devices hold no data. */
export const writtenSources = ({ Spec }: Service): string[] =>
  (Spec.TaskTemplate.ContainerSpec?.Mounts ?? []).flatMap(({ Type, Source, ReadOnly }) =>
    Type !== 'tmpfs' && Source && !ReadOnly && !/^\/(var\/run|run|dev|proc|sys)(\/|$)/.test(Source) ? Source : [],
  );

/** Warns that a new task may start away from its data, unless the constraints leave it only one node. */
function moveWarning({ service, swarm: { nodes = [] } }: ServiceView): Message | undefined {
  const sources = writtenSources(service);
  const constraints = service.Spec.TaskTemplate.Placement?.Constraints;
  if (
    sources.length === 0 ||
    isGlobal(service) ||
    nodes.filter((node) => nodeMeetsConstraints(constraints, node)).length < 2
  )
    return undefined;
  return say('A new task may start on another node, and local data in {0} stays behind.', shortList(sources));
}

/**
 * Extends a fix with a change of the service's spec. For a service of a stack, advises editing the stack file, because
 * the next deployment would undo a command. For any other service, returns the command and names its side effects.
 */
export function changeFix(view: ServiceView, fix: Message, { flags, key, value, effect, pins }: SpecChange): Advice {
  const { service, name } = view;
  const stack = stackOf(service);
  if (stack === undefined)
    return {
      fix: joinSentences(
        fix,
        say('The change can replace all tasks of {0}.', name),
        effect,
        !pins && moveWarning(view),
      ),
      command: `docker service update ${flags} ${name}`,
    };
  const inFile = name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
  const edit =
    value === undefined
      ? say('In the stack file, change {0} of {1}, and run plan before you deploy.', key, inFile)
      : say('In the stack file, set {0} of {1} to {2}, and run plan before you deploy.', key, inFile, value);
  return { fix: joinSentences(fix, edit, effect), command: planCommand(stack) };
}

/** Returns the spec change that sets the update order to `stop-first`. `flags` are extra options for the command. */
export const stopFirst = (flags: string): SpecChange => ({
  flags: `--update-order stop-first ${flags}`,
  key: 'deploy.update_config.order',
  value: 'stop-first',
  effect: say('From then on, each replica is down while its task is replaced.'),
});

/** Extends a fix with a restart of all tasks, in a way that never lets two tasks use the same data at once. */
export function restartFix(view: ServiceView, fix: Message): Advice {
  const { service, name, slots, swarm } = view;
  const command = `docker service update --force ${name}`;
  if (isJob(service)) return { fix: joinSentences(fix, say('The whole job runs again.')), command };
  const isRunning = slots.some(({ tasks }) => tasks.some((task) => runsNow(task, swarm)));
  if (!isRunning || !sharesDataInUpdates(service))
    return {
      fix: joinSentences(fix, isRunning && say('Its running tasks are replaced too.'), moveWarning(view)),
      command,
    };
  const change = changeFix(view, fix, stopFirst('--force'));
  return stackOf(service) === undefined
    ? change
    : { ...change, fix: joinSentences(change.fix, say('After the deployment, run: {0}', command)) };
}

/**
 * Extends a fix with the removal of a constraint. Suggests no command for a service with data, because its task could
 * then leave the node with that data.
 */
export function unpinFix(view: ServiceView, fix: Message, constraint: string): Advice {
  const sources = writtenSources(view.service);
  if (sources.length > 0 && !isGlobal(view.service))
    return {
      fix: say(
        'Bring back a node that meets {0}. Before you change the constraint, copy the data in {1} to the new node.',
        constraint,
        shortList(sources),
      ),
    };
  return changeFix(view, fix, {
    flags: `--constraint-rm ${quoteIfNeeded(constraint)}`,
    key: 'deploy.placement.constraints',
    effect: say('Without {0}, its tasks may run on any node that meets the other constraints.', constraint),
  });
}
