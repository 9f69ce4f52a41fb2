import os from 'node:os';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import type { ClusterConfig } from '../../engine/config';
import { ForeignJournal } from '../../engine/journal/foreign';
import type { Fence } from '../../engine/listeners/lock';
import type { FromSimulation } from './messages';
import { RemoteSimulation } from './remote-simulation';
import { endOf, SimulationEnded } from './simulation-ended';

/** What a simulation in a thread of its own is made from. */
export interface BackgroundOptions {
  /** Settings that differ from the default cluster, which has three nodes in a swarm. */
  readonly config?: Partial<ClusterConfig>;
  /** Lines of a journal to come back from. */
  readonly journal?: readonly string[];
  /** Where the journal is kept, and beside it the histories that were left; in memory without it. */
  readonly file?: string;
  /** Come back from what the file holds, if it holds anything. */
  readonly reopen?: boolean;
  /** A file to come back from, without writing to it. */
  readonly from?: string;
  /** The file that `journal` was read from, where another program keeps it: what lies beside it is read, too. */
  readonly beside?: string;
  /** Proves that the file is ours: without it another program may write there, too. */
  readonly fence?: Fence;
  readonly speed?: number;
  readonly paused?: boolean;
  /** Most memory for objects that live long, in MB; by the machine's without it. */
  readonly memory?: number;
}

/** What the opener hears. */
export interface BackgroundListeners {
  /** Gives up while the simulation is being opened. */
  readonly signal?: AbortSignal;
  /** Hears that the file was damaged, and under which name it was kept; `whole`: nothing of it could be read. */
  readonly damaged?: (aside: string, whole: boolean) => void;
  /** Hears of requests that the replay could not repeat. */
  readonly unrepeated?: (requests: readonly string[]) => void;
  /** Hears how much of a journal was played: a share of 1. */
  readonly progress?: (share: number) => void;
  /** Hears when the journal cannot be kept any more (why), and when it can again. */
  readonly troubled?: (trouble: Error | undefined) => void;
  /** Hears that the simulation ended by itself, why (no more memory, or a fault), and which changes it did not answer. */
  readonly lost?: (error: SimulationEnded, unanswered: readonly string[]) => void;
}

/**
 * Most memory for objects that live long, in MB: half of the machine's, within reason. In Electron all threads of a process
 * share 4 GB, and where those are full the process ends, not the thread.
 */
export const usualMemory = (): number => {
  const most = process.versions.electron === undefined ? 4_096 : 3_072;
  return Math.min(most, Math.max(1_024, Math.floor(os.totalmem() / 2 ** 21)));
};

/** Opens a simulation in a thread of its own, whose program stands beside this one. */
export function openInBackground(
  options: BackgroundOptions,
  { signal, progress, damaged, unrepeated, troubled, lost }: BackgroundListeners = {},
  program = path.join(__dirname, 'simulation-worker.js'),
): Promise<RemoteSimulation> {
  return new Promise((resolve, reject) => {
    const limit = options.memory ?? usualMemory();
    const worker = new Worker(program, { workerData: options, resourceLimits: { maxOldGenerationSizeMb: limit } });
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
    worker.on('error', (error) => {
      failure = endOf(error, kept, limit);
    });
    worker.on('exit', (code) => {
      signal?.removeEventListener('abort', abort);
      const why = failure ?? new SimulationEnded(`its thread ended (${code})`, kept);
      const unanswered = simulation?.unanswered ?? [];
      if (!simulation) reject(why);
      else if (simulation.lose(why) && why instanceof SimulationEnded) lost?.(why, unanswered);
    });
  });
}
