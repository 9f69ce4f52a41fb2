import fs from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { profileFor } from '../../src/api';
import { defaultConfig } from '../../src/simulation/engine/config';
import { LiveCluster } from '../../src/simulation/engine/lifecycle/live-cluster';
import { nodeTimers } from '../../src/simulation/engine/listeners/host-timers';
import { millisecond, second } from '../../src/simulation/runtime';
import { alike } from './recordings/alike';

/** A request to a real engine, and the recorded response. A step without a status only prepares later steps. */
interface Step {
  readonly node: string;
  readonly ask: string;
  readonly body?: unknown;
  readonly text?: string;
  readonly headers?: Readonly<Record<string, string | null>>;
  /** Maps a JSON path in the response to a name. Later requests use the saved value as `$NAME`. */
  readonly save?: Readonly<Record<string, string>>;
  readonly status?: number;
  readonly json?: unknown;
  readonly location?: string;
}

interface Recording {
  readonly engine: string;
  readonly steps: readonly Step[];
}

const folder = path.join(import.meta.dirname, 'recordings');
const files = fs.readdirSync(folder).filter((name) => name.endsWith('.json'));

let live: LiveCluster | undefined;
afterEach(() => live?.close());

/** Advances virtual time until the response arrives, and returns it. Throws after one virtual minute. */
async function inTime<T>(answer: Promise<T>, pass: (time: number) => Promise<void>): Promise<T> {
  let there = false;
  const noted = () => {
    there = true;
  };
  answer.then(noted, noted);
  const turn = () => new Promise((resolve) => setImmediate(resolve));
  await turn();
  for (let waited = 0; !there && waited < 60; waited += 0.1) {
    await pass(100 * millisecond);
    await turn();
  }
  if (!there) throw new Error('no answer within a minute');
  return answer;
}

/** Replays a recording in the simulation, and returns one entry for each response that differs. */
async function differences(recording: Recording): Promise<string[]> {
  const config = { ...defaultConfig, profile: profileFor(recording.engine), registry: 'offline' as const };
  const cluster = await LiveCluster.create({ config, host: nodeTimers, paused: true });
  live = cluster;
  const pass = (time: number) => cluster.pacer.advanceTo(cluster.cluster.sim.now + time);
  await pass(5 * second);
  const saved = new Map<string, string>();
  const fill = (text: string) => text.replace(/\$([A-Z]+)/g, (whole, name: string) => saved.get(name) ?? whole);
  const found: string[] = [];
  for (const step of recording.steps) {
    const [method = '', ...rest] = fill(step.ask).split(' ');
    const content = step.text ?? (step.body === undefined ? undefined : JSON.stringify(step.body));
    const type = step.headers?.['Content-Type'];
    const headers: Record<string, string> =
      type === null || content === undefined ? {} : { 'content-type': type ?? 'application/json' };
    const asked = cluster.request(step.node, {
      method,
      path: rest.join(' '),
      headers,
      ...(content === undefined ? {} : { body: new TextEncoder().encode(content) }),
    });
    const answer = await inTime(asked, pass);
    for (const [place, name] of Object.entries(step.save ?? {})) {
      const value = place.split('.').reduce<unknown>((at, key) => (at as Record<string, unknown>)?.[key], answer.json);
      saved.set(name, String(value));
    }
    await pass(20 * millisecond);
    if (step.status === undefined) continue;
    const fits =
      answer.status === step.status &&
      (step.json === undefined || method === 'HEAD' || alike(answer.json, step.json)) &&
      (step.location === undefined || answer.headers.Location === step.location);
    if (fits) continue;
    const what = `${step.node} ${step.ask} ${content ?? ''}`;
    found.push(
      `${what}\n  real ${step.status} ${JSON.stringify(step.json)}\n  here ${answer.status} ${JSON.stringify(answer.json)}`,
    );
  }
  return found;
}

describe('requests recorded from real engines', () => {
  it.each(files)('API-1 to API-31: the simulation answers the requests in %s like the real engine', async (name) => {
    const recording = JSON.parse(fs.readFileSync(path.join(folder, name), 'utf8')) as Recording;
    expect(recording.steps.length).toBeGreaterThan(0);
    expect(await differences(recording)).toEqual([]);
  });

  it('replaying a recording reports a response that differs from the recorded one', async () => {
    const steps = [{ node: 'swarm-1', ask: 'GET /nosuch', status: 200 }];
    expect(await differences({ engine: '28', steps })).toHaveLength(1);
  });
});

describe('comparing responses', () => {
  it('the comparison of responses ignores IDs and timestamps, and nothing else', () => {
    const id = (one: string) => `service ${one.padEnd(25, one)} is there`;
    expect(alike({ message: id('1a') }, { message: id('2b') })).toBe(true);
    expect(alike({ CreatedAt: '2026-11-24T21:02:05.97Z' }, { CreatedAt: '2026-11-25T01:02:05Z' })).toBe(true);
    expect(alike({ a: 1 }, { a: 2 })).toBe(false);
    expect(alike({ a: 1 }, { a: 1, b: 1 })).toBe(false);
    expect(alike([], [1])).toBe(false);
  });
});
