// A swarm ignores `container_name`. An alias keeps the name for those who call it.
import { decodeUtf8File } from '../../formats/text';
import type { Fix } from '../../problems/fix';
import { fromBase64 } from '../../simulation/runtime/base64';
import type { FileContents } from '../checks/contents';
import { serviceTexts } from '../checks/discovery/texts';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { valueAt } from '../checks/stack-view';
import { editFix, markSafe } from './fix';
import { addAlias } from './networks';

const word = /[\w.-]+/g;

/** Returns the words of all services' settings and files in lower case. Any of them may be a host's name. */
export function wordsInSettings(view: StackView, contents: FileContents): Set<string> {
  const settings = view.layers.flatMap((layer) => layer.services.flatMap(([name]) => serviceTexts(layer, name)));
  const files = [...contents.values()].map((data) => decodeUtf8File(fromBase64(data ?? '')));
  const texts = [...settings.map(({ text }) => text), ...files];
  return new Set(texts.flatMap((text) => text.toLowerCase().match(word) ?? []));
}

/** Returns the fix that turns a service's `container_name` into an alias, unless a service has that name. */
export function aliasFixes(view: StackView, service: string): Fix[] {
  const path = ['services', service, 'container_name'];
  const source = view.sourceOf(path);
  const alias = valueAt(source.raw, path);
  if (typeof alias !== 'string' || Object.hasOwn(view.config.services, alias)) return [];

  // The alias belongs in the last file that has a say in the service's networks.
  const { sources } = view.loaded;
  const listing = view.sourceOf(path.with(-1, 'networks'));
  const edited = sources.indexOf(listing) > sources.indexOf(source) ? listing : source;

  const fix = editFix(
    edited,
    say('Give "{0}" the alias "{1}" in place of "container_name"', service, alias),
    (yaml) => {
      if (addAlias(yaml, view, service, alias)) yaml.remove(path);
    },
  );
  return [markSafe(fix)];
}
