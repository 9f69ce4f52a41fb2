import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { findDefaultedValues, findNewDefaults } from '../../stack/change/unset-uses';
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
      'A default that you have only edited is fine, if `swarmscope deploy` has sent the running release with the earlier one. So is a fixed value that becomes a default, unless it is a credential.',
      'If the project file lists a file of variables that is missing, a default in a new service or a new setting counts too.',
    ],
    fix: 'Export the variable before you deploy, because `docker stack deploy` doesn’t read `.env`.',
  },
  onCopy: findLostValues,
};

function* findLostValues(facts: ChangeFacts): Generator<Problem> {
  const { givenCluster, loaded, stack = '', env, missingVariables = [] } = facts;
  if (!givenCluster || !loaded || !env) return;

  for (const { variable, services, places } of findDefaultedValues(givenCluster, loaded, stack, env))
    yield effectOf(defaultedValue, services, describeDefaultedValue(variable, places), giveVariable);

  // A plan without the real swarm often runs without the real variables too.
  if (missingVariables.length === 0 || !givenCluster.records || facts.state) return;

  const files = missingVariables.join(', ');
  for (const { variable, services, places } of findNewDefaults(givenCluster, { loaded, stack, env })) {
    const message = say('The file {0} is missing, so the default of {1} would go out: {2}.', files, variable, places);
    const fix = say('Restore the file, or set the variable yourself.');
    yield { ...effectOf(defaultedValue, services, message, fix), clause: 'a file of variables is missing' };
  }
}

export const describeDefaultedValue = (variable: string, places: string): Message =>
  say(
    'The variable {0} isn’t set, so its default overwrites the current value in the running stack: {1}. docker stack deploy doesn’t read .env.',
    variable,
    places,
  );
