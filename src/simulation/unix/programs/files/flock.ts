import { locksOf, newLock } from '../../file-locks';
import { normalizePath } from '../../files/file-system';
import { readOptions } from '../../options';
import type { Program } from '../../process';
import { sleep } from '../../process';
import { call, derive } from '../../run-command';

/**
 * `flock [-nsux] [-w SECONDS] FILE COMMAND...` runs a command while it holds a file lock. `flock NUMBER` locks an open
 * file descriptor.
 */
export const flock: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'nxesuoFV',
    values: 'wE',
    long: {
      ...{ nonblock: 'n', nb: 'n', exclusive: 'x', shared: 's', unlock: 'u', timeout: 'w', wait: 'w', close: 'o' },
      ...{ nonblocking: 'n', 'conflict-exit-code': 'E', 'no-fork': 'F', verbose: 'V' },
    },
    inOrder: true,
  });
  const fail = (why: string, code: number): number => {
    process.stderr(`flock: ${why}\n`);
    return code;
  };
  const [name, ...given] = options.operands;
  if (options.wrong !== undefined || name === undefined) return fail(options.wrong ?? 'not enough arguments', 64);
  const { sim, fs, cwd } = process;
  if (given.length === 0 && !/^\d+$/.test(name)) return fail(`bad file descriptor: '${name}'`, 64);
  const open = given.length === 0 ? process.descriptors?.get(Number(name)) : undefined;
  if (given.length === 0 && !open) return fail(`${name}: Bad file descriptor`, 65);
  if (open && !open.file) return 0;
  const file = open?.file ?? { path: normalizePath(name, cwd), opener: process.pid, isClosed: false };
  if (!open && !fs.exists(file.path)) fs.write(file.path, '');
  const locks = locksOf(process, file);
  locks.delete(file);
  if (open && options.has('u')) return 0;
  const isShared = options.has('s');
  const isTaken = (): boolean => {
    for (const [holder, lock] of locks) if (lock.isOver()) locks.delete(holder);
    return [...locks.values()].some((lock) => !(isShared && lock.isShared));
  };
  const until = sim.now + (options.has('n') ? 0 : Number(options.value('w') ?? Number.POSITIVE_INFINITY) * 1_000_000);
  while (isTaken()) {
    if (sim.now >= until) return Number(options.value('E') ?? 1);
    yield sleep(sim, 10_000);
  }
  locks.set(file, newLock(process, file, isShared));
  if (open) return 0;
  // The command inherits the open file, except with `-o`.
  const descriptors = new Map(process.descriptors);
  let free = 3;
  while (descriptors.has(free)) free++;
  if (!options.has('o')) descriptors.set(free, { file });
  try {
    const argv = /^(?:-c|--command)$/.test(given[0]!) ? ['sh', '-c', ...given.slice(1)] : given;
    return yield* call(derive(process, { argv, descriptors, takesPlace: false }), 'flock');
  } finally {
    file.isClosed = true;
  }
};
