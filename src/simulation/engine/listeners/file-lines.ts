import { isUtf8 } from 'node:buffer';
import fs from 'node:fs/promises';
import { tryParseJson } from '../../../formats/json';
import { readByteOrderMark } from '../../../formats/text';
import type { LineFile } from '../journal/lines';

/** The number of bytes that are read at a time. */
const chunkSize = 2 ** 20;

/**
 * Reads a file's lines lazily, since the file may be larger than memory. It accepts UTF-8 and UTF-16, an optional
 * byte-order mark, and any newlines. An invalidly encoded line won't parse as JSON. Text after the last newline is
 * dropped unless it is complete JSON: a crash cut it off, so it was never acknowledged.
 */
export class FileLines implements LineFile {
  /** The file's path, which changes if the file is moved. */
  file: string;
  /** The byte length up to the end of the last complete line. Known after all lines were read. */
  length: number | undefined;
  /** True if the file isn't UTF-8 with plain newlines, or lacks its final newline. */
  foreign = false;

  constructor(file: string) {
    this.file = file;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<string> {
    for await (const batch of this.batches()) yield* batch;
  }

  async *batches(): AsyncGenerator<readonly string[]> {
    await using handle = await fs.open(this.file, 'r');
    const buffers = [Buffer.allocUnsafe(chunkSize), Buffer.allocUnsafe(chunkSize)];
    const read = async (from: number): Promise<Buffer> => {
      const buffer = buffers.reverse()[0]!;
      const { bytesRead } = await handle.read(buffer, 0, chunkSize, from);
      return buffer.subarray(0, bytesRead);
    };
    const start = await read(0);
    const { encoding: name, length: mark } = readByteOrderMark(start);
    const hasOldNewlines = start.includes('\r') && !start.includes('\n');
    let foreign = name !== 'utf-8' || mark > 0;
    /** Splits a text that ends with a newline into lines. */
    const linesOf = (text: string): readonly string[] => {
      foreign ||= text.includes('\r');
      return text.split(foreign ? /\r\n?|\n/ : '\n').slice(0, -1);
    };
    let rest = '';
    let position = mark;
    if (name === 'utf-8' && !hasOldNewlines) {
      // Decode only whole lines, because a character may straddle two chunks.
      let begun: Buffer[] = [];
      let coming = read(position);
      for (;;) {
        const bytes = await coming;
        if (bytes.length === 0) break;
        position += bytes.length;
        // Read the next chunk while the caller processes this one.
        coming = read(position);
        coming.catch(() => {});
        const end = bytes.lastIndexOf('\n') + 1;
        const lines = end > 0 && textOfLines(Buffer.concat([...begun, bytes.subarray(0, end)]));
        if (lines) begun = [];
        // Copy the remainder, because the buffer is reused.
        begun.push(Buffer.from(bytes.subarray(end)));
        if (lines) yield linesOf(lines);
      }
      rest = Buffer.concat(begun).toString('utf8');
    } else {
      const whole = await handle.readFile();
      position = whole.length;
      const text = new TextDecoder(name).decode(whole);
      const end = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1;
      yield linesOf(text.slice(0, end));
      rest = text.slice(end);
    }
    if (isWhole(rest)) {
      foreign = true;
      yield [rest];
      rest = '';
    }
    this.length = position - Buffer.byteLength(rest);
    this.foreign = foreign;
  }
}

/**
 * Decodes lines, and prefixes each invalid UTF-8 line with U+FFFD, so that it can't be parsed with wrong characters.
 */
function textOfLines(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString('utf8');
  let text = '';
  for (let from = 0; from < bytes.length;) {
    const end = bytes.indexOf('\n', from) + 1;
    const line = bytes.subarray(from, end);
    text += `${isUtf8(line) ? '' : '\ufffd'}${line.toString('utf8')}`;
    from = end;
  }
  return text;
}

const isWhole = (text: string): boolean => typeof tryParseJson(text) === 'object';
