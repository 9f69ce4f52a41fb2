import type { ImageDefinition } from './definition';

/** Returns the numbers in a version. Comparisons treat omitted numbers as the newest release. */
const numbersOf = (version: string) => version.match(/\d+/g)?.map(Number) ?? [];

/**
 * Returns true if a tag means an older version than `version`. `8` means the newest 8, and `latest` the newest of all.
 */
export function isOlderVersion(tag: string, version: string): boolean {
  const own = numbersOf(versionIn(tag) ?? '');
  const [index = -1] = numbersOf(version).flatMap((number, place) => (own[place] === number ? [] : [place]));
  return index >= 0 && own[index] !== undefined && own[index] < numbersOf(version)[index]!;
}

/** Returns the version at the start of a tag. */
export const versionIn = (tag: string): string | undefined => /^v?(\d+(?:\.\d+)*)/.exec(tag)?.[1];

/** Returns the release that a tag refers to, as precisely as it is known. */
export function releaseOf({ releases }: ImageDefinition, tag: string): string | undefined {
  const given = versionIn(tag);
  if (given === undefined) return releases?.at(-1);
  // For a version series that the catalogue doesn't list, assume its first release: `1.2` means `1.2.0`.
  const guessed = /^\d+\.\d+$/.test(given) && releases?.at(-1)?.split('.').length === 3 ? `${given}.0` : given;
  return releases?.findLast((release) => `${release}.`.startsWith(`${given}.`)) ?? guessed;
}
