import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import type { LabTimeline } from '../src/api';
import type { OpenSimulation } from '../src/client/simulation';
import { FileSink } from '../src/simulation/engine/listeners/file-sink';
import { Lab } from '../src/simulation/engine/testing/lab';
import { minute, parseTimestamp, timestamp } from '../src/simulation/runtime';
import { look } from './fixtures/stored/look';
import { folderWith } from './testing/folder';
import { openSimulation } from './testing/simulation';

/** Journals written by an earlier release, each with the state that this release showed after reopening it. */
const samples = path.join(import.meta.dirname, 'fixtures/stored/format-1');
const names = fs.readdirSync(samples).flatMap((file) => /^(.*)\.journal$/.exec(file)?.[1] ?? []);

let folder: string;
let file: string;
beforeEach(() => {
  folder = folderWith({});
  file = path.join(folder, 'journal');
});

/**
 * Drops task and container lines during an update. As on real managers, a new leader resumes the update immediately, so
 * the tasks keep changing.
 */
const steady = (text: string) =>
  text.includes(' updating\n') ? text.replaceAll(/^ ?(?:task|container) .*\n/gm, '') : text;

const open = () => openSimulation({ paused: true, sink: new FileSink(file), reopen: true });

function lookAt({ cluster, live }: OpenSimulation): Promise<string> {
  const machines = cluster.engines.map(({ name }) => name);
  return look(machines, async (node, asked) => {
    const { status, json } = await live.request(node, { method: 'GET', path: asked });
    return status < 400 ? json : [];
  });
}

/** Returns the times at which a journal's requests were handled. */
const requestsOf = (journal: string) =>
  journal.split('\n').flatMap((line) => (line.includes('"method":') ? [(JSON.parse(line) as { t: number }).t] : []));

/** Returns the times of the requests in the timeline. */
async function requestsSeen({ live }: OpenSimulation): Promise<number[]> {
  const path = '/lab/timeline?detail=1&limit=10000';
  const { json } = await live.request('swarm-1', { method: 'GET', path });
  return (json as LabTimeline).events.flatMap(({ kind, at }) => (kind === 'request' ? [parseTimestamp(at)] : []));
}

describe('a swarm stored by an earlier release', () => {
  it.each(names)(
    'the stored swarm %s opens intact, also with a different random seed, and keeps running',
    async (name) => {
      fs.copyFileSync(path.join(samples, `${name}.journal`), file);
      const expected = fs.readFileSync(path.join(samples, `${name}.expected`), 'utf8');
      const first = await open();
      expect(first.damage).toBeUndefined();
      expect(steady(await lookAt(first))).toBe(steady(expected));
      expect(await requestsSeen(first)).toEqual(
        requestsOf(fs.readFileSync(path.join(samples, `${name}.journal`), 'utf8')),
      );
      // Only the release that wrote the journal could show the containers at a past time.
      const headers = { 'swarmscope-at': timestamp(first.cluster.config.start) };
      const containers = await first.live.request('swarm-1', { method: 'GET', path: '/containers/json', headers });
      expect(containers).toMatchObject({ status: 501, json: { message: expect.stringContaining('another release') } });
      await first.close();
      // Simulates another release, in which all further random numbers differ.
      const text = fs.readFileSync(file, 'utf8');
      fs.writeFileSync(
        file,
        text.replace(/"behaviour":"[^"]*"/, '"behaviour":"another"').replaceAll(/"seed":\d+/g, '"seed":99'),
      );
      const other = await open();
      expect(other.damage).toBeUndefined();
      expect(steady(await lookAt(other))).toBe(steady(expected));
      await other.live.pacer.advanceTo(other.cluster.sim.now + minute);
      expect(await lookAt(other)).not.toContain(' updating\n');
      await other.close();
      const again = await open();
      expect(again.damage).toBeUndefined();
      await again.close();
    },
  );

  it('an old journal that is opened only for viewing shows its requests in the timeline', async () => {
    const journal = fs.readFileSync(path.join(samples, 'session.journal'), 'utf8');
    const shown = await openSimulation({ paused: true, journal: journal.trimEnd().split('\n') });
    expect(await requestsSeen(shown)).toEqual(requestsOf(journal));
  });
});

describe('a stored swarm of format 2', () => {
  /** Commands in the containers of each sample's services, with their output. */
  const data = {
    cluster: [['util', 'cat /note', 'kept\n']],
    data: [
      ['db', 'psql -U postgres -Atc "select * from orders order by id"', '1|tea\n2|rice\n'],
      ['cache', 'redis-cli get visits', '"42"\n'],
      ['site', 'curl -s site', 'built page\n'],
    ],
  } as const;

  it.each(Object.entries(data))(
    "the format 2 swarm %s opens intact, and keeps its containers' data when it is stored again",
    async (name, reads) => {
      const sample = path.join(samples, '../format-2', name);
      fs.writeFileSync(file, gunzipSync(fs.readFileSync(`${sample}.journal.gz`)));
      for (const isFirst of [true, false]) {
        const opened = await open();
        expect(opened.damage).toBeUndefined();
        if (isFirst) expect(await lookAt(opened)).toBe(fs.readFileSync(`${sample}.expected`, 'utf8'));
        const lab = new Lab(opened.live);
        await lab.run(5);
        for (const [service, command, output] of reads) {
          const containers = await lab.containers();
          const container = containers.find((one) => one.name.startsWith(service) && one.node === 'swarm-1');
          expect(await lab.exec(container!, ['sh', '-c', command])).toEqual({ output, exitCode: 0 });
        }
        await opened.close();
      }
    },
  );
});
