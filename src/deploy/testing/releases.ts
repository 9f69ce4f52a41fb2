// Writes records and looks in a few words, for the tests of the pure decisions.
import { memoize } from 'es-toolkit/function';
import type { ServiceSpec } from '../../api';
import type { ReleaseFacts } from '../../stack/releases/facts';
import type { Health, ReleaseRecord } from '../../stack/releases/record';
import type { StackState } from '../../stack/releases/state';
import type { Look, Releases } from '../look';

/** The image `web:1` stands for the service `web`. */
export const specOf = memoize(
  (Image: string): ServiceSpec => ({ Name: Image.split(':')[0] ?? '', TaskTemplate: { ContainerSpec: { Image } } }),
);

export const imageOf = (spec: ServiceSpec): string => spec.TaskTemplate.ContainerSpec?.Image ?? '';
export const describeState = (state: StackState): string => state.map(imageOf).sort().join(' ');

export const toRecord = (number: number, services: StackState, more: Partial<ReleaseRecord>): ReleaseRecord => ({
  stack: 'shop',
  number,
  time: new Date(0).toISOString(),
  services: [...services],
  written: 'wholly',
  verdict: 'unseen',
  defaulted: [],
  earlierBuilds: {},
  sendsLogins: false,
  created: [],
  ...more,
});

const factsOfWords: Record<string, Partial<ReleaseFacts>> = {
  good: { verdict: 'good' },
  bad: { verdict: 'bad', failedIn: 'tasks' },
  site: { verdict: 'bad', failedIn: 'site' },
  traffic: { verdict: 'bad', failedIn: 'traffic' },
  partly: { written: 'partly' },
  found: { isFound: true },
};

const readHealth = (words: readonly string[]) =>
  words.filter((word) => word.includes('=')).map((word) => word.split('=') as [string, Health]);
const readState = (words: readonly string[]) => words.filter((word) => word.includes(':')).map((word) => specOf(word));

/**
 * Reads releases such as `web:1 good, web:2 api:1 bad web=well, web:1 <1`: the images, the facts, how the run found the
 * services (`new` for none), and the release that it restores. The newest one runs, unless `running` has other images.
 */
export function readReleases(text: string, running?: string, first = 1): Releases & { unwritten: [] } {
  const records = (text ? text.split(', ') : []).map((part, at) => {
    const words = part.split(' ');
    const before = readHealth(words);
    const restores = words.find((word) => word.startsWith('<'))?.slice(1);
    return toRecord(first + at, readState(words), {
      ...Object.assign({}, ...words.map((word) => factsOfWords[word])),
      before: before.length > 0 || words.includes('new') ? Object.fromEntries(before) : undefined,
      restores: restores === undefined ? undefined : Number(restores),
    });
  });

  const state = running === undefined ? (records.at(-1)?.services ?? []) : readState(running.split(' '));
  return { stack: 'shop', records, state, unwritten: [] };
}

/** Reads a look such as `web=sick down later`. The other services are well, and `migrate` is a job. */
export function readLook({ state }: Releases, text: string): Look {
  const words = text.split(' ');
  return {
    now: words.includes('later') ? 86_400_000 : 60_000,
    services: new Map([...state.map(({ Name }) => [Name, 'well'] as [string, Health]), ...readHealth(words)]),
    young: new Set(words.includes('young') ? state.map(({ Name }) => Name) : []),
    jobs: new Set(['migrate']),
    sites: words.flatMap((word) => (word === 'up' || word === 'down' ? word === 'up' : [])),
  };
}
