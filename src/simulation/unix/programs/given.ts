import { LazyBytes } from '../../../formats/lazy-bytes';
import { bytesOf, contentOf } from '../../../formats/octets';
import type { Files } from '../files';
import { whyUnread } from '../files';
import { byteLength } from '../files/file-facts';
import { normalizePath } from '../files/file-system';
import { moreInput, readAll } from '../input';
import { Source } from '../pipe';
import type { Process } from '../process';
import { textInput } from '../process';
import type { Run } from '../run-command';

/** Returns a file's text, or undefined if it can't be read. `/dev/null` always exists and is empty. */
export const readFileText = (fs: Files, path: string): string | undefined =>
  path === '/dev/null' ? '' : fs.read(path);

/**
 * Reads the named file, or stdin for `-` or no name. Prints an error and returns undefined if the file can't be read.
 */
export function* readFileOrStdin(process: Process, name: string | undefined): Run<string | undefined> {
  if (name === undefined || name === '-') return yield* readAll(process);
  const path = normalizePath(name, process.cwd);
  const content = readFileText(process.fs, path);
  if (content === undefined) process.stderr(`${process.argv[0]}: ${name}: ${whyUnread(process.fs, path)}\n`);
  return content;
}

/** The range of bytes that a program reads, and the size of the groups in which it needs them. */
export interface Span {
  /** The number of bytes to skip. A negative number counts from the end. */
  readonly skip?: number;
  readonly most?: number;
  readonly unit?: number;
}

/**
 * Passes the bytes of files or stdin to `use` as they arrive, since the writer may never finish. Every part but the
 * last is a multiple of `unit`. Returns the number of bytes passed.
 */
export function* streamInputBytes(
  process: Process,
  files: string | undefined | readonly string[],
  { skip = 0, most = Number.POSITIVE_INFINITY, unit = 1 }: Span,
  use: (part: Uint8Array, before: number) => void,
): Run<number | undefined> {
  const names = [files ?? []].flat();
  const all = names.every((name) => name === '-') && skip >= 0 ? undefined : yield* readFilesOrStdin(process, names);
  if (all?.status) return undefined;
  const content = all?.text ?? null;
  if (skip < 0) skip = Math.max(0, byteLength(content!) + skip);
  const input = content === null ? process.stdin : textInput(content);
  let [seen, used] = [0, 0];
  let held: Uint8Array = new Uint8Array();
  for (;;) {
    const { ended } = input;
    const bytes = bytesOf(input.take());
    const wanted = bytes.subarray(Math.max(0, skip - seen), skip + most - seen);
    held = held.length > 0 ? LazyBytes.joined([held, wanted]).all() : wanted;
    seen += bytes.length;
    const over = seen - skip - most;
    // Puts the surplus bytes back for the next reader of the input.
    if (over > 0 && input instanceof Source) input.putBack(contentOf(bytes.subarray(-over)));
    const isLast = ended || over >= 0;
    const size = isLast ? held.length : held.length - (held.length % unit);
    if (size > 0) use(held.subarray(0, size), used);
    used += size;
    if (isLast) return used;
    held = held.subarray(size);
    yield moreInput(input);
  }
}

/** Reads and concatenates the named files, or stdin if there are none. The status is 1 if a file can't be read. */
export function* readFilesOrStdin(
  process: Process,
  names: readonly string[],
): Run<{ readonly text: string; readonly status: number }> {
  let [text, status] = ['', 0];
  for (const name of names.length > 0 ? names : ['-']) {
    const one = yield* readFileOrStdin(process, name);
    if (one === undefined) status = 1;
    else text += one;
  }
  return { text, status };
}
