import { stringifyApiJson } from '../../../api/exact-integers';
import { memoizeByObject } from '../../runtime/once';

/** Caches each list element's JSON, with a leading comma. */
const textOf = memoizeByObject((member: object) => Buffer.from(`,${stringifyApiJson(member)}`));
const end = Buffer.from(']\n');

/** Serializes a list of immutable objects as JSON. Each object is serialized once, however often it is sent. */
export function cachedJsonList(members: readonly object[]): Buffer {
  if (members.length === 0) return Buffer.from('[]\n');
  const list = Buffer.concat([...members.map(textOf), end]);
  list.write('[');
  return list;
}
