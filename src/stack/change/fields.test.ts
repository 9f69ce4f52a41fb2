import { describe, expect, it } from 'vitest';
import type { ContainerSpec, Node, Service, Task } from '../../api';
import { english } from '../../formats/message';
import { sharedData } from '../../rules/data/shared-data';
import { newTargetPort } from '../../rules/ports/target-port';
import { factsOf, problemsOnCopy } from '../../rules/testing/change-facts';
import { untriedHealthCheck } from '../../rules/unchecked/health-check';
import { nodeSettings } from '../../rules/unchecked/node-settings';
import { programSettings } from '../../rules/unchecked/program-settings';
import { removedSettings } from '../../rules/unchecked/removed-settings';
import { loadStack } from '../compose/load';
import { wantedSpec } from '../convert/wanted-spec';
import { provenSettings } from './changed-service';
import { riskyChangesBetween, uncertainSettings } from './fields';

const objects = `
volumes: {data: {}, cache: {}, plain: {driver: local}, ram: {driver_opts: {type: tmpfs, device: tmpfs}},
  nfs: {driver_opts: {type: nfs, o: addr=10.1.1.1, device: ":/x"}}, plugin: {driver: rexray},
  slot: {name: "data-{{.Task.Slot}}"}, task: {name: "data-{{.Task.ID}}"}}
secrets: {pw: {external: true}, pw2: {external: true}}
configs: {site: {external: true}, site2: {external: true}}`;

function specOf(service: string) {
  const text = `services: {api: {${/^image/.test(service) ? '' : 'image: "api:1", '}${service}}}${objects}`;
  return wantedSpec('api', loadStack({ files: [{ name: 's.yml', text }], folder: '/s', env: {} }).config, 's');
}

const nodes = ['a', 'b'].map(
  (ID) => ({ ID, Description: { Hostname: ID }, Spec: { Availability: 'active' }, Status: { State: 'ready' } }) as Node,
);

/**
 * Returns plan's unchecked risks of an update from the settings `old` to `now`. The old tasks run on the nodes `on`.
 */
function doubts(old: string, now: string, { on = ['a'], isReplaced = true } = {}): string {
  const before = { ID: 's', Spec: specOf(old) } as Service;
  const task = { Spec: before.Spec.TaskTemplate, DesiredState: 'running', Status: { State: 'running' } };
  const running = on.map((NodeID) => ({ ...task, NodeID }) as Task);
  const cluster = { nodes, tasks: running };
  const service = { name: 'api', image: 'IMAGE', before, running, wanted: specOf(now) };
  const facts = factsOf(
    service,
    { cluster, evidence: provenSettings(cluster), undescribedImages: ['IMAGE'] },
    isReplaced,
  );
  const causes = [untriedHealthCheck, programSettings, removedSettings, nodeSettings, sharedData, newTargetPort];
  return problemsOnCopy(facts, ...causes)
    .map(({ message }) =>
      english(message).replace(/^Swarmscope doesn’t know whether (api (\(image IMAGE\) works )?)?|\.$/g, ''),
    )
    .join(' | ');
}

const limits = (values: string) => `deploy: {resources: {limits: {${values}}}}`;
const check = (timing: string) => `healthcheck: {test: [CMD, ping], ${timing}}`;
const nofile = (soft: number, hard: number) => `ulimits: {nofile: {soft: ${soft}, hard: ${hard}}}`;
const secret = (more: string) => `secrets: [{source: pw, ${more}}]`;
const anywhere = 'can start on a, b with';

describe('plan lists a changed setting as a risk only if the change can break the service', () => {
  // Each row has two settings, the expected risk of changing from the first to the second, and that of changing back.
  it.each([
    ['', 'environment: {A: x}', '', 'without environment: A'],
    ['environment: {A: ""}', 'environment: {A: x}', '', 'without environment: A'],
    ['environment: {A: x}', 'environment: {A: y}', '', ''],
    ['', 'command: serve now', 'with command: serve now', 'without command'],
    ['command: a', 'command: b', 'with command: b', 'with command: a'],
    ['', 'entrypoint: /run', 'with entrypoint: /run', 'without entrypoint'],
    ['', 'working_dir: /app', 'with working_dir: /app', 'without working_dir'],
    ['', 'user: app', 'with user: app', 'without user'],
    ['', 'read_only: true', 'with read_only: true', ''],
    ['', 'tty: true', '', 'without tty'],
    ['', 'stdin_open: true', '', 'without stdin_open'],
    ['', 'labels: {a: b}, stop_grace_period: 1s, init: true, hostname: h, stop_signal: SIGINT', '', ''],
    ['', 'extra_hosts: ["old:192.0.2.1"]', '', 'without extra_hosts: old'],
    ['extra_hosts: ["old:192.0.2.1"]', 'extra_hosts: ["old:192.0.2.2"]', '', ''],
    ['', 'dns: [192.0.2.1]', 'with dns: 192.0.2.1', 'without dns: 192.0.2.1'],
    ['dns: [192.0.2.1]', 'dns: [192.0.2.1, 192.0.2.2]', '', 'without dns: 192.0.2.2'],
    ['', 'dns_search: [corp]', '', 'without dns_search: corp'],
    ['', 'cap_add: [NET_ADMIN]', `${anywhere} cap_add: CAP_NET_ADMIN`, 'without cap_add: CAP_NET_ADMIN'],
    ['cap_drop: [CHOWN]', 'cap_drop: [CHOWN, KILL]', 'with cap_drop: CAP_KILL', ''],
    ['', 'sysctls: {net.a: 1}', `${anywhere} sysctls: net.a=1`, 'without sysctls: net.a'],
    ['', nofile(1, 2), `${anywhere} ulimits: nofile=1:2`, 'without ulimits: nofile'],
    [nofile(1, 2), nofile(2, 2), '', `${anywhere} ulimits: nofile=1:2`],
    [nofile(1, 4), nofile(2, 3), `${anywhere} ulimits: nofile=2:3`, `${anywhere} ulimits: nofile=1:4`],
    ['ulimits: {memlock: 64}', 'ulimits: {memlock: -1}', '', `${anywhere} ulimits: memlock=64:64`],
    ['', 'isolation: default', '', ''],
    ['', 'logging: {driver: none}', '', ''],
    ['', 'isolation: hyperv', `${anywhere} isolation: hyperv`, ''],
    ['', 'credential_spec: {file: a.json}', `${anywhere} credential_spec`, 'without credential_spec'],
    ['', 'logging: {driver: gelf}', `${anywhere} the log driver gelf`, ''],
    ['logging: {driver: json-file}', 'logging: {driver: local}', '', ''],
    ['', limits('memory: 256M'), 'with limits.memory: 256M', ''],
    [limits('memory: 256M'), limits('memory: 512M, cpus: "0.5"'), '', 'with limits.memory: 256M'],
    [limits('pids: 50'), limits('pids: 100'), '', 'with limits.pids: 50'],
    [limits('pids: 50'), limits('memory: 256M'), 'with limits.memory: 256M', 'with limits.pids: 50'],
    ['', check('timeout: 1s'), 'with healthcheck: ping', ''],
    [check('start_period: 1m'), check('start_period: 5s'), 'with healthcheck.start_period: 5s', ''],
    [check(''), check('interval: 29s'), 'with healthcheck.interval: 29s', ''],
    [check(''), check('retries: 3, interval: 30s, timeout: 30s'), '', ''],
    [
      'ulimits: {core: 1}',
      'ulimits: {core: 1, nofile: 9}',
      `${anywhere} ulimits: nofile=9:9`,
      'without ulimits: nofile',
    ],
    [
      secret('mode: 288'),
      secret('mode: 288, gid: "7"'),
      ...Array(2).fill('with the new owner or mode of /run/secrets/pw'),
    ],
    ['volumes: ["data:/a"]', 'volumes: ["data:/a"], configs: [{source: site, target: /a/site}]', '', 'without /a/site'],
    ['image: "mysql:8", volumes: ["data:/a:ro"]', 'image: "mysql:9", volumes: ["data:/a:ro"]', '', ''],
    [check(''), check('retries: 2'), 'with healthcheck.retries: 2', ''],
    [check(''), check('timeout: 29s'), 'with healthcheck.timeout: 29s', ''],
    [check('interval: 30s, retries: 3'), check('interval: 10s, retries: 9'), '', ''],
    ['', 'healthcheck: {disable: true}', '', 'with the health check of its image'],
    ['', 'secrets: [pw]', '', 'without /run/secrets/pw'],
    ['secrets: [pw]', 'secrets: [pw2]', 'without /run/secrets/pw', 'without /run/secrets/pw2'],
    ['secrets: [pw]', 'secrets: [{source: pw2, target: /run/secrets/pw}]', '', ''],
    ['secrets: [pw], environment: {F: /run/secrets/pw}', 'secrets: [pw2], environment: {F: /run/secrets/pw2}', '', ''],
    ['secrets: [pw], command: /run/secrets/pw', 'command: /run/secrets/pw', 'without /run/secrets/pw', ''],
    ['secrets: [pw]', secret('mode: 256'), 'with the new owner or mode of /run/secrets/pw', ''],
    ['secrets: [pw]', secret('uid: "7"'), '', ''],
    [
      secret('mode: 256'),
      secret('mode: 256, uid: "7"'),
      ...Array(2).fill('with the new owner or mode of /run/secrets/pw'),
    ],
    ['configs: [site]', 'configs: [site2]', 'without /site', 'without /site2'],
    ['configs: [site]', 'configs: [{source: site2, target: /site}]', '', ''],
    ['', 'volumes: ["/srv/a:/a"]', `${anywhere} the path /srv/a`, 'without /a'],
    ['', 'volumes: ["/etc/hostname:/a:ro"]', '', 'without /a'],
    ['', 'volumes: ["/etc/localtime:/etc/localtime:ro"]', '', ''],
    ['', 'volumes: ["/etc/timezone:/etc/timezone:ro"]', `${anywhere} the path /etc/timezone`, ''],
    ['', 'volumes: ["data:/a", "plain:/b", "ram:/c"]', '', ''],
    ['', 'volumes: ["nfs:/a"]', `${anywhere} the volume s_nfs with its driver and options`, ''],
    ['', 'volumes: ["plugin:/a"]', `${anywhere} the volume s_plugin with its driver and options`, ''],
    ['volumes: ["data:/a"]', 'volumes: ["data:/b"]', 'without /a', 'without /b'],
    ['volumes: ["data:/a"]', 'volumes: ["data:/a:ro"]', 'with /a read-only', ''],
    ['volumes: ["/run/docker.sock:/d.sock"]', 'volumes: ["/run/docker.sock:/d.sock:ro"]', '', ''],
    ['read_only: true, volumes: ["ram:/tmp"]', 'read_only: true', 'without /tmp', ''],
    [
      'image: "postgres:15", volumes: ["data:/a"]',
      'image: "postgres:16", volumes: ["data:/a"]',
      'with the data of postgres 15',
      'with the data of postgres 16',
    ],
    ['image: "postgres:15.1", volumes: ["data:/a"]', 'image: "postgres:15.2", volumes: ["data:/a"]', '', ''],
    ['image: "postgres:15"', 'image: "postgres:16"', '', ''],
    ['ports: ["80:80"]', 'ports: ["80:3000"]', 'listens on the port 3000', 'listens on the port 80'],
    ['ports: ["80:80"]', 'ports: ["81:80", "82:82"]', '', ''],
    [
      'ports: ["80:80"], command: -p 80',
      'ports: ["80:81"], command: -p 80, environment: {PORT: 81}',
      '',
      'without environment: PORT',
    ],
  ])('plan lists the expected risks of changing {%s} to {%s} and back', (first, second, forth, back) => {
    expect([doubts(first, second), doubts(second, first)]).toEqual([forth, back]);
  });

  it('plan also lists the risks of spec fields that no stack file can set', () => {
    const textsOf = (ContainerSpec: ContainerSpec) => uncertainSettings({ ContainerSpec }).map(({ text }) => text);
    expect(textsOf({ OomScoreAdj: -1, Groups: ['7', 'audio'] })).toEqual(['group_add: audio', 'oom_score_adj: -1']);
    expect(textsOf({ OomScoreAdj: 1 })).toEqual([]);
    expect(riskyChangesBetween({ ContainerSpec: { Groups: ['7'] } }, {})).toEqual([{ without: 'group_add: 7' }]);
  });

  it('plan lists no risk for settings that already run when only the image changes', () => {
    const settings = `user: app, command: serve, cap_add: [KILL], ${nofile(1, 2)}, ${check('')}, ${limits('memory: 1G')}`;
    expect(doubts(`image: "api:1", ${settings}`, `image: "api:2", ${settings}`)).toBe('');
  });

  it("plan lists no risk for a job's unchanged settings, but does for a server without running tasks", () => {
    const settings = 'command: migrate, cap_add: [KILL]';
    const job = `${settings}, deploy: {mode: replicated-job}`;
    expect(doubts(job, job, { on: [] })).toBe('');
    expect(doubts(job, job.replace('migrate', 'seed'), { on: [] })).toBe('with command: seed');
    expect(doubts(settings, settings, { on: [] })).toMatch(/migrate.*KILL/);
  });

  it('plan lists a health check that reads a volume as a risk, unless it already passes on every node', () => {
    const reads = (file: string) => `volumes: ["data:/data"], healthcheck: {test: "test -f /data/${file}"}`;
    expect(doubts(reads('a'), reads('a'), { on: ['a', 'b'] })).toBe('');
    expect(doubts(reads('a'), reads('a'))).toMatch(/reads \/data, which is mounted from s_data/);
    expect(doubts(reads('a'), reads('b'), { on: ['a', 'b'] })).toMatch(/reads \/data, which is mounted from s_data/);
  });

  it('plan lists an unchanged bind mount as a risk on the nodes where no task uses it yet', () => {
    const bind = 'volumes: ["/srv/a:/a"]';
    expect([doubts(bind, bind), doubts(bind, bind, { on: ['a', 'b'] })]).toEqual([
      'can start on b with the path /srv/a',
      '',
    ]);
  });
});

describe("plan's risk of two tasks that write to the same files", () => {
  const first = (more = '') => `deploy: {update_config: {order: start-first}, ${more}}`;

  it.each([
    ['data:/data', first(), /start-first.*new task of api can use s_data /],
    ['slot:/data', first(), /start-first/],
    ['/srv/db:/data', first(), /can use \/srv\/db/],
    ['data:/data', 'deploy: {replicas: 3}', /two tasks of api can use s_data/],
  ])('plan warns that two tasks may write to the mount %s with %s', (mount, deploy, expected) => {
    const volumes = `volumes: ["${mount}"]`;
    expect(doubts(volumes, `${volumes}, ${deploy}`, { on: ['a', 'b'] })).toMatch(expected);
  });

  it.each([
    ['data:/data', '', {}],
    ['data:/data:ro', first(), {}],
    ['cache:/data', first(), {}],
    ['task:/data', first(), {}],
    ['nfs:/data', first(), {}],
    ['/srv/app.conf:/app.conf', first(), {}],
    ['/var/run/docker.sock:/docker', first(), {}],
    ['data:/data', first('placement: {max_replicas_per_node: 1}'), {}],
    ['data:/data', first(), { isReplaced: false }],
    ['data:/data', first(), { on: ['a', 'a', 'b'] }],
    ['data:/data', 'deploy: {replicas: 2}', {}],
    ['slot:/data', 'deploy: {replicas: 3}', {}],
  ])("plan doesn't warn of two writers for the mount %s with {%s} %j", (mount, deploy, swarm) => {
    const volumes = `volumes: ["${mount}"]`;
    expect(doubts(volumes, `${volumes}, ${deploy}`, { on: ['a', 'b'], ...swarm })).toBe('');
  });
});
