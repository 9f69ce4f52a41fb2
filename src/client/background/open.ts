import os from 'node:os';
import path from 'node:path';
import type { WorkerOptions } from 'node:worker_threads';
import { Worker } from 'node:worker_threads';
import type { ClusterConfig } from '../../simulation/engine/config';
import { ForeignJournal } from '../../simulation/engine/journal/foreign';
import type { Fence } from '../../simulation/engine/listeners/lock';
import { isExecutable, readShippedFile } from '../../simulation/engine/listeners/shipped-files';
import type { FromSimulation } from './messages';
import { RemoteSimulation } from './remote-simulation';
import { SimulationEnded, toSimulationEnded } from './simulation-ended';

export interface BackgroundOptions {
  /** Overrides for the default cluster, which is a swarm of three nodes. */
  readonly config?: Partial<ClusterConfig>;
  /** Journal lines to restore the cluster from. */
  readonly journal?: readonly string[];
  /** The journal's file; branches are stored beside it. By default, both stay in memory. */
  readonly file?: string;
  /** True to restore the cluster from `file`, unless that is empty. */
  readonly reopen?: boolean;
  /** A journal file to restore from, which is never written. */
  readonly from?: string;
  /** The file that `journal` was read from, if another program owns that file. Its companion files are read too. */
  readonly beside?: string;
  /** The proof that this process owns the journal file. Without it, another program may write to the file too. */
  readonly fence?: Fence;
  readonly speed?: number;
  readonly paused?: boolean;
  /** The limit of the old-generation heap in MB. The default depends on the machine's memory. */
  readonly memory?: number;
}

export interface BackgroundListeners {
  readonly signal?: AbortSignal;
  /** Called with the name under which a damaged journal was saved. `whole` is true if nothing could be read. */
  readonly damaged?: (aside: string, whole: boolean) => void;
  /** Called with the requests that the replay couldn't repeat. */
  readonly unrepeated?: (requests: readonly string[]) => void;
  /** Called with the fraction of the journal that has been replayed, from 0 to 1. */
  readonly progress?: (share: number) => void;
  /** Called with the error when the journal can't be written, and with undefined when it can again. */
  readonly troubled?: (trouble: Error | undefined) => void;
  /** Called when the simulation crashes or runs out of memory, with the write requests that it didn't answer. */
  readonly lost?: (error: SimulationEnded, unanswered: readonly string[]) => void;
}

/**
 * Returns the default heap limit in MB: half of the machine's memory, within bounds. In Electron all threads share 4
 * GB, and exceeding that ends the whole process.
 */
export const defaultMemoryLimit = (): number => {
  const most = process.versions.electron === undefined ? 4_096 : 3_072;
  return Math.min(most, Math.max(1_024, Math.floor(os.totalmem() / 2 ** 21)));
};

/** The executable has no file to start a thread from, so it passes the text of a script that loads the same parts. */
function startThread(program: string, options: WorkerOptions): Worker {
  if (!isExecutable) return new Worker(program, options);
  return new Worker(String(readShippedFile('executable-thread.js')), { ...options, eval: true });
}

/** Opens a simulation in a worker thread, whose script lies beside this bundle. */
export function openInBackground(
  options: BackgroundOptions,
  { signal, progress, damaged, unrepeated, troubled, lost }: BackgroundListeners = {},
  program = path.join(__dirname, 'simulation-worker.js'),
): Promise<RemoteSimulation> {
  return new Promise((resolve, reject) => {
    const limit = options.memory ?? defaultMemoryLimit();
    const worker = startThread(program, { workerData: options, resourceLimits: { maxOldGenerationSizeMb: limit } });
    const kept = options.file !== undefined;
    let simulation: RemoteSimulation | undefined;
    let failure: Error | undefined;
    const abort = (): void => {
      failure = new Error('the journal was not played to its end');
      void worker.terminate();
    };
    if (signal?.aborted) abort();
    signal?.addEventListener('abort', abort);
    const end = () => worker.terminate();
    const begin = (message: FromSimulation): void => {
      if (message.kind === 'progress') progress?.(message.share);
      else if (message.kind === 'damaged') damaged?.(message.aside, message.whole);
      else if (message.kind === 'unrepeated') unrepeated?.(message.requests);
      else if (message.kind === 'closed') {
        failure = message.foreign ? new ForeignJournal(message.message) : new Error(message.message);
        void end();
      } else if (message.kind === 'open') {
        signal?.removeEventListener('abort', abort);
        worker.off('message', begin);
        simulation = new RemoteSimulation(worker, message, { end, ...(troubled && { troubled }) });
        resolve(simulation);
      } else if (message.kind === 'trouble') {
        troubled?.(message.message === undefined ? undefined : new Error(message.message));
      }
    };
    worker.on('message', begin);
    worker.on('error', (error: Error) => {
      failure = toSimulationEnded(error, kept, limit);
    });
    worker.on('exit', (code) => {
      signal?.removeEventListener('abort', abort);
      const why = failure ?? new SimulationEnded(`its thread ended (${code})`, kept);
      const unanswered = simulation?.unanswered ?? [];
      if (!simulation) reject(why);
      else if (simulation.disconnect(why) && why instanceof SimulationEnded) lost?.(why, unanswered);
    });
  });
}
