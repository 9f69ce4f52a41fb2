import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { FileLines } from './file-lines';

const folder = folderWith({});

/** One line is longer than a read chunk, and multi-byte characters straddle the chunks. */
const lines = Array.from({ length: 400 }, (_, number) =>
  JSON.stringify({ number, text: 'é漢😀x'.repeat(number === 200 ? 150_000 : (number * 7_919) % 900) }),
);
const text = lines.join('\n');
const windows = `\ufeff${lines.join('\r\n')}\r\n`;

it.each([
  ['a UTF-8 file', Buffer.from(`${text}\n`), false],
  ['a file without its last newline', Buffer.from(text), true],
  ['a file with a byte-order mark and the newlines of Windows', Buffer.from(windows), true],
  ['a file with the newlines of old Macs', Buffer.from(`${lines.join('\r')}\r`), true],
  ['a little-endian UTF-16 file', Buffer.from(windows, 'utf16le'), true],
  ['a big-endian UTF-16 file', Buffer.from(windows, 'utf16le').swap16(), true],
])('FileLines reads every line of %s', async (_, bytes, foreign) => {
  const file = new FileLines(path.join(folder, 'file'));
  fs.writeFileSync(file.file, bytes);
  const read: string[] = [];
  for await (const line of file) read.push(line);
  expect(read.length === lines.length && read.every((line, index) => line === lines[index])).toBe(true);
  expect(file).toMatchObject({ foreign, length: bytes.length });
});

it('FileLines makes a line with invalid UTF-8 unparsable as JSON, and leaves the other lines intact', async () => {
  const file = new FileLines(path.join(folder, 'file'));
  fs.writeFileSync(file.file, Buffer.from('{"a":"x"}\n{"b":"é"}\n{"c":"x"}\n', 'latin1'));
  const read: string[] = [];
  for await (const line of file) read.push(line);
  expect([read[0], read[2]]).toEqual(['{"a":"x"}', '{"c":"x"}']);
  expect(() => JSON.parse(read[1]!)).toThrow();
});

it('FileLines omits a half-written line at the end of the file', async () => {
  const file = new FileLines(path.join(folder, 'file'));
  fs.writeFileSync(file.file, `${lines[0]}\n{"t":1,"text":"é`);
  const read: string[] = [];
  for await (const line of file) read.push(line);
  expect(read).toEqual([lines[0]]);
  expect(file.length).toBe(Buffer.byteLength(lines[0]!) + 1);
});
