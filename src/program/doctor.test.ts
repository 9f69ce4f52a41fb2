import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { openSimulation } from '../../test/testing/simulation';
import type { ContainerSpec } from '../api';
import type { EngineClient } from '../client/engine-client';
import { listenHttp } from '../simulation/engine/listeners/http-listener';
import { doctor } from './doctor';
import { exportCommand as runExport } from './export';
import { catchOutput } from './testing/testbed';

describe('swarmscope doctor', () => {
  let client: EngineClient;
  let host: string;
  let folder: string;
  let methods: Set<string>;
  let answer: unknown;
  let broken: { readonly route: RegExp; readonly type: string } | undefined;
  let out: string;
  let err: string;

  beforeEach(async () => {
    folder = folderWith({});
    vi.spyOn(process, 'cwd').mockReturnValue(folder);
    const simulation = await openSimulation({ paused: true });
    client = simulation.client;
    [host, methods, answer, out, err] = [`unix://${folder}/s`, new Set(), undefined, '', ''];
    broken = undefined;
    const listener = await listenHttp({ kind: 'unix', path: `${folder}/s` }, async (request) => {
      methods.add(request.method);
      if (broken?.route.test(request.path))
        return { status: 200, headers: { 'Content-Type': broken.type }, json: [null] };
      return answer
        ? { status: 200, headers: { 'Content-Type': 'application/json' }, json: answer }
        : simulation.live.request('swarm-1', request);
    });
    catchOutput(
      (text) => {
        out += text;
      },
      (text) => {
        err += text;
      },
    );
    return async () => {
      await listener.close();
      await simulation.close();
    };
  });
  afterEach(() => void vi.restoreAllMocks());

  it('doctor exits with 0 for a healthy swarm and 1 for a down node, and only reads', async () => {
    expect(await doctor(['--host', host, '--what-if'])).toBe(0);
    expect(out).toMatch(/^No errors or warnings.*swarm-1 +is lost.*\nNot checked:\n( {2}[^\n]*\n)+$/s);
    expect(err).toContain('(3 of 3)');
    await client.lab.power('swarm-2', 'off');
    await client.lab.step({ milliseconds: 60_000 });
    out = '';
    expect(await doctor(['--host', host, '--format', 'json'])).toBe(1);
    expect(JSON.parse(out).findings[0]).toEqual({
      code: 'node-down',
      level: 'failure',
      isBlocking: true,
      severity: 'error',
      subject: 'swarm-2',
      message: 'The node swarm-2 is down.',
      evidence: [expect.stringContaining('heartbeat failure')],
      fix: expect.stringMatching(/\nsudo systemctl start docker$/),
      page: 'doctor.md#problems',
    });
    expect([...methods].filter((method) => method !== 'HEAD')).toEqual(['GET']);
  });

  it('doctor exits with 2 when no Docker engine answers', async () => {
    expect(await doctor(['--host', `${host}-missing`])).toBe(2);
    answer = [null];
    expect(await doctor(['--host', host])).toBe(2);
    expect([out, err]).toEqual(['', expect.stringMatching(/s-missing.*isn't that of a Docker engine/s)]);
  });

  it.each([
    ['a login page', /\/(?!_ping)/, 'text/html', /GET \/\w+ isn't that of a Docker engine: it is a web page/],
    ['a broken list of networks', /\/networks/, 'application/json', /GET \/networks isn't that of a Docker engine/],
    ['broken engine info', /\/info/, 'application/json', /GET \/info isn't that of a Docker engine/],
  ])(
    'doctor exits with 2 and names the route when it gets %s, even if a node is down',
    async (_, route, type, message) => {
      await client.lab.power('swarm-2', 'off');
      await client.lab.step({ milliseconds: 60_000 });
      broken = { route, type };
      expect(await doctor(['--host', host])).toBe(2);
      expect([out, err]).toEqual(['', expect.stringMatching(message)]);
    },
  );

  it('doctor --wait shows its progress on one terminal line, and clears it at the end', async () => {
    const Labels = { 'com.docker.stack.namespace': 'shop' };
    for (const Name of ['shop_api', 'shop_web'])
      await client.services.create({ Name, Labels, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
    const { isTTY, columns } = process.stderr;
    onTestFinished(() => void Object.assign(process.stderr, { isTTY, columns }));
    Object.assign(process.stderr, { isTTY: true, columns: 44 });
    expect(await doctor(['--host', host, '--wait', 'shop', '--timeout', '0s'])).toBe(1);
    expect(err.split('\r\x1b[K')).toEqual([
      `Swarm: ${host}\n`,
      expect.stringMatching(/^(?=.{43}$)\d+s {2}0\/2 well {2}shop_api: 0\/1, starting/),
      '',
    ]);
  });

  it("doctor's fix for local data is an export command that works and shows the volume", async () => {
    const Labels = { 'com.docker.stack.namespace': 'shop' };
    const Mounts = [{ Type: 'volume', Source: 'shop_data', Target: '/data', VolumeOptions: { Labels } }] as const;
    await client.services.create({
      Name: 'shop_db',
      Labels,
      TaskTemplate: { ContainerSpec: { Image: 'nginx', Mounts } },
    });
    await client.lab.step({ milliseconds: 60_000 });
    await doctor(['--host', host, '--format', 'json']);
    const { fix } = JSON.parse(out).findings.find(({ code }: { code: string }) => code === 'local-data');
    const [program, verb, ...args] = fix.split('\n')[1].split(' ');
    expect([program, verb]).toEqual(['swarmscope', 'export']);
    out = '';
    expect(await runExport([...args, '--host', host])).toBe(0);
    expect(out).toMatch(/ db:\n.*volumes:.*\/data/s);
  });

  it('doctor --wait waits for a stack and prints a line for each change', async () => {
    const Labels = { 'com.docker.stack.namespace': 'shop' };
    await client.services.create({ Name: 'shop_web', Labels, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
    expect(await doctor(['--host', host, '--wait', 'shop', '--timeout', '0s'])).toBe(1);
    await client.lab.step({ milliseconds: 60_000 });
    expect(await doctor(['--host', host, '--wait', 'shop'])).toBe(0);
    expect(err).toMatch(
      /shop_web: 0\/1, starting\nSwarm: .*\n.*shop_web: 1\/1, well\n.*Examining the connections.*\n$/,
    );
    expect(await doctor(['--host', host, '--wait', 'shpo'])).toBe(2);
    await expect(doctor(['--host', host, '--wait'])).rejects.toThrow('name of a stack');
    await expect(doctor(['--host', host, '--url', 'http://127.0.0.1/'])).rejects.toThrow('--url needs --wait');
    expect(methods).not.toContain('POST');
  });

  it('doctor --wait prints a crash loop once', async () => {
    const Labels = { 'com.docker.stack.namespace': 'shop' };
    const ContainerSpec = { Image: 'busybox', Command: ['false'] };
    await client.services.create({ Name: 'shop_job', Labels, TaskTemplate: { ContainerSpec } });
    await client.lab.step({ milliseconds: 20_000 });

    expect(await doctor(['--host', host, '--wait', 'shop', '--timeout', '1s'])).toBe(1);
    expect(err.match(/shop_job.*/g)).toEqual([expect.stringContaining('keeps crashing')]);
  });

  describe('in a project', () => {
    const write = (name: string, text: string) => fs.writeFileSync(path.join(folder, name), text);
    const run = (...args: string[]) => {
      out = '';
      return doctor(['--host', host, ...args]);
    };

    /** Deploys the stack `shop` again, as Docker does: it also updates the services that stay the same. */
    async function deploy(services: Readonly<Record<string, ContainerSpec>>, milliseconds: number) {
      const Labels = { 'com.docker.stack.namespace': 'shop' };
      for (const [name, ContainerSpec] of Object.entries(services)) {
        const spec = { Name: `shop_${name}`, Labels, TaskTemplate: { ContainerSpec } };
        const old = await client.services.inspect(spec.Name).catch(() => undefined);
        await (old ? client.services.update(old.ID, old.Version.Index, spec) : client.services.create(spec));
      }
      await client.lab.step({ milliseconds });
    }

    it.each([[[]], [['--wait', 'shop']]])('doctor %j obeys a comment and the project file', async (args) => {
      const stack = (comment: string) =>
        `services:\n  cache: {image: redis, deploy: {replicas: 1}}\n  web:\n    image: nginx\n    environment:\n      URL: redis://cache:6379 # swarmscope-ignore-line ${comment}\n`;
      const project = 'stacks: {shop: stack.yml}\n';
      const gated = () => run(...args, '--fail-on', 'harm');
      await deploy({ cache: { Image: 'redis' }, web: { Image: 'nginx', Env: ['URL=redis://cache:6379'] } }, 60_000);

      write('swarmscope.yml', project);
      write('stack.yml', stack('no-shared-network'));
      expect(await gated()).toBe(0);
      expect(out).toContain('Silenced problems: 1');

      write('stack.yml', stack('local-data'));
      expect(await gated()).toBe(1);

      write('swarmscope.yml', `${project}ignore: [no-shared-network]`);
      expect(await gated()).toBe(0);

      write('swarmscope.yml', 'ignore: [');
      expect(await gated()).toBe(1);
      expect(err).toContain('so it silences nothing');
    });

    it('the wait tells an old fault from a new one, and passes it on request', async () => {
      const services = { web: { Image: 'nginx' }, job: { Image: 'busybox', Command: ['false'] } };
      const wait = (...more: string[]) => run('--wait', 'shop', '--timeout', '0s', ...more);

      write('swarmscope.yml', 'ignore: [crash-loop]');
      await deploy(services, 120_000);
      expect(await wait()).toBe(1);
      expect(out).not.toContain('unchanged');

      await deploy(services, 1_000);
      expect(await wait()).toBe(0);

      write('swarmscope.yml', 'ignore: []');
      expect(await wait('--accept', 'crash-loop:web')).toBe(1);
      expect(out).toMatch(/shop_job is unchanged, and was already failing.*add --accept crash-loop:shop_job/s);

      await deploy(services, 120_000);
      expect(await wait('--accept', 'crash-loop:job')).toBe(0);
      expect(out).toMatch(/is well .*, apart from shop_job.*warning: shop_job.*may have been failing/s);
    });
  });

  it("doctor --probe needs --yes, and reports a probe that can't run as an error", async () => {
    await expect(doctor(['--host', host, '--probe'])).rejects.toThrow('--yes');
    expect(err).toContain('creates an overlay network and a global service');
    expect(await doctor(['--host', host, '--probe', '--yes', '--network', 'none'])).toBe(1);
    expect(out).toMatch(/probe-failed.*none isn't an overlay network.*traffic between nodes \(--probe\)/s);
    expect(methods).not.toContain('POST');
  });
});
