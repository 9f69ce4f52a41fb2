/**
 * Measures a lifelike project in processor time. Goals: two stuck services make its plan at most 1.5 times as long, and
 * the plan needs at most 250 MB. An edit's underlines take at most one second.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { repairInFiles } from '../src/extension/preview/model/repair-files';
import { tryPreview } from '../src/extension/preview/model/try-preview';
import { projectDisk } from '../src/program/project';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../src/simulation/engine/listeners/shell-library';
import { openProject } from '../src/stack/project/open';
import { TrialMemory } from '../src/trials/analysis/memory';
import { homelabTexts, movedCache, stuckServices } from './homelab';
import type { Result } from './result';

const reportUsage = `process.on('exit', () => require('fs').writeSync(3, JSON.stringify(process.resourceUsage())));`;

/** Returns the median of three plans, each a whole process. Throws unless they exit with `status`. */
function measurePlan(texts: ReadonlyMap<string, string>, status: number) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'homelab-'));
  const hook = path.join(folder, 'usage.cjs');
  const plan = () => {
    const args = ['--require', hook, 'dist/swarmscope.js', 'plan', folder];
    const run = spawnSync(process.execPath, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit', 'pipe'] });
    if (run.status !== status) throw new Error(run.stdout);

    const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(run.output[3] ?? '');
    return { time: (userCPUTime + systemCPUTime) / 1_000, megabytes: maxRSS / 1_024 };
  };

  try {
    fs.writeFileSync(hook, reportUsage);
    for (const [stack, text] of texts) {
      fs.mkdirSync(path.join(folder, stack));
      fs.writeFileSync(path.join(folder, stack, 'stack.yml'), text);
    }
    return [plan(), plan(), plan()].sort((a, b) => a.time - b.time)[1]!;
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

async function measure<T>(work: () => Promise<T>) {
  const before = process.cpuUsage();
  const result = await work();
  const { user, system } = process.cpuUsage(before);
  return { result, time: (user + system) / 1_000 };
}

function inputsAfter(edit: number) {
  const texts = homelabTexts({ ...stuckServices, site01: movedCache(edit) });
  const sources = [...texts.keys()].map((stack) => ({ stack, files: [`/${stack}.yml`], env: {} }));
  const read = async (file: string) => new TextEncoder().encode(texts.get(path.basename(file, '.yml')));
  return { own: 'site01', sources, read, host: nodeTimers };
}

async function measureEdit(): Promise<Result[]> {
  useShellLibrary();
  await tryPreview(inputsAfter(0));

  const inputs = inputsAfter(1);
  const whole = await measure(() => tryPreview({ ...inputs, memory: new TrialMemory() }));
  const edit = await measure(() => tryPreview(inputs));
  const broken = edit.result.connections.find(({ result, host }) => result === 'fails' && host === 'cache');
  const repair = broken && (await measure(() => repairInFiles(inputs, broken)));
  if (!repair?.result.repair) throw new Error('The edit broke no connection, or it has no repair.');

  const beside = { unit: 'ms', anchor: 'a whole analysis', anchorValue: whole.time };
  return [
    { name: 'an edit among 81 services', value: edit.time, ...beside },
    { name: 'the search for its repair', value: repair.time, ...beside },
  ];
}

/** Returns the processor time of Git's processes so far, where the system shows it. */
function timeOfChildren(): number {
  const fields = fs.existsSync('/proc/self/stat')
    ? fs.readFileSync('/proc/self/stat', 'utf8').replace(/^.*\) /, '')
    : '';
  const [user = 0, system = 0] = fields.split(' ').slice(13, 15).map(Number);
  return 10 * (user + system);
}

/** Measures the median of seven unsaved edits in a repository, which are also compared with its last commit. */
async function measureUnderlines(): Promise<Result> {
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'homelab-')));
  const fileOf = (stack: string) => path.join(folder, `${stack}.stack.yml`);
  const times: number[] = [];

  try {
    for (const [stack, text] of homelabTexts(stuckServices)) fs.writeFileSync(fileOf(stack), text);
    for (const line of ['init -q', 'add .', '-c user.name=Me -c user.email=me@example.com commit -qm Start'])
      execFileSync('git', line.split(' '), { cwd: folder });
    const { stacks } = await openProject({ folders: [folder] }, projectDisk);
    const sources = stacks.map(({ name = '', ...rest }) => ({ ...rest, stack: name, env: {} }));

    for (let edit = 0; edit <= 7; edit++) {
      const text = homelabTexts({ site01: movedCache(edit) }).get('site01') ?? '';
      const read = async (file: string) =>
        file === fileOf('site01') ? new TextEncoder().encode(text) : projectDisk.read(file);
      const unsaved = new Map([[fileOf('site01'), text]]);
      const inputs = { own: 'site01', sources, projectDisk, read, unsaved, git: {}, host: nodeTimers };

      const before = timeOfChildren();
      const { result, time } = await measure(() => tryPreview(inputs));
      if (result.uncompared || !result.problems.some(({ place }) => place.file === fileOf('site01')))
        throw new Error(result.uncompared ?? 'The edit has no underline.');
      // The first trial has no earlier results.
      if (edit > 0) times.push(time + timeOfChildren() - before);
    }
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
  const value = times.sort((a, b) => a - b)[3] ?? 0;
  return { name: 'its underlines, against the last commit', value, unit: 'ms', anchor: 'goal', anchorValue: 1_000 };
}

export default async function bench(): Promise<Result[]> {
  execFileSync(process.execPath, ['build.mjs', '--production', '--program', '--quiet'], { stdio: 'inherit' });
  const sound = measurePlan(homelabTexts(), 0);
  const stuck = measurePlan(homelabTexts(stuckServices), 1);

  return [
    {
      name: 'plan of 81 services, two stuck',
      value: stuck.time,
      unit: 'ms',
      anchor: 'none stuck',
      anchorValue: sound.time,
    },
    { name: 'its memory', value: stuck.megabytes, unit: 'MB' },
    ...(await measureEdit()),
    await measureUnderlines(),
  ];
}
