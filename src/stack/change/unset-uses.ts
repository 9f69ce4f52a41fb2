// Finds the values that lack a variable, and the running values that a variable's default replaces.

import { isEqual } from 'es-toolkit/predicate';
import { attempt } from '../../api/errors';
import type { ClusterView } from '../checks/cluster/cluster-view';
import { valueAt } from '../checks/stack-view';
import type { FieldChange } from '../compare/compare-stack';
import { changedFields } from '../compare/compare-stack';
import type { LoadedStack } from '../compose/load';
import { loadStack } from '../compose/load';
import { lookupIn } from '../compose/template';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { wantedSpec } from '../convert/wanted-spec';
import type { ReleaseRecord } from '../releases/record';
import { readRecords } from '../releases/record';
import { listForeignChanges, listPossibleSources, readState, servicesOfStack } from '../releases/state';
import type { Path } from '../yaml/values';
import { hadEmptyPart } from './empty-part';
import { listLostCredentials } from './field-credentials';
import type { ChangedUse, Place, StackWithValues, Use, Variables } from './variable-uses';
import { expandAround, findChangedUses, isPairs, listUses, sumUpPlaces, textOfValue } from './variable-uses';

/** Returns the uses that expand to their defaults, also to empty ones. */
const listDefaultUses = (loaded: LoadedStack, env: Variables): Use[] =>
  listUses(loaded).filter(
    (use) => use.fallback !== undefined && !lookupIn(env)(use.name) && expandAround(use, env).own === use.fallback,
  );

const namesOf = (uses: readonly Use[]): string[] => [...new Set(uses.map(({ name }) => name))].sort();

/** Returns the names of the variables that expand to their defaults, and of those that have a value. */
export function describeVariables(loaded: LoadedStack, env: Variables) {
  if (loaded.refusal !== undefined) return { defaulted: [], given: [] };

  const defaulted = namesOf(listDefaultUses(loaded, env).filter(({ fallback }) => fallback));
  return { defaulted, given: namesOf(listUses(loaded).filter(({ name }) => lookupIn(env)(name))) };
}

/** Returns the uses of unset variables that give nothing. */
export const emptiedVariables = (loaded: LoadedStack, env: Variables): Use[] =>
  listUses(loaded).filter(({ name, fallback }) => !fallback && !Object.hasOwn(env, name));

/** True for the places in a stack file where Docker accepts any text. */
export const isFreeText = (path: Path): boolean =>
  isPairs(path.slice(2)) || path[2] === 'command' || path[2] === 'entrypoint';

const byVariable = (found: readonly (Place & { readonly use: Use })[]) =>
  [...Map.groupBy(found, ({ use }) => use.name)].map(([variable, own]) => ({ variable, own, ...sumUpPlaces(own) }));

const hadValue = ({ changes }: ChangedUse): boolean => changes.some(({ old }) => (old ?? '') !== '');
const losesCredential = ({ changes }: ChangedUse): boolean => changes.flatMap(listLostCredentials).length > 0;

function loadAgain({ sources, folder, envFiles }: LoadedStack, env: Variables): LoadedStack {
  const files = sources.map(({ name, document }) => ({ name, text: document.text, document }));
  return loadStack({ files, folder, envFiles, env });
}

/** True if the running setting shows that the variable was empty there too. A credential gets no such benefit. */
function wasEmpty(changed: ChangedUse, files: StackWithValues): boolean {
  const [first] = changed.changes;
  if (!first || losesCredential(changed)) return false;
  if (first.old === undefined || first.new === undefined) return sparesItem(changed, files);

  const { before, after } = expandAround(changed.use, files.env);
  const now = textOfValue(first.new);
  const start = now.indexOf(before + after);
  const gap = start + before.length;
  return start >= 0 && before + after !== '' && hadEmptyPart(textOfValue(first.old), now.slice(0, gap), now.slice(gap));
}

const listKeys: ReadonlySet<unknown> = new Set(['volumes', 'ports', 'extra_hosts', 'constraints']);

/** True if only other items of a list change than those that the variable is a part of. */
function sparesItem({ use, key, path, changes }: ChangedUse, { stack, loaded, env }: StackWithValues): boolean {
  if (!listKeys.has(changes[0]?.path.at(-1))) return false;

  const fields = attempt(() => {
    const { config } = loadAgain(loaded, env);
    const filled = loadAgain(loaded, { ...env, [use.name]: '1' }).config;
    return changedFields(
      wantedSpec(key, config, stack),
      wantedSpec(key, filled, stack),
      config,
      stack,
      new Map(),
      true,
    );
  });
  const own = (fields ?? []).filter((field) => field.path.join('.') === path && field.old !== undefined);
  return own.length > 0 && !own.some(({ old }) => changes.some((change) => isEqual(change.new, old)));
}

export function findEmptiedValues(cluster: ClusterView, files: StackWithValues) {
  const changed = findChangedUses(cluster, files, emptiedVariables(files.loaded, files.env));
  return byVariable(changed.filter((one) => hadValue(one) && !wasEmpty(one, files)));
}

/** True if a variable's default replaces something else in a field's running value. */
function replacesValue({ changes, use }: ChangedUse, env: Variables): boolean {
  const { before, own, after } = expandAround(use, env);
  const old = changes.map((change) => textOfValue(change.old));
  const now = changes.map((change) => textOfValue(change.new));

  const isScalar = (change: FieldChange) =>
    typeof change.old !== 'object' && change.old !== undefined && change.new !== undefined;
  const isWhole = changes.every(isScalar) || now.includes(before + own + after);
  if (isWhole && old.some((text) => text !== '' && text.startsWith(before) && text.endsWith(after))) return true;

  // Other parts of the value change too, so report the default only if it occurs more often than in the running value.
  const words = (text: string) => ` ${text.replace(/[^\p{L}\p{N}]+/gu, '  ').trim()} `;
  const count = (texts: readonly string[]) => words(texts.join(' ')).split(words(own)).length;
  return count(now) > count(old);
}

/** Returns a test for whether the records show that a variable had no value in the running release either. */
function findNeverSet(cluster: ClusterView, { stack, loaded }: StackWithValues): (changed: ChangedUse) => boolean {
  const records = attempt(() => readRecords(cluster.records ?? [], stack)) ?? [];
  const sources = listPossibleSources(records);
  if (sources.length === 0) return () => false;

  const foreign = listForeignChanges(readState(cluster, stack), records);
  const used = namesOf(listUses(loaded));

  // A fixed value may have become a variable. But if a variable has gone, this may be its new name.
  const isNewVariable = ({ given }: ReleaseRecord, changed: ChangedUse) =>
    given?.every((name) => name !== changed.use.name && used.includes(name)) &&
    hadValue(changed) &&
    !losesCredential(changed);
  return (changed) =>
    !foreign.includes(changed.service) &&
    sources.every((source) => source.defaulted.includes(changed.use.name) || isNewVariable(source, changed));
}

/** A default of a variable that has never been set was only edited, so no value is lost. */
export function findDefaultedValues(cluster: ClusterView, loaded: LoadedStack, stack: string, env: Variables) {
  const files = { loaded, stack, env };
  const uses = listDefaultUses(loaded, env).filter(({ fallback }) => fallback);
  const replaced = findChangedUses(cluster, files, uses).filter((one) => hadValue(one) && replacesValue(one, env));
  const wasNeverSet = findNeverSet(cluster, files);
  return byVariable(replaced.filter((one) => !wasNeverSet(one)));
}

/** Finds the defaults that the swarm doesn't have yet, and that a missing file of variables may have been meant to fill. */
export function findNewDefaults(cluster: ClusterView, files: StackWithValues) {
  const uses = listDefaultUses(files.loaded, files.env);
  const wasNeverSet = findNeverSet(cluster, files);
  const isNew = (one: ChangedUse) => !hadValue(one) && !wasNeverSet(one);
  return byVariable([...findChangedUses(cluster, files, uses).filter(isNew), ...findCreated(cluster, files, uses)]);
}

/** Finds the settings that would lack a variable that is unset, empty or `cut` off, unless they run just so. */
export function findLackingValues(cluster: ClusterView, files: StackWithValues, cut: readonly string[]) {
  const isCut = ({ name }: Use) => cut.includes(name);
  const lacks = (use: Use) => use.fallback === undefined && !lookupIn(files.env)(use.name);
  const uses = listUses(files.loaded).filter((use) => isCut(use) || (lacks(use) && (use.isBare || !use.isPassedOn)));

  // A bare name is optional, so it matters only if the service has a value for it.
  const isNeeded = (use: Use) => isCut(use) || !use.isBare;
  const isLacking = (one: ChangedUse) =>
    isCut(one.use) || ((isNeeded(one.use) || hadValue(one)) && !wasEmpty(one, files));
  const changed = findChangedUses(cluster, files, uses).filter(isLacking);
  return byVariable([...changed, ...findCreated(cluster, files, uses.filter(isNeeded))]);
}

const objectSections: readonly unknown[] = ['networks', 'volumes', 'secrets', 'configs'];

/** Lists the places of these uses in the services that don't run yet. */
function findCreated(cluster: ClusterView, { loaded, stack, env }: StackWithValues, uses: readonly Use[]) {
  const running = new Set(servicesOfStack(cluster, stack).map(({ Spec }) => Spec.Name));
  const added = Object.keys(loaded.config.services).filter((key) => !running.has(scopedName(stack, key)));
  const findUsers = ({ path: [section, key] }: Use) => {
    if (section === 'services') return added.includes(String(key)) ? [String(key)] : [];
    return objectSections.includes(section) && running.size === 0 ? added.slice(0, 1) : [];
  };

  const ofNew = uses.filter((use) => findUsers(use).length > 0);
  if (ofNew.length === 0 || loaded.refusal !== undefined) return [];

  return ofNew.filter(findMerged(loaded, env, ofNew)).flatMap((use) => {
    const path = use.path.slice(use.path[0] === 'services' ? 2 : 0).filter((part) => typeof part === 'string');
    return findUsers(use).map((key) => ({ use, service: scopedName(stack, key), path: path.join('.') }));
  });
}

/** Returns a test for whether a use reaches the merged files, or a later file overrides it. */
function findMerged(loaded: LoadedStack, env: Variables, uses: readonly Use[]): (use: Use) => boolean {
  const otherValues = uses.map(({ name, fallback }) => [name, fallback === '1' ? '2' : '1']);
  const lacking = loadAgain(loaded, env).config;
  const filled = loadAgain(loaded, { ...env, ...Object.fromEntries(otherValues) }).config;

  const settingAt = (config: ComposeConfig, { path, text }: Use) => {
    const key = typeof path[3] === 'number' ? (text.split('=', 1)[0] ?? '') : (path[3] ?? '');
    return valueAt(config as never, path[2] === 'environment' ? [...path.slice(0, 3), key] : path.slice(0, 3));
  };
  return (use) => !isEqual(settingAt(lacking, use), settingAt(filled, use));
}
