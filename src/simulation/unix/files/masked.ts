import type { Files } from '../files';
import { normalizePath } from './file-system';

export const usualMask = 0o022;

/** The original files behind each wrapper that `withMask` returned. */
const unmasked = new WeakMap<Files, Files>();

export const withoutMask = (files: Files): Files => unmasked.get(files) ?? files;

/** Wraps files so that a `umask` is applied to new files and folders. */
export function withMask(given: Files, mask: number): Files {
  const files = withoutMask(given);
  if (mask === usualMask) return files;
  const mode = 0o666 & ~mask;
  /** The program that created a file can keep writing it, even if the mask removes write permission. */
  const locked = new Set<string>();
  const writing = (path: string, write: () => void): void => {
    const isNew = !files.exists(path);
    const isOwn = isNew || locked.has(path);
    if (isNew) files.write(path, '');
    // Restrict a new file's permissions before writing its content.
    if (isOwn) files.change(path, { mode: mode | 0o200 });
    write();
    if (!isOwn || mode & 0o200) return;
    files.change(path, { mode });
    locked.add(path);
  };
  const own: Partial<Files> = {
    write: (path, content) => writing(path, () => files.write(path, content)),
    ...(files.append && { append: (path: string, text: string) => writing(path, () => files.append?.(path, text)) }),
    makeFolder(path) {
      const made: string[] = [];
      for (let one = path; one !== '/' && !files.exists(one); one = normalizePath('..', one)) made.push(one);
      files.makeFolder(path);
      for (const one of made) files.change(one, { mode: 0o777 & ~mask });
    },
  };
  const masked = new Proxy(files, {
    get(_, name: keyof Files) {
      const member = own[name] ?? files[name];
      return typeof member === 'function' ? member.bind(files) : member;
    },
  });
  unmasked.set(masked, files);
  return masked;
}
