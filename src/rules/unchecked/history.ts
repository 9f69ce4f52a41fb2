import { say } from '../../formats/message';
import { isJob } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, realSwarmOf } from '../on-copy';

export const missingHistory: Cause = {
  code: 'history',
  level: 'doubt',
  page: {
    title: 'The snapshot has no task history',
    what: 'A service is missing tasks or has a failed update. The snapshot doesn’t include the stopped tasks that would show why.',
    fix: 'Take a new snapshot with `swarmscope snapshot`.',
  },
  onCopy: findUnexplainedEnds,
};

const stoppedUpdate = /paused|rollback/;

function* findUnexplainedEnds(facts: ChangeFacts): Generator<Problem> {
  if (!realSwarmOf(facts)?.lacksHistory) return;

  for (const { name, before, running } of facts.services) {
    if (!before || isJob(before)) continue;
    if (running.length >= replicasOf(before) && !stoppedUpdate.test(before.UpdateStatus?.State ?? '')) continue;

    const message = say(
      'Swarmscope doesn’t know why tasks of {0} failed or ended, because the snapshot has no ended tasks. Take a new snapshot.',
      name,
    );
    yield doubtOf(missingHistory, [name], message);
  }
}
