// Benchmarks the Swarm terminal: key echo, Tab completion, a loop against bash, and `docker service ls` against the
// real command.
import { spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { EngineClient } from '../src/client/engine-client';
import type { OpenSimulation } from '../src/client/simulation';
import { openSimulation } from '../src/client/simulation';
import { disk } from '../src/client/user-files/node/disk';
import { machineTools } from '../src/imitations/machine-tools';
import { hostPrograms } from '../src/imitations/machine-tools/shell-programs';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { listenHttp } from '../src/simulation/engine/listeners/http-listener';
import { useShellLibrary } from '../src/simulation/engine/listeners/shell-library';
import { noInput } from '../src/simulation/unix';
import { History } from '../src/simulation/unix/line-editor/history';
import { completeAt } from '../src/terminal/completion';
import { Session } from '../src/terminal/session/session';
import type { ShellMachine } from '../src/terminal/shell/machine';
import { startShell } from '../src/terminal/shell/shell';
import type { Result } from './result';

const frame = 1_000_000 / 60;
const services = 200;

async function machineWithServices(): Promise<{ simulation: OpenSimulation; machine: ShellMachine }> {
  useShellLibrary();
  const simulation = await openSimulation({ host: nodeTimers, speed: 0 });
  const client = new EngineClient(simulation.transportFor('swarm-1'));
  for (let index = 0; index < services; index++)
    await client.services.create({
      Name: `service-${index}`,
      TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
      Mode: { Replicated: { Replicas: 1 } },
    });
  const machine: ShellMachine = {
    files: disk,
    clock: simulation.clock,
    timers: nodeTimers,
    programs: hostPrograms,
    tools: machineTools,
    hostname: 'bench',
    user: 'bench',
    engine: () => client,
  };
  return { simulation, machine };
}

const median = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[values.length >> 1]!;

/** Returns the median time of several runs, in milliseconds. */
async function timed(runs: number, act: () => Promise<unknown> | unknown): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < runs; run++) {
    const began = performance.now();
    await act();
    times.push(performance.now() - began);
  }
  return median(times);
}

function script(machine: ShellMachine, text: string): Promise<number> {
  return new Promise((ended) => {
    const argv = ['bash', '-c', text];
    startShell(machine, { argv, env: {}, cwd: '/', stdin: noInput, stdout: () => {}, stderr: () => {}, ended });
  });
}

/** Measures the time from a key press to the terminal's output, in a command line that spans four rows. */
async function keys(machine: ShellMachine): Promise<Result> {
  let written = 0;
  const session = new Session(machine, {
    env: {},
    cwd: '/',
    size: { columns: 80, rows: 24 },
    history: new History(),
    place: () => 'swarm-1',
    write: () => written++,
    complete: async () => ({ from: 0, choices: [] }),
    ended: () => {},
  });
  session.type('x'.repeat(240));
  session.type('\x1b[D'.repeat(20));
  const times: number[] = [];
  for (let index = 0; index < 400; index++) {
    const before = written;
    const began = performance.now();
    session.type(index % 2 === 0 ? 'y' : '\x7f');
    times.push((performance.now() - began) * 1_000);
    if (written === before) throw new Error('a key was not shown at once');
  }
  session.close();
  return result('terminal: a key, until its text is on the way', median(times), 'µs', 'a frame of the screen', frame);
}

function result(name: string, value: number, unit: string, anchor: string, anchorValue: number | undefined): Result {
  if (anchorValue === undefined) return { name, value, unit };
  return { name, value, unit, anchor, anchorValue };
}

async function realDocker(simulation: OpenSimulation): Promise<number | undefined> {
  if (spawnSync('docker', ['--version']).status !== 0) return undefined;
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-'));
  const socket = path.join(folder, 'd.sock');
  const listener = await listenHttp({ kind: 'unix', path: socket }, (request) =>
    simulation.live.request('swarm-1', request),
  );
  const env = { ...process.env, DOCKER_HOST: `unix://${socket}`, HOME: folder };
  const time = await timed(
    9,
    () => new Promise((resolve) => spawn('docker', ['service', 'ls'], { env, stdio: 'ignore' }).once('exit', resolve)),
  );
  await listener.close();
  fs.rmSync(folder, { recursive: true });
  return time;
}

export default async function terminal(): Promise<Result[]> {
  const { simulation, machine } = await machineWithServices();
  const context = {
    cwd: '/',
    files: disk,
    commands: [],
    variables: [],
    alias: () => undefined,
    engine: () => machine.engine(),
    tools: machine.tools.completions,
  };
  const line = 'docker service update service-1';
  const loop = 'i=0; while [ $i -lt 10000 ]; do i=$((i+1)); done';
  await script(machine, `${loop}; docker service ls`);
  const results = [
    await keys(machine),
    result(
      `terminal: Tab among ${services} services`,
      (await timed(20, () => completeAt(line, line.length, context))) * 1_000,
      'µs',
      'a frame of the screen',
      frame,
    ),
    result(
      'terminal: a loop of 10,000 turns',
      await timed(5, () => script(machine, loop)),
      'ms',
      'bash',
      await timed(5, () => spawnSync('bash', ['-c', loop])),
    ),
    result(
      `terminal: docker service ls, ${services} services`,
      await timed(9, () => script(machine, 'docker service ls')),
      'ms',
      'the real docker command',
      await realDocker(simulation),
    ),
  ];
  await simulation.close();
  return results;
}
