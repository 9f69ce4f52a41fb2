import type { Files } from '../../../simulation/unix/files';
import { FileSystem } from '../../../simulation/unix/files/file-system';
import { homeFolder } from '../../node/home';

const own = new FileSystem({ now: () => Date.now() * 1_000 });
for (const folder of [homeFolder(), '/tmp']) own.makeFolder(folder);

/**
 * A browser has no disk, so these files last as long as the window. This is a plain object, because wrappers spread it
 * and would lose class methods.
 */
export const disk: Files = {
  read: (path) => own.read(path),
  write: (path, content) => own.write(path, content),
  isWritten: (path) => own.isWritten(path),
  stat: (path, link) => own.stat(path, link),
  change: (path, facts) => own.change(path, facts),
  link: (path, target) => own.link(path, target),
  readLink: (path) => own.readLink(path),
  resolve: (path) => own.resolve(path),
  remove: (path) => own.remove(path),
  makeFolder: (path) => own.makeFolder(path),
  isFolder: (path) => own.isFolder(path),
  exists: (path) => own.exists(path),
  list: (path) => own.list(path),
};

export const nativePath = (shown: string): string => shown;
/** The editor writes paths in the style of the browser's operating system. */
export const shownPath = (native: string): string => native.replaceAll('\\', '/');
