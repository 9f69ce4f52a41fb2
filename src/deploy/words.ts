// Says in one sentence how a release has ended, for the command and the editor.
import { messageOf } from '../api/errors';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { shortList, verbatim } from '../observation/swarm-problem';
import { describeRecord } from '../stack/releases/words';
import type { Ending } from './run';

export function describeOutcome(ending: Ending): Message {
  const { stack, outcome, applied, replaced } = ending;
  if (outcome === 'unchecked') return say('The result of the change to {0} is unknown.', stack);
  if (outcome === 'abandoned' && !applied?.unsent.length)
    return say('The change to {0} is sent, and the swarm goes on. Its result wasn’t awaited.', stack);

  if (outcome === 'replaced') {
    const who = replaced?.by ? describeRecord(replaced.by) : say('another client');
    const services = shortList(replaced?.services ?? []) || stack;
    return say('Your change to {0} was replaced by {1}, which has changed {2}.', stack, [who], services);
  }
  return ending.isRollback ? describeRollback(ending) : describeDeployment(ending);
}

function describeDeployment({ stack, outcome, applied }: Ending): Message {
  if (outcome === 'unchanged') return say('The swarm already runs {0} as the files say.', stack);
  if (outcome === 'failed') return say('The deployment of {0} has failed.', stack);
  if (outcome !== 'well') return say('The deployment of {0} was stopped.', stack);

  const serviceCount = [applied?.result ?? []].flat().length;
  return describeDeployed(stack, serviceCount);
}

export const describeDeployed = (stack: string, serviceCount: number): Message =>
  serviceCount === 1
    ? say('The stack {0} is deployed: its service is ready.', stack)
    : say('The stack {0} is deployed: {1} services are ready.', stack, serviceCount);

/** "Is back" and "has the settings" both come from the last look at the specs. */
function describeRollback({ stack, outcome, target, hasSpecs, reason, error }: Ending): Message {
  if (outcome === 'refused' || outcome === 'declined') {
    const cause = reason ?? (error ? verbatim(messageOf(error)) : undefined);
    return cause ? say('{0} wasn’t rolled back: {1}', stack, [cause]) : say('{0} wasn’t rolled back.', stack);
  }

  const number = target?.number ?? 0;
  if (outcome === 'well' || outcome === 'unchanged')
    return number === 0
      ? say('The first deployment of {0} is rolled back.', stack)
      : say('The stack {0} is back at release {1}.', stack, number);

  return outcome === 'failed' && hasSpecs && number > 0
    ? say('The stack {0} has the settings of release {1} again, but it isn’t well.', stack, number)
    : say('The rollback of {0} is unfinished.', stack);
}
