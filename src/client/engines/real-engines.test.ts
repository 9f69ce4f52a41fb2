import diagnostics from 'node:diagnostics_channel';
import fs from 'node:fs';
import http from 'node:http';
import type { Socket } from 'node:net';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import type { Node } from '../../api';
import { attempt } from '../../api/errors';
import { english } from '../../formats/message';
import { EngineClient } from '../engine-client';
import { writeContext } from '../node/docker-contexts';
import { ReadOnlyTransport } from '../read-only-transport';
import type { Transport } from '../transport';
import type { NodeEngine } from './node-engines';
import type { RealEnginesOptions } from './real-engines';
import { RealEngines } from './real-engines';
import { describeMissingRoute, findJumpRoute } from './routes';

const nodeOf = (ID: string, Hostname = ID, Addr = '192.0.2.1') =>
  ({ ID, Spec: {}, Description: { Hostname }, Status: { State: 'ready', Addr } }) as Node;

const infoOf = (NodeID: string) => ({ Swarm: { NodeID, LocalNodeState: 'active' } });
const reasonOf = ({ reason }: NodeEngine) => reason && english(reason);

/** An ssh that connects to nothing. It notes its arguments, and answers as the node whose ID is the address's end. */
const fakeSsh = (log: string) => String.raw`#!/bin/sh
  [ "$1" = -G ] && { cat '${log}.config'; exit; }
  echo "$$ $*" >>'${log}'
  id=$(echo "$*" | sed 's/.*HostName=192.0.2.\([0-9]*\).*/\1/')
  [ "$id" = 99 ] && { printf 'Welcome\n\033[2JPermission denied (publickey).\n' >&2; exit 255; }
  body='{"Swarm":{"NodeID":"n'$id'","LocalNodeState":"active"}}'
  while read request; do
    while read line && [ ${'$'}{#line} -gt 1 ]; do :; done
    printf 'HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s' ${'$'}{#body} "$body"
  done`;

function setUp(options: Partial<RealEnginesOptions> = {}) {
  const folder = folderWith({});
  const log = path.join(folder, 'logins');
  fs.writeFileSync(log, '');
  fs.writeFileSync(path.join(folder, 'ssh'), fakeSsh(log), { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${path.delimiter}${process.env.PATH}`);
  vi.stubEnv('DOCKER_CONFIG', folder);

  const sockets: Socket[] = [];
  const countOpen = () => sockets.filter(({ destroyed }) => !destroyed).length;
  let mostOpen = 0;
  const noteSocket = (message: unknown) => {
    sockets.push((message as { socket: Socket }).socket);
    mostOpen = Math.max(mostOpen, countOpen());
  };
  diagnostics.subscribe('net.client.socket', noteSocket);

  const request = async () => ({ status: 200, headers: {}, body: infoOf('manager') });
  const swarm = new EngineClient({ request } as unknown as Transport);
  const manager = { host: 'ssh://me@manager.invalid:2222' };
  const engines = new RealEngines({ swarm, manager, restrict: (same) => same, mayJump: () => false, ...options });
  onTestFinished(() => {
    vi.useRealTimers();
    engines.close();
    diagnostics.unsubscribe('net.client.socket', noteSocket);
    vi.unstubAllEnvs();
  });

  /** Serves an engine, and gives it a context. */
  async function serve(context: string, id = context) {
    const engine = { id, hangs: false, drops: false, requests: [] as string[], host: '' };
    const server = http.createServer(({ method, url = '', socket }, response) => {
      engine.requests.push(`${method} ${url}`);
      if (engine.drops) return void socket.destroy();
      if (engine.hangs) return;
      response.setHeader('Content-Type', 'application/json');
      response.end(JSON.stringify(url === '/info' ? infoOf(engine.id) : { Volumes: [] }));
    });
    server.on('upgrade', (_, socket) =>
      socket.resume().write('HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n'),
    );

    const socket = path.join(folder, `${context}.sock`);
    await new Promise<void>((resolve) => server.listen(socket, resolve));
    onTestFinished(() => void server.close());
    engine.host = `unix://${socket}`;
    await writeContext(context, engine.host, '');
    return engine;
  }

  const logins = () => fs.readFileSync(log, 'utf8').split('\n').filter(Boolean);
  const configure = (text: string) => fs.writeFileSync(`${log}.config`, text);
  return { engines, swarm, serve, logins, configure, countOpen, mostOpen: () => mostOpen };
}

const names = (count: number) => Array.from({ length: count }, (_, index) => `n${index + 1}`);
const identityCheck = ['GET /_ping', 'GET /info'];

describe('a node’s context', () => {
  it('is used only for the node of its name, and gets nothing before the check of the ID', async () => {
    const { engines, swarm, serve, logins } = setUp();
    const [right, foreign, misnamed] = await Promise.all([serve('n1'), serve('n2', 'stranger'), serve('other', 'n3')]);
    const usual = await serve('usual', 'n4');
    vi.stubEnv('DOCKER_HOST', usual.host);

    expect((await engines.engineOf(nodeOf('manager', 'n1'))).client).toBe(swarm);
    expect(right.requests).toEqual([]);
    await (await engines.engineOf(nodeOf('n1'))).client?.volumes.list();
    expect(right.requests).toEqual([...identityCheck, 'GET /volumes']);

    expect(reasonOf(await engines.engineOf(nodeOf('n2')))).toBe(
      'The Docker context n2 leads to another engine than the node n2, so run "docker context update n2 --docker host=ssh://me@192.0.2.1".',
    );
    expect(foreign.requests).toEqual(identityCheck);

    expect(reasonOf(await engines.engineOf(nodeOf('n3')))).toBe(
      'To reach the node n3, add --via-manager, or run "docker context create n3 --docker host=ssh://me@192.0.2.1".',
    );
    expect(reasonOf(await engines.engineOf(nodeOf('n4', 'default')))).toMatch(/^No Docker context can have/);
    expect([misnamed.requests, usual.requests, logins()]).toEqual([[], [], []]);
  });

  it('is checked again after its connection has broken', async () => {
    const { engines, serve } = setUp();
    const engine = await serve('n1');
    const { client } = await engines.engineOf(nodeOf('n1'));
    engine.drops = true;
    await expect(client?.volumes.list()).rejects.toThrow();

    Object.assign(engine, { drops: false, id: 'stranger', requests: [] });
    await expect(client?.volumes.list()).rejects.toThrow('no longer the node n1');
    expect(engine.requests).toEqual(identityCheck);
  });

  it('only reads if the swarm’s connection does', async () => {
    const { engines, serve } = setUp({ restrict: (transport) => new ReadOnlyTransport(transport) });
    const engine = await serve('n1');
    const { client } = await engines.engineOf(nodeOf('n1'));
    await expect(client?.execs.create('a', { Cmd: ['sh'] })).rejects.toThrow('only reads');
    await expect(client?.execs.start('a')).rejects.toThrow('only reads');
    expect(engine.requests).toEqual(identityCheck);
  });
});

describe('the connections', () => {
  it('to 50 nodes open eight at a time, pass one that hangs, and all close', async () => {
    const { engines, serve, countOpen, mostOpen } = setUp();
    const [hanging, ...others] = await Promise.all(names(50).map((name) => serve(name)));
    hanging!.hangs = true;
    expect(mostOpen()).toBe(0);

    const [stuck, ...reads] = names(50).map(async (name) => {
      const engine = await engines.engineOf(nodeOf(name));
      return engine.client ? engine.client.volumes.list() : reasonOf(engine);
    });
    expect(await Promise.all(reads)).toEqual(others.map(() => []));
    expect(others.map(({ requests }) => requests)).toEqual(others.map(() => [...identityCheck, 'GET /volumes']));
    expect(mostOpen()).toBe(8);

    engines.close();
    expect(await stuck).toMatch(/^The node n1 doesn’t answer/);
    expect(reasonOf(await engines.engineOf(nodeOf('n2')))).toMatch(/was closed/);
    expect(countOpen()).toBe(0);
  });

  it('give up on a hanging node after ten seconds, leave it alone for a while, and close when idle', async () => {
    const { engines, serve, countOpen } = setUp();
    const engine = Object.assign(await serve('n1'), { hangs: true });
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    const first = engines.engineOf(nodeOf('n1'));
    while (engine.requests.length === 0) await new Promise(setImmediate);
    await vi.advanceTimersByTimeAsync(10_000);

    const sentence = 'The node n1 doesn’t answer (no answer within 10 s), so check "docker --context n1 info".';
    engine.hangs = false;
    expect([await first, await engines.engineOf(nodeOf('n1'))].map(reasonOf)).toEqual([sentence, sentence]);

    await vi.advanceTimersByTimeAsync(30_000);
    expect((await engines.engineOf(nodeOf('n1'))).client).toBeDefined();
    expect(countOpen()).toBe(1);
    await vi.advanceTimersByTimeAsync(61_000);
    expect(countOpen()).toBe(0);
  });

  it('let a request that waits for a place time out, or be cancelled', async () => {
    const { engines, serve } = setUp();
    const waiting = await serve('late');
    const { client } = await engines.engineOf(nodeOf('late'));
    const lines = [];
    for (const name of names(8)) {
      await serve(name);
      lines.push(await (await engines.engineOf(nodeOf(name))).client?.execs.start('a'));
    }

    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const stop = new AbortController();
    const cancelled = client?.containers.stats('a', { signal: stop.signal });
    const patient = client?.volumes.list().catch(String);
    stop.abort(new Error('cancelled'));
    await expect(cancelled).rejects.toThrow('cancelled');
    await vi.advanceTimersByTimeAsync(30_000);
    expect(await patient).toMatch(/8 other nodes stayed in use for 30 s/);
    expect(waiting.requests).toEqual(identityCheck);

    vi.useRealTimers();
    lines[0]?.close();
    expect(await client?.volumes.list()).toEqual([]);
  });

  it('of open terminals take no place from other nodes, and close with the swarm’s', async () => {
    const { engines, serve, countOpen } = setUp();
    for (const name of names(9)) {
      await serve(name);
      await (await engines.engineOf(nodeOf(name))).client?.execs.start('a', { Tty: true });
    }
    expect(countOpen()).toBe(9);
    engines.close();
    expect(countOpen()).toBe(0);
  });
});

describe('the jump through the manager', () => {
  const behind = (number: number) => nodeOf(`n${number}`, `n${number}`, `192.0.2.${number}`);

  it('needs the agreement, checks the ID, and leaves no ssh running', async () => {
    let isAllowed = false;
    const { engines, serve, logins } = setUp({ mayJump: () => isAllowed });
    await serve('n2', 'stranger');
    expect(await engines.engineOf(behind(2))).toMatchObject({ mayJump: true });
    expect(logins()).toEqual([]);

    isAllowed = true;
    expect((await engines.engineOf(behind(2))).client).toBeDefined();
    expect(logins()[0]).toMatch(
      / -J me@manager\.invalid:2222 -o HostName=192\.0\.2\.2 .* -l me -p 2222 -- manager\.invalid docker system dial-stdio$/,
    );
    expect(reasonOf(await engines.engineOf(nodeOf('n4', 'n4', '192.0.2.3')))).toMatch(/192.0.2.3 isn’t the node n4/);

    isAllowed = false;
    expect((await engines.engineOf(behind(2))).client).toBeUndefined();
    engines.close();
    const isRunning = (login: string) => attempt(() => process.kill(Number.parseInt(login, 10), 0));
    await expect.poll(() => logins().filter(isRunning)).toEqual([]);
  });

  it.each([
    ['port 22\nhostkeyalias compute.1\n', 'HostKeyAlias=192.0.2.99'],
    ['hostkeyalias compute.1\r\nport 2222\r\n', 'HostKeyAlias=[192.0.2.99]:2222'],
    ['port 2222\n', undefined],
  ])('with the configuration %j, gives the login and the advice %s', async (config, option) => {
    const { engines, logins, configure } = setUp({ mayJump: () => true });
    configure(config);
    const advice = reasonOf(await engines.engineOf(behind(99)));
    expect([logins()[0], advice].map((text) => text?.match(/HostKeyAlias[^ ']+/)?.[0])).toEqual([option, option]);
  });

  it('replaces a context that leads nowhere', async () => {
    let isAllowed = false;
    const { engines, serve } = setUp({ mayJump: () => isAllowed });
    Object.assign(await serve('n2'), { drops: true });
    expect(await engines.engineOf(behind(2))).toMatchObject({ mayJump: true });

    isAllowed = true;
    expect((await engines.engineOf(behind(2))).client).toBeDefined();
  });

  it('repeats a failed login only for the user, and quotes one clean line of it', async () => {
    const { engines, logins } = setUp({ mayJump: () => true });
    for (const _ of [1, 2])
      expect(reasonOf(await engines.engineOf(behind(99), { isBackground: true }))).toBe(
        'The login to the node n99 failed ([2JPermission denied (publickey)), so log in once with "ssh -J me@manager.invalid:2222 -o HostName=192.0.2.99 -o ControlPath=none ssh://me@manager.invalid:2222".',
      );
    expect(logins()).toHaveLength(1);
    await engines.engineOf(behind(99));
    expect(logins()).toHaveLength(2);
  });

  it('goes through ssh in VS Code too, which gives its own agent to each request without a socket’s path', async () => {
    const { request } = http;
    const patched = vi.spyOn(http, 'request').mockImplementation((options) => {
      if (!(options as http.RequestOptions).socketPath) throw new Error('the request has left ssh');
      return request(options);
    });
    onTestFinished(() => patched.mockRestore());

    const { engines } = setUp({ mayJump: () => true });
    expect(reasonOf(await engines.engineOf(behind(2)))).toBeUndefined();
    expect(patched).toHaveBeenCalled();
  });

  const overSsh = { host: 'ssh://me@manager.invalid' };

  it.each([
    ['10.1.2.3', '10.1.2.3'],
    ['fd00::2', 'fd00::2'],
    ...['0.0.0.0', '127.0.0.1', '::1', '169.254.0.1', '10.1', 'worker', 'fd00::2%h', ''].map((text) => [
      text,
      undefined,
    ]),
  ])('takes the address "%s" as %s', (text, address) => {
    expect(findJumpRoute(nodeOf('n1', 'n1', text), overSsh)?.jumpTo?.address).toBe(address);
  });

  it('takes a manager’s Raft address if its status has none, and needs a connection over SSH', () => {
    const manager = { ...nodeOf('n1', 'n1', '0.0.0.0'), ManagerStatus: { Addr: '[fd00::2]:2377' } };
    expect(findJumpRoute(manager, overSsh)?.jumpTo?.address).toBe('fd00::2');
    expect(findJumpRoute(manager, { host: 'tcp://manager.invalid:2376' })).toBeUndefined();
  });

  it('lets no text of a node become an option or a command, for ssh or in the advice', async () => {
    const pieces = [
      '-o',
      '-',
      'ProxyCommand=x',
      '10.0.0.2',
      'fd00::2',
      'web',
      ' ',
      '\n',
      ';',
      '$(x)',
      '`',
      '%h',
      '"',
      '@',
      ',',
    ];
    const text = fc.array(fc.constantFrom(...pieces), { maxLength: 3 }).map((parts) => parts.join(''));
    const harmless =
      /^docker context create \w[\w.+-]* --docker (host=ssh:\/\/me@\w[\w.]*|'host=ssh:\/\/me@\[[\da-f:.]+\]')$/;

    await fc.assert(
      fc.property(text, text, (hostname, address) => {
        const node = nodeOf('n1', hostname, address);
        expect(findJumpRoute(node, overSsh)?.jumpTo?.address ?? '0').toMatch(/^[\da-f][\da-f:.]*$/);

        const [name, command] = describeMissingRoute(node, overSsh).reason.values;
        expect(name).toMatch(/^\w[\w.+-]*$/);
        if (command !== undefined) expect(command).toMatch(harmless);
      }),
      { numRuns: 1_000 },
    );
  });
});
