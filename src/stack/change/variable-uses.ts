// Finds where a stack's files use variables, and which changed settings of a running stack come from each use.

import { attempt } from '../../api/errors';
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { FieldChange } from '../compare/compare-stack';
import { compareStack } from '../compare/compare-stack';
import type { LoadedStack } from '../compose/load';
import type { VariableUse } from '../compose/template';
import { lookupIn, substitute, variablesIn } from '../compose/template';
import { scopedName } from '../convert/namespace';
import type { Path } from '../yaml/values';

export type Variables = Readonly<Record<string, string>>;

export interface StackWithValues {
  readonly stack: string;
  readonly loaded: LoadedStack;
  readonly env: Variables;
}

/** A use of a variable in the string `text`. */
export interface Use extends VariableUse {
  readonly path: Path;
  readonly text: string;
  /** True for a name without a value, under `environment` or in an env file. The container gets it only if it is set. */
  readonly isBare?: boolean;
  /** True for such a name, and for one with an empty value. Docker looks both up in the shell. */
  readonly isPassedOn?: boolean;
}

/** Lists every way in which a variable reaches the stack. */
export const listUses = ({ sources }: LoadedStack): Use[] =>
  sources.flatMap(({ templates, passedOn = [] }) => [
    ...templates.flatMap(({ path, text }) => variablesIn(text).map((use) => ({ ...use, path, text }))),
    ...passedOn.map(({ service, name, isBare }) => {
      const text = `\${${name}}`;
      const path = ['services', service, 'environment', name];
      return { name, path, text, start: 0, end: text.length, isBare, isPassedOn: true };
    }),
  ]);

export const isPairs = (path: Path): boolean => path.some((key) => key === 'environment' || key === 'labels');

/** True for an item such as `NAME=value` in a list of variables or labels. */
const isListedPair = (path: Path): boolean => isPairs(path.slice(2)) && typeof path.at(-1) === 'number';

/** Returns the expanded parts of a setting's value: that of the variable, and those around it. */
export function expandAround({ path, text, start, end }: Use, env: Variables) {
  const expand = (from: number, to?: number) => attempt(() => substitute(text.slice(from, to), lookupIn(env))) ?? '';
  const before = expand(0, start);
  return {
    before: isListedPair(path) ? before.replace(/^[^=]*=/, '') : before,
    own: expand(start, end),
    after: expand(end),
  };
}

/** True if a service's changed field comes from the string with the variable. */
function comesFrom(field: FieldChange, service: string, use: Use, env: Variables): boolean {
  const [section, key = '', ...rest] = use.path;
  if (section === 'services' && key !== service) return false;
  if (section === 'volumes' && field.path[0] === 'volume') return field.path[1] === key;
  if (section !== 'services') return field.path[0] === section && rest.includes('name');
  if (rest[0] === 'env_file') return field.path[0] === 'environment';

  const pairName = isListedPair(use.path) ? use.text.split('=', 1) : [];
  const place = [...rest.filter((part) => typeof part === 'string'), ...pairName];
  if (place.some((part, at) => at < field.path.length && part !== field.path[at])) return false;

  // A later stack file may override this string, so check that the new value really comes from it.
  const { before, own, after } = expandAround(use, env);
  return !isPairs(rest) || (before + own + after).endsWith(String(field.new ?? ''));
}

/** A setting of a service, with the service's full name. */
export interface Place {
  readonly service: string;
  readonly path: string;
}

export interface ChangedUse extends Place {
  readonly use: Use;
  /** The service's key in the files. */
  readonly key: string;
  /** A list has one for each added and each removed item. They show their credentials. */
  readonly changes: readonly FieldChange[];
}

/** Compares the files with the swarm, credentials included. The deployment itself reports what Docker refuses. */
export const compareValues = (cluster: ClusterView, { loaded, stack }: Omit<StackWithValues, 'env'>) =>
  (loaded.refusal === undefined && attempt(() => compareStack(cluster, loaded.config, stack, true))) || [];

/** Lists the changed settings of running services that have one of these uses. */
export function findChangedUses(cluster: ClusterView, files: StackWithValues, uses: readonly Use[]): ChangedUse[] {
  if (uses.length === 0) return [];

  const byService = Map.groupBy(uses, ({ path: [section, key] }) => (section === 'services' ? key : undefined));
  return compareValues(cluster, files).flatMap(({ service: key, fields }) =>
    [...(byService.get(key) ?? []), ...(byService.get(undefined) ?? [])].flatMap((use) => {
      const own = fields.filter((field) => comesFrom(field, key, use, files.env));
      const service = scopedName(files.stack, key);
      const byPath = Map.groupBy(own, (field) => field.path.join('.'));
      return [...byPath].map(([path, changes]) => ({ use, key, service, path, changes }));
    }),
  );
}

/** Returns the services of some places, and their list for a message. */
export const sumUpPlaces = (found: readonly Place[]) => ({
  services: [...new Set(found.map(({ service }) => service))],
  places: [...new Set(found.map(({ service, path }) => `${service} ${path}`))].join(', '),
});

/** Returns a setting's value as one text. */
export const textOfValue = (value: unknown, separator = ' '): string =>
  [value]
    .flat()
    .map((part) => (typeof part === 'object' && part !== null ? JSON.stringify(part) : String(part ?? '')))
    .join(separator);
