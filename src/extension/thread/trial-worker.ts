import '../../guests/install';
import { parentPort, workerData } from 'node:worker_threads';
// The extension's only worker script: with `workerData` it hosts a simulation, and without it runs trials.
import '../../client/background/simulation-worker';
import { nodeTimers } from '../../engine/listeners/host-timers';
import { useShellLibrary } from '../../engine/listeners/shell-library';
import type { FromTrials, Stub, ToTrials } from './messages';
import { putBack } from './messages';
import type { Trials } from './tried';
import { tried } from './tried';

const port = parentPort!;
const running = new Map<number, AbortController>();
const calls = new Map<number, (answer: Extract<ToTrials, { kind: 'returned' }>) => void>();
let lastCall = 0;

const say = (message: FromTrials): void => port.postMessage(message);

function begin(): void {
  useShellLibrary();
  port.on('message', take);
}

function take(message: ToTrials): void {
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
  putBack(args, stubs, ({ kind }: Stub, stub) => {
    if (kind === 'host') return nodeTimers;
    return kind === 'signal' ? abort.signal : (...given: unknown[]) => ask(id, stub, given);
  });
  try {
    const act = tried[trial as keyof Trials] as (...args: readonly unknown[]) => Promise<unknown>;
    say({ kind: 'done', id, value: await act(...args) });
  } catch (error) {
    say({ kind: 'failed', id, message: error instanceof Error ? error.message : String(error) });
  } finally {
    running.delete(id);
  }
}

/** Calls a function in the extension host's thread. */
function ask(id: number, stub: number, args: readonly unknown[]): Promise<unknown> {
  const call = ++lastCall;
  return new Promise((resolve, reject) => {
    calls.set(call, ({ value, failure }) => {
      if (failure) reject(Object.assign(new Error(failure.message), failure.code && { code: failure.code }));
      else resolve(value);
    });
    say({ kind: 'call', id, stub, call, args });
  });
}

if (!workerData) begin();
