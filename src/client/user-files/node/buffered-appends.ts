import { longestArchive } from '../../../formats/lazy-bytes';
import type { Files } from '../../../simulation/unix/files';

/** The buffer's limit in characters. */
const maxBuffered = 2 ** 20;

/**
 * Buffers consecutive appends to one file, since programs print line by line and each real write takes many system
 * calls. The buffer is flushed before any other file operation, and in a microtask. Files are capped at about 256 MB,
 * so that a simulation can't fill the user's disk.
 */
export function withBufferedAppends(files: Files): Files {
  let run: { readonly path: string; text: string } | undefined;
  /** The errors of deferred writes, by path. The next append to the file throws its error. */
  const failures = new Map<string, unknown>();
  /** The number of characters written since the last check of a file's size. */
  let unchecked = 0;
  const write = (path: string, text: string): void => {
    unchecked += text.length;
    if (unchecked >= maxBuffered) {
      unchecked = 0;
      if ((files.stat(path)?.size ?? 0) + text.length > longestArchive) throw new Error('No space left on device');
    }
    files.append!(path, text);
  };
  const flush = (): void => {
    const last = run;
    run = undefined;
    try {
      if (last?.text) write(last.path, last.text);
    } catch (error) {
      failures.set(last!.path, error);
    }
  };
  const flushing = (all: Files): Files => {
    const after =
      (work: (...values: unknown[]) => unknown) =>
      (...values: unknown[]) => {
        flush();
        return work(...values);
      };
    return Object.fromEntries(
      Object.entries(all).map(([name, member]) => [
        name,
        typeof member === 'function' ? after(member as () => unknown) : member,
      ]),
    ) as unknown as Files;
  };
  let isDue = false;
  return {
    ...flushing(files),
    ...(files.elsewhere && { elsewhere: flushing(files.elsewhere) }),
    append(path, text) {
      if (run?.path === path && run.text.length < maxBuffered) {
        run.text += text;
        return;
      }
      flush();
      const failure = failures.get(path);
      if (failures.delete(path)) throw failure;
      // The first append is written at once, so that an unwritable file fails immediately.
      write(path, text);
      if (text === '') return;
      run = { path, text: '' };
      if (isDue) return;
      isDue = true;
      queueMicrotask(() => {
        isDue = false;
        flush();
      });
    },
  };
}
