import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { EngineClient } from '../client/engine-client';
import { HttpTransport } from '../client/node/http-transport';
import { writeTar } from '../simulation/unix/archive/tar';
import { lab } from './lab';
import { serve } from './serve';
import { readServeOptions } from './serve-options';
import { runScript } from './sh/testing/run';
import { catchOutput } from './testing/testbed';
import { UsageError } from './usage';

describe('swarmscope serve', () => {
  let folder: string;
  let out: string;
  let err: string;
  let stop: () => void;
  beforeEach(() => {
    folder = folderWith({});
    [out, err] = ['', ''];
    catchOutput(
      (text) => {
        out += text;
      },
      (text) => {
        err += text;
      },
    );
    // Capture the SIGTERM handler, so that tests can call it without signalling the test runner.
    vi.spyOn(process, 'on').mockImplementation((name, listener) => {
      if (name === 'SIGTERM' && listener.name === 'stop') stop = () => listener('SIGTERM');
      return process;
    });
  });
  afterEach(() => {
    vi.restoreAllMocks();
  });

  it('serve locks its journal against a second serve, and releases the lock when it stops', async () => {
    const journal = path.join(folder, 'cluster.jsonl');
    const host = `unix://${path.join(folder, 'swarm-1.sock')}`;
    const ended = serve(['--nodes', '1', '--host', host, '--journal', journal, '--log-level', 'debug']);
    await vi.waitUntil(() => out.includes('"ready":true'));
    await expect(serve(['--journal', journal])).rejects.toThrow('another swarmscope keeps its swarm there');
    out = '';
    await lab(['--host', host, 'clock']);
    expect(JSON.parse(out)).toMatchObject({ speed: 1, paused: false });
    expect(err).toContain('swarm-1 GET /lab/clock 200');
    await expect(lab(['--host', host, 'clock', 'step', 'soon'])).rejects.toThrow(UsageError);
    stop();
    expect(await ended).toBe(0);
    expect(fs.readdirSync(folder)).toEqual(['cluster.jsonl']);
    await expect(lab(['--host', host, 'clock'])).rejects.toThrow(`no engine answers at ${host}`);
  });

  it("after a restart of serve, a shell sees its machine's saved files and the user's current files", async () => {
    const host = `unix://${path.join(folder, 'swarm-1.sock')}`;
    const options = ['--nodes', '2', '--speed', '100', '--host', host, '--files', folder, '--journal', `${folder}/j`];
    const during = async <T>(act: () => Promise<T>): Promise<T> => {
      out = '';
      const ended = serve(options);
      await vi.waitUntil(() => out.includes('"ready":true'));
      const result = await act();
      stop();
      await ended;
      return result;
    };
    const printed = async (machine: string, script: string) =>
      (await during(() => runScript(folder, script, '--host', JSON.parse(out).contexts[machine]))).out;
    fs.writeFileSync(`${folder}/mine`, 'old\n');
    await printed('swarm-1', 'docker run --name cat -v $PWD/mine:/mine alpine cat /mine; echo one > /srv/f');
    await printed('swarm-2', 'echo two > /srv/f');
    // A VirtualBox machine gets a copy of the file that its container mounts.
    await printed(
      'swarm-1',
      'docker-machine create m; docker $(docker-machine config m) run -v $PWD/mine:/mine alpine true',
    );
    fs.writeFileSync(`${folder}/mine`, 'new\n');
    expect(await printed('swarm-1', 'cat /srv/f mine; ssh swarm-2 cat /srv/f; ssh m cat $PWD/mine')).toBe(
      'one\nnew\ntwo\nnew\n',
    );
    // `serve` must copy the edited file into the mount of a container that was created before the restart.
    fs.writeFileSync(`${folder}/mine`, 'newest\n');
    expect(await printed('swarm-1', 'docker start -a cat')).toBe('newest\n');
  });

  it('serve --write-files lets containers write real files, but not while the journal is replayed', async () => {
    const files = path.join(folder, 'project');
    fs.mkdirSync(files);
    const host = `unix://${path.join(folder, 'swarm-1.sock')}`;
    const options = ['--nodes', '1', '--speed', '100', '--host', host, '--files', files, '--journal', `${folder}/j`];
    const transport = new HttpTransport(host);
    const post = (path: string, body?: object) => transport.request({ method: 'POST', path, body });
    /**
     * Starts `serve`, runs a container that creates a file, and returns the real files right after the container ends.
     */
    const touch = async (name: string, ...more: string[]) => {
      out = '';
      const ended = serve([...options, ...more]);
      await vi.waitUntil(() => out.includes('"ready":true'));
      await post('/images/create?fromImage=alpine&tag=latest');
      const Cmd = ['sh', '-c', `sleep 5; touch /d/${name}`];
      await post(`/containers/create?name=${name}`, { Image: 'alpine', Cmd, HostConfig: { Binds: [`${files}:/d`] } });
      await post(`/containers/${name}/start`);
      await post(`/containers/${name}/wait`);
      const found = fs.readdirSync(files);
      stop();
      await ended;
      return found;
    };
    expect(await touch('first')).toEqual([]);
    expect(await touch('second', '--write-files')).toEqual(['second']);
    expect(() => readServeOptions(['--write-files', '--files', os.tmpdir()])).toThrow('the folder of one project');
    expect(() => readServeOptions(['--write-files', '--files', `${files}/none`])).toThrow("isn't a folder");
  });

  it('serve opens a socket for a machine that is added while it runs', async () => {
    const host = `unix://${path.join(folder, 'swarm-1.sock')}`;
    const ended = serve(['--nodes', '1', '--no-init', '--host', host]);
    await vi.waitUntil(() => out.includes('"ready":true'));
    const { lab } = new EngineClient(new HttpTransport(host));
    await lab.addNode({ name: 'late', join: false });
    const late = (await lab.nodes()).find(({ Hostname }) => Hostname === 'late');
    expect((await new EngineClient(new HttpTransport(late!.host!)).system.info()).Name).toBe('late');
    stop();
    await ended;
  });

  it('serve suggests --undo after a failed start, and --undo opens the cluster before its last change', async () => {
    const journal = path.join(folder, 'cluster.jsonl');
    const host = `unix://${path.join(folder, 'swarm-1.sock')}`;
    const during = async (act: () => Promise<unknown>, ...more: string[]) => {
      [out, err] = ['', ''];
      const ended = serve(['--nodes', '1', '--host', host, '--journal', journal, ...more]);
      await vi.waitUntil(() => out.includes('"ready":true'));
      const result = await act();
      stop();
      await ended;
      return result;
    };
    const ask = (method: 'GET' | 'POST', path: string, body?: unknown) =>
      new HttpTransport(host).request({ method, path, body });
    const networks = async () =>
      ((await ask('GET', '/networks')).body as { readonly Name: string }[]).map(({ Name }) => Name);
    await during(() => ask('POST', '/networks/create', { Name: 'last', Driver: 'overlay' }));
    fs.writeFileSync(`${journal}.opening`, '');
    expect(await during(networks)).toContain('last');
    expect(err).toContain('add --undo');
    expect(await during(networks, '--undo')).not.toContain('last');
    expect(err).toContain('opens as it was before POST /networks/create');
    expect(fs.existsSync(`${journal}.opening`)).toBe(false);
  });

  it('serve restores large files in containers and images byte for byte after a restart', async () => {
    const journal = path.join(folder, 'cluster.jsonl');
    const host = `unix://${path.join(folder, 'swarm-1.sock')}`;
    const long = Buffer.alloc(18 * 2 ** 20, 'long \xff');
    const during = async <T>(act: () => Promise<T>): Promise<T> => {
      out = '';
      const ended = serve(['--nodes', '1', '--host', host, '--journal', journal]);
      await vi.waitUntil(() => out.includes('"ready":true'));
      const result = await act();
      stop();
      await ended;
      return result;
    };
    const ask = async (method: 'GET' | 'POST' | 'PUT', place: string, body?: unknown) =>
      (await new HttpTransport(host).request({ method, path: place, body })).body;
    const files = writeTar([{ name: 'long', kind: 'file', mode: 0o600, time: 0, data: long }]);
    const sum = async (container: string) => {
      const AttachStdout = true;
      const exec = await ask('POST', `/containers/${container}/exec`, { Cmd: ['md5sum', '/long'], AttachStdout });
      return String(await ask('POST', `/exec/${(exec as { Id: string }).Id}/start`, { Tty: true }));
    };
    const expected = createHash('md5').update(long).digest('hex');
    const made = await during(async () => {
      await ask('POST', '/images/create?fromImage=alpine&tag=3');
      await ask('POST', '/containers/create?name=one', { Image: 'alpine:3', Cmd: ['sleep', '1000'] });
      await ask('POST', '/containers/one/start');
      await ask('PUT', '/containers/one/archive?path=/', files);
      await ask('POST', '/commit?container=one&repo=with');
      await ask('POST', '/containers/create?name=two', { Image: 'with', Cmd: ['sleep', '1000'] });
      await ask('POST', '/containers/two/start');
      return [await sum('one'), await sum('two')];
    });
    expect(made).toEqual([expect.stringContaining(expected), expect.stringContaining(expected)]);
    expect(await during(async () => [await sum('one'), await sum('two')])).toEqual(made);
  });

  it('serve refuses a socket path that is too long before it creates any file', async () => {
    const options = (name: string) => readServeOptions(['--host', `unix:///${name}`]);
    expect(() => options('ü'.repeat(54))).toThrow('bytes');
    expect(options('ü'.repeat(51))?.hosts).toHaveLength(1);
    vi.stubEnv('TMPDIR', path.join(folder, 'x'.repeat(100)));
    const journal = path.join(folder, 'none.jsonl');
    await expect(serve(['--nodes', '1', '--journal', journal])).rejects.toThrow('bytes');
    vi.unstubAllEnvs();
    expect(fs.readdirSync(folder)).toEqual([]);
  });

  it('serve simulates a registry for every engine version, unless --registry offline is given', () => {
    const registry = (...args: string[]) => readServeOptions(args)?.config.registry;
    expect([registry('--engine', '20.10'), registry(), registry('--registry', 'offline')]).toEqual([
      'any',
      'any',
      'offline',
    ]);
  });

  it('serve names the options that it ignores because the cluster comes from a journal', async () => {
    const journal = path.join(folder, 'cluster.jsonl');
    const again = async (...options: string[]) => {
      [out, err] = ['', ''];
      const ended = serve(['--journal', journal, ...options]);
      await vi.waitUntil(() => out.includes('"ready":true'));
      stop();
      await ended;
      return err;
    };
    expect(await again('--nodes', '1')).toBe('');
    expect(await again('--nodes', '1', '--seed', '1')).toBe('');
    expect(await again('--nodes', '5', '--no-init', '--engine', '29')).toContain('ignoring --nodes, --no-init.');
  });

  it('serve reports an unreadable journal, an unknown log level and a missing --images file', async () => {
    await expect(serve(['--journal', folder])).rejects.toThrow(`open ${folder}: illegal operation on a directory`);
    expect(() => readServeOptions(['--log-level', 'loud'])).toThrow(
      "--log-level must be error, info or debug, not 'loud'",
    );
    const missing = path.join(folder, 'images.yml');
    expect(() => readServeOptions(['--images', missing])).toThrow(`open ${missing}: no such file or directory`);
  });
});
