import type { ChildProcess } from 'node:child_process';
import { execFile, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { folderWith } from '../testing/folder';
import { writeProgram } from './serve';

/**
 * Runs the commands of the conference talk with the real docker CLI against `swarmscope serve`. Skipped without a
 * docker CLI.
 */
const docker = (process.env.PATH ?? '')
  .split(path.delimiter)
  .map((folder) => path.join(folder, 'docker'))
  .find((file) => fs.existsSync(file));
if (!docker) console.log('no docker CLI on the PATH: the conformance tests are left out');

interface Outcome {
  readonly exit: number;
  readonly out: string;
  readonly err: string;
}

let folder: string;
let server: ChildProcess;
let sockets: readonly string[];

function run(node: number, ...args: string[]): Promise<Outcome> {
  return new Promise((resolve) => {
    const env = { ...process.env, DOCKER_HOST: `unix://${sockets[node]}`, HOME: folder, DOCKER_CLI_HINTS: 'false' };
    execFile(docker!, args, { env, timeout: 60_000 }, (error, out, err) => {
      resolve({ exit: error ? Number(error.code ?? 1) : 0, out, err });
    });
  });
}

const eventually = (check: () => Promise<boolean>) => expect.poll(check, { interval: 100 }).toBe(true);

const part = docker ? describe : describe.skip;

beforeAll(async () => {
  if (!docker) return;
  folder = folderWith({});
  sockets = [1, 2, 3].map((number) => path.join(folder, `swarm-${number}.sock`));
  const program = await writeProgram(folder);
  const hosts = sockets.flatMap((socket) => ['--host', `unix://${socket}`]);
  server = spawn(process.execPath, [program, 'serve', '--engine', '28', ...hosts, '--speed', '20'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ready = await new Promise<string>((resolve) => server.stdout!.once('data', (data) => resolve(String(data))));
  expect(JSON.parse(ready)).toMatchObject({ ready: true, hosts: sockets.map((socket) => `unix://${socket}`) });
});

afterAll(async () => {
  if (!docker) return;
  const ended = new Promise((resolve) => server.once('exit', resolve));
  server.kill('SIGTERM');
  expect(await ended).toBe(0);
  expect(sockets.some((socket) => fs.existsSync(socket))).toBe(false);
});

part('the talk, typed into the real docker CLI (needs docker)', () => {
  it('API-114: docker node ls shows the leader and two workers', async () => {
    const { out } = await run(
      0,
      'node',
      'ls',
      '--format',
      '{{.Hostname}} {{.Status}} {{.Availability}} [{{.ManagerStatus}}] {{.Self}}',
    );
    expect(out.trim().split('\n')).toEqual([
      'swarm-1 Ready Active [Leader] true',
      'swarm-2 Ready Active [] false',
      'swarm-3 Ready Active [] false',
    ]);
  });

  it('API-37: network create accepts a subnet only with a prefix length, and refuses a duplicate name', async () => {
    const bad = await run(0, 'network', 'create', '-d', 'overlay', 'collabnet', '--subnet', '10.0.3.0');
    expect(bad.exit).toBe(1);
    expect(bad.err).toContain('invalid subnet 10.0.3.0: invalid CIDR block notation');
    const good = await run(
      0,
      'network',
      'create',
      '-d',
      'overlay',
      'collabnet',
      '--subnet',
      '10.0.3.0/24',
      '--opt',
      'encrypted',
    );
    expect(good.out.trim()).toMatch(/^[0-9a-z]{25}$/);
    const again = await run(0, 'network', 'create', '-d', 'overlay', 'collabnet');
    expect(again.err).toContain('network with name collabnet already exists');
  });

  it('API-110, API-113: service create waits until the service has converged, and service ls shows 3/3', async () => {
    const created = await run(
      0,
      'service',
      'create',
      '--name',
      'web',
      '--network',
      'collabnet',
      '--replicas',
      '3',
      '-p',
      '8080:80',
      'nginx',
    );
    expect(created.exit).toBe(0);
    expect(created.out).toContain('converged');
    const { out } = await run(
      0,
      'service',
      'ls',
      '--format',
      '{{.Name}} {{.Mode}} {{.Replicas}} {{.Image}} {{.Ports}}',
    );
    expect(out.trim()).toBe('web replicated 3/3 nginx:latest *:8080->80/tcp');
  });

  it('API-112: service ps lists one task on each of the three nodes', async () => {
    const { out } = await run(0, 'service', 'ps', 'web', '--format', '{{.Name}} {{.Node}} {{.DesiredState}}');
    expect(out.trim().split('\n').sort()).toHaveLength(3);
    expect(
      new Set(
        out
          .trim()
          .split('\n')
          .map((line) => line.split(' ')[1]),
      ),
    ).toEqual(new Set(['swarm-1', 'swarm-2', 'swarm-3']));
  });

  it("API-40, API-60: docker ps lists only the node's container, in which the service name resolves to the VIP", async () => {
    const { out } = await run(0, 'ps', '-q', '--filter', 'name=web');
    const id = out.trim();
    expect(id).toMatch(/^[0-9a-f]{12}$/);
    const vip = await run(
      0,
      'service',
      'inspect',
      'web',
      '--format',
      '{{range .Endpoint.VirtualIPs}}{{.Addr}} {{end}}',
    );
    const answer = await run(0, 'exec', id, 'getent', 'hosts', 'web');
    expect(answer.exit).toBe(0);
    const address = answer.out.trim().split(/\s+/)[0]!;
    expect(vip.out.split(' ').map((cidr) => cidr.split('/')[0])).toContain(address);
    expect(address).toMatch(/^10\.0\.3\./);
    expect((await run(0, 'exec', id, 'nosuchprogram')).exit).toBe(127);
    expect((await run(1, 'exec', id, 'true')).err).toContain('No such container');
  });

  it('API-115: service scale reaches the new replica count, and service update completes', async () => {
    const scaled = await run(0, 'service', 'scale', '--detach', 'web=5');
    expect(scaled.out).toContain('web scaled to 5');
    await eventually(async () => (await run(0, 'service', 'ls', '--format', '{{.Replicas}}')).out.trim() === '5/5');
    const updated = await run(0, 'service', 'update', '--detach', '--env-add', 'A=1', 'web');
    expect(updated.exit).toBe(0);
    await eventually(async () => {
      const { out } = await run(0, 'service', 'inspect', 'web', '--format', '{{.UpdateStatus.State}}');
      return out.trim() === 'completed';
    });
  });

  it('CTRL-61: a worker refuses swarm commands', async () => {
    const { exit, err } = await run(1, 'service', 'ls');
    expect(exit).toBe(1);
    expect(err).toContain("Worker nodes can't be used to view or modify cluster state");
  });

  it("API-81, API-80: the real docker version and docker info print the simulated engine's details", async () => {
    expect((await run(0, 'version', '--format', '{{.Server.Version}} {{.Server.APIVersion}}')).out.trim()).toBe(
      '28.5.2 1.51',
    );
    const { exit, out } = await run(0, 'info');
    expect(exit).toBe(0);
    expect(out).toContain('Is Manager: true');
  });

  it('API-71: docker events --since replays past swarm events', async () => {
    const now = await run(0, 'info', '--format', '{{.SystemTime}}');
    const { out } = await run(
      0,
      'events',
      '--since',
      '2000-01-01T00:00:00Z',
      '--until',
      now.out.trim(),
      '--filter',
      'scope=swarm',
      '--filter',
      'type=network',
      '--format',
      '{{.Type}} {{.Action}} {{.Actor.Attributes.name}}',
    );
    expect(out).toContain('network create collabnet');
  });

  it('service rm removes the service and its containers', async () => {
    expect((await run(0, 'service', 'rm', 'web')).out.trim()).toBe('web');
    await eventually(async () => (await run(0, 'ps', '-q')).out.trim() === '');
    expect((await run(0, 'network', 'rm', 'collabnet')).exit).toBe(0);
  });
});
