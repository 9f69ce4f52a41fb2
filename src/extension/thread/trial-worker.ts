import '../../imitations/guests/install';
import { parentPort, workerData } from 'node:worker_threads';
// The extension's only worker script. With `workerData` it hosts a simulation; without, it runs plans and forecasts on
// temporary clusters.
import '../../client/background/simulation-worker';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { FromTrials, Stub, ToTrials } from './messages';
import { restoreStubs } from './messages';
import type { Trials } from './trial-functions';
import { trialFunctions } from './trial-functions';

const port = parentPort!;
const running = new Map<number, AbortController>();
const calls = new Map<number, (answer: Extract<ToTrials, { kind: 'returned' }>) => void>();
let lastCall = 0;

const post = (message: FromTrials): void => port.postMessage(message);

function begin(): void {
  useShellLibrary();
  port.on('message', handleMessage);
}

function handleMessage(message: ToTrials): void {
  if (message.kind === 'run') void run(message);
  else if (message.kind === 'abort') running.get(message.id)?.abort();
  else {
    calls.get(message.call)?.(message);
    calls.delete(message.call);
  }
}

async function run({ id, trial, args, stubs }: Extract<ToTrials, { kind: 'run' }>): Promise<void> {
  const abort = new AbortController();
  running.set(id, abort);
  restoreStubs(args, stubs, ({ kind }: Stub, stub) => {
    if (kind === 'host') return nodeTimers;
    return kind === 'signal' ? abort.signal : (...given: unknown[]) => callMainThread(id, stub, given);
  });
  try {
    const act = trialFunctions[trial as keyof Trials] as (...args: readonly unknown[]) => Promise<unknown>;
    post({ kind: 'done', id, value: await act(...args) });
  } catch (error) {
    post({ kind: 'failed', id, message: error instanceof Error ? error.message : String(error) });
  } finally {
    running.delete(id);
  }
}

/** Calls a function in the extension host's thread. */
function callMainThread(id: number, stub: number, args: readonly unknown[]): Promise<unknown> {
  const call = ++lastCall;
  return new Promise((resolve, reject) => {
    calls.set(call, ({ value, failure }) => {
      if (failure) reject(Object.assign(new Error(failure.message), failure.code && { code: failure.code }));
      else resolve(value);
    });
    post({ kind: 'call', id, stub, call, args });
  });
}

if (!workerData) begin();
