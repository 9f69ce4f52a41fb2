import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HttpTransport } from '../../../src/client/node/http-transport';
import type { Transport } from '../../../src/client/transport';
import { docker } from '../../../src/terminal/docker';
import { helpLayout } from '../../../src/terminal/docker/testing/help-layout';
import type { HostClock } from '../../../src/terminal/host-process';
import { recordedProcess } from './node-process';
import type { Outcome } from './recording';
import { readRecording, writeRecording } from './recording';
import type { Scenario, Typed } from './scenarios';
import { readScenarios } from './scenarios';
import { Simulated } from './simulated';
import type { Exchange } from './tape';
import { RecordingTransport, ReplayingTransport } from './tape';

/**
 * Types the same commands into the docker command that Docker ships and into ours, each at a simulated swarm of its own, and
 * compares what they print letter by letter. Ours also gets the answers that an
 * engine once gave, and must print what the other printed then. After a change of the commands, or of the requests that ours makes,
 * record both again: `RECORD=1 npx vitest run test/conformance/docker-cli`.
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

/** Where a command runs: its settings are in the folder. */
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

/** Does all that a scenario says at a new swarm. */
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
 * The command's own clock is in warnings, and runtimes come in an order that changes; where time goes on by itself, times are
 * never the same. The descriptions in our help are our own.
 */
function masked({ folder }: Place, { exit, out, err }: Outcome, running: boolean): Outcome {
  const mask = (text: string) => {
    const placed = helpLayout(text).replaceAll(folder, '/PLACE').replaceAll(files, '/FILES');
    const plain = placed.replace(/time="[^"]*"/g, 'time=""').replace(/( Runtimes:).*/g, '$1');
    return running ? plain.replace(/\d{4}-\d\d-\d\d[T ][\d:.]+/g, 'TIME') : plain;
  };
  return { exit, out: mask(out), err: mask(err) };
}

const scenarios = readScenarios();
const commandsOf = ({ steps }: Scenario) => steps.flatMap((step) => ('line' in step ? [step] : []));
const numbered = (scenario: Scenario) => commandsOf(scenario).map(({ line }, index) => [line, index] as const);

describe.runIf(isReal)('as the real command (needs docker 28.2.2)', () => {
  const made: Record<string, readonly (Outcome & { readonly tape: readonly Exchange[] })[]> = {};
  const now = Date.now();
  afterAll(() => {
    if (process.env.RECORD) writeRecording({ now, outcomes: made });
  });

  describe.each(scenarios)('docker, $name', (scenario) => {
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
    }, 120_000);

    it.each(numbered(scenario))('%s', (_line, index) => {
      expect(ours[index]).toEqual(real[index]);
    });
  });
});

describe.skipIf(process.env.RECORD)('as the real command was', () => {
  const { now, outcomes } = process.env.RECORD ? { now: 0, outcomes: {} } : readRecording();
  const clock: HostClock = { now: () => now, sleep: async () => {} };

  describe.each(scenarios)('docker, $name', (scenario) => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'docker-cli-'));
    const place = { folder, host: `unix://${folder}/swarm-1.sock` };
    afterAll(() => fs.rmSync(folder, { recursive: true, force: true }));

    it.each(numbered(scenario))('%s', async (_line, index) => {
      const { tape, ...expected } = outcomes[scenario.name]![index]!;
      const engine = new ReplayingTransport([...tape]);
      const ours = await runOurs(place, commandsOf(scenario)[index]!, () => engine, clock);
      expect(masked(place, ours, scenario.running)).toEqual(expected);
    });
  });
});
