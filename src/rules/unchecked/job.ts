import { say } from '../../formats/message';
import { isJob } from '../../observation/observation';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, startingServices } from '../on-copy';

export const unfinishedJob: Cause = {
  code: 'job',
  level: 'doubt',
  page: {
    title: 'A job may not complete',
    what: 'The job was still running on the copy of the swarm when the plan ended.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
  onCopy: findRunningJobs,
};

function* findRunningJobs(facts: ChangeFacts): Generator<Problem> {
  for (const { name, after, rollout } of startingServices(facts))
    if (isJob(after) && rollout?.capacity.at(-1)?.running)
      yield doubtOf(unfinishedJob, [name], say('Swarmscope doesn’t know whether the job {0} completes.', name));
}
