// Builds the fixes of rules and repairs with the editor of YAML.

import { isEqual } from 'es-toolkit/predicate';
import type { Fix, TextEdit } from '../../problems/fix';
import { findFileStep } from '../../problems/fix';
import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { valueAt } from '../checks/stack-view';
import type { StackSource } from '../compose/load';
import type { Path, YamlValue } from '../yaml/values';
import { withBigints } from '../yaml/values';
import type { PathEdit } from './anchors';
import { confineEdits, editOnePath } from './anchors';
import { holdsService } from './misplaced-services';
import { fitEdits } from './text-edits';
import { YamlEditor } from './yaml/editor';

export const fileFix = (title: Message, file: string, edits: readonly TextEdit[]): Fix => ({
  title,
  steps: edits.length > 0 ? [{ kind: 'file', file, edits }] : [],
});

/** Returns a fix that changes only the paths that `edit` names. Without a change, it has no steps. */
export function editFix({ name, document }: StackSource, title: Message, edit: (yaml: YamlEditor) => void): Fix {
  const yaml = new YamlEditor(document);
  edit(yaml);
  return fileFix(title, name, yaml.edits());
}

export const markSafe = (fix: Fix, isSafe = true): Fix => (isSafe ? { ...fix, isSafe } : fix);

export const onlyDeletes = (fix: Fix): boolean => findFileStep(fix)?.edits.every(({ text }) => text === '') ?? false;

/** Corrects a problem at a path. If all users of an anchor have an equal `problemKey`, `edit` runs for each of them. */
export function correctionFix(
  { name, document }: StackSource,
  path: Path,
  title: Message,
  edit: PathEdit,
  problemKey = JSON.stringify(title),
): Fix {
  return fileFix(title, name, editOnePath(document, path, problemKey, edit));
}

/** The fix has no steps if it would remove a service. */
export function removalFix(view: StackView, path: Path, title = say('Remove "{0}"', String(path.at(-1)))): Fix {
  if (holdsService(valueAt(view.sourceOf(path).raw, path))) return { title, steps: [] };

  return correctionFix(view.sourceOf(path), path, title, (yaml, at) => yaml.remove(at));
}

const variable = /\$[\w{$]/;

const losesVariable = (before: string, after: string): boolean => variable.test(before) && !after.includes('$');

/** The fix has no steps if it would replace a variable with its present value. */
export function replacementFix(view: StackView, path: Path, title: Message, value: YamlValue): Fix {
  const source = view.sourceOf(path);
  const old = valueAt(source.raw, path) ?? null;
  if (losesVariable(JSON.stringify(old, withBigints), JSON.stringify(value, withBigints))) return { title, steps: [] };

  const edit: PathEdit = (yaml, at) => isEqual(yaml.get(at), old) && yaml.set(at, value);
  return correctionFix(source, path, title, edit, JSON.stringify([title, value], withBigints));
}

/** Returns a fix that replaces characters of the value or key at `path`. It has no steps if it would drop a variable. */
export function textFix({ name, document }: StackSource, path: Path, title: Message, edits: readonly TextEdit[]): Fix {
  const { text } = document;
  if (edits.some((edit) => losesVariable(text.slice(edit.start, edit.end), edit.text))) return { title, steps: [] };

  return fileFix(title, name, confineEdits(document, [path], fitEdits(text, edits)));
}
