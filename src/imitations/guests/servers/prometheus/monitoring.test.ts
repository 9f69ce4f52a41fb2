import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

it('Elasticsearch stores documents and finds them with a search', () => {
  const { daemon, sim } = testNode({ preload: ['elasticsearch:7.17.0'] });
  const container = run(daemon, 'elasticsearch:7.17.0', [], { Env: ['discovery.type=single-node'] });
  sim.runFor(20 * second);
  const curl = (...words: string[]) => exec(daemon, container, ['curl', '-s', ...words]).out;
  expect(curl('localhost:9200')).toContain('"number" : "7.17.0"');
  expect(curl('localhost:9200/books/_search')).toContain('no such index [books]');
  curl('-XPOST', 'localhost:9200/books/_doc', '-d', '{"title":"Swarms at work"}');
  curl('-XPUT', 'localhost:9200/books/_doc/2', '-d', '{"title":"Other"}');
  expect(JSON.parse(curl('localhost:9200/books/_search?q=title:swarms')).hits.total.value).toBe(1);
  expect(curl('localhost:9200/_cat/indices?h=health,index,docs.count')).toBe('yellow books 2\n');
});

it('Prometheus reports which configured targets are up, and reloads its configuration on SIGHUP', () => {
  const { daemon, sim } = testNode({ preload: ['prom/node-exporter', 'prom/prometheus'] });
  const target = run(daemon, 'prom/node-exporter', [], {}, {}, 'node');
  const jobs = `scrape_configs: [{job_name: a, static_configs: [{targets: ['node:9100', 'nobody:1']}]}]`;
  const server = run(daemon, 'prom/prometheus', [], {}, {}, 'prometheus');
  daemon.containers.filesOf(server).write('/etc/prometheus/prometheus.yml', jobs);
  sim.runFor(2 * second);
  const ask = (query: string) =>
    JSON.parse(exec(daemon, server, ['wget', '-qO-', `http://localhost:9090/api/v1/query?query=${query}`]).out).data;
  expect(target.status).toBe('running');
  expect(ask('up').result).toHaveLength(1);
  daemon.containers.kill(server, 'HUP');
  expect(ask('up').result.map(({ value }: { value: [number, string] }) => value[1])).toEqual(['1', '0']);
  expect(ask('node_load1').result[0].metric.instance).toBe('node:9100');
});

it('traefik healthcheck succeeds only if both the server and the command have --ping', () => {
  const { daemon, sim } = testNode({ preload: ['traefik:v3.0'] });
  const [plain, pinged] = [[], ['--ping']].map((words) => run(daemon, 'traefik:v3.0', ['--log.level=INFO', ...words]));
  sim.runFor(second);
  const ask = (container = plain!, ...words: string[]) => exec(daemon, container, ['traefik', 'healthcheck', ...words]);
  expect(ask(pinged, '--ping')).toMatchObject({ out: 'OK: http://:8080/ping\n', code: 0 });
  expect(ask(plain, '--ping')).toMatchObject({ out: 'Bad healthcheck status: 404 Not Found\n', code: 1 });
  expect(ask(pinged).code).toBe(1);
});

it('Traefik serves its dashboard through a router to api@internal', () => {
  const { daemon, sim } = testNode({ preload: ['traefik:v2.11', 'traefik/whoami'] });
  const labels = {
    'traefik.http.routers.own.rule': 'Host(`traefik.example`)',
    'traefik.http.routers.own.service': 'api@internal',
  };
  const socket = { Binds: ['/var/run/docker.sock:/var/run/docker.sock'] };
  const proxy = run(daemon, 'traefik:v2.11', ['--api', '--providers.docker'], { Labels: labels }, socket);
  sim.runFor(second);
  const get = (url: string) => exec(daemon, proxy, ['wget', '-qO-', '--header', 'Host: traefik.example', url]);
  expect(JSON.parse(get('http://localhost/api/overview').out).http.routers.total).toBe(1);
  expect(get('http://localhost/dashboard/').out).toContain('<title>Traefik</title>');
  expect(get('http://localhost:8080/dashboard/').err).toContain('Connection refused');
});

it('Traefik reads its settings and routes from files, and follows changes to the routes', () => {
  const { daemon, sim } = testNode({ preload: ['traefik:v3.0', 'hashicorp/http-echo'] });
  for (const text of ['blue', 'green']) run(daemon, 'hashicorp/http-echo', [`-text=${text}`], {}, {}, text);
  const proxy = run(daemon, 'traefik:v3.0', []);
  const write = (path: string, text: string) => daemon.containers.filesOf(proxy).write(path, text);
  write(
    '/etc/traefik/traefik.yml',
    '{api: {insecure: true}, entryPoints: {web: {address: ":80"}}, providers: {file: {directory: /routes, watch: true}}}',
  );
  const lead = (to: string) => {
    const service = `{app: {loadBalancer: {servers: [{url: "http://${to}:5678"}]}}}`;
    write(
      '/routes/app.yml',
      `{http: {routers: {app: {rule: "PathPrefix(\`/\`)", service: app}}, services: ${service}}}`,
    );
  };
  lead('blue');
  sim.runFor(second);
  const get = (url: string) => exec(daemon, proxy, ['wget', '-qO-', url]).out;
  expect(get('http://localhost/')).toBe('blue\n');
  lead('green');
  expect(get('http://localhost/')).toBe('green\n');
  const [, service] = JSON.parse(get('http://localhost:8080/api/http/services'));
  expect(service).toMatchObject({ name: 'app@file', serverStatus: { 'http://green:5678': 'UP' } });
});

it('Prometheus fires an alert when a target has been down for a while, and sends it to Alertmanager', () => {
  const { daemon, sim } = testNode({ preload: ['prom/node-exporter', 'prom/prometheus', 'prom/alertmanager'] });
  const target = run(daemon, 'prom/node-exporter', [], {}, {}, 'node');
  run(daemon, 'prom/alertmanager', [], {}, {}, 'alerts');
  const config = `{global: {evaluation_interval: 15s}, rule_files: [rules/*.yml],
    alerting: {alertmanagers: [{static_configs: [{targets: ['alerts:9093']}]}]},
    scrape_configs: [{job_name: a, static_configs: [{targets: ['node:9100']}]}]}`;
  const rules = `groups: [{name: g, rules: [
    {record: 'job:up', expr: 'sum by (job) (up)'},
    {alert: Busy, expr: 'rate(node_load1[5m]) > 1'},
    {alert: Down, expr: 'up == 0 and on(job) job:up < 1', for: 2m, labels: {severity: page}, annotations: {summary: '{{ $labels.instance }} is {{ $value }}'}}]}]`;
  daemon.disk.give('/p/prometheus.yml', config);
  daemon.disk.give('/p/rules/a.yml', rules);
  const server = run(daemon, 'prom/prometheus', [], {}, { Binds: ['/p:/etc/prometheus'] });
  sim.runFor(20 * second);
  const get = (url: string) => JSON.parse(exec(daemon, server, ['wget', '-qO-', `http://${url}`]).out);
  const alerts = () => get('localhost:9090/api/v1/alerts').data.alerts;
  expect(alerts()).toEqual([]);
  daemon.containers.stop(target, undefined, () => {});
  sim.runFor(60 * second);
  expect(alerts()[0]).toMatchObject({
    state: 'pending',
    labels: { alertname: 'Down', severity: 'page' },
    value: '0e+00',
  });
  sim.runFor(120 * second);
  expect(get('alerts:9093/api/v2/alerts')[0]).toMatchObject({
    annotations: { summary: 'node:9100 is 0' },
    receivers: [{ name: 'web.hook' }],
    status: { state: 'active' },
  });
  const [, busy] = get('localhost:9090/api/v1/rules').data.groups[0].rules;
  expect(busy).toMatchObject({
    health: 'err',
    lastError: "the simulated Prometheus doesn't know rate() of node_load1",
  });
});
