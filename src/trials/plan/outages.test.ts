import { beforeAll, describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { ClusterView } from '../../stack/checks';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { Services } from '../connections/testing/stacks';
import { openSwarm, stackOf, traefik, traefikWith } from '../connections/testing/stacks';
import { reportOfPlan } from '../report/of-plan';
import type { ListedPlan } from '../report/testing/planned';
import { planStack } from '../report/testing/planned';
import { doubt, planWith } from '../report/testing/plans';
import { reportText } from '../report/text';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';
import { tryUpdate } from '../run/forecast/try-update';
import { outagesOf } from './outages';

useShellLibrary();

const enabled = { 'traefik.enable': 'true' };
const first = { update_config: { order: 'start-first' } };
const dnsrr = { endpoint_mode: 'dnsrr' };
const checked = { healthcheck: { test: 'true', interval: '10s' } };
const onManager = { constraints: ['node.role==manager'] };
const site = (deploy = {}, more = {}, labels = {}) => ({
  image: 'acme/site:1',
  deploy: { labels: { ...enabled, ...labels }, ...deploy },
  ...more,
});
const inner = (more = {}) => ({ image: 'acme/site:1', ...more });
const updated = (service: object) => ({ ...service, hostname: 'new' });

/** Returns what a proxy adds to an outage in seconds, with a plus for the application's start. */
function summarizeOutage(plan: ListedPlan, name: string): string {
  const outage = outagesOf(plan).find(({ service }) => service === name);
  if (!outage) return 'none';

  const { milliseconds = 0, maxMilliseconds = 0, addsStartTime } = outage;
  const added = maxMilliseconds / 1_000 - Math.round(milliseconds / 1_000) - 1;
  return `${milliseconds > 0 ? 'gap' : 'overlap'} ${added}${addsStartTime ? '+' : ''}`;
}

const adviceFor = ({ warnings = [] }: ListedPlan, name: string) =>
  warnings.flatMap(({ code, services, message }) => (services?.includes(name) ? `${code} ${message}` : [])).join();

describe('the shapes of an update', () => {
  const table: [name: string, outage: string, advice: RegExp, service: object][] = [
    ['plain', 'gap 15+', /^stale-proxy.*start-first/, site()],
    ['two', 'overlap 15+', /start-first/, site({ replicas: 2 })],
    ['global', 'overlap 15+', /start-first/, site({ mode: 'global' })],
    ['first', 'overlap 15+', /health check/, site(first)],
    ['checked', 'overlap 15', /traefik\.swarm\.lbswarm/, site(first, checked)],
    [
      'docker-labels',
      'overlap 15',
      /traefik\.docker\.lbswarm/,
      site(first, checked, { 'traefik.docker.network': 'shop_default' }),
    ],
    [
      'dnsrr',
      'overlap 15',
      /20s after SIGTERM, and set stop_grace_period to 25s/,
      site({ ...first, ...dnsrr }, checked),
    ],
    [
      'sticky',
      'overlap 15',
      /SIGTERM/,
      site(first, checked, { 'traefik.http.services.a.loadbalancer.sticky.cookie': 'true' }),
    ],
    [
      'draining',
      'overlap 15',
      /No request fails if/,
      site({ ...first, ...dnsrr }, { ...checked, stop_grace_period: '20s' }),
    ],
    ['virtual', 'none', /^$/, site(first, checked, { 'traefik.swarm.lbswarm': 'true' })],
    ['data', 'gap 15+', /refreshSeconds/, site(dnsrr, { volumes: ['data:/data'] })],
    ['host-port', 'gap 15+', /lbswarm/, site({}, { ports: [{ target: 80, published: 81, mode: 'host' }] })],
    ['no-room', 'gap 15+', /lbswarm/, site({ placement: { ...onManager, max_replicas_per_node: 1 } })],
    ['room-elsewhere', 'gap 15+', /start-first/, site({ placement: { max_replicas_per_node: 1 } })],
    ['only-a-router', 'gap 15+', /start-first/, site({ labels: { 'traefik.http.routers.a.rule': 'Host(`a`)' } })],
    ['disabled', 'gap 0+', /^$/, site({}, {}, { 'traefik.enable': 'false' })],
    ['inner', 'gap 0', /^$/, inner(checked)],
    ['published', 'gap 0+', /^update-outage.*start-first/, inner({ ports: ['82:80'] })],
    ['published-first', 'none', /health check/, inner({ ports: ['83:80'], deploy: first })],
    ['published-twice', 'none', /^$/, inner({ ports: ['84:80'], deploy: { replicas: 2 }, ...checked })],
  ];
  const before = {
    proxy: traefik(),
    same: site(),
    ...Object.fromEntries(table.map(([name, , , service]) => [name, service])),
  };
  let cluster: ClusterView;
  let plan: ListedPlan;

  beforeAll(async () => {
    cluster = await swarmAfter({ ...before, pruned: site() });
    const after = { ...before, ...Object.fromEntries(table.map(([name, , , service]) => [name, updated(service)])) };
    plan = await planStack({ ...stackOptions(after), cluster, prune: true });
  }, 120_000);

  it.each(table)('"%s" has the outage "%s" and the advice %s', (name, outage, advice) => {
    expect(summarizeOutage(plan, `shop_${name}`)).toBe(outage);
    expect(adviceFor(plan, `shop_${name}`)).toMatch(advice);
  });

  it('the report gives each step once below its outage, and no problem for a pruned service', () => {
    const text = reportText(reportOfPlan(plan));

    expect(text).toMatch(
      /shop_first is down for about 0 to 16 seconds, plus the time that the application needs to start\..*\n +fix: Give shop_first a health/,
    );
    expect(text.match(/Give shop_first /g)).toHaveLength(1);
    expect(text).toContain('Give shop_published-first a health check');
    expect(text).not.toMatch(/shop_pruned goes down|shop_same is down/);
  });

  it('the update planner gives the figure of the plan', async () => {
    const service = cluster.services!.find(({ Spec }) => Spec.Name === 'shop_checked')!;
    const { Spec } = service;
    const spec = { ...Spec, TaskTemplate: { ...Spec.TaskTemplate, ForceUpdate: 1 } };
    const { outage } = await tryUpdate({ cluster, service, spec, host: nodeTimers });

    expect(outage && english(outage)).toBe('shop_checked is down for about 0 to 16 seconds.');
  });
});

it.each<[string, string, RegExp, Services[string]]>([
  ['a flag', 'overlap 2', /up to 2s/, traefikWith(['--providers.swarm.refreshSeconds=2'])],
  [
    'a file',
    'overlap 60',
    /up to 60s/,
    traefik({
      files: { '/etc/traefik/traefik.yml': 'providers:\n  swarm:\n    # refreshSeconds: 3\n    refreshSeconds: 1m\n' },
    }),
  ],
  ['version 1', 'overlap 15', /traefik\.backend\.loadbalancer\.swarm=true/, { image: 'traefik:1.7' }],
  ['version 2', 'overlap 15', /traefik\.docker\.lbswarm=true/, { image: 'traefik:v2.11' }],
  ['another network', 'none', /^$/, traefik({ networks: ['front'] })],
])('a Traefik with %s gives the outage "%s"', async (_, outage, advice, proxy) => {
  const web = site(first, checked);
  const { trial, deploy } = await openSwarm();
  await deploy({ proxy, web });

  const cluster = await readCluster(trial.client);
  const plan = await planStack({ ...stackOf({ proxy, web: updated(web) }), stack: 's', cluster, host: nodeTimers });
  expect(summarizeOutage(plan, 's_web')).toBe(outage);
  expect(adviceFor(plan, 's_web')).toMatch(advice);
});

it('the health check of an image delays a new task as the same check in the file does', async () => {
  const Healthcheck = { Test: ['CMD', '/probe'], Interval: 40e9 };
  const images = [{ name: 'acme/site:1', source: 'manager', config: { Healthcheck } } as const];
  const before = {
    a: inner(),
    b: inner({ healthcheck: { test: 'true', interval: '40s' } }),
    c: inner({ healthcheck: { disable: true } }),
    d: inner({ healthcheck: { start_period: '1m', start_interval: '20s' } }),
    e: inner({ deploy: { replicas: 3 } }),
  };
  const after = Object.fromEntries(Object.entries(before).map(([name, service]) => [name, updated(service)]));
  const plan = await planStack({ ...stackOptions(after), cluster: { ...(await swarmAfter(before)), images } });

  expect(outagesOf(plan).map(({ minMilliseconds = 0 }) => Math.floor(minMilliseconds / 10_000))).toEqual([4, 4, 0, 2]);
  expect(plan.settledAt).toBeGreaterThan(120_000);
});

it('only a verbose report lists the new settings of a program', () => {
  const plan = planWith({ notChecked: [doubt('program-settings', 'A new limit.')] });

  expect(reportText(reportOfPlan(plan))).not.toContain('A new limit.');
  expect(reportText(reportOfPlan(plan, { isVerbose: true }))).toContain('A new limit.');
});
