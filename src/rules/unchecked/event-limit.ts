import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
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
    what: 'The service had neither settled nor failed for good when the simulation stopped. Scripts that loop quickly and frequent health checks use up the events. The limit is the same on every machine.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
  onCopy: findUndecided,
};

function* findUndecided({ undecided }: ChangeFacts): Generator<Problem> {
  if (!undecided?.services.length) return;

  const { services, budget } = undecided;
  const message = say(
    'Swarmscope doesn’t know what happens to {0}, because the simulation reached its limit of {1} events first.',
    shortList(services),
    budget,
  );
  yield doubtOf(eventLimit, services, message);
}
