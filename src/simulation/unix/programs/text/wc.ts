import { LazyBytes } from '../../../../formats/lazy-bytes';
import { contentOf } from '../../../../formats/octets';
import { whyUnread } from '../../files';
import { byteLength } from '../../files/file-facts';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { moreInput } from '../../input';
import { readOptions, usage } from '../../options';
import type { Process, Program, Wait } from '../../process';
import { readFileText } from '../given';

/** Counts the lines, words, characters and bytes of a text that arrives in chunks. */
class Counter {
  #lines = 0;
  #words = 0;
  #characters = 0;
  #bytes = 0;
  #longest = 0;
  /** The length of the current, unfinished line. */
  #line = 0;
  #inWord = false;

  constructor(private readonly hasWords: boolean) {}

  add(text: string): void {
    this.#bytes += byteLength(text);
    let start = 0;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', start)) {
      this.#longest = Math.max(this.#longest, this.#line + at - start);
      this.#line = 0;
      this.#lines++;
      start = at + 1;
    }
    this.#line += text.length - start;
    this.#longest = Math.max(this.#longest, this.#line);
    for (const { 0: word, index } of this.hasWords ? text.matchAll(/\S+/g) : []) {
      if (index > 0 || !this.#inWord) this.#words++;
      this.#inWord = index + word.length === text.length;
    }
    if (/\s$/.test(text)) this.#inWord = false;
    // A character outside the Basic Multilingual Plane takes two code units in a JavaScript string.
    this.#characters += text.length - (text.match(/[\ud800-\udbff](?=[\udc00-\udfff])/g)?.length ?? 0);
  }

  /** Counts stdin until it ends. */
  *addAll({ stdin }: Process): Generator<Wait, void, void> {
    for (;;) {
      const { ended } = stdin;
      this.add(stdin.take());
      if (ended) return;
      yield moreInput(stdin);
    }
  }

  counts(): ReadonlyMap<string, number> {
    return new Map([
      ['l', this.#lines],
      ['w', this.#words],
      ['m', this.#characters],
      ['c', this.#bytes],
      ['L', this.#longest],
    ]);
  }
}

/**
 * `wc [-clwmL] [FILE...]` counts lines, words and bytes. A single count is printed without padding, and several are
 * aligned in columns.
 */
export const wc: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'clwmL',
    long: { lines: 'l', words: 'w', bytes: 'c', chars: 'm' },
  });
  if (options.wrong !== undefined) return usage(process, 'wc [-cmlwL] [FILE]...', options.wrong);
  const chosen = ['l', 'w', 'm', 'c', 'L'].filter((name) => options.has(name));
  const shown = chosen.length > 0 ? chosen : ['l', 'w', 'c'];
  const totals = new Map<string, number>();
  const files = options.operands.length > 0 ? options.operands : ['-'];
  const single = shown.length === 1 && files.length === 1;
  // GNU wc's columns are as wide as the total size of the files in digits, or 7 if that size is unknown.
  const sizes = files.map((file) =>
    file === '-' ? undefined : process.fs.stat(normalizePath(file, process.cwd))?.size,
  );
  const width = !isGnu(process)
    ? 9
    : sizes.includes(undefined)
      ? 7
      : String(sizes.reduce<number>((sum, size) => sum + (size ?? 0), 0)).length;
  const line = (counts: ReadonlyMap<string, number>, name: string | undefined): void => {
    const numbers = shown
      .map((key) => String(counts.get(key) ?? 0).padStart(single ? 0 : width))
      .join(single ? '' : ' ');
    process.stdout(`${numbers}${name === undefined ? '' : ` ${name}`}\n`);
  };
  let status = 0;
  for (const file of files) {
    const path = normalizePath(file, process.cwd);
    // `-m` needs the whole file, because a character may span two chunks. The other counts work chunk by chunk.
    const far = file === '-' || options.has('m') ? undefined : process.fs.farBytes?.(path);
    const isFar = far instanceof LazyBytes;
    const content = file === '-' ? undefined : isFar ? '' : readFileText(process.fs, path);
    if (content === undefined && file !== '-') {
      const why = whyUnread(process.fs, path);
      process.stderr(`wc: ${file}: ${why}\n`);
      status = 1;
      continue;
    }
    const counter = new Counter(shown.includes('w'));
    if (content === undefined) yield* counter.addAll(process);
    else if (isFar)
      for (const piece of far.reusedPieces()) {
        counter.add(contentOf(piece));
        if (process.turn) yield process.turn();
      }
    else counter.add(content);
    const counts = counter.counts();
    for (const [key, value] of counts)
      totals.set(key, key === 'L' ? Math.max(totals.get(key) ?? 0, value) : (totals.get(key) ?? 0) + value);
    line(counts, file === '-' && options.operands.length === 0 ? undefined : file);
  }
  if (files.length > 1) line(totals, 'total');
  return status;
};
