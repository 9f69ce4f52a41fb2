import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';

export const namesLost: Cause = {
  code: 'lost-names',
  level: 'doubt',
  page: {
    title: 'Names no longer resolve',
    what: 'After the change, a service can’t resolve some names that it resolves now. Its application may use them, even if its settings don’t mention them.',
    fix: 'If the application needs one of the names, keep the shared network or the alias that provides it.',
  },
  onCopy: findLostNames,
};

/** A program may use a name that no spec shows. */
function* findLostNames({ lostNames = [] }: ChangeFacts): Generator<Problem> {
  if (lostNames.length === 0) return;

  const services = [...new Set(lostNames.map(({ from }) => from))];
  const message = say(
    'Swarmscope doesn’t know whether {0} needs these host names, which no longer resolve after the deployment: {1}.',
    shortList(services),
    shortList(lostNames.map(({ name }) => name)),
  );
  yield doubtOf(namesLost, services, message);
}
