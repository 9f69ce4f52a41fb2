import { describe, expect, it } from 'vitest';
import type { ServiceSpec } from '../../api';
import { english } from '../../formats/message';
import type { TriedConnection } from '../../trials/connections/connection';
import { openSwarm } from '../testing/machine';
import type { Answer } from './ask';
import { chooseTrials, describeChoices } from './choose';
import type { Server } from './compare';
import { compareServers } from './compare';
import { choosePages } from './pages';

const { newStack } = await openSwarm(1);

const routeTo = (port: number) => ({ 'traefik.http.services.a.loadbalancer.server.port': String(port) });
const web = (tag: number, more: object = {}, deploy: object = {}) => ({
  image: `acme/web:${tag}`,
  ...more,
  deploy: { replicas: 2, labels: routeTo(80), ...deploy },
});

describe('the choice of the tried services', async () => {
  const stack = newStack('shop');
  await stack.deploy({ services: { web: web(1), mail_worker: web(1), idle: web(1, {}, { replicas: 0 }) } });
  const choose = async (services: object, connections: object[] = []) =>
    chooseTrials(await stack.release({ services }, { prune: false }), connections as TriedConnection[]);

  it.each([
    ['two replicas', {}, {}, undefined],
    ['start-first', {}, { replicas: 1, update_config: { order: 'start-first' } }, undefined],
    ['one replica', {}, { replicas: 1 }, /neither start-first/],
    ['a global service', {}, { replicas: undefined, mode: 'global' }, /neither start-first/],
    ['the label', {}, { labels: { ...routeTo(80), 'swarmscope.trial': 'false' } }, /label/],
    ['no port', {}, { labels: {} }, /worker/],
    ['a published port', { ports: ['80:80'] }, { labels: {} }, undefined],
    ['only a UDP port', { ports: ['53:53/udp'] }, { labels: {} }, /worker/],
    ['a database', { image: 'postgres:17' }, {}, /database/],
    ['a writable folder', { volumes: ['/data:/data'] }, {}, /storage/],
    ['a read-only folder', { volumes: ['/data:/data:ro'] }, {}, undefined],
    ['an anonymous volume', { volumes: ['/data'] }, {}, undefined],
    ['a read-only socket', { volumes: ['/run/docker.sock:/run/docker.sock:ro'] }, {}, /storage/],
    ['the slot in a variable', { environment: { ID: '{{.Task.Slot}}' } }, {}, /identity/],
    ['the slot in the host name', { hostname: 'web-{{.Task.Slot}}' }, {}, /identity/],
    ['the node in a variable', { environment: { ID: '{{.Node.Hostname}}' } }, {}, undefined],
    ['VIRTUAL_HOST', { environment: { VIRTUAL_HOST: 'a.test' } }, {}, /proxy/],
  ])('with %s', async (_, more, deploy, reason) => {
    const choices = await choose({ web: web(2, more, deploy) });
    expect(choices.map(({ whyNot }) => whyNot && english(whyNot))).toEqual([reason && expect.stringMatching(reason)]);
  });

  it('leaves out new services and those that keep their tasks, and gives each reason once', async () => {
    expect(await choose({ web: web(1, {}, { replicas: 3 }), fresh: web(2) })).toEqual([]);
    expect(describeChoices(await choose({ mail_worker: web(2), idle: web(2), web: web(2) })).map(english)).toEqual([
      'One new task of shop_web is tried first, beside the running ones and without visitors.',
      'No trial for shop_mail_worker: it is a worker, or nothing is known to call it.',
      'No trial for shop_idle: no task runs now.',
    ]);
  });

  it('finds the ports that clients call, and pairs a moved port with its earlier one', async () => {
    const call = { kind: 'reference', service: 'shop_other', port: 9000, leadsTo: ['shop_web'] };
    const [choice] = await choose({ web: web(2, {}, { labels: routeTo(8080) }) }, [call]);
    expect(choice?.ports).toEqual([
      { port: 8080, earlier: 80 },
      { port: 9000, earlier: 9000 },
    ]);
  });
});

describe('the comparison of answers', () => {
  const pages = [{ path: '/' }, { path: '/about' }, { path: '/shop', isStated: true }];
  const serverOf = (answers: readonly (Answer | undefined)[], ports: number[] = []): Server => ({
    ask: async (_, path) => answers[pages.findIndex((page) => page.path === path)],
    listPorts: async () => ports.map((port) => ({ port, isLoopback: false, isUdp: false })),
  });
  const compare = (fresh: Server, old: Server) => compareServers(fresh, old, [{ port: 80, earlier: 80 }], pages);

  it.each<[string, Answer[], Answer[], number | undefined]>([
    ['all is well', [200, 302, 200], [200, 200, 200], undefined],
    ['a page fails', [200, 500, 200], [200, 200, 200], 15_000],
    ['it fails in the running task too', [200, 500, 200], [200, 500, 200], undefined],
    ['a page is gone', [200, 404, 200], [200, 200, 200], undefined],
    ['the stated page is gone', [200, 200, 404], [200, 200, 200], 15_000],
    ['all pages are refused', [400, 400, 401], [200, 200, 200], 15_000],
    ['only the first page is gone', [404, 200, 200], [200, 200, 200], undefined],
    ['the release adds a login', [401, 401, 401], [200, 200, 200], undefined],
    ['it says that it is starting', [503, 503, 503], [200, 200, 200], 120_000],
    ['it hangs', [200, 'silent', 200], [200, 200, 200], 120_000],
    ['the port serves no HTTP', ['silent'], ['silent'], undefined],
    ['that port is closed', ['closed'], ['silent'], Number.POSITIVE_INFINITY],
    ['it is closed in both', ['closed'], ['closed'], undefined],
  ])('if %s', async (_, fresh, old, patience) => {
    expect((await compare(serverOf(fresh), serverOf(old))).fault?.patience).toBe(patience);
  });

  it('blames another port only if the running task lacks it', async () => {
    const old = serverOf([200], [80, 9100]);
    expect((await compare(serverOf(['closed'], [9100]), old)).fault?.patience).toBe(Number.POSITIVE_INFINITY);
    expect((await compare(serverOf(['closed'], [9100, 8080]), old)).fault?.patience).toBe(30_000);
  });

  it('names a port that is open only on loopback', async () => {
    const fresh = { ...serverOf(['closed']), listPorts: async () => [{ port: 80, isLoopback: true, isUdp: false }] };
    expect((await compare(fresh, serverOf([200]))).fault).toMatchObject({ patience: 15_000 });
  });

  it('counts no answer if there is no way to ask', async () => {
    expect(await compare(serverOf([]), serverOf([]))).toEqual({});
  });
});

describe('the pages of a trial', () => {
  const Labels = { 'traefik.http.routers.web.rule': 'Host(`shop.test`)' };
  const lineOf = (visitor: number, request: string, status = 200, router = 'web') =>
    `203.0.113.${visitor} - - [10/Jan/2027:10:00:00 +0000] "${request} HTTP/1.1" ${status} 1 "-" "-" 1 "${router}@swarm" "http://10.0.1.5:80" 3ms`;
  const byThree = (...rest: [string, number?, string?]) => [1, 2, 3].map((visitor) => lineOf(visitor, ...rest));
  const pathsOf = (lines: string[], urls: string[] = [], labels: object = Labels) =>
    choosePages(
      { Labels: labels } as ServiceSpec,
      urls.map((url) => new URL(url)),
      lines,
    ).map(({ path }) => path);

  it('has the paths that several visitors have got, without their queries', () => {
    const lines = [
      ...byThree('GET /about?user=ann'),
      ...byThree('GET /items/1'),
      ...byThree('GET /items/2'),
      ...byThree('POST /orders'),
      ...byThree('GET /logout'),
      ...byThree('GET /missing', 404),
      ...byThree('GET /other', 200, 'blog'),
      ...Array(20).fill(lineOf(1, 'GET /mine')),
    ];
    expect(pathsOf(lines)).toEqual(['/', '/about', '/items/1']);
  });

  it('takes only busy paths of plain words if all visitors have one address', () => {
    const repeat = (count: number, path: string) => Array(count).fill(lineOf(1, `GET ${path}`));
    expect(pathsOf([...repeat(10, '/about'), ...repeat(9, '/rare'), ...repeat(10, '/t/a81f9c')])).toEqual([
      '/',
      '/about',
    ]);
  });

  it('takes the path of a site only if the service has its host name, and strips what Traefik strips', () => {
    const urls = ['https://ann:pw@shop.test/api/status?key=1', 'https://blog.test/feed'];
    expect(pathsOf([], urls)).toEqual(['/api/status', '/']);
    expect(pathsOf([], urls, { ...Labels, 'traefik.http.middlewares.s.stripprefix.prefixes': '/api' })).toEqual([
      '/status',
      '/',
    ]);
  });
});
