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

/** The text of a file; undefined when there is none. Every machine has an empty `/dev/null`. */
export const textAt = (fs: Files, path: string): string | undefined => (path === '/dev/null' ? '' : fs.read(path));

/** The text of the first file given, or of the input; undefined after it was told that there is none. */
export function* given(process: Process, name: string | undefined): Run<string | undefined> {
  if (name === undefined || name === '-') return yield* readAll(process);
  const path = normalizePath(name, process.cwd);
  const content = textAt(process.fs, path);
  if (content === undefined) process.stderr(`${process.argv[0]}: ${name}: ${whyUnread(process.fs, path)}\n`);
  return content;
}

/** Which bytes a program reads, and how many of them belong together. */
export interface Span {
  /** A negative number counts from the end. */
  readonly skip?: number;
  readonly most?: number;
  readonly unit?: number;
}

/**
 * Hands over the bytes of `given`, or of several files, as they come, since their writer may never end. All parts but the last have whole units.
 * Gives the number of bytes that were handed over.
 */
export function* givenBytes(
  process: Process,
  files: string | undefined | readonly string[],
  { skip = 0, most = Number.POSITIVE_INFINITY, unit = 1 }: Span,
  use: (part: Uint8Array, before: number) => void,
): Run<number | undefined> {
  const names = [files ?? []].flat();
  const all = names.every((name) => name === '-') && skip >= 0 ? undefined : yield* allGiven(process, names);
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
    // The next reader gets the rest.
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

/** The texts of all files given, one behind the other, or of the input; the status is 1 when one is missing. */
export function* allGiven(
  process: Process,
  names: readonly string[],
): Run<{ readonly text: string; readonly status: number }> {
  let [text, status] = ['', 0];
  for (const name of names.length > 0 ? names : ['-']) {
    const one = yield* given(process, name);
    if (one === undefined) status = 1;
    else text += one;
  }
  return { text, status };
}
