import { expect, it } from 'vitest';
import '../../imitations/guests/install';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { traefik as commonLine } from '../connections/logs/testing/traffic';
import { traefik } from '../connections/testing/stacks';
import { reportOfRelease } from '../report/of-release';
import { planStack } from '../report/testing/planned';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';
import { addHostsInUse } from './hosts-in-use';

useShellLibrary();

function routed(router: string, ...hosts: string[]) {
  const rule = hosts.map((host) => `Host(\`${host}\`)`).join(' || ');
  const labels = [`routers.${router}.rule=${rule}`, `services.${router}.loadbalancer.server.port=80`];
  return { image: 'nginx', deploy: { labels: ['traefik.enable=true', ...labels.map((one) => `traefik.http.${one}`)] } };
}

const cluster = await swarmAfter({
  proxy: traefik(),
  site: routed('site', 'a.test'),
  two: routed('two', 'b.test', 'c.test'),
});
const after = { proxy: traefik(), site: routed('site', 'x.test'), two: routed('two', 'c.test') };
const plan = await planStack({ ...stackOptions(after), cluster });

const common = (router: string, status = 200) => commonLine(['/', status], 1).replace('site@', `${router}@`);
const json = (RequestHost: string) =>
  JSON.stringify({ RequestHost, RequestPath: '/', DownstreamStatus: 200, RequestCount: 1, RouterName: 'two@swarm' });

it.each<[string, string[], string[], string[]]>([
  ['an empty log', [], [], []],
  ['a good answer of a route with one name', [common('site')], [], ['shop_site']],
  ["a scanner's request", [common('site', 404)], [], []],
  ['a good answer of a route that keeps another name', [common('two')], [], []],
  ['a logged name that is lost', [json('b.test')], [], ['shop_two']],
  ['a logged name that stays', [json('c.test')], [], []],
  ["the user's address", [], ['b.test'], ['shop_two']],
])('whether a lost host name is harm, given %s', async (_, texts, asked, harmed) => {
  const now = Date.parse(cluster.time ?? '');
  const log = { isCut: false, lines: texts.map((text) => ({ time: now, text })) };
  const readLogs = async (requests: readonly { id: string }[]) => new Map(requests.map(({ id }) => [id, log]));
  const urls = asked.map((host) => `https://${host}/`);
  const judged = await addHostsInUse(plan, { cluster, urls, readLogs });

  expect(judged.judgements.flatMap(({ outcome, services }) => (outcome === 'stops' ? services : []))).toEqual(harmed);
  expect(reportOfRelease([judged], {}).verdict?.headline).toContain('a host name is no longer served');
});
