import { longestArchive } from '../../../../formats/lazy-bytes';
import { bytesOf, contentOf as textOf } from '../../../../formats/octets';
import { second } from '../../../runtime';
import { waitForWrite } from '../../file-watch';
import { whyUnread } from '../../files';
import { byteLength } from '../../files/file-facts';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { moreInput, readAll } from '../../input';
import { endlessDevices, holdMemory } from '../../memory';
import type { Options } from '../../options';
import { readOptions, usage } from '../../options';
import { Source } from '../../pipe';
import type { Process, Program } from '../../process';
import { sleep } from '../../process';
import type { Run } from '../../run-command';
import { deviceBytes, endlessReadSize } from '../chance';
import { readFileText } from '../given';

const multipliers: Readonly<Record<string, number>> = {
  b: 512,
  k: 1_024,
  K: 1_024,
  m: 1_024 ** 2,
  M: 1_024 ** 2,
  G: 1_024 ** 3,
};

/** Parses a count such as `10` or `4k`. Returns NaN if it is invalid. */
function amount(text: string): number {
  const match = /^[-+]?(\d+)([bkKmMG]?)$/.exec(text);
  return match ? Number(match[1]) * (multipliers[match[2]!] ?? 1) : Number.NaN;
}

/** Parses the options of `head` or `tail`, treating `-5` as `-n 5`. */
function options(process: Process): Options {
  const given = process.argv.slice(1);
  if (/tail$/.test(process.argv[0]!) && /^\+\d+$/.test(given[0] ?? '')) given.unshift('-n');
  const words = given.flatMap((word, index) =>
    /^-\d+$/.test(word) && !/^-[nc]$/.test(given[index - 1] ?? '') ? ['-n', word.slice(1)] : [word],
  );
  return readOptions(words, {
    flags: 'qvfF',
    values: 'ncs%',
    long: { lines: 'n', bytes: 'c', quiet: 'q', follow: 'f', pid: '%' },
  });
}

/** Returns a file's content. For an endless device, returns at least `least` bytes. */
function contentOf(process: Process, path: string, least: number): string | undefined {
  if (process.outside?.isReal?.() && /^\/dev\/u?random$/.test(path))
    return textOf(deviceBytes(process, path, Math.max(least, endlessReadSize)));
  const content = readFileText(process.fs, path);
  return content && endlessDevices.has(path) ? content.repeat(Math.ceil(least / endlessReadSize) || 1) : content;
}

/** Slices a string by byte offsets. */
function ofBytes(text: string, start: number, end?: number): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: of these each is a byte
  return /^[\x00-\x7f]*$/.test(text) ? text.slice(start, end) : textOf(bytesOf(text).subarray(start, end));
}

/** Returns the index just after the first `count` lines of a text. */
function behindFirst(text: string, count: number): number {
  let at = 0;
  for (let line = 0; line < count && at < text.length; line++) at = text.indexOf('\n', at) + 1 || text.length;
  return at;
}

/** Returns the index at which the last `count` lines of a text start. */
function beforeLast(text: string, count: number): number {
  let at = text.length;
  for (let line = 0; line < count && at > 0; line++) at = at > 1 ? text.lastIndexOf('\n', at - 2) + 1 : 0;
  return at;
}

/** Returns the first `count` lines or bytes of a text. A negative count returns all but that many at the end. */
function firstOf(text: string, count: number, bytes: boolean): string {
  if (bytes) return ofBytes(text, 0, count < 0 ? count : Math.min(count, Number.MAX_SAFE_INTEGER));
  return text.slice(0, count < 0 ? beforeLast(text, -count) : behindFirst(text, count));
}

/** Copies the first `count` lines or bytes of stdin and then returns, which also ends the pipe's writer. */
function* headOfInput(process: Process, count: number, bytes: boolean): Run<void> {
  let left = count;
  while (left > 0) {
    const text = process.stdin.take();
    if (text !== '') {
      const part = firstOf(text, left, bytes);
      process.stdout(part);
      left -= bytes ? byteLength(part) : part.split('\n').length - 1;
      if (left > 0) continue;
      // Leaves the rest of a file for its next reader. GNU head also reads exactly `count` bytes from a pipe.
      const { stdin } = process;
      if (stdin instanceof Source && !stdin.isCutShort && (stdin.isFile || (bytes && isGnu(process))))
        stdin.putBack(bytes ? ofBytes(text, byteLength(part)) : text.slice(part.length));
      return;
    }
    if (process.stdin.ended) return;
    yield moreInput(process.stdin);
  }
}

/** Calls `show` for each file, and prints a `==> name <==` header for each if there are several. */
function* eachFile(
  process: Process,
  { has, operands }: Options,
  least: number,
  show: (content: string | undefined) => Run<void>,
): Run {
  const files = operands.length > 0 ? operands : ['-'];
  const titled = (files.length > 1 || has('v')) && !has('q');
  let status = 0;
  let first = true;
  for (const file of files) {
    const path = normalizePath(file, process.cwd);
    const content = file === '-' ? undefined : contentOf(process, path, least);
    if (file !== '-' && content === undefined) {
      const why = whyUnread(process.fs, path);
      const [name = ''] = process.argv;
      const ofGnu = why === 'Is a directory' ? `error reading '${file}'` : `cannot open '${file}' for reading`;
      const ofBusybox = name.endsWith('tail') ? `can't open '${file}'` : file;
      process.stderr(`${name}: ${isGnu(process) ? ofGnu : ofBusybox}: ${why}\n`);
      status = 1;
      continue;
    }
    if (titled) process.stdout(`${first ? '' : '\n'}==> ${file === '-' ? 'standard input' : file} <==\n`);
    first = false;
    yield* show(content);
  }
  return status;
}

/** `head [-n N] [-c N] [FILE...]` prints the first lines or bytes of files. */
export const head: Program = function* (process) {
  const given = options(process);
  if (given.wrong !== undefined) return usage(process, 'head [OPTIONS] [FILE]...', given.wrong);
  const bytes = given.value('c') !== undefined;
  const text = given.value('c') ?? given.value('n') ?? '10';
  const count = text.startsWith('-') ? -amount(text) : amount(text);
  if (Number.isNaN(count)) {
    process.stderr(`head: invalid number '${text}'\n`);
    return 1;
  }
  if (bytes && count > longestArchive && given.operands.some((one) => endlessDevices.has(one))) {
    process.stderr('head: write error: No space left on device\n');
    return 1;
  }
  return yield* eachFile(process, given, bytes ? count : 0, function* (content) {
    if (content !== undefined) process.stdout(firstOf(content, count, bytes));
    else if (count >= 0) yield* headOfInput(process, count, bytes);
    else process.stdout(firstOf(yield* readAll(process), count, bytes));
  });
};

/** Returns the last `count` lines or bytes of a text. With `from` (`+N`), returns everything from that position on. */
function lastOf(text: string, count: number, bytes: boolean, from: boolean): string {
  if (bytes) return from ? ofBytes(text, Math.max(0, count - 1)) : count === 0 ? '' : ofBytes(text, -count);
  return text.slice(from ? behindFirst(text, count - 1) : beforeLast(text, count));
}

/** Prints what is appended to files, for `tail -f`. Runs forever, or with `--pid` until that process has ended. */
function* follow(process: Process, { operands, has, value }: Options, pause: number): Run<void> {
  const read = (file: string): string => contentOf(process, normalizePath(file, process.cwd), 0) ?? '';
  const seen = new Map(operands.map((file) => [file, read(file).length]));
  let shown = operands.at(-1);
  const show = (): void => {
    for (const [file, length] of seen) {
      const content = read(file);
      const more = content.slice(content.length < length ? 0 : length);
      seen.set(file, content.length);
      if (more === '') continue;
      process.stdout(file === shown || has('q') ? more : `\n==> ${file} <==\n${more}`);
      shown = file;
    }
  };
  // GNU tail is notified of each change at once. BusyBox's polls after each pause.
  const hears = isGnu(process);
  const paths = operands.map((file) => normalizePath(file, process.cwd));
  try {
    do {
      yield hears ? waitForWrite(process, paths, pause) : sleep(process.sim, pause);
      show();
      // Write an empty string to end tail if its pipe's reader has exited, as `grep -m1` does after a match.
      if (process.outside && !process.descriptors?.get(1)?.file) process.stdout('');
    } while (value('%') === undefined || process.processes.get(Number(value('%'))));
  } finally {
    try {
      // Print any remaining lines: the real tail would have printed them before a signal ended it.
      if (hears) show();
    } catch {
      // Ignore the error: the pipe's reader may have exited too.
    }
  }
}

/** `tail [-n N] [-c N] [-f] [FILE...]` prints the last lines or bytes of files. */
export const tail: Program = function* (process) {
  const given = options(process);
  if (given.wrong !== undefined) return usage(process, 'tail [OPTIONS] [FILE]...', given.wrong);
  const bytes = given.value('c') !== undefined;
  const text = given.value('c') ?? given.value('n') ?? '10';
  const count = amount(text);
  if (Number.isNaN(count)) {
    process.stderr(`tail: invalid number '${text}'\n`);
    return 1;
  }
  const status = yield* eachFile(process, given, 0, function* (content) {
    const last = lastOf(content ?? (yield* readAll(process)), count, bytes, text.startsWith('+'));
    // tail holds a pipe's last lines in memory until it closes. A file is read from its end, which needs no memory.
    if (content === undefined && !text.startsWith('+')) holdMemory(process, last.length);
    process.stdout(last);
  });
  const [file] = given.operands;
  if ((given.has('f') || given.has('F')) && file !== undefined && (status === 0 || given.has('F') || process.anyFile))
    yield* follow(process, given, Number(given.value('s') ?? 1) * second);
  return status;
};
