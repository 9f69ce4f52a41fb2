import { LazyBytes } from '../../../../formats/lazy-bytes';
import { contentOf } from '../../../../formats/octets';
import { whyUnread } from '../../files';
import { byteLength } from '../../files/file-facts';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { moreInput } from '../../input';
import { readOptions, usage } from '../../options';
import type { Process, Program, Wait } from '../../process';
import { textAt } from '../given';

/** Counts a text that comes in pieces. */
class Counter {
  #lines = 0;
  #words = 0;
  #characters = 0;
  #bytes = 0;
  #longest = 0;
  /** Characters of the line that isn't over. */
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
    // Characters outside the first plane are two in a JavaScript text.
    this.#characters += text.length - (text.match(/[\ud800-\udbff](?=[\udc00-\udfff])/g)?.length ?? 0);
  }

  /** Counts what comes until the input ends. */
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

/** `wc [-clwmL] [FILE...]` of BusyBox: one number of standard input stands alone, others in columns. */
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
  // GNU's columns are as wide as the size of all files needs, or 7 where that isn't known.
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
    // A character may lie across two pieces; all else can be counted in each.
    const far = file === '-' || options.has('m') ? undefined : process.fs.farBytes?.(path);
    const isFar = far instanceof LazyBytes;
    const content = file === '-' ? undefined : isFar ? '' : textAt(process.fs, path);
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
