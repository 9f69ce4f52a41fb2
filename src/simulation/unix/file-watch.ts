// A minimal inotify: `tail -f` is woken when a redirection or `tee` writes to its file. It finds other changes by
// polling.
import type { Micros } from '../runtime';
import { millisecond } from '../runtime';
import type { Process, Wait } from './process';
import type { ProcessTable } from './process-table';

/** Writes within this interval wake a watcher only once, because each check reads the whole file. */
const burst = 50 * millisecond;

const watchers = new WeakMap<ProcessTable, Set<(path: string) => void>>();

/** Wakes the processes that are waiting for a write to this file. */
export function noteWritten({ processes }: Process, path: string): void {
  for (const hear of [...(watchers.get(processes) ?? [])]) hear(path);
}

/** Waits until one of the files is written, or until the timeout `longest`. */
export function waitForWrite({ processes, sim }: Process, paths: readonly string[], longest: Micros): Wait {
  return (resume) => {
    const all = watchers.get(processes) ?? new Set();
    const stop = (): void => {
      all.delete(hear);
      timer.cancel();
    };
    const wake = (): void => {
      all.delete(hear);
      resume();
    };
    const hear = (path: string): void => {
      if (!paths.includes(path)) return;
      stop();
      timer = sim.after(burst, wake);
    };
    let timer = sim.after(longest, wake);
    watchers.set(processes, all.add(hear));
    return stop;
  };
}
