import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { findEmptiedValues } from '../../stack/change/unset-uses';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const emptiedValue: Cause = {
  code: 'emptied-value',
  level: 'harm',
  clause: 'an unset variable changes a running value',
  page: {
    title: 'An unset variable empties a value',
    what: 'The stack file uses a variable that isn’t set. The deployment would replace a value of the running service with an empty string.',
    fix: 'Export the variable before you deploy, because `docker stack deploy` doesn’t read `.env`.',
  },
  onCopy: findLostValues,
};

function* findLostValues({ givenCluster, loaded, stack = '', env }: ChangeFacts): Generator<Problem> {
  if (!givenCluster || !loaded || !env) return;

  for (const { variable, services, places } of findEmptiedValues(givenCluster, loaded, stack, env))
    yield effectOf(emptiedValue, services, describeEmptiedValue(variable, places));
}

export const describeEmptiedValue = (variable: string, places: string): Message =>
  say(
    'The variable {0} isn’t set, so the deployment would clear these settings of the running stack: {1}. docker stack deploy doesn’t read .env.',
    variable,
    places,
  );
