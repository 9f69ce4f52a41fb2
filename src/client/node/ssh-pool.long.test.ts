import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { attempt } from '../../api/errors';
import { DialTransport } from '../dial-transport';
import { realEngine } from './real-engine';
import { keepSshThroughSignals } from './ssh-agent';

const cleanUps: (() => void)[] = [];
afterEach(() => {
  vi.restoreAllMocks();
  for (const cleanUp of cleanUps.splice(0)) cleanUp();
});

/**
 * Connects through a fake ssh that logs its logins, and refuses those above `limit`. A request's path selects how the
 * fake answers: never, late, with an unfinished body, or by exiting.
 */
function fakeSsh({ limit = 99, header = '' } = {}) {
  const folder = folderWith({});
  const [ssh, log] = [path.join(folder, 'ssh'), path.join(folder, 'logins')];
  const script = String.raw`#!/bin/sh
    echo "$$ $*" >>'${log}'
    [ $(wc -l <'${log}') -le ${limit} ] || { echo Connection refused >&2; exit 255; }
    echo Authorized users only >&2; sleep 0.05
    while read method url rest; do
      while read line && [ ${'$'}{#line} -gt 1 ]; do :; done
      length=2
      case $url in /silent) continue;; /drop) echo Broken pipe >&2; exit 255;; /late) sleep 1.5;; /logs) length=9;; esac
      printf 'HTTP/1.1 200 OK\r\n${header}Content-Length: %s\r\n\r\nOK' $length
    done`;
  fs.writeFileSync(ssh, script, { mode: 0o755 });
  const connect = () => new DialTransport('x', realEngine({ host: 'ssh://me@[::1]' }, { ssh }));
  const transport = connect();
  cleanUps.push(() => {
    transport.close();
  });
  const get = async (route: string, signal?: AbortSignal) =>
    (await transport.request({ method: 'GET', path: route, signal })).body;
  const logins = () => fs.readFileSync(log, 'utf8').trim().split('\n');
  return { transport, connect, get, logins, processes: () => logins().map((line) => Number.parseInt(line, 10)) };
}

const times = <T>(count: number, act: () => Promise<T>) => Promise.all(Array.from({ length: count }, act));

it('the SSH pool logs in only once for quick requests, including those for the tail of a log', async () => {
  vi.spyOn(performance, 'now').mockReturnValue(0);
  const { transport, get, logins } = fakeSsh();
  const tail = () => transport.open({ method: 'GET', path: '/tasks/a/logs?tail=50' });
  const [answers] = await Promise.all([times(10, () => get('/info')), times(10, tail)]);
  expect(answers).toEqual(Array(10).fill('OK'));
  expect(logins()).toEqual([expect.stringContaining('-- ::1 docker')]);
});

it('the SSH pool opens up to three connections for slow requests, even after a cancelled one', async () => {
  const { get, logins } = fakeSsh();
  await get('/info');
  await expect(get('/silent', AbortSignal.timeout(30))).rejects.toThrow();
  expect(await times(4, () => get('/late'))).toEqual(Array(4).fill('OK'));
  expect(logins()).toHaveLength(3);
});

it('after a failed second login, the SSH pool keeps using its first connection and tries no more logins', async () => {
  const { transport, get, logins } = fakeSsh({ limit: 1 });
  const [answers, stream] = await Promise.all([
    Promise.all([get('/late'), get('/info')]),
    transport.open({ method: 'GET', path: '/logs' }),
  ]);
  expect([answers, stream.status]).toEqual([['OK', 'OK'], 200]);
  expect(logins()).toHaveLength(2);
});

it('the SSH pool serves a request while many streams are open', async () => {
  const { transport, get } = fakeSsh();
  await times(8, () => transport.open({ method: 'GET', path: '/logs' }));
  expect(await get('/info')).toBe('OK');
});

it('the SSH pool works with a proxy that closes each connection', async () => {
  const { get } = fakeSsh({ header: String.raw`Connection: close\r\n` });
  expect(await times(2, () => get('/info'))).toEqual(['OK', 'OK']);
});

it("the SSH pool reuses a closed transport's login for the next transport", async () => {
  const { transport, connect, get, logins } = fakeSsh();
  await get('/info');
  transport.close();
  const next = connect();
  expect((await next.request({ method: 'GET', path: '/info' })).body).toBe('OK');
  expect(logins()).toHaveLength(1);
  next.close();
});

it('the SSH pool pauses after three refused logins, for streams too', async () => {
  const { transport, get, logins } = fakeSsh({ limit: 0 });
  for (let count = 0; count < 3; count++) await expect(times(4, () => get('/info'))).rejects.toThrow(/refused$/);
  await expect(transport.open({ method: 'GET', path: '/logs' })).rejects.toThrow('refused (SSH logins pause');
  expect(logins()).toHaveLength(3);
});

it('the SSH pool pauses after three lost connections, and reports the cause without the banner', async () => {
  const { get, logins } = fakeSsh();
  for (let count = 0; count < 5; count++) await expect(get('/drop')).rejects.toThrow('[::1]: Broken pipe');
  expect(logins()).toHaveLength(3);
});

it('the SSH pool logs in again after a signal has ended all three connections', async () => {
  const { get, logins, processes } = fakeSsh();
  while ((await times(3, () => get('/late'))) && logins().length < 3);
  const lost = times(3, () => get('/silent').catch(String));
  await new Promise(setImmediate);
  for (const id of processes()) process.kill(id);
  expect(await lost).toEqual(Array(3).fill(expect.stringContaining('ended with SIGTERM')));
  expect(await get('/info')).toBe('OK');
});

it.each([true, false])(
  'keepSshThroughSignals keeps an SSH connection open through Ctrl-C (on a terminal: %s)',
  async (hasTerminal) => {
    const { get, logins, processes } = fakeSsh();
    const open = fs.openSync;
    vi.spyOn(fs, 'openSync').mockImplementation((file, ...rest) =>
      open(file === '/dev/tty' ? (hasTerminal ? os.devNull : '/no/terminal') : file, ...rest),
    );
    keepSshThroughSignals();
    await get('/info');
    const [id = 0] = processes();
    // On a terminal, ssh stays in our process group so that it can prompt, and ignores the signal.
    expect(attempt(() => process.kill(-id, 0)) ?? false).toBe(!hasTerminal);
    if (hasTerminal) process.kill(id, 'SIGINT');
    expect([await get('/info'), logins().length]).toEqual(['OK', 1]);
  },
);
