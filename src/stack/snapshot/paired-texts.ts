import { isRecord } from '../../formats/collections';

/** `key` names the field that holds the text, or its list. */
type ChangePair = (text: string, shown: string, key: string) => string;

/** Copies data, and changes each text that differs in `shown`, which is the same data with some parts hidden. */
export function mapHiddenTexts<Data>(data: Data, shown: unknown, change: ChangePair, key = ''): Data {
  if (typeof data === 'string') return (data === shown ? data : change(data, String(shown), key)) as Data;
  if (Array.isArray(data) && Array.isArray(shown))
    return data.map((item, index) => mapHiddenTexts(item, shown[index], change, key)) as Data;
  if (!isRecord(data) || !isRecord(shown)) return data;

  const members = Object.entries(data).map(([name, value]) => [name, mapHiddenTexts(value, shown[name], change, name)]);
  return Object.fromEntries(members);
}
