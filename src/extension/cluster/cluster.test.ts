import * as fs from 'node:fs/promises';
import * as path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import type { Transport, TransportRequest, TransportResponse } from '../../client/transport';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { readJournalFile, setDamagedAside } from '../../simulation/engine/listeners/journal-file';
import { Session } from '../../views/session';
import { sharedStorage } from './storage';

let folder: string;
beforeEach(async () => {
  folder = folderWith({});
});

describe('the journal file', () => {
  it('reading the journal file returns the lines written since it was last replaced, in order', async () => {
    const file = path.join(folder, 'deep', 'cluster.jsonl');
    const sink = new FileSink(file);
    await Promise.all(['a', 'b', 'c'].map((line) => sink.append(line)));
    await sink.replace(['x']);
    await sink.append('y');
    await sink.close();
    expect(await readJournalFile(file)).toEqual(['x', 'y']);
  });

  it('reading the journal file skips an incomplete last line, and returns undefined for a missing file', async () => {
    const file = path.join(folder, 'cluster.jsonl');
    await fs.writeFile(file, 'a\nb\n{"cut');
    expect(await readJournalFile(file)).toEqual(['a', 'b']);
    expect(await readJournalFile(path.join(folder, 'none'))).toBeUndefined();
  });

  it('saves each damaged journal under a new numbered name', async () => {
    const file = path.join(folder, 'cluster.jsonl');
    await fs.writeFile(file, 'broken');
    expect(setDamagedAside(file)).toBe('cluster.damaged-1.jsonl');
    expect(setDamagedAside(file)).toBe('cluster.damaged-2.jsonl');
    expect(await fs.readFile(path.join(folder, 'cluster.damaged-1.jsonl'), 'utf8')).toBe('broken');
  });
});

describe("the workspace's storage folder", () => {
  it('a second window on a workspace uses the same storage folder as the first', () => {
    const at = (workspace: string) => path.join('/data', workspace, 'publisher.extension');
    expect(sharedStorage(at('9f86d081884c7d659a2feaa0c55ad015-1'))).toBe(at('9f86d081884c7d659a2feaa0c55ad015'));
    expect(sharedStorage(at('-1c2b3a4d-2'))).toBe(at('-1c2b3a4d'));
    for (const own of ['9f86d081884c7d659a2feaa0c55ad015', '-1c2b3a4d', '-12345678', '1700000000000']) {
      expect(sharedStorage(at(own))).toBe(at(own));
    }
  });
});

describe("the editor's session with a cluster", () => {
  const node = (answer: (request: TransportRequest) => TransportResponse | Error): Transport => ({
    label: 'x',
    async request(request) {
      const made = answer(request);
      if (made instanceof Error) throw made;
      return made;
    },
    open: async () => ({ status: 200, headers: {}, chunks: (async function* () {})() }),
    hijack: () => Promise.reject(new Error('no raw connections here')),
    close: () => {},
  });
  const off = new Error('Cannot connect to the Docker daemon of swarm-1. Is the docker daemon running?');
  const ok = (body: unknown): TransportResponse => ({ status: 200, headers: {}, body });
  const worker: TransportResponse = {
    status: 503,
    headers: {},
    body: { message: 'This node is not a swarm manager.' },
  };
  const of = (nodes: Record<string, Transport>) =>
    new Session(async () => ({
      nodeNames: () => Object.keys(nodes),
      transportFor: (name) => nodes[name ?? '']!,
      close: async () => {},
    }));

  it('the session opens its cluster at the first request, and again only after a reset', async () => {
    let opened = 0;
    const session = new Session(async () => {
      opened++;
      return { nodeNames: () => ['a'], transportFor: () => node(() => ok([])), close: async () => {} };
    });
    const client = session.client();
    expect(opened).toBe(0);
    await Promise.all([client.nodes.list(), client.services.list()]);
    expect(opened).toBe(1);
    await session.startOver();
    await client.nodes.list();
    expect(opened).toBe(2);
  });

  it("a request during a reset goes to the new cluster, and doesn't reopen the old one", async () => {
    const opened: boolean[] = [];
    const session = new Session(async ({ fresh }) => {
      opened.push(fresh);
      const close = () => new Promise<void>((done) => setTimeout(done, 20));
      return { nodeNames: () => ['a'], transportFor: () => node(() => ok([fresh])), close };
    });
    const client = session.client();
    expect(await client.nodes.list()).toEqual([false]);
    const anew = session.startOver();
    expect(await client.nodes.list()).toEqual([true]);
    await anew;
    expect(opened).toEqual([false, true]);
  });

  it("a session that mirrored another window's swarm can reopen it as the owner, and notifies the views", async () => {
    const log: string[] = [];
    let changed: (anew: boolean) => void = () => {};
    const session = new Session(async () => {
      log.push('open');
      return {
        simulated: true,
        guest: log.length === 1,
        nodeNames: () => ['a'],
        transportFor: () => node(() => ok([])),
        follow: (listener) => {
          changed = listener;
        },
        close: async () => void log.push('close'),
      };
    });
    session.onLabChange = (path) => log.push(path);
    await session.client().nodes.list();
    expect(session.guest).toBe(true);
    changed(false);
    await session.reopen();
    expect(session.guest).toBe(false);
    expect(log).toEqual(['open', '/lab/clock', 'close', 'open', '/lab/journal']);
  });

  it('the session sends the user agent and the viewed time to a simulation, but not to a real engine', async () => {
    const heard: (TransportRequest['headers'] | undefined)[] = [];
    const cluster = (simulated: boolean) => ({
      simulated,
      nodeNames: () => ['a'],
      transportFor: () =>
        node((request) => {
          heard.push(request.headers);
          return ok([]);
        }),
      close: async () => {},
    });
    const session = new Session(async () => cluster(true));
    const command = session.clientForCommand();
    session.moment = '2026-01-01T00:00:00Z';
    await session.client().nodes.list();
    await session.client(undefined, { present: true }).nodes.list();
    await command.nodes.list();
    const inThePast = session.clientForCommand();
    const moment = { 'user-agent': 'Swarmscope', 'swarmscope-at': session.moment };
    session.moment = undefined;
    await inThePast.nodes.list();
    await session.show(cluster(false));
    await session.client().nodes.list();
    await session.clientForCommand().nodes.list();
    const present = { 'user-agent': 'Swarmscope' };
    expect(heard).toEqual([moment, present, present, moment, {}, {}]);
    await expect(command.services.remove('web')).rejects.toThrow('switched to another swarm');
    await expect(command.containers.list()).rejects.toThrow('switched to another swarm');
    expect(heard).toHaveLength(6);
  });

  it('the session sends requests to a real cluster while connected, and to the simulation afterwards', async () => {
    const asked: string[] = [];
    let closed = 0;
    const one = (name: string) => ({
      nodeNames: () => [name],
      transportFor: () =>
        node(() => {
          asked.push(name);
          return ok([]);
        }),
      close: async () => {
        closed++;
      },
    });
    const session = new Session(async () => one('simulated'));
    const client = session.client();
    await client.nodes.list();
    await session.show(one('real'));
    await client.nodes.list();
    await session.show(undefined);
    await client.nodes.list();
    expect(asked).toEqual(['simulated', 'real', 'simulated']);
    expect(closed).toBe(1);
    await session.close();
    expect(closed).toBe(2);
  });

  it('the session skips workers and powered-off nodes, and keeps using the manager that responded', async () => {
    const asked: string[] = [];
    const note = (name: string, answer: TransportResponse | Error) =>
      node((request) => {
        asked.push(`${name} ${request.path}`);
        return answer;
      });
    const client = of({ one: note('one', off), two: note('two', worker), three: note('three', ok([])) }).client();
    await client.nodes.list();
    await client.nodes.list();
    expect(asked).toEqual(['one /nodes', 'two /nodes', 'three /nodes', 'three /nodes']);
  });

  it('the session powers on a node by sending the request to another node', async () => {
    const asked: string[] = [];
    const two = node(({ path }) => {
      asked.push(path);
      return ok(undefined);
    });
    const client = of({ one: node(() => off), two }).client();
    await client.lab.power('one', 'on');
    expect(asked).toEqual([expect.stringContaining('/one/power')]);
  });

  it("the session throws the first node's error if no node can serve a request", async () => {
    await expect(
      of({ one: node(() => off) })
        .client()
        .nodes.list(),
    ).rejects.toThrow('Cannot connect');
    await expect(
      of({ one: node(() => worker) })
        .client()
        .nodes.list(),
    ).rejects.toThrow('not a swarm manager');
  });

  it('the session tries to open the cluster again after a failed attempt', async () => {
    let tries = 0;
    const session = new Session(async () => {
      if (tries++ === 0) throw new Error('not yet');
      return { nodeNames: () => ['a'], transportFor: () => node(() => ok([])), close: async () => {} };
    });
    await expect(session.client().nodes.list()).rejects.toThrow('not yet');
    await expect(session.client().nodes.list()).resolves.toEqual([]);
  });
});
