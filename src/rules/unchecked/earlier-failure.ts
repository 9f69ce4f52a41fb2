import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { isFailure } from '../../simulation/swarm/precedent';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, unprovenServices } from '../on-copy';

export const earlierFailure: Cause = {
  code: 'earlier-failure',
  level: 'doubt',
  page: {
    title: 'The service is already failing',
    what: 'Tasks of the service fail or keep exiting in your swarm, and the plan can’t tell whether the change removes the cause.',
    details: [
      'If you revert the service to its previous settings, the plan doesn’t assume that the failure affects those too. After a rollback, only a change that brings back the failed image or one of its changed settings gets this doubt.',
      'An earlier failure stops a release only while the swarm still tries such tasks, or if an image with a digest lacks the command or the platform. After a rollback you may have fixed the cause, such as a missing folder, so it is this doubt.',
      'You also get it if a node has lacked a mounted path or an image within the last hour, and a new task may go there.',
    ],
    fix: 'Read the cause with `docker service logs SERVICE`. If the tasks are meant to exit, add the label `swarmscope.one-shot=true`.',
  },
  onCopy: findEarlierFailures,
};

function* findEarlierFailures(facts: ChangeFacts): Generator<Problem> {
  for (const { name, after, rollout, isRevert, avoidsFailures } of unprovenServices(facts)) {
    if (isRevert) continue;

    if (after.Precedents?.some(isFailure) && !avoidsFailures && !rollout?.tasks.some(({ error }) => error)) {
      const message = say(
        'Swarmscope doesn’t know whether the new tasks of {0} fail in the same way as its earlier tasks.',
        name,
      );
      yield doubtOf(earlierFailure, [name], message);
    }
    if (facts.hasUnclearExits?.(name)) {
      const message = say(
        "Swarmscope doesn’t know whether {0} is a periodic job, or a server that is stopped by its image's health check. Set the label swarmscope.one-shot to true for a job, or to false for a server.",
        name,
      );
      yield doubtOf(earlierFailure, [name], message);
    }
  }
}
