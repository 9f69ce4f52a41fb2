import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';

export const eventLimit: Cause = {
  code: 'event-limit',
  level: 'doubt',
  hidesEffects: true,
  page: {
    title: 'The simulation reached its limit of events',
    what: 'The simulation stopped the service’s containers because they did too much work, or it ended before it could tell whether the service keeps running. A common cause is a loop that never waits, because the variable in its `sleep` command isn’t set. The limits are the same on every machine.',
    fix: 'If a script loops, check that it waits in each round. After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
  onCopy: findUndecided,
};

function* findUndecided({ undecided }: ChangeFacts): Generator<Problem> {
  if (!undecided) return;
  const { spinning, waiting, unsettled, budget } = undecided;

  if (spinning.length > 0) {
    const message = say(
      'Swarmscope doesn’t know what happens to {0}. The simulation stopped a script or health check there that works almost without a pause.',
      shortList(spinning),
    );
    yield doubtOf(eventLimit, spinning, message);
  }

  if (waiting.length > 0) {
    const message = say(
      'Swarmscope doesn’t know what happens to {0}, because the simulation stopped a service that may be needed there.',
      shortList(waiting),
    );
    yield doubtOf(eventLimit, waiting, message);
  }

  if (unsettled.length > 0) {
    const message = say(
      'Swarmscope doesn’t know what happens to {0}, because the simulation reached its limit of {1} events first.',
      shortList(unsettled),
      budget,
    );
    yield doubtOf(eventLimit, unsettled, message);
  }
}
