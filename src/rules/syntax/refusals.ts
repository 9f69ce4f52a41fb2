// Sorts the errors for which the docker command refuses to load a file.
import { orInEditor } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { memoizeByObject } from '../../simulation/runtime/once';
import { isComposeOnlyEntry } from '../../stack/checks/compose-only';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { strayCharacters } from '../../stack/checks/stray-characters';
import type { LoadProblem } from '../../stack/compose/load';
import { forbidden } from '../../stack/compose/properties';
import { removalFix } from '../../stack/fixes/fix';
import { findServicesAtKey, findServicesInValue } from '../../stack/fixes/misplaced-services';
import { versionWith } from '../../stack/schema/lookup';
import type { Path } from '../../stack/yaml/values';
import type { Report } from '../check/report';

/** Returns the Markdown fences, no-break spaces or tabs of the first refused file that has any. */
export function findStrayCharacters({ loaded: { problems } }: StackView) {
  for (const source of new Set(problems.map(({ file }) => file))) {
    const broken = problems.find(({ file, kind }) => file === source && kind === 'syntax');
    const syntax = broken && { message: broken.message, start: broken.range?.start ?? 0 };
    const stray = strayCharacters(source.document.text, syntax);
    if (stray) return { ...stray, source };
  }
  return undefined;
}

/** False for a file that was only partly parsed, which would mislead all rules but the one for its syntax. */
export const isReadable = memoizeByObject(
  (view: StackView) => !findStrayCharacters(view) && view.loaded.problems.every(({ kind }) => kind !== 'syntax'),
);

/** Leaves out the errors that a misplaced service explains, because their fixes would take that service apart. */
export const listRefusals = (view: StackView, kind: LoadProblem['kind']): LoadProblem[] =>
  sortRefusals(view).others.filter((problem) => problem.kind === kind);

/** Returns the paths of the services that Docker refuses because they don't stand under `services`. */
export const listMisplacedServices = (view: StackView): Path[] => sortRefusals(view).services;

const sortRefusals = memoizeByObject((view: StackView) => {
  const services = new Map<string, Path>();
  const others: LoadProblem[] = [];
  for (const problem of isReadable(view) ? view.loaded.problems : []) {
    const found = findServicesBehind(view, problem);
    if (found.length === 0) others.push(problem);
    for (const path of found) services.set(JSON.stringify(path), path);
  }
  return { services: [...services.values()], others };
});

function findServicesBehind(view: StackView, { kind, path, schema }: LoadProblem): Path[] {
  if (kind === 'forbidden') return findServicesAtKey(view, path);
  if (schema?.kind === 'unknown') return findServicesAtKey(view, [...schema.path, schema.entry ?? '']);
  return schema ? findServicesInValue(view, schema.path) : [];
}

/** A key that the schema doesn't allow at its place. */
export interface ExtraKey {
  readonly parent: Path;
  readonly entry: string;
  readonly path: Path;
  readonly reason: 'newer' | 'of Compose' | 'invalid name' | 'unknown';
}

export const listExtraKeys = (view: StackView, reason: ExtraKey['reason']): ExtraKey[] =>
  sortExtraKeys(view).filter((key) => key.reason === reason);

const sortExtraKeys = memoizeByObject((view: StackView) =>
  listRefusals(view, 'schema').flatMap(({ schema }): ExtraKey | [] => {
    if (schema?.kind !== 'unknown') return [];

    const { path: parent, entry = '' } = schema;
    // The loader has an error of its own for a forbidden key.
    if (parent.length === 2 && parent[0] === 'services' && Object.hasOwn(forbidden, entry)) return [];
    return { parent, entry, path: [...parent, entry], reason: findReason(parent, entry) };
  }),
);

function findReason(parent: Path, entry: string): ExtraKey['reason'] {
  if (versionWith(parent, entry)) return 'newer';
  if (isComposeOnlyEntry(parent, entry)) return 'of Compose';
  return parent.length === 1 ? 'invalid name' : 'unknown';
}

/**
 * Reports `extends`, `include` or `profiles`. These keys decide which services a stack has, so the fix that removes
 * them isn't the preferred one.
 */
export function reportComposed(view: StackView, report: Report, path: Path): void {
  const key = String(path.at(-1));
  const { name } = view.sourceOf(path);
  const command = `swarmscope convert ${name === '-' ? 'compose.yaml' : quoteIfNeeded(name)}`;
  const message = orInEditor(
    say('Only docker compose supports "{0}". To make a stack file from this one, run: {1}', key, command),
    say('Only docker compose supports "{0}". Convert this file to a stack file.', key),
  );
  const remove = removalFix(view, path);
  report.add(view, path, 'failure', message, { key: true, fixes: [{ ...remove, isSecondChoice: true }] });
}
