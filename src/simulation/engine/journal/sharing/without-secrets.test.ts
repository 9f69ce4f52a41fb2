import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../../../test/testing/folder';
import { second } from '../../../runtime';
import { defaultConfig } from '../../config';
import { LiveCluster } from '../../lifecycle/live-cluster';
import { FileSink } from '../../listeners/file-sink';
import { nodeTimers } from '../../listeners/host-timers';
import type { BlobReader } from '../../state/state';
import type { Lines } from '../lines';
import { readJournal } from '../read';
import { withBlobs } from '../with-blobs';
import { leaveOutSecrets, withoutSecrets } from './without-secrets';

const options = { config: defaultConfig, host: nodeTimers, paused: true };

async function picture(live: LiveCluster): Promise<string> {
  const paths = ['/services', '/tasks', '/nodes', '/networks', '/secrets'];
  const answers = paths.map((path) => live.request('swarm-1', { method: 'GET', path }));
  return JSON.stringify((await Promise.all(answers)).map(({ json }) => json));
}

/** Returns all lines of a journal, with the blobs that they refer to. */
async function journalOf(lines: Lines, blobs: BlobReader): Promise<string[]> {
  const all: string[] = [];
  for await (const line of withBlobs(lines, blobs)) all.push(line);
  return all;
}

describe('a journal prepared for sharing', () => {
  it('a shared journal has no secret contents or passwords, and replays to the same swarm', async () => {
    const live = await LiveCluster.create(options);
    const post = (path: string, body: unknown, headers = {}) =>
      live.request('swarm-1', {
        method: 'POST',
        path,
        // The body is text, as it would be from a socket.
        body: JSON.stringify(body),
        headers: { 'content-type': 'application/json', ...headers },
      });
    const secret = await post('/secrets/create', { Name: 'db', Data: btoa('hunter2 hunter2'), Labels: { a: 'b' } });
    const { ID } = secret.json as { ID: string };
    // This update is refused because the secret's contents differ. It must still be refused after redaction.
    const spec = { Name: 'db', Data: btoa('other'), Labels: {} };
    await post(`/secrets/${ID}/update?version=11`, spec);
    const service = (password: string) => ({
      Name: 'web',
      TaskTemplate: {
        ContainerSpec: { Image: 'nginx', Env: [`DB_PASSWORD=${password}`, 'MODE=fast'], Secrets: [] },
      },
      Mode: { Replicated: { Replicas: 2 } },
    });
    await post('/auth', { username: 'me', password: 'hunter2', serveraddress: '' });
    const made = await post('/services/create', service('hunter2'), {
      'x-registry-auth': btoa('{"password":"hunter2"}'),
    });
    const settings = { 'config.json': '{"auths":{"r.test":{"auth":"hunter2"}}}' };
    await live.request('swarm-1', { method: 'PATCH', path: '/lab/docker', body: settings });
    // A file to be mounted, and a large file.
    const files = { '/home/me/notes.txt': 'my hunter notes', '/home/me/book.txt': 'hunter '.repeat(20_000) };
    await live.request('swarm-1', { method: 'PUT', path: '/lab/nodes/swarm-1/files', body: JSON.stringify(files) });
    await live.pacer.advanceTo(live.cluster.sim.now + 20 * second);
    const web = (made.json as { ID: string }).ID;
    const { json } = await live.request('swarm-1', { method: 'GET', path: `/services/${web}` });
    const version = (json as { Version: { Index: number } }).Version.Index;
    // A change of only the password must still count as an update.
    expect((await post(`/services/${web}/update?version=${version}`, service('hunter3'))).status).toBe(200);
    await live.pacer.advanceTo(live.cluster.sim.now + 60 * second);
    const whole = await journalOf(live.whole, live.blobs);
    const lines = withoutSecrets(whole);
    const text = lines.join('\n');
    const login = btoa('{"password":"hunter2"}');
    for (const hidden of ['hunter', login, btoa('hunter2 hunter2'), btoa('other')]) expect(text).not.toContain(hidden);
    expect(text).toContain('MODE=fast');
    // Repeats the check after the swarm was stored and reopened, when the secrets are in its state.
    const sink = new FileSink(path.join(folderWith({}), 'journal'));
    const { live: stored } = await LiveCluster.restore(whole, { ...options, sink });
    await stored.store();
    const kept = await journalOf((await sink.read())!, sink.blobs);
    expect(kept.join('\n')).toContain(btoa('hunter2 hunter2'));
    const shared = withoutSecrets(kept);
    for (const hidden of ['hunter', login, btoa('hunter2 hunter2')]) expect(shared.join('\n')).not.toContain(hidden);
    const { live: opened } = await LiveCluster.restore(shared, options);
    const own = (shown: string) => shown.replace(/DB_PASSWORD=[\w-]+/g, 'DB_PASSWORD');
    expect(own(await picture(opened))).toBe(own(await picture(stored)));
    await stored.close();
    expect(readJournal(lines).damage).toBeUndefined();
    const again = await LiveCluster.restore(lines, options);
    const hide = (shown: string) => shown.replace(/DB_PASSWORD=[\w-]+/g, 'DB_PASSWORD');
    expect(hide(await picture(again.live))).toBe(hide(await picture(live)));
  });
});

describe('an untrusted journal', () => {
  const head = JSON.stringify({ swarmscope: 1, config: defaultConfig });
  const request = { t: defaultConfig.start, node: 'swarm-1', method: 'GET', path: '/' };

  it('a journal with an invalid header or entry is reported as damaged, with the line number', () => {
    const heads = [
      { swarmscope: 1, config: { ...defaultConfig, nodes: 1e9 } },
      { swarmscope: 1, config: { ...defaultConfig, nodes: [{ name: 7 }] } },
      { swarmscope: 1, config: { ...defaultConfig, profile: 'constructor' } },
      { swarmscope: 1, config: null },
      [],
      7,
    ];
    for (const wrong of heads)
      expect(readJournal([JSON.stringify(wrong)]).damage, JSON.stringify(wrong)).toMatch(/^line 1/);
    const entries = [
      null,
      { ...request, t: 9e15 },
      { ...request, headers: { 'content-type': 5 } },
      { ...request, bytes: '%%%%' },
      { ...request, text: {} },
      { t: defaultConfig.start, of: 0, input: '*' },
      { t: defaultConfig.start, speed: -1 },
    ];
    for (const wrong of entries) {
      expect(readJournal([head, JSON.stringify(wrong)]).damage, JSON.stringify(wrong)).toMatch(/^line 2/);
    }
    expect(readJournal([head, JSON.stringify(request)]).damage).toBeUndefined();
  });
});

it('the redaction of a journal yields after each entry, in all three passes', () => {
  expect([...leaveOutSecrets(['{}', '{"t":1}', '{"t":2}', '{"t":3}'])]).toHaveLength(9);
});
