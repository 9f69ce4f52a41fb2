// Makes one change of a mount whose secret or config gives way to another version of itself.
import { isEqual } from 'es-toolkit/predicate';
import type { FieldChange } from '../../stack/compare/compare-stack';
import type { ComposeConfig } from '../../stack/compose/types';
import { scopedName } from '../../stack/convert/namespace';
import { areVersions } from '../../stack/releases/version-names';
import type { Version } from '../../stack/releases/versions';
import type { YamlValue } from '../../stack/yaml/values';
import { isMap } from '../../stack/yaml/values';

const readMount = (value: YamlValue) => {
  const { source, target = source, ...options } = isMap(value) ? value : { source: value };
  return { source: String(source), place: { target, ...options } };
};

interface VersionedStack {
  readonly stack: string;
  readonly config: ComposeConfig;
  readonly versions?: readonly Version[] | undefined;
}

/** Files know only the new version, so a comparison with them has the old one's full name, and the new one's key. */
export function joinVersionChanges(fields: readonly FieldChange[], files?: VersionedStack): FieldChange[] {
  const joined = [...fields];

  for (const added of fields) {
    const [kind] = added.path;
    if ((kind !== 'secrets' && kind !== 'configs') || added.new === undefined) continue;

    const { source, place } = readMount(added.new);
    const name = files ? (files.config[kind][source]?.name ?? scopedName(files.stack, source)) : source;
    const { file } = files?.versions?.find((one) => one.kind === kind && one.key === source && one.isEdited) ?? {};
    for (const removed of joined) {
      const old = removed.path[0] === kind && removed.new === undefined && removed.old && readMount(removed.old);
      if (!old || !areVersions(name, old.source) || !isEqual(old.place, place)) continue;

      joined[joined.indexOf(added)] = { path: added.path, old: old.source, new: name, ...(file && { file }) };
      joined.splice(joined.indexOf(removed), 1);
      break;
    }
  }
  return joined;
}
