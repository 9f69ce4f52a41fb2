import type { Process, Program } from '../../simulation/unix';
import type { Run } from '../../simulation/unix/run-command';
import { finish } from '../../simulation/unix/run-command';
import { matchableLine, waitsForContainerPattern } from './docker-lines';
import type { ShellMachine } from './machine';

/** The interval after which a container's unsimulated program is treated as finished, in milliseconds. */
const enough = 5_000;

/**
 * Makes containers whose program isn't simulated exit with 0, until `signal` aborts. This lets a script continue after
 * `docker run app ./migrate`.
 */
async function endUnknownWork(
  { clock, engine }: Pick<ShellMachine, 'clock' | 'engine'>,
  { argv, stderr }: Process,
  signal: AbortSignal,
): Promise<void> {
  const began = clock.now();
  // `docker wait` names containers that started before the command did.
  const awaited = /^docker (?:container )?wait /.test(argv.join(' ')) ? argv.slice(2).filter(Boolean) : undefined;
  while (!signal.aborted) {
    await clock.sleep(enough, signal);
    if (signal.aborted) return;
    const { lab } = engine();
    for (const { id, name, unknownSince } of await lab.containers()) {
      if (unknownSince === undefined) continue;
      const isMeant = awaited
        ? awaited.some((word) => word === name || id.startsWith(word))
        : Date.parse(unknownSince) >= began;
      if (!isMeant) continue;
      stderr(`# "${argv.join(' ')}": what this program does is not simulated, and taken as done\n`);
      await lab.addFault({ kind: 'crash', container: id, exitCode: 0 });
    }
  }
}

/**
 * Wraps a program so that, in an unattended script, it doesn't wait forever for a container whose work isn't simulated.
 */
export function withUnknownWork(program: Program, machine: ShellMachine): Program {
  if (machine.clock.timeout === undefined) return program;
  function* watched(process: Process): Run {
    const over = new AbortController();
    // Ignore errors: if the engine is off, the command itself reports that.
    endUnknownWork(machine, process, over.signal).catch(() => {});
    try {
      return yield* finish(program, process);
    } finally {
      over.abort();
    }
  }
  return (process) =>
    (process.argv[0]?.startsWith('docker') && waitsForContainerPattern.test(matchableLine(process.argv))
      ? watched
      : program)(process);
}
