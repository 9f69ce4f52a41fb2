import { describe, expect, it } from 'vitest';
import { parseReference } from '../../../formats/reference';
import { second } from '../../runtime';
import { exec, run, testNode } from '../testing/node';
import { describedNames } from './catalogue';
import { parseCatalogue } from './catalogue-file';
import { Registry } from './registry';

/** Runs an image with its default command and the given health check. */
function healthOf(image: string, check: string | readonly string[], config: object = {}) {
  const registry = new Registry();
  const { daemon, sim } = testNode({ registry, preload: [image] });
  const definition = registry.catalogue.get(...(image.split(':') as [string, string?]));
  const Env = (definition.required ?? []).map(({ any: [name = ''] }) => (name.includes('=') ? name : `${name}=x`));
  const shell = definition.base === 'scratch' ? ['CMD', ...String(check).split(' ')] : ['CMD-SHELL', String(check)];
  const Test = typeof check === 'string' ? shell : check;
  const Healthcheck = { Test, Interval: 30e9, StartPeriod: 120e9, StartInterval: 1e9 };
  const Binds =
    definition.env?.flatMap((pair) =>
      pair
        .split('DOCKER_HOST=unix://')
        .slice(1)
        .map((path) => `/var/run/docker.sock:${path}`),
    ) ?? [];
  const container = run(
    daemon,
    image,
    [],
    { Env, Healthcheck, ...config },
    { Binds, Privileged: definition.name === 'docker' },
  );
  sim.runFor(200 * second);
  const { Log = [] } = container.health?.view() ?? {};
  return { status: container.status, health: container.health?.status, output: Log?.at(-1)?.Output };
}

describe('the image catalogue', () => {
  it.each(describedNames)('the image %s starts and passes its usual health checks', (name) => {
    const registry = new Registry();
    const { checks = [], behaviour } = registry.catalogue.get(name);
    // Some images have only version tags, and no `latest`.
    const image = registry.known(parseReference(name)) ? name : `${name}:8.18.0`;
    const isServer = behaviour.runsFor === undefined;
    for (const check of checks) {
      expect({ check, ...healthOf(image, check) }).toMatchObject({ check, status: 'running', health: 'healthy' });
    }
    if (checks.length === 0) expect(healthOf(image, ['NONE']).status).toBe(isServer ? 'running' : 'exited');
  });
});

it.each([
  ['nginx', 'nginx', '101:101'],
  ['nginx:alpine', 'nginx', '101:101'],
  ['postgres:alpine', 'postgres', '70:70'],
  ['grafana/grafana', 'grafana', '472:0'],
])('%s has the user %s', (image, user, numbers) => {
  const { daemon } = testNode({ registry: new Registry(), preload: [image] });
  const container = run(daemon, image);
  const ids = exec(daemon, container, [
    'sh',
    '-c',
    `touch /tmp/a && chown ${user} /tmp/a && id -u ${user} && id -g ${user}`,
  ]);
  expect(ids.out.trim().replace('\n', ':')).toBe(numbers);
});

it('a server container allocates no file system until a program uses it, to keep large swarms cheap', () => {
  for (const image of ['nginx', 'redis', 'traefik/whoami', 'grafana/grafana', 'acme/shop']) {
    const { daemon, sim } = testNode({ registry: new Registry(), preload: [image] });
    const container = run(daemon, image);
    sim.runFor(10 * second);
    expect([image, container.status, container.files]).toEqual([image, 'running', undefined]);
  }
});

describe('parsing an image catalogue file', () => {
  it('the catalogue parser keeps unquoted tags and versions such as 1.10 as written', () => {
    const [image] = parseCatalogue('- {name: app, tags: [1.0, 1.10, 2], environment: {V: 1.20}}');
    expect(image!.fields).toMatchObject({ tags: ['1.0', '1.10', '2'], env: ['V=1.20'] });
  });

  it.each([
    ['tags: [{a: 1}]', 'image app: tags must contain only strings'],
    ['scripted: often', 'image app: scripted must be true or false'],
    ['environment: {A: [1]}', 'image app: environment must contain only strings'],
    ['startTime: soon', 'image app: startTime must be a duration such as 20ms or 1.5s'],
    ['size: big', 'image app: size must be a size such as 200M'],
  ])('the catalogue parser reports what is wrong with the field %s', (field, message) => {
    expect(() => parseCatalogue(`- name: app\n  ${field}`)).toThrow(message);
  });
});

it("the catalogue recognizes a tag's variant after a dot, as in v2.healthcheck", () => {
  const { catalogue } = new Registry();
  const hasCheck = (tag: string) => catalogue.get('bretfisher/browncoat', tag).healthcheck !== undefined;
  expect(['v2', 'v2.healthcheck'].map(hasCheck)).toEqual([false, true]);
});

it("a loaded image isn't treated as a demo image just because it has the same command", () => {
  expect(new Registry().similarImage(undefined, ['node', 'app.js']).behaviour.http).toBeUndefined();
});

it('PostgreSQL enables data checksums from version 18 on, and mysql/mysql-server has a health check', () => {
  const { catalogue } = new Registry();
  const checksums = (tag: string) =>
    /checksums are (\w+)/.exec(catalogue.get('postgres', tag).behaviour.firstLogs!)![1];
  expect(['17', '18', 'latest'].map(checksums)).toEqual(['disabled', 'enabled', 'enabled']);
  const { entrypoint, healthcheck } = catalogue.get('mysql/mysql-server', '5.7');
  expect([entrypoint, healthcheck !== undefined]).toEqual([['/entrypoint.sh'], true]);
});
