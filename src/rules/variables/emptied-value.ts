// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { isCredentialEmptied } from '../../stack/change/field-credentials';
import { findEmptiedValues, findLackingValues } from '../../stack/change/unset-uses';
import { readEnvFiles } from '../../stack/change/value-sources';
import type { Place, StackWithValues } from '../../stack/change/variable-uses';
import { compareValues, sumUpPlaces } from '../../stack/change/variable-uses';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { scopedName } from '../../stack/convert/namespace';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const emptiedValue: Cause = {
  code: 'emptied-value',
  level: 'harm',
  clause: 'an unset variable changes a running value',
  page: {
    title: 'An unset variable empties a value',
    what: 'The stack file uses a variable that has no default, and that is unset, empty or cut off. The service would get an empty or a partial value, such as no password.',
    details: [
      'A value is cut off if a file of variables builds it from another variable that is unset or empty. That also happens to a password with a dollar sign, unless it is in single quotes.',
      'A running credential is never replaced by an empty or an encrypted value, also not through `${NAME:-}`, a bare name or an env file. Nor does a service lose its variables to an env file that has no values.',
      'The plan passes if the variable was already empty in the running service, or if a new service only passes a bare name on. Against a description of a swarm, only a value that the deployment would clear counts.',
    ],
    fix: 'Export the variable, or give its file with `--variables`, because `docker stack deploy` doesn’t read `.env`. If the value may be empty, write `${NAME:-}`.',
  },
  onCopy: findLostValues,
};

function* findLostValues(facts: ChangeFacts): Generator<Problem> {
  const { givenCluster, loaded, stack = '', env, cutVariables: cut = [] } = facts;
  if (!givenCluster || !loaded || !env) return;

  const files = { loaded, stack, env };
  const emptied = findEmptiedValues(givenCluster, files);
  for (const { variable, services, places } of emptied)
    yield effectOf(emptiedValue, services, describeEmptiedValue(variable, places), giveVariable);

  // A plan without the real swarm often runs without the real variables too.
  if (!givenCluster.records || facts.state) return;

  const lacking = findLackingValues(givenCluster, files, cut);
  for (const { variable, services, places } of lacking) {
    if (emptied.some((known) => known.variable === variable)) continue;

    const isCut = cut.includes(variable) && env[variable] !== '';
    const { message, fix } = isCut ? describeCut(variable, places) : describeLacking(variable, places, env);
    yield { ...effectOf(emptiedValue, services, message, fix), clause: 'a variable has no value' };
  }

  const explained = [...emptied, ...lacking].flatMap(({ own }) => own);
  const isOpen = (place: Place) => !explained.some((one) => one.service === place.service && one.path === place.path);
  const { services, places } = sumUpPlaces(listBlanked(givenCluster, files).filter(isOpen));
  if (services.length === 0) return;

  const message = say(
    'These settings would lose their values, because a variable or an env file is empty or encrypted: {0}.',
    places,
  );
  const fix = say(
    'Check the step that sets the variable or writes the file. To do without a value, remove its setting.',
  );
  yield { ...effectOf(emptiedValue, services, message, fix), clause: 'a running value is emptied' };
}

/** Judges the final settings, so that it doesn't matter which way a value has taken. */
function listBlanked(cluster: ClusterView, files: StackWithValues): Place[] {
  return compareValues(cluster, files).flatMap(({ service: key, fields }) => {
    const hasBlankFile = readEnvFiles(files.loaded, key).some(({ values }) => !values.values().some(Boolean));
    const isDropped = ({ path, old, new: now }: FieldChange) => path[0] === 'environment' && old && !now;

    const blanked = fields.filter((field) => isCredentialEmptied(field) || (hasBlankFile && isDropped(field)));
    return blanked.map(({ path }) => ({ service: scopedName(files.stack, key), path: path.join('.') }));
  });
}

export const giveVariable = say('Export it, or give its file with --variables or under "variables" in swarmscope.yml.');

const describeCut = (variable: string, places: string) => ({
  message: say(
    'The value of {0} is cut off, because it refers to a variable that is unset or empty: {1}.',
    variable,
    places,
  ),
  fix: say('Set that variable. If the dollar sign belongs to the value, put the value in single quotes.'),
});

const usualName = /^[A-Z][A-Z\d_]*$/;

/** An unusual name may be the rest of a password that has a dollar sign. */
function describeLacking(variable: string, places: string, env: Readonly<Record<string, string>>) {
  if (!usualName.test(variable) && !Object.hasOwn(env, variable))
    return {
      message: say(
        'A dollar sign starts the name of a variable that isn’t set, so these settings are cut off: {0}.',
        places,
      ),
      fix: say('{0} If the dollar sign belongs to the value, double it.', [giveVariable]),
    };

  return {
    message: Object.hasOwn(env, variable)
      ? say('The variable {0} is empty, and has no default: {1}.', variable, places)
      : say('The variable {0} isn’t set, and has no default: {1}.', variable, places),
    fix: say('{0} If it may be empty, write {1}.', [giveVariable], `\${${variable}:-}`),
  };
}

export const describeEmptiedValue = (variable: string, places: string): Message =>
  say(
    'The variable {0} isn’t set, so the deployment would clear these settings of the running stack: {1}. docker stack deploy doesn’t read .env.',
    variable,
    places,
  );
