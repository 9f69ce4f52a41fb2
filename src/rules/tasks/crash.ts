// What a single crash and a crash loop share.

import type { Node, Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { formatSize } from '../../formats/size';
import { quoteIfNeeded } from '../../formats/words';
import { hasHealthCheck } from '../../observation/ends';
import type { Advice } from '../../observation/fixes';
import { changeFix, restartFix, writtenSources } from '../../observation/fixes';
import { byID, nodeNameOf, runsNow, sharesDataInUpdates } from '../../observation/observation';
import { buildTargets, imagePlatforms, nodePlatform } from '../../observation/platforms';
import type { ServiceView } from '../../observation/slots';
import { hasSpec } from '../../observation/slots';
import { shortList } from '../../observation/swarm-problem';
import type { Symptom } from '../in-swarm';
import type { Failures } from './failures';
import { exceededLimitOf, exitStatusOf, findErrorLine, showsError } from './failures';
import { returnedPeers, withRestart } from './given-up';
import { otherPlatform } from './start-failed';

/** Completes a cause's words about tasks that exit with an error. Returns nothing if the service has recovered. */
export function explainCrash(
  found: Failures,
  view: ServiceView,
  words: Pick<Symptom, 'message' | 'reason'>,
): Symptom[] {
  const { last, level, evidence } = found;
  if (isHealthyAgain(last, view)) return [];

  const status = exitStatusOf(last);
  const limit = exceededLimitOf(last, view.swarm);
  const symptom = {
    ...words,
    fix: say("Look for the error in the service's logs."),
    level,
    evidence: [...evidence, ...overlapOf(last, view)],
    task: last.ID,
    error: findErrorLine(view.swarm.logs?.get(last.ID) ?? []),
    ...(limit ? raiseLimit(last, limit, view) : adviceFor(found, status, view)),
  };
  return [withRestart(view, symptom)];
}

export const doubledLimit = (limit: number) => ({
  flags: `--limit-memory ${formatSize(2 * limit)}`,
  edit: { memoryLimit: 2 * limit },
  key: 'deploy.resources.limits.memory',
  value: formatSize(2 * limit),
});

function raiseLimit({ ID }: Task, limit: number, view: ServiceView) {
  const fix = view.swarm.containerEnds?.has(ID)
    ? say('The kernel killed the process for lack of memory. Raise its limit of {0}.', formatSize(limit))
    : say('The process was killed, probably at its memory limit of {0}. Raise the limit.', formatSize(limit));
  return changeFix(view, fix, doubledLimit(limit));
}

/** Describes tasks that end while a low task history limit hides their exit status. Only a wait sees such tasks. */
export function explainPrunedEnds(found: Failures, view: ServiceView): Symptom {
  const limit = view.swarm.self?.Cluster?.Spec?.Orchestration?.TaskHistoryRetentionLimit ?? 5;
  return {
    isVague: true,
    level: found.level,
    reason: say('restarts'),
    message: say('The swarm restarts the tasks of {0}, and its task history is too short to show why.', view.name),
    evidence: [say('Restarts that Swarmscope saw while it waited: at least {0}', found.count), ...found.evidence],
    fix: say(
      'Raise the task history limit, so that the swarm keeps stopped tasks and their logs. Then diagnose again.',
    ),
    // The command must not lower a limit. A negative limit keeps all tasks.
    command: limit >= 0 && limit < 5 ? 'docker swarm update --task-history-limit 5' : undefined,
  };
}

/** True if all tasks have passed their health check, and a dependency has come up since the last one crashed. */
function isHealthyAgain(last: Task, view: ServiceView): boolean {
  const arePassing = view.slots.every(({ current }) => hasHealthCheck(current.Spec) && runsNow(current, view.swarm));
  return arePassing && returnedPeers(last, view).length > 0;
}

/** Chooses the fix for a crash. It points to the log only if the task has a log. */
function adviceFor({ last, count }: Failures, status: number, view: ServiceView): Partial<Advice> {
  const { name, swarm } = view;
  const log = swarm.logs?.get(last.ID);
  const node = nodeNameOf(swarm, last);
  const command = `docker service logs --tail 20 ${quoteIfNeeded(name)}`;
  const hasError = log !== undefined && showsError(log);
  const host = byID(swarm.nodes, last.NodeID);
  if (host && log?.some((line) => otherPlatform.test(line))) return { fix: platformFix(last, host) };
  if (status === 255 && count === 1) {
    const fix = say(
      'Exit code 255 means that the process failed, or that the node {0} rebooted. If the service has the restart condition "none", you have to restart it yourself after a reboot.',
      node,
    );
    return !hasError && last.Spec.RestartPolicy?.Condition === 'none' ? restartFix(view, fix) : { fix };
  }
  const end = swarm.containerEnds?.get(last.ID);
  if (end?.isOutOfMemory)
    return {
      fix: say(
        'The kernel killed the process, because {0} ran out of memory. Give its services memory limits, or add memory.',
        node,
      ),
    };
  if (hasError) return { fix: say('Correct the error that the log shows.'), command };
  if (status === 137 && end)
    return {
      fix: say('The process was killed, but {0} reports no lack of memory. Find out who has sent the signal.', node),
    };
  if (status === 137) return { fix: say('The process was killed. Check whether {0} ran out of memory.', node) };
  if (last.Spec.LogDriver?.Name === 'none')
    return { fix: say('The service discards its output (log driver "none"). Choose another driver to see the error.') };
  if (!log && swarm.logs)
    return {
      fix: say(
        "The swarm can't show the service's logs. Look for them on {0}, or where its log driver sends them.",
        node,
      ),
    };
  if (log && !log.some((line) => line.trim()))
    return { fix: say('The process wrote no logs. Run its command by hand, with the same environment and mounts.') };
  return { command };
}

/**
 * Returns evidence that an old task still uses the same files as the crashed new task, which may have failed on a lock.
 */
function overlapOf(last: Task, { service, slots, swarm }: ServiceView): Message[] {
  const old = slots
    .find(({ tasks }) => tasks.includes(last))
    ?.tasks.find((task) => task.NodeID === last.NodeID && runsNow(task, swarm) && !hasSpec(task, last.Spec));
  const data = shortList(writtenSources(service));
  return old && data && sharesDataInUpdates(service)
    ? [
        say(
          'With start-first, the old task on {0} still uses {1} when the new task starts. The update order stop-first avoids that.',
          nodeNameOf(swarm, old),
          data,
        ),
      ]
    : [];
}

/**
 * Returns the fix for a program that the node's kernel can't run. The image's platform is known only if the registry
 * was queried.
 */
function platformFix(task: Task, node: Node): Message {
  const platforms = imagePlatforms(task);
  return platforms.length > 0
    ? say(
        "The image declares the platform {0}, but its executable doesn't run on {1}. Build the executable for {2}. If the executable is a script, its first line must start with #!.",
        shortList(platforms),
        nodePlatform(node),
        buildTargets(task, [node]),
      )
    : say(
        'The image is probably built for another platform than {0}. Build it for {1}. If its command is a script, the first line must start with #!.',
        nodePlatform(node),
        buildTargets(task, [node]),
      );
}
