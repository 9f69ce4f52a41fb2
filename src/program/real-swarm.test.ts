import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import type { TestSimulation } from '../../test/testing/simulation';
import { openSimulation } from '../../test/testing/simulation';
import { EngineClient } from '../client/engine-client';
import { ReadOnlyTransport } from '../client/read-only-transport';
import { hiddenValue } from '../formats/credentials';
import type { HttpListener } from '../simulation/engine/listeners/http-listener';
import { listenHttp } from '../simulation/engine/listeners/http-listener';
import { chaos } from './chaos';
import { check } from './check';
import { diff } from './diff';
import { dockerPlan } from './docker-plan';
import { exportCommand } from './export';
import { plan } from './plan';
import { plugin } from './plugin';
import { snapshot } from './snapshot';
import { test } from './test';
import { catchOutput } from './testing/testbed';

const json = { 'Content-Type': 'application/json' };
const pair = 'services: {web: {image: nginx, environment: {DB_PASSWORD: "x1", MODE: fast}}}\n';

describe('commands that connect to a running swarm', () => {
  let folder: string;
  let host: string;
  let simulation: TestSimulation;
  let listeners: HttpListener[];
  /** The requests that swarm-1's engine received. */
  let asked: string[];
  let breaks: RegExp | undefined;
  let err: string;
  let out: string;

  beforeEach(async () => {
    folder = folderWith({});
    simulation = await openSimulation({ paused: true, config: { nodes: 2 } });
    const client = new EngineClient(simulation.transportFor('swarm-1'));
    const Labels = { 'com.docker.stack.namespace': 'shop' };
    await client.networks.create({ Name: 'shop_default', Driver: 'overlay', Labels });
    await client.services.create({
      Name: 'shop_web',
      Labels: { ...Labels, 'com.docker.stack.image': 'nginx' },
      Mode: { Replicated: { Replicas: 2 } },
      TaskTemplate: {
        ContainerSpec: { Image: 'nginx:latest', Env: ['DB_PASSWORD=x1', 'MODE=fast'] },
        Networks: [{ Target: 'shop_default', Aliases: ['web'] }],
      },
    });
    [asked, listeners, breaks, err] = [[], [], undefined, ''];
    for (const name of ['swarm-1', 'swarm-2']) {
      const address = { kind: 'unix', path: path.join(folder, `${name}.sock`) } as const;
      const listener = await listenHttp(address, async (request) => {
        asked.push(`${request.method} ${request.path}`);
        if (breaks?.test(request.path)) return { status: 500, headers: json, json: { message: 'no leader' } };
        return simulation.live.request(name, request);
      });
      listeners.push(listener);
    }
    host = `unix://${folder}/swarm-1.sock`;
    out = '';
    catchOutput(
      (text) => {
        out += text;
      },
      (text) => {
        err += text;
      },
    );
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    await Promise.all(listeners.map((listener) => listener.close()));
  });

  const write = (name: string, text: string) => {
    const file = path.join(folder, name);
    fs.writeFileSync(file, text);
    return file;
  };

  it('check, plan, chaos, test, snapshot, diff and export send only GET requests to a running swarm', async () => {
    // The contents of secrets can't be read, so the simulated copy takes them from the stack's file.
    const client = new EngineClient(simulation.transportFor('swarm-1'));
    await client.secrets.create({ Name: 'shop_key', Data: 'eA==', Labels: { 'com.docker.stack.namespace': 'shop' } });
    write('key.txt', 'y');
    const stack = write('shop.yml', `${pair}secrets: {key: {file: key.txt}}\n`);
    const scenario = write('a.swarmtest.yml', 'stacks: {shop: shop.yml}\ntests: {runs: {steps: [{deploy: shop}]}}\n');
    expect(await check(['--host', host, stack])).toBe(0);
    expect(await plan(['--host', host, stack])).toBe(0);
    expect(await chaos(['--host', host, '--for', '10s', stack])).toBe(0);
    expect(await test(['--host', host, scenario])).toBe(0);
    expect(await snapshot(['--host', host, '-o', path.join(folder, 'prod.json')])).toBe(0);
    expect(await diff(['--host', host, stack])).toBe(1);
    expect(err).toBe('');
    expect(await exportCommand(['--host', host, 'shop'])).toBe(0);
    expect(asked.length).toBeGreaterThan(25);
    expect(asked.filter((one) => !one.startsWith('GET '))).toEqual([]);
  });

  it('plan and test ignore failing services of other stacks in the swarm', async () => {
    const client = new EngineClient(simulation.transportFor('swarm-1'));
    const bad = (name: string, Command: string[], Constraints: string[]) =>
      client.services.create({
        Name: name,
        TaskTemplate: {
          ContainerSpec: { Image: 'alpine', Command },
          Placement: { Constraints },
          RestartPolicy: { Condition: 'on-failure' },
        },
      });
    await bad('other_crashes', ['false'], []);
    await bad('other_ends', ['sleep', '60'], []);
    await bad('other_waits', ['sleep', '9'], ['node.labels.disk == ssd']);
    const stack = write('shop.yml', pair.replace('nginx', 'nginx:1.28'));
    const scenario = write('a.swarmtest.yml', 'stacks: {shop: shop.yml}\ntests: {runs: {steps: [{deploy: shop}]}}\n');
    expect(await plan(['--host', host, '--detailed-exitcode', stack])).toBe(2);
    expect(out).toContain('All services would be ready');
    expect(out).not.toContain('other_');
    expect(await test(['--host', host, scenario])).toBe(0);
  });

  it('diff compares a running stack with its file, and finds no differences in an exported file', async () => {
    const stack = write('shop.yml', pair);
    expect(await diff(['--host', host, stack])).toBe(1);
    expect(out).toBe(`--- what runs\n+++ ${stack}\n${stack}:1: services.web.deploy.replicas\n- 2\n+ 1\n`);
    const exported = path.join(folder, 'shop.out.yml');
    expect(await exportCommand(['--host', host, '--show-values', '-o', exported])).toBe(0);
    out = '';
    expect(await diff(['--host', host, '--stack', 'shop', exported])).toBe(0);
    expect(out).toBe('');
    // A snapshot's hidden values are no differences, but they don't count as unchanged either.
    const saved = path.join(folder, 'prod.json');
    await snapshot(['--host', host, '-o', saved]);
    expect(await diff(['--cluster', saved, '--stack', 'shop', exported])).toBe(2);
    expect(out).toBe('');
    expect(await plan(['--cluster', saved, '--stack', 'shop', '--detailed-exitcode', exported])).toBe(2);
    await exportCommand(['--cluster', saved, 'shop']);
    expect(out).toContain(`      DB_PASSWORD: \${DB_PASSWORD:?}\n      MODE: \${MODE:?}\n`);
    expect(await plan(['--cluster', saved, '--detailed-exitcode', '--format', 'markdown', stack])).toBe(2);
    expect(out).toContain(
      '| ~ service `shop_web` | updated in place, it keeps 1 of 2 tasks | `deploy.replicas: 2 → 1` |',
    );
    expect(await plan(['--detailed-exitcode', path.join(folder, 'none.yml')])).toBe(1);
  });

  it('the docker plan plugin installs, accepts the flags of stack deploy, and completes stack names', async () => {
    const stack = write('shop.yml', pair);
    vi.stubEnv('DOCKER_CONFIG', folder);
    vi.stubEnv('DOCKER_HOST', host);
    expect(await plugin(['install'])).toBe(0);
    expect(fs.statSync(path.join(folder, 'cli-plugins/docker-plan')).mode & 0o111).toBe(0o111);
    out = '';
    expect(await dockerPlan(['docker-cli-plugin-metadata'])).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ SchemaVersion: '0.1.0' });
    expect(await dockerPlan(['--log-level', 'info', 'plan', '-c', stack, '--detailed-exitcode', 'shop'])).toBe(2);
    expect(out).toContain('deploy.replicas: 2 → 1');
    expect(await dockerPlan(['plan', '-c', stack])).toBe(1);
    expect(await dockerPlan(['plan', '-c', stack, '--prun', 'shop'])).toBe(1);
    expect(await dockerPlan(['plan', '-c', stack, '--format', 'json', '--detailed-exitcode=false', 'shop'])).toBe(0);
    const ofDeploy = ['--detach=false', '--prune=false', '--with-registry-auth', '--resolve-image', 'never', '-dqc'];
    expect(await dockerPlan(['plan', ...ofDeploy, stack, 'shop'])).toBe(0);
    out = '';
    await dockerPlan(['__complete', 'plan', '-c', stack, '']);
    expect(out).toBe('shop\n:4\n');
    expect(await plugin(['remove'])).toBe(0);
    write('cli-plugins/docker-plan', 'of somebody else');
    expect(await plugin(['install'])).toBe(1);
  });

  it('a read-only client refuses requests that would change the swarm', async () => {
    const client = new EngineClient(new ReadOnlyTransport(simulation.transportFor('swarm-1')));
    await expect(client.services.remove('shop_web')).rejects.toThrow('this connection only reads');
    await expect(client.execs.start('x')).rejects.toThrow('this connection only reads');
    expect(await client.services.list()).toHaveLength(1);
  });

  it('snapshot hides credentials unless --show-values is given', async () => {
    const file = path.join(folder, 'prod.json');
    await snapshot(['--host', host, '-o', file]);
    const saved = fs.readFileSync(file, 'utf8');
    expect(saved).toContain(`"DB_PASSWORD=${hiddenValue}"`);
    expect(saved).not.toContain('fast');
    expect(saved).not.toContain('x1');
    const stack = path.join(folder, 'shop.yml');
    fs.writeFileSync(stack, pair.replace('x1', 'x2').replace('fast', "'a|`b'"));
    expect(await plan(['--cluster', file, '--show-values', '--format', 'markdown', stack])).toBe(0);
    expect(out).toContain('`` environment.MODE: (hidden) → a\\|`b ``');
    expect(out).toContain(
      '- Swarmscope doesn’t know whether these values change, because the snapshot hides them: DB_PASSWORD (shop_web).\n',
    );
    await snapshot(['--host', host, '-o', file, '--show-values']);
    expect(fs.readFileSync(file, 'utf8')).toContain('"DB_PASSWORD=x1"');
  });

  it.each(['', 'HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{"Name":'])(
    'snapshot reports a connection that was lost after %j, and leaves no file',
    async (answer) => {
      const server = net.createServer((line) => line.once('data', () => line.end(answer)));
      await new Promise<void>((done) => server.listen(path.join(folder, 'cut.sock'), done));
      expect(await snapshot(['--host', `unix://${folder}/cut.sock`, '-o', path.join(folder, 'prod.json')])).toBe(2);
      expect(err).toMatch(/cut\.sock: the connection was lost( \(GET \S+\))?\n$/);
      expect(fs.readdirSync(folder).filter((one) => one.startsWith('prod'))).toEqual([]);
      server.close();
    },
  );

  it.each([
    ['swarm-2', undefined, /this node is a worker, and workers can't show the swarm\. Use the address of a manager: 1/],
    ['swarm-1', /^(\/v[\d.]+)?\/tasks/, /can't read the tasks: no leader/],
    ['swarm-3', undefined, /Cannot connect to the Docker daemon at unix:.*swarm-3\.sock/],
  ])("snapshot says why it can't read %s (broken route: %s), and leaves no file", async (name, broken, message) => {
    breaks = broken;
    const file = path.join(folder, 'prod.json');
    expect(await snapshot(['--host', `unix://${folder}/${name}.sock`, '-o', file])).toBe(2);
    expect(err).toMatch(message);
    expect(fs.readdirSync(folder).filter((one) => one.startsWith('prod'))).toEqual([]);
  });
});
