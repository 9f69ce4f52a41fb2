import { goText } from '../../yaml/scalars';
import type { Path, YamlValue } from '../../yaml/values';
import { isList, isMap } from '../../yaml/values';
import type { StackView } from '../stack-view';

export type Place = 'environment' | 'command' | 'healthcheck' | 'label' | 'logging';

/** A string from a service's settings, with its position in the stack file. */
export interface ServiceText {
  readonly place: Place;
  readonly path: Path;
  /** The name of the variable, label or option. */
  readonly key: string;
  readonly text: string;
  /** The offset of `text` in the value at `path`. */
  readonly offset: number;
  /** For a command argument: the preceding arguments, each followed by a space. */
  readonly before: string;
}

const places: readonly (readonly [Place, Path])[] = [
  ['environment', ['environment']],
  ['command', ['command']],
  ['command', ['entrypoint']],
  ['healthcheck', ['healthcheck', 'test']],
  ['label', ['labels']],
  ['label', ['deploy', 'labels']],
  ['logging', ['logging', 'options']],
];

/**
 * Returns a service's strings that its program or the engine may read as addresses, optionally of one kind of setting
 * only.
 */
export function serviceTexts(view: StackView, service: string, only?: Place): ServiceText[] {
  const texts: ServiceText[] = [];
  for (const [place, rest] of places) {
    if (only !== undefined && place !== only) continue;
    const path = ['services', service, ...rest];
    const value = view.at(path);
    if (value !== undefined) addTexts(texts, place, path, value);
  }
  return texts;
}

function addTexts(texts: ServiceText[], place: Place, path: Path, value: YamlValue): void {
  const isPairs = place !== 'command' && place !== 'healthcheck';
  const add = (at: Path, said: string, before = '') => {
    const equals = isPairs ? said.indexOf('=') : -1;
    if (isPairs && equals < 0) return;
    const key = said.slice(0, Math.max(0, equals));
    texts.push({ place, path: at, key, text: said.slice(equals + 1), offset: equals + 1, before });
  };
  if (isMap(value)) {
    for (const [key, item] of Object.entries(value)) {
      if (typeof item === 'string') texts.push({ place, path: [...path, key], key, text: item, offset: 0, before: '' });
    }
  } else if (isList(value)) {
    let before = '';
    for (const [index, item] of value.entries()) {
      const said = goText(item);
      add([...path, index], said, before);
      if (!isPairs) before += `${said} `;
    }
  } else add(path, goText(value));
}
