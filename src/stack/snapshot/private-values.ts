// Finds the values of a swarm and of variables that a snapshot would hide.
import type { ServiceSpec } from '../../api';
import { withoutCredentials } from '../../formats/credentials';
import type { PrivateValues } from '../../formats/credentials/private-values';
import { listWords, withoutValues } from '../../formats/credentials/private-values';
import { specInFiles } from '../change/file-values';
import type { ClusterView } from '../checks';
import type { LoadedStack } from '../compose/load';
import { lookupIn, variablesIn } from '../compose/template';
import { keepReadTexts } from './kept-fields';
import { keepOfValue } from './kept-values';
import { withoutMarks } from './marks';
import { mapHiddenTexts } from './paired-texts';

export interface StackWithVariables {
  readonly loaded: LoadedStack;
  readonly stack?: string | undefined;
  readonly env?: Readonly<Record<string, string>>;
  readonly examples?: { readonly variables: readonly string[] };
}

/** What a result may quote. */
export interface ValueSources {
  readonly swarm?: ClusterView | undefined;
  readonly stacks?: readonly StackWithVariables[];
  /** Further specs, such as those that a rollback restores. */
  readonly specs?: readonly ServiceSpec[];
}

/** Hides the values that a snapshot would hide, wherever a result quotes them. What the stack files spell out stays. */
export const withoutPrivateValues = <Result>(result: Result, sources: ValueSources): Result =>
  withoutValues(result, findPrivateValues(sources));

function findPrivateValues({ swarm = {}, stacks = [], specs = [] }: ValueSources): PrivateValues {
  const real = joinSources(swarm, stacks, specs);
  const redacted = withoutCredentials(real);
  const kept = keepReadTexts(real, redacted);
  const written = stacks.flatMap(listWrittenTexts);
  const allWritten = written.join('\n');
  const paths = stacks.flatMap(({ loaded }) => [loaded.folder, ...loaded.sources.map(({ name }) => name)]);
  const inSnapshot = new Set(listTexts(kept));
  const openWords = new Set([...inSnapshot, ...written, ...paths].flatMap(listWords));

  const forms = new Map<string, string>();
  const hidden = new Set<string>();
  // A result has most values with their credentials hidden already, so those forms count too.
  for (const view of [real, redacted])
    mapHiddenTexts(view, kept, (text, shown, key) => {
      const value = key === 'Env' ? withoutName(text) : text;
      const isOpen = inSnapshot.has(value) || containsPhrase(allWritten, value);
      if (!isOpen) forms.set(value, withoutMarks(key === 'Env' ? withoutName(shown) : shown));
      hidden.add(text);
      return text;
    });

  // A value may be in no spec, as when Docker refuses it. A setting that keeps it makes its words open.
  const variables = stacks.flatMap(listUsedVariables).filter(([name, value]) => !isKeptValue(name, value));

  return { forms, texts: [...hidden, ...variables.map(([, value]) => value)], openWords };
}

const letterOrDigit = /[\p{L}\p{N}]/u;

/** True if a text has a phrase, and not only inside longer words. */
function containsPhrase(text: string, phrase: string): boolean {
  if (phrase === '') return true;

  for (let at = text.indexOf(phrase); at >= 0; at = text.indexOf(phrase, at + 1))
    if (!letterOrDigit.test(text.charAt(at - 1) + text.charAt(at + phrase.length))) return true;
  return false;
}

const withoutName = (variable: string): string => variable.slice(variable.indexOf('=') + 1);

/** Describes the swarm and the files as one swarm. */
function joinSources(
  swarm: ClusterView,
  stacks: readonly StackWithVariables[],
  others: readonly ServiceSpec[],
): ClusterView {
  const { nodes, services = [], networks, secrets, configs, volumes, images, tasks = [] } = swarm;
  const wanted = stacks.flatMap(({ loaded, stack = '' }) =>
    Object.keys(loaded.config.services).flatMap((key) => specInFiles(key, { loaded, stack }) ?? []),
  );
  const ofTasks = new Map(tasks.map(({ Spec }) => [JSON.stringify(Spec), Spec]));
  for (const { Spec } of services) ofTasks.delete(JSON.stringify(Spec.TaskTemplate));
  const specs = [...wanted, ...others, ...[...ofTasks.values()].map((TaskTemplate) => ({ Name: '', TaskTemplate }))];

  return {
    nodes,
    networks,
    secrets,
    volumes,
    images,
    configs: configs?.map(({ Spec: { Data: _, ...Spec }, ...config }) => ({ ...config, Spec })),
    services: [...services, ...specs.map((Spec) => ({ Spec }))],
  } as ClusterView;
}

const isKeptValue = (name: string, value: string): boolean => keepOfValue(name, value, new Set()) === value;

function listUsedVariables({ loaded, env = {} }: StackWithVariables): (readonly [name: string, value: string])[] {
  const lookUp = lookupIn(env);
  const uses = loaded.sources.flatMap(({ templates }) => templates).flatMap(({ text }) => variablesIn(text));
  return uses.map(({ name }) => [name, lookUp(name) ?? '']);
}

/** Returns the texts of the stack files, and the example values that we have invented for them. */
function listWrittenTexts({ loaded, env = {}, examples }: StackWithVariables): string[] {
  const invented = examples?.variables.flatMap((name) => env[name] ?? []) ?? [];
  const inFiles = listTexts(loaded.sources.map(({ raw }) => raw)).map((text) => text.replaceAll('$$', '$'));
  return [...inFiles, ...invented];
}

/** Lists the keys, texts and numbers in data. */
function listTexts(data: unknown): string[] {
  if (typeof data !== 'object' || data === null) return [String(data)];

  return Array.isArray(data)
    ? data.flatMap(listTexts)
    : [...Object.keys(data), ...Object.values(data).flatMap(listTexts)];
}
