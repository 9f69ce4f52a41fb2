import type { Guest, Lock } from '../../../../simulation/daemon/guest';
import { optionValue } from '../../../../simulation/unix/option-value';
import { Prometheus } from './prometheus';

function lockOn(folder: string): Lock {
  const line =
    'time={{time %Y-%m-%dT%H:%M:%S.%3NZ}} level=ERROR msg="Fatal error" err="opening storage failed: lock DB directory: resource temporarily unavailable"';
  return { folder, tries: 0, last: [line], exitCode: 1 };
}

export const prometheus: Guest = {
  servers: {
    prometheus: {
      open: ({ process, neighbours }) => new Prometheus(process, neighbours),
      works: () => true,
      lock: ({ argv }) =>
        argv.includes('--storage.tsdb.no-lockfile')
          ? undefined
          : lockOn(optionValue(argv, '--storage.tsdb.path') ?? 'data'),
    },
  },
};
