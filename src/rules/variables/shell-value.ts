import { uniq } from 'es-toolkit/array';
import { isEqual } from 'es-toolkit/predicate';
import { say } from '../../formats/message';
import { containsWords } from '../../formats/word-search';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { listLostCredentials, listNewCredentials } from '../../stack/change/field-credentials';
import type { StackWithValues } from '../../stack/change/variable-uses';
import { compareValues, sumUpPlaces, textOfValue } from '../../stack/change/variable-uses';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { isSystemVariable } from '../../stack/compose/origins';
import { scopedName } from '../../stack/convert/namespace';
import { servicesOfStack } from '../../stack/releases/state';
import type { Cause } from '../cause';
import type { ChangeFacts, ShellEffect } from '../on-copy';
import { effectOf } from '../on-copy';

export const shellValue: Cause = {
  code: 'shell-value',
  level: 'harm',
  clause: 'the shell changes a value by accident',
  page: {
    title: 'A value of your shell would go to the swarm',
    what: 'Your shell has another credential than a file of variables states, as after `source .env` or with direnv. Or a variable that the system sets, such as `USER` or `HOME`, would replace a running value.',
    details: [
      'The plan passes if the stack already runs with the shell’s value. The shell may always override a variable that doesn’t hold a credential, such as `TAG`.',
      'A value that gains only a carriage return counts too. A shell keeps that if it reads a file with the line ends of Windows.',
    ],
    fix: 'Unset the variable in your shell, or write the value into a file of variables.',
  },
  onCopy: findAccidents,
};

interface RunningStack extends StackWithValues {
  readonly cluster: ClusterView;
  /** The changed settings of each running service, by its full name. */
  readonly changes: ReadonlyMap<string, readonly FieldChange[]>;
}

function* findAccidents({
  givenCluster: cluster,
  loaded,
  stack = '',
  env,
  shellEffects,
}: ChangeFacts): Generator<Problem> {
  if (!cluster || !loaded || !env || !shellEffects) return;

  const updates = compareValues(cluster, { loaded, stack }).filter(({ change }) => change === 'update');
  const changes = new Map(updates.map(({ service, fields }) => [scopedName(stack, service), fields]));
  const running = { cluster, loaded, stack, env, changes };

  const overrides = shellEffects.overFiles.filter((effect) => overridesCredential(effect, running));
  if (overrides.length > 0) {
    const { services, places } = sumUpFields(overrides);
    const names = shortList(uniq(overrides.flatMap((effect) => listVariables(effect, env))));
    const message = say('Your shell overrides a credential that a file of variables states: {0}.', places);
    yield effectOf(shellValue, services, message, say('Unset {0} in your shell, or correct the file.', names));
  }

  const replaced = shellEffects.ofSystem.filter((effect) => listReplacingVariables(effect, running).length > 0);
  if (replaced.length > 0) {
    const { services, places } = sumUpFields(replaced);
    const names = shortList(uniq(replaced.flatMap((effect) => listReplacingVariables(effect, running))));
    const message = say('The value of {0} on this machine would replace a running one: {1}.', names, places);
    yield effectOf(
      shellValue,
      services,
      message,
      say('Write the value into the stack file, or into a file of variables.'),
    );
  }

  const garbled = [...changes].flatMap(([service, fields]) =>
    fields.filter(gainsReturn).map((field) => ({ service, field })),
  );
  if (garbled.length > 0) {
    const { services, places } = sumUpFields(garbled);
    const message = say('These settings would only gain a carriage return: {0}.', places);
    yield effectOf(
      shellValue,
      services,
      message,
      say('Give the file with --variables, and don’t let your shell read it.'),
    );
  }
}

const sumUpFields = (found: readonly Pick<ShellEffect, 'service' | 'field'>[]) =>
  sumUpPlaces(found.map(({ service, field }) => ({ service, path: field.path.join('.') })));

/** Returns the variables whose values show in the setting, or all that differ if it hides them. */
function listVariables({ field, differing }: ShellEffect, env: StackWithValues['env']): readonly string[] {
  const shown = differing.filter((name) => env[name] && textOfValue(field.new).includes(env[name]));
  return shown.length > 0 ? shown : differing;
}

const listRunningChanges = ({ service, field }: ShellEffect, { changes }: RunningStack): FieldChange[] =>
  (changes.get(service) ?? []).filter(({ path }) => isEqual(path, field.path));

function overridesCredential(effect: ShellEffect, running: RunningStack): boolean {
  const own = listNewCredentials(effect.field);
  if (own.length === 0 || listLostCredentials(effect.field).length === 0) return false;

  const specs = servicesOfStack(running.cluster, running.stack).map(({ Spec }) => Spec);
  const changes = listRunningChanges(effect, running);
  const isRunning = specs.some(({ Name }) => Name === effect.service);
  if (isRunning && changes.every(({ old }) => old !== undefined))
    return changes.flatMap(listNewCredentials).some((credential) => own.includes(credential));

  // A new setting may get the credential that the stack has elsewhere.
  const texts = specs.flatMap(({ TaskTemplate: { ContainerSpec } }) =>
    [ContainerSpec?.Env ?? [], ContainerSpec?.Args ?? []].flat(),
  );
  const isInUse = (credential: string) =>
    texts.some((text) => text === credential || text.endsWith(`=${credential}`) || text.includes(`:${credential}@`));
  return !own.every(isInUse);
}

/** Returns the system's variables whose values a changed setting gets, and doesn't have now. */
function listReplacingVariables(effect: ShellEffect, running: RunningStack): string[] {
  const changes = listRunningChanges(effect, running);
  const old = changes.flatMap((change) => change.old ?? []).map((value) => textOfValue(value));
  const now = textOfValue(effect.field.new);
  if (old.length === 0 || now === '' || !changes.some((change) => isEqual(change.new, effect.field.new))) return [];

  return effect.differing.filter((name) => {
    const value = running.env[name] ?? '';
    const isKept = value !== now && old.some((text) => containsWords(text, value));
    return isSystemVariable(name) && value !== '' && now.includes(value) && !isKept;
  });
}

function gainsReturn({ old, new: now }: FieldChange): boolean {
  const text = textOfValue(now);
  return old !== undefined && text.includes('\r') && text.replaceAll('\r', '') === textOfValue(old);
}
