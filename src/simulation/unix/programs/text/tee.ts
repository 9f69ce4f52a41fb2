import { messageOf } from '../../../../api/errors';
import type { LazyBytes } from '../../../../formats/lazy-bytes';
import { noteWritten } from '../../file-watch';
import { normalizePath } from '../../files/file-system';
import { moreInput } from '../../input';
import { namedPipe } from '../../named-pipe';
import { readOptions, usage } from '../../options';
import type { Descriptor } from '../../pipe';
import type { Process, Program } from '../../process';
import { screenOf } from '../../shell/redirect';

/**
 * Writes or appends to a file. Prints an error and returns false on failure. `LazyBytes` can only overwrite a regular
 * file.
 */
export function writeFile(process: Process, name: string, given: string | LazyBytes, append = false): boolean {
  const path = normalizePath(name, process.cwd);
  const content = typeof given === 'string' ? given : '';
  if (/^\/dev\/(null|stdout|stderr|full)$/.test(path)) {
    if (path === '/dev/stdout') process.stdout(content);
    if (path === '/dev/stderr') process.stderr(content);
    return true;
  }
  const open =
    path === '/dev/tty'
      ? screenOf(process)
      : process.descriptors?.get(Number(/^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1]));
  if (open?.write) {
    if (content !== '') open.write(content);
    return true;
  }
  try {
    if (!process.fs.isFolder(normalizePath(`${path}/..`))) throw new Error('No such file or directory');
    if (append && process.fs.append) process.fs.append(path, content);
    else process.fs.write(path, append ? (process.fs.read(path) ?? '') + content : given);
    noteWritten(process, path);
    return true;
  } catch (error) {
    process.stderr(`${process.argv[0]}: ${name}: ${messageOf(error)}\n`);
    return false;
  }
}

/** `tee [-a] [FILE...]` copies stdin to stdout and to files as it arrives. */
export const tee: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'ai', long: { append: 'a' } });
  if (options.wrong !== undefined) return usage(process, 'tee [-ai] [FILE]...', options.wrong);
  let status = 0;
  const pipes: Descriptor[] = [];
  for (const name of options.operands) {
    const pipe = namedPipe(process, normalizePath(name, process.cwd));
    if (pipe) pipes.push(yield* pipe.open('write'));
  }
  const files = options.operands.filter((name) => {
    if (namedPipe(process, normalizePath(name, process.cwd))) return false;
    const fine = writeFile(process, name, '', options.has('a'));
    if (!fine) status = 1;
    return fine;
  });
  const isOpen = (name: string) => name.startsWith('/dev/fd/');
  for (;;) {
    const text = process.stdin.take();
    if (text !== '') {
      for (const name of files) if (!isOpen(name) && !writeFile(process, name, text, true)) status = 1;
      for (const pipe of pipes) pipe.write?.(text);
      process.stdout(text);
      // Write to `>(...)` substitutions last, so that their output comes after tee's own.
      for (const name of files) if (isOpen(name)) writeFile(process, name, text, true);
    }
    if (process.stdin.ended) {
      for (const pipe of pipes) pipe.close?.();
      return status;
    }
    yield moreInput(process.stdin);
  }
};
