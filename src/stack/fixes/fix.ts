// Builds the fixes of rules and repairs with the editor of YAML.
import type { Fix, Message } from '../checks/diagnostic';
import { say } from '../checks/diagnostic';
import type { StackView } from '../checks/stack-view';
import { valueAt } from '../checks/stack-view';
import type { StackSource } from '../compose/load';
import type { Path, YamlValue } from '../yaml/values';
import { isSameYaml, withBigints } from '../yaml/values';
import { YamlEditor } from './yaml/editor';
import type { Slot } from './yaml/outline';
import { readOutline } from './yaml/outline';

/** Returns a fix that changes only the paths that `edit` names. Without a change, it has no edits. */
export function editFix({ name, document }: StackSource, title: Message, edit: (yaml: YamlEditor) => void): Fix {
  const yaml = new YamlEditor(document);
  edit(yaml);
  return { title, edits: yaml.edits(), file: name };
}

export const markSafe = (fix: Fix, isSafe = true): Fix => (isSafe ? { ...fix, isSafe } : fix);

/** Each user of an anchor reports its mistake, and all get the same edits. */
const sharedFixes = new WeakMap<Slot, Map<string, Fix>>();

/** Corrects a mistake where it is written. If that is an anchor, `edit` runs for each user, and the title names them. */
export function correctionFix(
  source: StackSource,
  path: Path,
  title: Message,
  edit: (yaml: YamlEditor, path: Path) => void,
): Fix {
  const outline = readOutline(source.document);
  const slot = outline.find(path);
  if (!slot) return { title, edits: [] };

  const known = sharedFixes.get(slot) ?? new Map<string, Fix>();
  const key = JSON.stringify([source.name, title]);
  const made = known.get(key);
  if (made) return made;

  const sharers = outline.findSharers(path);
  const changed: Path[] = [];
  const fix = editFix(source, title, (yaml) => {
    for (const sharer of sharers) {
      const before = yaml.get(sharer);
      edit(yaml, sharer);
      if (yaml.get(sharer) !== before) changed.push(sharer);
    }
  });

  const named = nameServices(fix, changed);
  if (sharers.length > 1) sharedFixes.set(slot, known.set(key, named));
  return named;
}

/** Adds the services of these paths to the title, if they are several. */
export function nameServices(fix: Fix, paths: readonly Path[]): Fix {
  const services = new Set(paths.flatMap(([section, name]) => (section === 'services' ? String(name) : [])));
  return services.size > 1 ? { ...fix, title: say('{0} for {1}', [fix.title], [...services].join(', ')) } : fix;
}

export function removalFix(view: StackView, path: Path, title = say('Remove "{0}"', String(path.at(-1)))): Fix {
  return correctionFix(view.sourceOf(path), path, title, (yaml, at) => yaml.remove(at));
}

const variable = /\$[\w{$]/;

export const losesVariable = (before: string, after: string): boolean => variable.test(before) && !after.includes('$');

/** The fix has no edits if it would replace a variable with its present value. */
export function replacementFix(view: StackView, path: Path, title: Message, value: YamlValue): Fix {
  const source = view.sourceOf(path);
  const old = valueAt(source.raw, path) ?? null;
  if (losesVariable(JSON.stringify(old, withBigints), JSON.stringify(value, withBigints))) return { title, edits: [] };

  return correctionFix(source, path, title, (yaml, at) => isSameYaml(yaml.get(at), old) && yaml.set(at, value));
}
