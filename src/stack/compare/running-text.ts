import { withoutCredentials } from '../../formats/credentials';
import type { ClusterView } from '../checks';
import type { TextEdit } from '../checks/diagnostic';
import { declarationEdits, entryBefore, removalEdits } from '../checks/edits';
import type { LoadedStack } from '../compose/load';
import { scopedName } from '../convert/namespace';
import { escapeDollars, exportStack } from '../export/export-stack';
import { fileNames } from '../export/file-names';
import { flowYaml } from '../yaml/flow';
import type { SourceDocument } from '../yaml/source';
import type { Path, YamlMap, YamlValue } from '../yaml/values';
import { isMap } from '../yaml/values';
import { compareStack, namesByID } from './compare-stack';
import { fileService, plainService } from './file-service';

/**
 * Returns the stack file with the running values substituted. All other text, including comments, is preserved, so that
 * a diff editor shows only real differences.
 */
export function runningText(view: ClusterView, { config, sources }: LoadedStack, stack: string): string {
  const { document } = sources[0]!;
  const names = fileNames(config, stack, namesByID(view));
  const specs = new Map((view.services ?? []).map(({ Spec }) => [Spec.Name, Spec]));
  const edits: TextEdit[] = [];
  for (const { service, change, fields } of compareStack(view, config, stack)) {
    const path: Path = ['services', service];
    if (change === 'create') {
      if (document.has(path)) edits.push(...removalEdits(document, path));
      continue;
    }
    if (change === 'remove') {
      const whole = exportStack({ ...view, services: withoutCredentials(view.services) }, stack).config.services[
        service
      ]!;
      edits.push(
        ...declarationEdits(document, 'services', `${service}: ${flowYaml(escapeDollars(plainService(whole)))}`),
      );
      continue;
    }
    const runs = escapeDollars(fileService(withoutCredentials(specs.get(scopedName(stack, service))!), names));
    const changed = new Map(fields.map((field) => [field.path.join('\n'), field.path]));
    for (const at of changed.values()) edits.push(...editsToSet(document, path, at, valueAt(runs, at)));
  }
  return applyEdits(document.text, edits);
}

function valueAt(value: YamlValue, path: Path): YamlValue | undefined {
  return path.reduce<YamlValue | undefined>((part, key) => (isMap(part) ? part[key] : undefined), value);
}

/** Returns the edits that set a service's field, or remove it if `value` is undefined. */
function editsToSet(document: SourceDocument, service: Path, path: Path, value: YamlValue | undefined): TextEdit[] {
  const full = [...service, ...path];
  if (document.has(full)) {
    if (value === undefined) return removalEdits(document, full);
    const { key, value: place } = document.locate(full);
    // A multi-line value's range includes trailing whitespace, so trim it.
    const end = place.start + document.text.slice(place.start, place.end).trimEnd().length;
    const old = { start: place.start, end };
    const colon = key ? document.text.indexOf(':', key.end) : -1;
    // A value that was written below its key moves onto the key's line.
    return colon < 0 || colon > old.start
      ? [{ ...old, text: flowYaml(value) }]
      : [{ start: colon + 1, end: old.end, text: ` ${flowYaml(value)}` }];
  }
  if (value === undefined) return [];
  // Insert the missing keys into the nearest existing mapping.
  for (let length = path.length - 1; length >= 0; length--) {
    const parent = [...service, ...path.slice(0, length)];
    const [first] = document.has(parent) ? Object.keys(mappingAt(document, parent)) : [];
    if (first === undefined) continue;
    const missing = path.slice(length + 1).reduceRight<YamlValue>((inner, key) => ({ [key]: inner }), value);
    return entryBefore(document, [...parent, first], `${path[length]}: ${flowYaml(missing)}`);
  }
  return [];
}

function mappingAt({ value }: SourceDocument, path: Path): YamlMap {
  const found = value === undefined ? undefined : valueAt(value, path);
  return isMap(found) ? found : {};
}

/** Applies edits from last to first, so that the remaining offsets stay valid. Skips overlapping edits. */
function applyEdits(text: string, edits: readonly TextEdit[]): string {
  let result = text;
  let from = text.length + 1;
  for (const edit of [...edits].sort((a, b) => b.start - a.start || b.end - a.end)) {
    if (edit.end > from) continue;
    result = result.slice(0, edit.start) + edit.text + result.slice(edit.end);
    from = edit.start;
  }
  return result;
}
