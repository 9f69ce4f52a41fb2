import type { Path, YamlMap, YamlValue } from './values';
import { isMap, newMap } from './values';

/**
 * Maps all strings in a document, sharing unchanged parts. An undefined result removes a mapping entry, and becomes
 * null in a list. The callback's path is reused, so copy it to keep it.
 */
export function changeTexts(file: YamlMap, change: (text: string, path: Path) => YamlValue | undefined): YamlMap {
  const path: (string | number)[] = [];
  const changed = (value: YamlValue, part: string | number): YamlValue | undefined => {
    if (typeof value !== 'string' && (typeof value !== 'object' || value === null)) return value;
    path.push(part);
    const result = typeof value === 'string' ? change(value, path) : isMap(value) ? ofMap(value) : ofList(value);
    path.pop();
    return result;
  };
  const ofList = (list: readonly YamlValue[]): readonly YamlValue[] => {
    let result: YamlValue[] | undefined;
    for (let index = 0; index < list.length; index++) {
      const value = changed(list[index]!, index) ?? null;
      if (value === list[index]) continue;
      result ??= [...list];
      result[index] = value;
    }
    return result ?? list;
  };
  const ofMap = (map: YamlMap): YamlMap => {
    let result: Record<string, YamlValue> | undefined;
    for (const key in map) {
      const value = changed(map[key]!, key);
      if (value === map[key]) continue;
      result ??= Object.assign(newMap(), map);
      if (value === undefined) delete result[key];
      else result[key] = value;
    }
    return result ?? map;
  };
  return ofMap(file);
}
