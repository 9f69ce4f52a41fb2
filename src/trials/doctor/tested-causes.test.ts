import { expect, it } from 'vitest';
import type { Matrix } from '../../diagnosis/probe/probe';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import { english } from '../../formats/message';
import { theSwarm } from '../../observation/swarm-problem';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { connectionsIn, readForReport } from './examine';
import { testPastedError } from './pasted-error';
import { withProbe } from './report';
import { buildFaultySwarm, examineFaults, listNamedCauses } from './testing/faulty-swarms';
import { asJudged } from './testing/problems';

it('names a server’s own name as the cause of its crashes', async () => {
  const { report } = await examineFaults(await buildFaultySwarm('own-name-too-late', 0));
  expect(troubles(asJudged(report).problems)).toEqual([
    expect.stringMatching(/^failure crash-loop(?!.*is down).*\[own-name-too-late\] Give orders the hostname orders/),
  ]);
});

it('makes one problem of a failing route and of nginx’s error about an address that is gone', async () => {
  const examined = await examineFaults(await buildFaultySwarm('cached-address', 0));
  expect(troubles(asJudged(examined.report).problems)).toEqual([
    expect.stringMatching(
      /gate calls 10\.\S+ which no service.*No route to host.*explain cached-address.*Restart gate/,
    ),
  ]);

  const pasted =
    'connect() failed (113: No route to host) while connecting to upstream, upstream: "http://10.0.1.2:80/"';
  for (const text of [pasted, '502 Bad Gateway'])
    expect(await testPastedError(text, examined)).toMatchObject([
      { client: 'gate', confirmed: { code: 'cached-address' } },
    ]);
  expect(await testPastedError('getaddrinfo ENOTFOUND mail', examined)).toEqual([]);
});

it('gives a pasted error no cause of another error', async () => {
  const examined = await examineFaults(await buildFaultySwarm('no-shared-network', 0));
  for (const text of ['getaddrinfo ENOTFOUND orders', 'Name or service not known'])
    expect(await testPastedError(text, examined)).toMatchObject([{ confirmed: { code: 'no-shared-network' } }]);
  for (const text of ['502', 'timeout', 'connection refused'])
    expect(await testPastedError(text, examined)).toEqual([]);
});

it('lets a probe rule out only what it has tested', async () => {
  const { report } = await examineFaults(await buildFaultySwarm('esp-blocked', 0));
  const leftAfter = (network: string, nodes: string[]) => {
    const cells = nodes.map(() => nodes.map(() => 'ok' as const));
    const matrix: Matrix = { network, nodes, cells, virtualIP: nodes.map(() => 'ok') };
    const probed = withProbe(report, { matrix, problems: [], unchecked: [] });
    const lines = probed.problems.flatMap(({ evidence }) => evidence.map(english)).join();
    const { possible } = listNamedCauses(probed);

    expect(lines.includes('data-port-closed')).toBe(possible.includes('data-port-closed'));
    return possible;
  };

  expect(leftAfter('inner', ['swarm-1', 'swarm-2'])).toEqual([]);
  expect(leftAfter('temporary', ['swarm-1', 'swarm-2'])).toEqual(['esp-blocked', 'large-packets']);
  expect(leftAfter('inner', ['swarm-1', 'swarm-3'])).toContain('data-port-closed');
});

it.each([
  ['swarm-3', 'small', 'stays apart'],
  ['swarm-2', 'unknown', 'stays apart'],
  ['swarm-2', 'small', 'joins it'],
] as const)('if the probe’s result for %s is %s, a logged error %s', async (node, cell, expected) => {
  const { report } = await examineFaults(await buildFaultySwarm('data-port-closed', 0));
  const [logged] = report.problems.filter(({ suspects }) => suspects?.length);
  const cells = [
    ['ok', cell],
    ['ok', 'ok'],
  ] as const;
  const matrix: Matrix = { network: 'inner', nodes: ['swarm-1', node], cells, virtualIP: ['ok', 'ok'] };
  const found = { ...logged!, code: 'data-port-closed', subject: theSwarm, suspects: undefined };

  const { problems } = withProbe(report, { matrix, problems: [found], unchecked: [] });
  expect(problems.some(({ suspects }) => suspects?.length) ? 'stays apart' : 'joins it').toBe(expected);
});

it('gives the services that wait for one change of a node one problem', async () => {
  const swarm = await testSwarm();
  const zone = { task: { Placement: { Constraints: ['node.labels.zone==a'] } } };
  const places = { a: { on: 'swarm-2' }, b: { on: 'swarm-3' }, c: { on: 'swarm-3' }, d: zone, e: zone };
  for (const [name, place] of Object.entries(places)) await swarm.create(name, place);
  for (const node of ['swarm-2', 'swarm-3']) await swarm.changeNode(node, { Availability: 'drain' });
  await swarm.pass(60);

  expect(troubles(asJudged((await examineFaults(swarm)).report).problems)).toEqual([
    expect.stringMatching(/task of a is.*active swarm-2$/),
    expect.stringMatching(/task of b is.*task of c is.*active swarm-3$/),
    expect.stringMatching(/task of d is.*task of e is.*zone=a NODE$/),
  ]);
});

it('advises no shared network for a server on the host’s network', async () => {
  const swarm = await testSwarm({ nodes: 1 });
  await swarm.network('front');
  await swarm.create('agent', { network: 'host' });
  await swarm.create('app', { network: 'front', container: { Env: ['AGENT_URL=http://agent:80'] } });
  await swarm.pass(30);

  const { tried } = await connectionsIn({ cluster: await readForReport(swarm.client), host });
  expect(tried.map(({ fix }) => fix && english(fix))).toEqual([
    expect.stringMatching(/^Connect to the address of a node/),
  ]);
});
