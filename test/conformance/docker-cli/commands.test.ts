import { execFileSync, spawn } from 'node:child_process';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HttpTransport } from '../../../src/client/node/http-transport';
import type { Transport } from '../../../src/client/transport';
import { docker } from '../../../src/terminal/docker';
import { helpLayout } from '../../../src/terminal/docker/testing/help-layout';
import type { HostClock } from '../../../src/terminal/host-process';
import { folderWith } from '../../testing/folder';
import { recordedProcess } from './node-process';
import type { Outcome } from './recording';
import { readRecording, writeRecording } from './recording';
import type { Scenario, Typed } from './scenarios';
import { readScenarios } from './scenarios';
import { Simulated } from './simulated';
import type { Exchange } from './tape';
import { RecordingTransport, ReplayingTransport } from './tape';

/**
 * Runs the same commands in Docker's CLI and in ours, each against its own simulated swarm, and compares the output
 * exactly. Our CLI also runs against recorded engine responses, and must print what Docker's CLI printed in the
 * recording. After changing the commands or our CLI's requests, record both again: `RECORD=1 npx vitest run
 * test/conformance/docker-cli`.
 */
const isReal = versionOfDocker().startsWith('Docker version 28.2.2,');
const files = path.resolve('test/conformance/docker-cli/files');

function versionOfDocker(): string {
  try {
    return execFileSync('docker', ['--version'], { encoding: 'utf8' });
  } catch {
    return '';
  }
}

/** The engine address that a command uses, and the home folder with its settings. */
interface Place {
  readonly folder: string;
  readonly host: string;
}

type Run = (place: Place, typed: Typed) => Promise<Outcome>;

function environment({ folder, host }: Place): Record<string, string> {
  return { PATH: process.env.PATH ?? '', HOME: folder, DOCKER_HOST: host, TZ: 'UTC' };
}

const runReal: Run = (place, { args, stdin }) =>
  new Promise((resolve) => {
    const child = spawn('docker', args, { cwd: files, env: environment(place) });
    const chunks = { out: [] as Buffer[], err: [] as Buffer[] };
    child.stdout.on('data', (chunk: Buffer) => chunks.out.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => chunks.err.push(chunk));
    child.stdin.on('error', () => {}).end(stdin);
    child.on('close', (exit) => {
      const [out, err] = [chunks.out, chunks.err].map((all) => Buffer.concat(all).toString()) as [string, string];
      resolve({ exit: exit ?? -1, out, err });
    });
  });

async function runOurs(
  place: Place,
  { args, stdin }: Typed,
  connect: (address: string) => Transport,
  clock?: HostClock,
): Promise<Outcome> {
  const own = recordedProcess({
    args,
    stdin,
    env: environment(place),
    cwd: files,
    ...(clock && { clock }),
    connect: (address) => connect(address ?? 'unix:///var/run/docker.sock'),
  });
  const exit = await docker(own.process);
  return { exit, out: own.out(), err: own.err() };
}

/** Runs all steps of a scenario on a new swarm, and returns each command's outcome. */
async function play({ running: live, steps }: Scenario, run: Run): Promise<Outcome[]> {
  const place = await Simulated.open(live);
  const outcomes: Outcome[] = [];
  for (const step of steps) {
    if ('seconds' in step) {
      await place.pass(step.seconds);
      continue;
    }
    const running = run(place, step);
    outcomes.push(masked(place, await (step.waits ? place.passing(running) : running), live));
  }
  await place.close();
  return outcomes;
}

/**
 * Masks output that varies: the CLI's own time in warnings, the order of runtimes, and all timestamps if the swarm's
 * clock is running. Also masks the descriptions in help texts, because ours are worded differently.
 */
function masked({ folder }: Place, { exit, out, err }: Outcome, running: boolean): Outcome {
  const mask = (text: string) => {
    const placed = helpLayout(text).replaceAll(folder, '/PLACE').replaceAll(files, '/FILES');
    const plain = placed.replace(/time="[^"]*"/g, 'time=""').replace(/( Runtimes:).*/g, '$1');
    return running ? plain.replace(/\d{4}-\d\d-\d\d[T ][\d:.]+/g, 'TIME') : plain;
  };
  return { exit, out: mask(out), err: mask(err) };
}

/** The list of contexts has a column that is as wide as the path of the test's folder. */
const withoutPathWidth = (outcome: Outcome): Outcome =>
  outcome.out.includes('DOCKER ENDPOINT') ? { ...outcome, out: outcome.out.replace(/ {2,}/g, '  ') } : outcome;

const scenarios = readScenarios();
const commandsOf = ({ steps }: Scenario) => steps.flatMap((step) => ('line' in step ? [step] : []));
const numbered = (scenario: Scenario) => commandsOf(scenario).map(({ line }, index) => [line, index] as const);

describe.runIf(isReal)('our docker CLI compared with the real one (needs docker 28.2.2)', () => {
  const made: Record<string, readonly (Outcome & { readonly tape: readonly Exchange[] })[]> = {};
  const now = Date.now();
  afterAll(() => {
    if (process.env.RECORD) writeRecording({ now, outcomes: made });
  });

  describe.each(scenarios)('docker commands: $name', (scenario) => {
    let real: readonly Outcome[];
    let ours: readonly Outcome[];
    beforeAll(async () => {
      const tapes: Exchange[][] = [];
      const record: Run = (place, typed) => {
        const tape: Exchange[] = [];
        tapes.push(tape);
        return runOurs(place, typed, (address) => new RecordingTransport(new HttpTransport(address), tape));
      };
      [real, ours] = await Promise.all([play(scenario, runReal), play(scenario, record)]);
      made[scenario.name] = real.map((outcome, index) => ({ ...outcome, tape: tapes[index]! }));
    });

    it.each(numbered(scenario))('prints the same as the real docker CLI for: %s', (_line, index) => {
      expect(ours[index]).toEqual(real[index]);
    });
  });
});

describe.skipIf(process.env.RECORD)('our docker CLI compared with recordings of the real one', () => {
  const { now, outcomes } = process.env.RECORD ? { now: 0, outcomes: {} } : readRecording();
  const clock: HostClock = { now: () => now, sleep: async () => {} };

  describe.each(scenarios)('docker commands: $name', (scenario) => {
    const folder = folderWith({});
    const place = { folder, host: `unix://${folder}/swarm-1.sock` };

    it.each(numbered(scenario))("prints the real docker CLI's recorded output for: %s", async (_line, index) => {
      const { tape, ...expected } = outcomes[scenario.name]![index]!;
      const engine = new ReplayingTransport([...tape]);
      const ours = await runOurs(place, commandsOf(scenario)[index]!, () => engine, clock);
      expect(withoutPathWidth(masked(place, ours, scenario.running))).toEqual(withoutPathWidth(expected));
    });
  });
});
