import { stringifyApiJson } from '../../../api/exact-integers';

/** Caches each list element's JSON, with a leading comma. */
const texts = new WeakMap<object, Buffer>();
const end = Buffer.from(']\n');

/** Serializes a list of immutable objects as JSON. Each object is serialized once, however often it is sent. */
export function cachedJsonList(members: readonly object[]): Buffer {
  if (members.length === 0) return Buffer.from('[]\n');
  const parts = members.map((member) => {
    let text = texts.get(member);
    if (!text) {
      text = Buffer.from(`,${stringifyApiJson(member)}`);
      texts.set(member, text);
    }
    return text;
  });
  const list = Buffer.concat([...parts, end]);
  list.write('[');
  return list;
}
