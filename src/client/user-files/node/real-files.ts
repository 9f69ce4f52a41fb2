// The user's files while a shell talks to a real engine. No simulated machine can take a write there, and a backup that
// only seems to be saved would be worse than an error.
import type { Files } from '../../../simulation/unix/files';
import { copyFileTree } from '../docker-folder';
import type { FileAction } from '../machine-disk';
import { MachineDisk } from '../machine-disk';
import { disk } from './disk';

interface Limits {
  mayChange(path: string, action: FileAction): boolean;
  /** True for a path that scripts need for their own steps. Its changes last as long as the shell. */
  staysInMemory(path: string): boolean;
  /** Called for each such change. */
  keeps(path: string): void;
}

const sink = /^\/dev\/(?:null|zero)$/;

const refusal = () =>
  Object.assign(new Error('Permission denied: the shell changes files only in its own folder, and never in .git'), {
    code: 'EACCES',
  });

/** Returns files whose changes reach `real` only within the limits. */
export function confineRealFiles(real: Files, { mayChange, staysInMemory, keeps }: Limits): Files {
  const memory = new MachineDisk(real, () => Date.now() * 1_000).files;
  const isInMemory = (path: string) => staysInMemory(path) && !mayChange(path, 'name');
  const at = (path: string): Files => (isInMemory(path) ? memory : real);

  function changing(path: string, action: FileAction): Files {
    if (mayChange(path, action) || (action === 'write' && sink.test(path))) return real;
    if (!isInMemory(path)) throw refusal();

    keeps(path);
    return memory;
  }

  const files: Files = {
    read: (path) => at(path).read(path),
    farBytes: (path) => (isInMemory(path) ? undefined : disk.farBytes?.(path)),
    isWritten: (path) => at(path).isWritten(path),
    stat: (path, link) => at(path).stat(path, link),
    readLink: (path) => at(path).readLink(path),
    resolve: (path) => at(path).resolve(path),
    isFolder: (path) => at(path).isFolder(path),
    exists: (path) => at(path).exists(path),
    list: (path) => (mayChange(path, 'write') ? real : memory).list(path),

    write: (path, content) => changing(path, 'write').write(path, content),
    append(path, text) {
      const target = changing(path, 'write');
      if (target.append) target.append(path, text);
      else target.write(path, (target.read(path) ?? '') + text);
    },
    change: (path, facts) => changing(path, 'write').change(path, facts),
    link: (path, target) => changing(path, 'name').link(path, target),
    makeFolder(path) {
      if (!files.isFolder(path)) changing(path, 'write').makeFolder(path);
    },
    remove: (path) => files.stat(path, true) !== undefined && changing(path, 'remove').remove(path),
    rename(from, to) {
      const source = changing(from, 'name');
      const target = changing(to, 'name');
      // The user's file would be lost with the shell.
      if (source === real && target === memory) throw refusal();
      if (source === real && real.rename) return real.rename(from, to);

      copyFileTree(files, from, to);
      files.remove(from);
    },
  };
  return files;
}
