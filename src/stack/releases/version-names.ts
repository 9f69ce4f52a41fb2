// The names of the versions of a secret or a config.

const versionSuffix = /^(.*[-_.]v)(\d{1,9})$/;

/** Returns the next version's name: `key_v2` after `key`, and `key.v3` after `key.v2`. */
export function nextVersionName(name: string, taken: readonly string[]): string {
  const [, start = `${name}_v`, number = '1'] = versionSuffix.exec(name) ?? [];
  const next = `${start}${Number(number) + 1}`;
  return taken.includes(next) ? nextVersionName(next, taken) : next;
}

/** True for an object's first name, and for each name that `nextVersionName` derives from it. */
export const isVersionOf = (name: string, declared: string): boolean =>
  name === declared || versionSuffix.exec(name)?.[1] === versionSuffix.exec(nextVersionName(declared, []))?.[1];

/** True if two names are those of one object, whichever came first. */
export const areVersions = (one: string, other: string): boolean => isVersionOf(one, other) || isVersionOf(other, one);
