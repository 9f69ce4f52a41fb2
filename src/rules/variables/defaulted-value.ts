import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { findDefaultedValues } from '../../stack/change/unset-uses';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';
import { giveVariable } from './emptied-value';

export const defaultedValue: Cause = {
  code: 'defaulted-value',
  level: 'harm',
  clause: 'an unset variable changes a running value',
  page: {
    title: 'A default replaces a running value',
    what: 'A variable isn’t set, and its default differs from the value that the running service has.',
    details: [
      'A default that you have only edited is fine, if `swarmscope deploy` has sent the running release with the earlier one.',
    ],
    fix: 'Export the variable before you deploy, because `docker stack deploy` doesn’t read `.env`.',
  },
  onCopy: findLostValues,
};

function* findLostValues({ givenCluster, loaded, stack = '', env }: ChangeFacts): Generator<Problem> {
  if (!givenCluster || !loaded || !env) return;

  for (const { variable, services, places } of findDefaultedValues(givenCluster, loaded, stack, env))
    yield effectOf(defaultedValue, services, describeDefaultedValue(variable, places), giveVariable);
}

export const describeDefaultedValue = (variable: string, places: string): Message =>
  say(
    'The variable {0} isn’t set, so its default overwrites the current value in the running stack: {1}. docker stack deploy doesn’t read .env.',
    variable,
    places,
  );
