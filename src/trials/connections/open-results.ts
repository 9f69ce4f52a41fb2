// Says what is really unknown about an open result, where only the whole copy shows that, and chooses its next step.
import { say } from '../../formats/message';
import { pathsOverlap } from '../../formats/paths';
import { isJob } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import { shortList } from '../../observation/swarm-problem';
import { unknownSetting } from '../../rules/routes/unknown-setting';
import type { NextStep, Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { isOpen } from './next-steps';
import { notChecked, unknownSetup } from './outcomes';
import { isTraefik, listUnreadSettings } from './ports';

/** Returns the open result for a server whose settings the copy lacks. */
export function unreadSetup({ service, container }: RunningTask): Outcome {
  const paths = listUnreadSettings(container);
  if (paths.length === 0 || container.definition.unknown) return unknownSetup(service);

  return notChecked(
    say('Swarmscope can’t read the settings of {0} in {1}.', service, shortList(paths)),
    undefined,
    'show-file',
  );
}

export function explainOpenResult(copy: CopyView, outcome: Outcome): Outcome {
  if (!isOpen(outcome)) return outcome;

  const { fault, code, proxy = '' } = outcome;
  if (fault?.kind === 'tasks' && fault.service) return explainMissingTask(copy, outcome, fault.service);

  const [task] = copy.tasksOf(proxy);
  const traefik = task && isTraefik(task.container) ? task : undefined;
  const explained = traefik && code === unknownSetting.code ? explainSettings(outcome, traefik) : outcome;
  return { ...explained, nextStep: chooseStep(copy, explained, traefik !== undefined) };
}

function chooseStep(
  copy: CopyView,
  { nextStep = 'send-request', url, isPartial }: Outcome,
  isBehindTraefik: boolean,
): NextStep {
  // The copy of a running swarm already has all its stacks.
  if (nextStep === 'add-stack' && !copy.isFromFiles) return 'send-request';

  // Only Traefik logs which server has answered a request.
  return nextStep === 'send-request' && isBehindTraefik && isPartial && url ? 'log-request' : nextStep;
}

function explainMissingTask(copy: CopyView, outcome: Outcome, name: string): Outcome {
  const service = copy.service(name);
  if (replicasOf(service) === 0) return { ...outcome, fix: say('Scale {0} to at least one replica.', name) };

  const { Condition = 'any' } = service.Spec.TaskTemplate.RestartPolicy ?? {};
  const tasks = copy.trial.all('task').filter(({ ServiceID }) => ServiceID === service.ID);
  const isDone = (isJob(service) || Condition !== 'any') && tasks.some(({ Status }) => Status.State === 'complete');
  if (!isDone) return outcome;

  const cause = say('{0} has finished its work, so it has no running task.', name);
  return { ...outcome, cause, nextStep: 'send-request' };
}

/** Matches the names of what only Traefik's file provider defines, and the settings that refer to such a thing. */
const definedInFiles = /@file$|\.(?:serverstransport|tls\.options)$/;

/** Tells the settings that Traefik's imitation couldn't read from those that it lacks. */
function explainSettings(outcome: Outcome, { service, container }: RunningTask): Outcome {
  const names = outcome.unknownSettings ?? [];
  const unread = container.site?.labelReading?.()?.unreadRoutes;
  const dependsOnFiles = (name: string) =>
    definedInFiles.test(name) || (name.startsWith('/') && pathsOverlap(name, unread ?? ''));

  if (unread !== undefined && names.some(dependsOnFiles)) {
    const cause = say(
      'Swarmscope can’t read {0}, where the proxy {1} may define a part of this route.',
      unread,
      service,
    );
    return { ...outcome, cause, nextStep: 'show-file' };
  }

  return outcome;
}
