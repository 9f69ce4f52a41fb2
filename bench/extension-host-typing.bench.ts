/**
 * Benchmarks the extension host while the user types in one of 21 stacks. After each pause, the host applies the rules,
 * and reads the files for the trial's thread. Goal: an event loop delay of at most 16 ms (99th percentile).
 */
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { inSlices } from '../src/extension/slices';
import { TrialThread } from '../src/extension/thread/trials';
import { projectDisk } from '../src/program/project';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import type { OpenedProject } from '../src/stack/project/open';
import { openProject } from '../src/stack/project/open';
import { SourceDocument } from '../src/stack/yaml/source';
import { analyse } from '../src/trials/analysis/analyse';
import { homelabTexts, movedCache } from './homelab';
import { Meter } from './host-meter';
import type { Result } from './result';

const own = 'site01';
const edits = 30;

/** The editor's file system answers in a later turn of the event loop too. */
const disk = { ...projectDisk, read: (file: string) => fs.readFile(file) };
const runSteps = async <T>(steps: Generator<void, T>) => (await inSlices(steps, () => true)) as T;

async function applyRules(opened: OpenedProject, folder: string, text: string): Promise<void> {
  const documents = new Map([[text, await runSteps(SourceDocument.parseInSteps(text))]]);
  const files = { disk, folder, documents, variablesOf: () => ({}) };

  const { stacks } = await analyse(opened, { files, runSteps });
  if (!stacks[0]?.judgements.some(({ problem }) => problem.code === 'no-shared-network'))
    throw new Error('No rule objects.');
}

async function tryConnections({ stacks, neighbours }: OpenedProject, thread: TrialThread): Promise<void> {
  const sources = [...stacks, ...neighbours].map(({ name = '', files }) => ({ stack: name, files, env: {} }));

  const preview = await thread.run('tryPreview', { own, sources, read: disk.read, host: nodeTimers });
  if (!preview.connections.some(({ result }) => result === 'fails')) throw new Error('No connection fails.');
}

export default async function bench(): Promise<Result[]> {
  const folder = await fs.mkdtemp(path.join(os.tmpdir(), 'typing-'));
  const fileOf = (stack: string) => path.join(folder, `${stack}.stack.yml`);
  const texts = Array.from({ length: edits }, (_, edit) => homelabTexts({ [own]: movedCache(edit) }).get(own) ?? '');
  const thread = new TrialThread();
  const meter = new Meter();

  try {
    for (const [stack, text] of homelabTexts()) await fs.writeFile(fileOf(stack), text);
    const whole = await openProject({ folders: [folder] }, disk);
    const stacks = whole.stacks.filter(({ name }) => name === own);
    const opened = { stacks, neighbours: whole.stacks.filter(({ name }) => name !== own), folders: [] };

    const type = async (versions: readonly string[]) => {
      for (const text of versions) {
        await fs.writeFile(fileOf(own), text);
        await applyRules(opened, folder, text);
        await tryConnections(opened, thread);
      }
    };
    await meter.watch('the first check', () => type(texts.slice(0, 1)));
    await meter.watch('typing', () => type(texts.slice(1)));
    return meter.results;
  } finally {
    await thread.close();
    await fs.rm(folder, { recursive: true });
  }
}
