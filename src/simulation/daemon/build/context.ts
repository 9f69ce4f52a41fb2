import { IgnoreList } from '../../../formats/ignore-list';
import { FileSystem, normalizePath } from '../../unix/files/file-system';
import type { BuildRequest } from './request';

/** Matches the name that clients give to a Dockerfile from outside the context. */
const isExternalDockerfile = (name: string) => /^\.dockerfile\.[0-9a-f]+$/.test(name);

/** Unpacks a request's build context into a new file system. */
export function unpackContext(request: BuildRequest): FileSystem {
  const context = new FileSystem();
  for (const { name, kind, data, mode, target = '', time } of request.context) {
    const path = normalizePath(name);
    if (path === '/') continue;
    if (kind === 'folder') context.makeFolder(path);
    else if (kind === 'link') context.link(path, target);
    else context.write(path, data);
    if (kind !== 'link') context.change(path, { mode: mode & 0o7777, modified: time * 1_000_000 });
  }
  return context;
}

/**
 * Hides the Dockerfile and `.dockerignore` from COPY and ADD if the ignore patterns match them. Clients always send
 * these two files.
 */
export function hideIgnoredBuildFiles(context: FileSystem, { dockerfile, neededOnly }: BuildRequest): void {
  const own = `${dockerfile}.dockerignore`;
  const list = neededOnly && context.exists(normalizePath(own)) ? own : '.dockerignore';
  const ignored = new IgnoreList(context.read(normalizePath(list)) ?? '');
  for (const name of [list, dockerfile])
    if (ignored.ignores(name) || isExternalDockerfile(name)) context.remove(normalizePath(name));
}
