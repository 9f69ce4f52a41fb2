// A swarm takes fewer characters and shorter names than Compose.
import { say } from '../formats/message';
import { validateName, validateObjectName } from '../simulation/swarm/controlapi/names';
import { addAlias } from '../stack/fixes/networks';
import { changeTexts } from '../stack/yaml/texts';
import type { YamlMap } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Draft } from './draft';
import { findFreeName } from './draft';

/** Leaves room for a number behind a name that is taken. */
const maxLength = 60;
const foreignCharacters = /[^\w-]/g;
const outerMarks = /^[-_]+|[-_]+$/g;
const word = /[\w.-]+/g;

function isRefused(validate: (name: string) => void, name: string): boolean {
  try {
    validate(name);
    return false;
  } catch {
    return true;
  }
}

const toValidName = (name: string, room = maxLength): string =>
  name.replace(foreignCharacters, '-').slice(0, Math.max(room, 1)).replace(outerMarks, '') || 'x';

export function renameServices(draft: Draft): void {
  const prefix = `${draft.around.stack}_`;

  for (const name of draft.names().filter((own) => isRefused(validateName, prefix + own))) {
    const valid = findFreeName(toValidName(name, maxLength - prefix.length), '-', (one) => draft.names().includes(one));
    const view = draft.view();
    const isOnHost = view
      .networksOf(view.config.services[name] ?? {})
      .some((key) => view.config.networks[key]?.name === 'host');
    const hasAlias = !isOnHost && addAlias(draft.yaml, view, name, name);
    draft.commit();

    draft.yaml.move(['services', name], ['services', valid]);
    draft.commit();
    draft.changeItems('depends_on', (item) => (item === name ? valid : item));
    draft.commit();
    draft.changes.add(['services', name], say('A swarm refuses this name, so it is called "{0}".', valid));
    draft.renamed.set(name, valid);
    if (hasAlias) draft.routine.add(['services', name, 'aliases'], ['aliases', name]);
  }
}

/** A network, secret or config keeps its key, so only the settings that have its full name must follow. */
export function renameObjects(draft: Draft): void {
  const { yaml } = draft;

  for (const section of ['networks', 'secrets', 'configs']) {
    const names = new Map(draft.names(section).map((key) => [key, fullNameOf(draft, section, key)]));

    for (const [key, name] of names) {
      if (name.includes('$') || !isRefused(section === 'networks' ? validateName : validateObjectName, name)) continue;

      const valid = findFreeName(toValidName(name), '-', (one) => [...names.values()].includes(one));
      names.set(key, valid);
      if (isMap(yaml.get([section, key, 'external']))) yaml.set([section, key, 'external'], true);
      yaml.set([section, key, 'name'], valid);
      draft.changes.add([section, key, 'name'], say('A swarm refuses this name, so it is called "{0}".', valid));
      if (section === 'networks') followNetwork(draft, name, valid);
    }
  }
}

function fullNameOf(draft: Draft, section: string, key: string): string {
  const object = draft.yaml.get([section, key]);
  const { name, external } = isMap(object) ? object : ({} as YamlMap);
  const given = draft.resolve(name ?? (isMap(external) ? external.name : undefined));
  return given || (external ? key : `${draft.around.stack}_${key}`);
}

const namingKeys: readonly string[] = ['labels', 'deploy', 'environment', 'command'];

/** A proxy's label, for instance, names a network. */
function followNetwork(draft: Draft, old: string, name: string): void {
  for (const path of namingKeys.flatMap((key) => draft.pathsOf(key))) {
    const before = { value: draft.yaml.get(path) ?? null };
    const after = changeTexts(before, (text, place) => {
      const isAboutNetwork = `${place.at(-1)} ${text}`.toLowerCase().includes('net');
      return isAboutNetwork ? text.replace(word, (found) => (found === old ? name : found)) : text;
    });
    if (after === before) continue;

    draft.yaml.set(path, after.value);
    draft.changes.add(path, say('"{0}" has "{1}" in place of "{2}".', String(path.at(-1)), name, old), {
      explains: path.at(-1) === 'labels' ? [['labels'], ['deploy', 'labels']] : [path.slice(2)],
    });
  }
}
