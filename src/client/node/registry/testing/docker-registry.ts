// Runs Debian's docker-registry on loopback, for as long as a test lasts.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { hashSync } from 'bcryptjs';
import { onTestFinished } from 'vitest';
import { folderWith } from '../../../../../test/testing/folder';
import type { MadeImage } from './images';
import { basic } from './servers';

export const hasDockerRegistry = spawnSync('docker-registry', ['--version']).status === 0;

const listening = /listening on (127\.0\.0\.1:\d+)/;

/** With `login`, as `user:password`, the registry refuses everybody else. */
export async function dockerRegistry(login?: string) {
  const folder = folderWith({});
  const child = spawn('docker-registry', ['serve', writeSettings(folder, login)], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const ended = once(child, 'exit');
  const stop = async () => {
    child.kill();
    await ended;
  };
  onTestFinished(async () => {
    await stop();
  });

  const host = await new Promise<string>((resolve, reject) => {
    createInterface(child.stderr).on('line', (line) => {
      const [, address] = listening.exec(line) ?? [];
      if (address) resolve(address);
    });
    void ended.then(() => reject(new Error("docker-registry didn't start")));
  });

  const send = async (method: string, url: string, type = 'application/octet-stream', body?: Buffer) => {
    const headers = { 'content-type': type, ...(login && { authorization: basic(login) }) };
    const response = await fetch(url, { method, headers, body: body && new Uint8Array(body) });
    if (!response.ok) throw new Error(`${method} ${url}: ${await response.text()}`);
    return response.headers.get('location');
  };

  const push = async (name: string, { blobs, manifests, digest: top }: MadeImage) => {
    const [repository, tag] = name.split(':');
    const base = `http://${host}/v2/${repository}`;
    for (const { digest, bytes } of blobs) {
      const upload = await send('POST', `${base}/blobs/uploads/`);
      await send('PUT', `${upload}&digest=${digest}`, undefined, bytes);
    }
    for (const { digest, mediaType, bytes } of manifests)
      await send('PUT', `${base}/manifests/${digest === top ? tag : digest}`, mediaType, bytes);
  };
  return { host, push, stop };
}

function writeSettings(folder: string, login: string | undefined): string {
  const [user, password = ''] = login?.split(':') ?? [];
  const passwords = path.join(folder, 'htpasswd');
  if (login) fs.writeFileSync(passwords, `${user}:${hashSync(password, 4)}\n`);

  const settings = {
    version: '0.1',
    storage: { inmemory: {} },
    http: { addr: '127.0.0.1:0' },
    ...(login && { auth: { htpasswd: { realm: 'tests', path: passwords } } }),
  };
  const file = path.join(folder, 'config.yml');
  fs.writeFileSync(file, JSON.stringify(settings));
  return file;
}
