/**
 * The generation of service discovery: hosts files (Docker 1.9, TALK-3), embedded DNS with an external key-value store
 * for multi-host networks (1.10, TALK-4), or swarm mode (1.12, TALK-5).
 */
export type Era = '1.9' | '1.10' | '1.12';

export const eras: readonly Era[] = ['1.9', '1.10', '1.12'];

/** The last release of each era before swarm mode, which its engines give as their version. */
export const oldReleases = { '1.9': '1.9.1', '1.10': '1.10.3' } as const;

/** Returns the era of an engine with this version. */
export const eraOfRelease = (version = ''): Era => eras.find((era) => version.startsWith(`${era}.`)) ?? '1.12';

export function isEra(text: unknown): text is Era {
  return eras.includes(text as Era);
}
