import { expect, it } from 'vitest';
import type { OpenedProject } from '../../stack/project/open';
import type { AnalysisRequest, TrialRequest } from './analysis';
import { confineToRepository } from './node-paths';

/** Returns the paths that a trial sees on a disk that has all but `/repo/gone`. Only `/repo` is a repository. */
async function seenPaths(roots: string[], cluster?: object) {
  const trial = { disk: { exists: (path: string) => path !== '/repo/gone' } } as TrialRequest;
  const project = { stacks: roots.map((root) => ({ project: { root } })) } as unknown as OpenedProject;
  const stat = async (path: string) => (path === '/repo/.git' ? { kind: 'folder' } : undefined);
  const request = { cluster, files: { folder: '/repo', disk: { stat } } } as unknown as AnalysisRequest;

  const { disk } = await confineToRepository(trial, project, request);
  return ['/repo/site', '/repo/gone', '/srv/rows'].filter((path) => disk?.exists(path));
}

it('a trial without a swarm sees only the repository’s files', async () => {
  expect(await seenPaths(['/repo/shop'])).toEqual(['/repo/site']);
});

it('a trial sees the whole disk with a swarm, or if a stack is in no repository', async () => {
  expect(await seenPaths(['/repo/shop'], {})).toEqual(['/repo/site', '/srv/rows']);
  expect(await seenPaths(['/repo/shop', '/other'])).toEqual(['/repo/site', '/srv/rows']);
});
