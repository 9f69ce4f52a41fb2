import { describe, expect, it } from 'vitest';
import type { ContainerSpec, NetworkResource, Service, Task, TaskSpec } from '../../api';
import { english } from '../../formats/message';
import { provenSettings } from '../../stack/change/changed-service';
import { loadStack } from '../../stack/compose/load';
import { guessFor } from './guesses';
import type { Failure } from './outcome';

const loaded = loadStack({ files: [{ name: 's.yml', text: 'services: {db: {image: db}}' }], folder: '/', env: {} });
const cluster = {
  services: [{ Spec: { Name: 'other_api' } } as Service],
  networks: [{ Name: 'open', Attachable: true }, { Name: 'closed' }] as NetworkResource[],
};

type End = Partial<NonNullable<Failure['end']>>;

/**
 * Returns plan's guess about a simulated failure as text, or `sure` if the failure is certain. With `isRunning`, a task
 * with the spec `Spec` runs in the real swarm.
 */
function guess(
  end: End,
  TaskTemplate: TaskSpec,
  { isRunning = false, hasSwarm = true, Spec = TaskTemplate } = {},
): string {
  const task = { Spec, DesiredState: 'running', Status: { State: 'running' } } as Task;
  const found = guessFor(
    { name: 'api', image: 'nginx', wanted: { Name: 'api', TaskTemplate } },
    { reason: 'exit', exitCode: 1, output: '', message: '', isProven: false, ...end },
    { loaded, cluster: hasSwarm ? cluster : undefined },
    provenSettings({ tasks: isRunning ? [task] : [] }),
  );
  if (!found) return 'sure';
  const { kind, waives, doubt, warning } = found;
  return [kind, waives, doubt && `${doubt.code}: ${english(doubt.message)}`, warning && 'and a warning']
    .filter(Boolean)
    .join(' ');
}

const of = (container: ContainerSpec): TaskSpec => ({ ContainerSpec: { Image: 'nginx', ...container } });
const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }] as const;
const Configs = [{ ConfigID: 'a', ConfigName: 'a' }];

describe('deciding whether a simulated engine error is certain', () => {
  const fluentd = { LogDriver: { Name: 'fluentd' } };
  const refused = 'logging driver: dial tcp 127.0.0.1:24224: connect: connection refused';
  const ulimit = of({ Ulimits: [{ Name: 'nofile', Soft: 1, Hard: 1 }] });

  it.each([
    [refused, fluentd, false, 'starts LogConfig and a warning'],
    [refused, fluentd, true, 'starts LogConfig'],
    ['logging driver: lookup logs: no such host', fluentd, false, 'sure'],
    ['error setting rlimit type 7', ulimit, false, 'sure'],
    ['error setting rlimit type 7', ulimit, true, 'starts Ulimits'],
    ['write sysctl: denied', of({ Sysctls: { a: '1' } }), true, 'starts Sysctls'],
    ['unable to find user app', of({ User: 'app' }), true, 'runs'],
    ['unable to find user app', of({ User: 'app' }), false, 'sure'],
    ['mount: no route to host', ulimit, true, 'sure'],
  ])(
    'guessFor judges the engine error "%s" for %j (runs in the real swarm: %s)',
    (output, spec, isRunning, expected) => {
      expect(guess({ reason: 'engine-error', output }, spec, { isRunning })).toBe(expected);
    },
  );

  it('an engine error stays certain if a running task proves only some of the suspect settings', () => {
    const Ulimits = [...ulimit.ContainerSpec!.Ulimits!, { Name: 'nproc', Soft: 1, Hard: 1 }];
    expect(
      guess({ reason: 'engine-error', output: 'rlimit' }, of({ Ulimits }), { isRunning: true, Spec: ulimit }),
    ).toBe('sure');
  });
});

describe("deciding whether a simulated program's exit is certain", () => {
  const missing = 'cannot load certificate "/certs/a.pem": BIO_new_file() failed (No such file or directory)';
  const script = { ...Configs[0]!, File: { Name: '/docker-entrypoint.d/a.sh', UID: '0', GID: '0', Mode: 0o555 } };

  it.each<[string, ContainerSpec, RegExp]>([
    ['bad option', {}, /^sure/],
    ["this isn't simulated", {}, /^sure/],
    ['connect: timed out', {}, /^runs program/],
    ['cat: /proc/x: No such file', {}, /^runs program: .*finds \/proc\/x/],
    ["cat: can't open '/data/x': No such file", { Mounts }, /^runs program: .*finds \/data\/x\./],
    ["cat: can't open '/database/x': No such file", { Mounts }, /^sure/],
    ['cat: /data/x: No such file', { Mounts: [{ Type: 'tmpfs', Target: '/data' }] }, /^sure/],
    ['bad certificate', { Configs }, /^runs program/],
    ['bad certificate', {}, /^sure/],
    [missing, { Configs }, /^sure/],
    [missing, { Configs, Image: 'acme/nginx' }, /finds \/certs\/a\.pem\./],
    [missing, { Configs, Args: ['make-certificate'] }, /finds \/certs\/a\.pem\./],
    [missing, { Configs, Command: ['make-certificate'] }, /finds \/certs\/a\.pem\./],
    [missing, { Configs: [script], Mounts }, /finds \/certs\/a\.pem\./],
  ])('guessFor decides whether an exit with the output "%s" is certain for %j', (output, container, expected) => {
    expect(guess({ output }, of(container))).toMatch(expected);
  });

  it('an exit is not certain if an imitation has noted a gap', () => {
    expect(guess({ output: "this isn't simulated", gap: 'sed' }, of({}))).toMatch(/^runs program: .*keeps running/);
  });

  it('a simulated exit is certain if real tasks ended the same way, or if memory ran out', () => {
    const ends: End[] = [{ isProven: true }, { reason: 'out-of-memory' }];
    for (const end of ends) expect(guess({ output: 'timed out', ...end }, of({}))).toBe('sure');
  });

  it('a missing file in a volume is a certain failure when there is no real swarm that could have it', () => {
    expect(guess({ output: 'cat: /data/x: No such file' }, of({ Mounts }), { hasSwarm: false })).toBe('sure');
  });

  it.each([
    ['db', 'open', 'sure'],
    ['tasks.other_api', 'open', 'sure'],
    ['db.open', 'open', 'sure'],
    ['legacy', 'closed', 'sure'],
    ['legacy', 'open', 'runs name: Swarmscope doesn’t know whether api can resolve legacy. and a warning'],
    ['api.example.com', 'closed', 'runs name: Swarmscope doesn’t know whether api can resolve api.example.com.'],
  ])(
    'guessFor decides whether the unresolved name %s on the network %s is a certain failure',
    (host, Target, expected) => {
      expect(guess({ output: `wget: bad address '${host}'` }, { Networks: [{ Target }] })).toBe(expected);
    },
  );
});

describe("deciding whether a simulated health check's failure is certain", () => {
  const refused = { output: 'Connection refused' };

  it.each<[string, End, ContainerSpec, boolean]>([
    ['', {}, {}, true],
    ['false', {}, {}, false],
    ['test -f /ready && echo "a; b"', {}, { Mounts }, false],
    ['test -f /run/a.pid', {}, {}, true],
    ['pg_isready', {}, {}, true],
    ['true && pg_isready', {}, {}, true],
    ['pg_isready', { exitCode: 127 }, {}, false],
    ['pg_isready', { exitCode: 126 }, {}, false],
    ['pg_isready', { exitCode: -1 }, {}, false],
    ['pg_isready || exit 1', { output: 'sh: pg_isready: not found' }, {}, false],
    ['redis-cli ping', refused, {}, false],
    ['redis-cli --tls ping', refused, {}, true],
    ['curl localhost:81', refused, { Env: ['A=1'] }, false],
    ['curl localhost:81', refused, { Env: ['A=1', 'APP_PORT=81'] }, true],
    ['curl localhost:81', refused, { Configs }, true],
    ['curl localhost:81', refused, { Args: ['serve'] }, true],
    ['curl localhost:81', refused, { Command: ['serve'] }, true],
    ['curl localhost:81', refused, { Mounts }, true],
  ])('the failed health check "%s" with %j and %j is blamed on the simulation: %s', (test, end, container, isGap) => {
    const spec = of({ ...container, ...(test && { Healthcheck: { Test: ['CMD-SHELL', test] } }) });
    expect(guess({ reason: 'unhealthy', ...end }, spec)).toMatch(isGap ? /^healthy health-check: / : /^sure/);
  });
});
