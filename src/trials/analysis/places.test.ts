import { expect, it } from 'vitest';
import { say } from '../../formats/message';
import { inFile, inVariable } from '../../formats/place';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../stack/compose/load';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import type { TriedConnection } from '../connections/connection';
import { listedIn } from '../plan/verdict';
import { withLists } from '../report/testing/planned';
import type { Sketch } from '../report/testing/plans';
import { broken, connection, failing, failure, line, planWith, withConnections } from '../report/testing/plans';
import { PlaceFinder } from './places';
import { planAndCheck } from './testing/loaded';

const shop = `services:
  web:
    image: nginx
    environment:
      URL: http://db
      CACHE: http://cache
    volumes:
      - ./site.conf:/site.conf
`;
const read = async () => new TextEncoder().encode('# The site\nproxy_pass http://db;\n');
const filesOf = (stack: string, name: string, text: string) => ({
  stack,
  read,
  loaded: loadStack({ files: [{ name, text }], folder: '/repo', env: {} }),
});

const stacks = [
  filesOf('shop', 'stack.yml', shop),
  filesOf('gate', 'gate.yml', '\nservices:\n  proxy: {image: traefik}'),
];
const finder = new PlaceFinder(stacks, (path) => `shown/${path.split('/').at(-1)}`);

async function placed(more: Sketch) {
  const plan = planWith(more);
  const places = await finder.findPlanPlaces(
    plan,
    listedIn(plan).map(({ problem }) => problem),
  );
  const shown = planWith({ ...more, places });
  return { ...shown, problems: listedIn(shown) };
}

const toDb = broken('shop_web', 'db');
const toCache = broken('shop_web', 'cache', { declaredIn: inVariable('CACHE') });
const inSite = (number?: number) => ({ kind: 'upstream', declaredIn: inFile('/site.conf', number) }) as const;
const siteLine = { file: 'shown/site.conf', line: 2 };

it('points each broken connection to its own declaration, if the files have it', async () => {
  const upstream = broken('shop_web', 'db', { ...inSite(2), port: 80, code: 'port-not-served', cause: say('Other') });
  const { problems } = await placed(withConnections(toDb, toCache, upstream, broken('other_web', 'db')));
  expect(problems.map(({ places }) => places?.[0])).toEqual([line(5), line(6), siteLine, undefined]);
});

it("finds a stack's start, and the service at fault in another stack", async () => {
  const fault = { kind: 'settings', service: 'gate_proxy' } as const;
  const { places } = await placed({ ...withConnections({ ...toDb, fault }), ...failing(failure('unknown')) });

  expect(places?.stack).toEqual(line(1));
  expect([...(places?.services ?? [])]).toEqual([
    ['shop_web', line(2)],
    ['gate_proxy', { file: 'gate.yml', line: 3 }],
  ]);
});

it('points a changed connection to its declaration, or to its service if that has vanished', async () => {
  const change = (kind: 'lost' | 'vanished', own: TriedConnection) =>
    ({
      kind,
      code: 'lost-server',
      service: own.service,
      host: own.host,
      connection: { ...own, result: 'not checked' },
    }) as const;
  const changes = [
    change('lost', broken('other_web', 'db')),
    change('lost', toDb),
    change('lost', toCache),
    change('vanished', broken('shop_web', 'gone', { declaredIn: inVariable('GONE') })),
  ];

  const changed = await placed({
    compared: { connections: [], services: [], changes: changes.map((one) => ({ ...one, message: say('') })) },
  });
  expect(withLists(changed).connectionChanges.map(({ place }) => place)).toEqual([
    undefined,
    'stack.yml:5',
    'stack.yml:6',
    'stack.yml:2',
  ]);
});

it('links the lines of mounted files that a plan mentions, and nothing else', async () => {
  const unlinked = withConnections(
    toDb,
    connection('shop_web', 'db', inSite()),
    connection('other_web', 'db', inSite(2)),
  );
  const plan = planWith({ ...unlinked, ...failing(failure('shop_web', 'wrong in /site.conf:2 and /etc/own.conf:4')) });
  expect(await finder.mountedLines(plan)).toEqual([{ service: 'shop_web', mention: '/site.conf:2', place: siteLine }]);
});

it("gives the editor's plan its places, and the facts of the repository's Dockerfiles", async () => {
  const files = filesOf('shop', 'stack.yml', 'services: {api: {image: acme/api, build: .}}');
  const disk = memoryDisk({ Dockerfile: 'FROM node:22-alpine\nHEALTHCHECK CMD curl localhost' });
  const { judgements, places } = await planAndCheck({ ...files, host }, disk);

  expect(judgements.map(({ problem }) => problem.code)).toContain('missing-program');
  expect(places).toMatchObject({ stack: { file: '/repo/stack.yml', line: 1 }, mounted: [] });
});

it('points a refusal to the service that Docker names', async () => {
  const { places } = await placed({ refusal: 'failed to create service shop_web: port is in use' });
  expect(places?.stack).toEqual(line(2));
});
