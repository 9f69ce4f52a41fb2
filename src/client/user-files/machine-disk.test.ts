import { expect, it } from 'vitest';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { MachineDisk, withMachineDisk } from './machine-disk';

/** The shell may change the real files in /shop. `notices` has the other paths that the user would be told about. */
function openDisk() {
  const real = Object.assign(new FileSystem(), {
    rename(from: string, to: string) {
      real.write(to, real.read(from) ?? '');
      real.remove(from);
    },
  });
  for (const path of ['/shop/own', '/notes/outer', '/dev/null', '/dev/zero']) real.write(path, 'real');
  const notices: string[] = [];
  const kept = { has: (path: string) => !path.startsWith('/shop/'), changes: (path: string) => notices.push(path) };
  const options = { kept, changed: new Map(), removed: new Set<string>(), isSimulated: () => false };
  const files = withMachineDisk(real, new MachineDisk(real), () => true, options);

  const readBoth = (path: string) => ({ real: real.read(path), seen: files.read(path) });
  return { files, notices, readBoth };
}

it('a write outside the folder stays in the simulation, and gets a notice unless it goes to a sink', () => {
  const { files, notices, readBoth } = openDisk();
  for (const path of ['/shop/own', '/notes/outer', '/dev/null', '/dev/zero']) files.write(path, 'new');

  expect(readBoth('/shop/own')).toEqual({ real: 'new', seen: 'new' });
  expect(readBoth('/notes/outer')).toEqual({ real: 'real', seen: 'new' });
  expect(notices).toEqual(['/notes/outer']);
});

it('a removal outside the folder keeps the real file, and gets a notice only if there is one', () => {
  const { files, notices, readBoth } = openDisk();

  expect([files.remove('/notes/absent'), files.remove('/notes/outer')]).toEqual([false, true]);
  expect(readBoth('/notes/outer')).toEqual({ real: 'real', seen: undefined });
  expect(notices).toEqual(['/notes/outer']);
});

it.each([
  ['/shop/own', '/shop/moved', undefined, 'real'],
  ['/notes/outer', '/shop/moved', 'real', 'real'],
  ['/shop/own', '/notes/moved', 'real', undefined],
])('a move from %s to %s changes only real files inside the folder, and loses none', (from, to, left, arrived) => {
  const { files, readBoth } = openDisk();
  files.rename?.(from, to);

  expect(readBoth(from)).toEqual({ real: left, seen: undefined });
  expect(readBoth(to)).toEqual({ real: arrived, seen: 'real' });
});
