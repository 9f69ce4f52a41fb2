import { parentPort, workerData } from 'node:worker_threads';
import { ForeignJournal } from '../../simulation/engine/journal/foreign';
import { BranchFiles } from '../../simulation/engine/listeners/branch-files';
import { dnsOpener } from '../../simulation/engine/listeners/dns-listener';
import { FileLines } from '../../simulation/engine/listeners/file-lines';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { nodeTimers, wallClock } from '../../simulation/engine/listeners/host-timers';
import { setDamagedAside } from '../../simulation/engine/listeners/journal-file';
import { memoryLimit } from '../../simulation/engine/listeners/memory-limit';
import { ReadOnlyFiles } from '../../simulation/engine/listeners/read-only-files';
import { ReplayMarker } from '../../simulation/engine/listeners/replay-marker';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { openSimulation } from '../simulation';
import type { FromSimulation } from './messages';
import type { BackgroundOptions } from './open';
import { SimulationServer } from './simulation-server';

async function main(options: BackgroundOptions): Promise<void> {
  const port = parentPort!;
  const say = (message: FromSimulation): void => port.postMessage(message);
  const { file, fence, from, beside = from, ...rest } = options;
  useShellLibrary();
  let told = 0;
  const opening = file === undefined ? undefined : new ReplayMarker(file);
  const closed = () => opening?.remove();
  try {
    const simulation = await openSimulation({
      ...rest,
      ...(from !== undefined && { journal: new FileLines(from) }),
      host: nodeTimers,
      wallClock,
      memory: memoryLimit(),
      remembers: true,
      playing: opening?.playing,
      unrepeated: (requests) => say({ kind: 'unrepeated', requests }),
      openDns: dnsOpener,
      troubled: (trouble) => say({ kind: 'trouble', ...(trouble && { message: trouble.message }) }),
      progress: (share) => {
        if (share < told + 0.01) return;
        told = share;
        say({ kind: 'progress', share });
      },
      ...(file !== undefined && {
        damaged: (_, whole) => say({ kind: 'damaged', aside: setDamagedAside(file), whole }),
      }),
      ...(beside !== undefined && { sink: new ReadOnlyFiles(beside) }),
      ...(file !== undefined && { sink: new FileSink(file, { fence, closed }), branches: new BranchFiles(file) }),
    });
    opening?.finish();
    new SimulationServer(port, simulation);
  } catch (error) {
    closed();
    const foreign = error instanceof ForeignJournal && { foreign: true };
    say({ kind: 'closed', message: error instanceof Error ? error.message : String(error), ...foreign });
  }
}

// Without options, the thread has loaded this bundle for another purpose than running a simulation.
if (workerData) void main(workerData as BackgroundOptions);
