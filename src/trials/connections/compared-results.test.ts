// Compares given results, for the cases that a deployment can hardly produce on purpose.
import { expect, it } from 'vitest';
import { inFile, inLabel } from '../../formats/place';
import { compareConnections } from './compare';
import type { TriedConnection } from './connection';
import { CopyView } from './copy-view';
import { openSwarm, whoami } from './testing/stacks';

const rule = 'traefik.http.routers.web.rule';
const labels = { [rule]: 'Host(`web.test`)' };
const route: TriedConnection = {
  kind: 'route',
  service: 's_web',
  declaredIn: inLabel(rule),
  host: 's_web',
  result: 'works',
  leadsTo: ['s_web'],
};

/** The change moves the labels of `s_web` to its containers. */
async function openComparison() {
  const { trial, deploy } = await openSwarm();
  await deploy({ web: whoami({ deploy: { labels } }) });
  const old = new CopyView(trial);
  await deploy({ web: whoami({ labels }) });
  const now = new CopyView(trial, old);

  return (before: TriedConnection, after: TriedConnection[], isOwn = true) =>
    compareConnections(
      { copy: old, tried: [before] },
      { copy: now, tried: after },
      () => isOwn,
      () => false,
    ).changes.map(({ kind }) => kind);
}

it("a route that can't be checked is lost only if its label has moved to the containers", async () => {
  const changesOf = await openComparison();
  const inOwnFile = { ...route, declaredIn: inFile('/routes.yml') };

  expect(changesOf(route, [{ ...route, result: 'not checked' }])).toEqual(['lost']);
  expect(changesOf(inOwnFile, [{ ...inOwnFile, result: 'not checked' }])).toEqual(['unchecked']);
});

it("a connection that is gone counts only if it is the stack's own", async () => {
  const changesOf = await openComparison();

  expect(changesOf(route, [])).toEqual(['lost']);
  expect(changesOf(route, [], false)).toEqual([]);
});

it('the route of a service that is removed has merely vanished', async () => {
  const changesOf = await openComparison();
  expect(changesOf({ ...route, service: 's_old' }, [])).toEqual(['vanished']);
});

it("a port that the image doesn't expose is reported only if it is new", async () => {
  const changesOf = await openComparison();
  const reference = { ...route, kind: 'reference' } as const;
  const after = [{ ...reference, code: 'other-port' } as const];

  expect(changesOf(reference, after)).toEqual(['mismatched']);
  expect(changesOf({ ...reference, code: 'other-port', hasOpenPort: true }, after)).toEqual([]);
});
