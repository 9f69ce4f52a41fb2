import type { ReleaseRecord } from '../../stack/releases/record';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { olderCommit } from './older-commit';
import { recordReleases } from './testing/deployment';

const commitOf = (letter: string, ...ancestors: string[]) => ({ hash: letter.repeat(40), hasEdits: false, ancestors });
const released = (...releases: Partial<ReleaseRecord>[]) => ({ givenCluster: { records: recordReleases(releases) } });
const changing = (change: string) => ({ edits: [{ service: 'shop_web', change, fields: [] }] });
const later = { commit: commitOf('b', 'aaaaaaa') };
const shallow = released({ commit: commitOf('b') });
const shallowCommit = (letter: string, time: number, ...parents: string[]) => ({
  ...commitOf(letter, ...parents),
  time,
  isShallow: true,
});
const shallowClone = released({ commit: shallowCommit('b', 5) });
const inShallowClone = (time: number, ...parents: string[]) => ({
  ...shallowClone,
  commit: shallowCommit('a', time, ...parents),
});

export const tables = [
  table(
    onCopy(olderCommit),
    [
      'the running release descends from the files’ commit',
      { isTried: true, services: [], stack: 'shop', commit: commitOf('a'), ...released(later), ...changing('replace') },
      /^harm: Release 1 .*bbbbbbb.*aaaaaaa/,
    ],
    ['the files are on another branch', { commit: commitOf('c') }],
    ['the files aren’t in Git', { commit: undefined }],
    ['the stack has no releases', released()],
    ['the release has no commit', released({})],
    ['the release came from a shallow clone', shallow],
    ['the checkout knows that clone’s commit as a later one', { ...shallow, laterCommits: ['b'.repeat(40)] }, 'harm'],
    ['only the commits’ times show that', { ...shallowClone, laterCommits: ['b'.repeat(40)] }, /^harm: .*made before/],
    ['both clones are shallow, and the commits have one time', inShallowClone(5), /^doubt: .*too shallow/],
    ['the shallow checkout’s commit is the later one', inShallowClone(6)],
    ['the shallow checkout has the running commit as a parent', inShallowClone(5, 'bbbbbbb')],
    ['the shallow checkout is the running commit', { ...shallowClone, commit: shallowCommit('b', 5) }],
    ['another tool has changed the stack since', released(later, { isFound: true }), 'Release 1'],
    ['the deployment changes nothing', changing('none')],
    ['the deployment only leaves a service alone', changing('leave')],
  ),
];
