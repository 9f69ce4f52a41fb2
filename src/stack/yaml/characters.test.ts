import { expect, it } from 'vitest';
import { decodeTextFile } from '../../formats/text';
import { printYaml } from './print';
import { SourceDocument } from './source';

const octets = (...middle: readonly number[]) =>
  Uint8Array.from([...Buffer.from('a: "'), ...middle, ...Buffer.from('"\n')]);

// The expected messages were recorded from docker 28.2.2.
it.each([
  [[0xe9, 0x20, 0xfc], 'invalid trailing UTF-8 octet'],
  [[0xe2, 0x82], 'invalid trailing UTF-8 octet'],
  [[0xff, 0x80], 'invalid leading UTF-8 octet'],
  [[0xc0, 0x80], 'invalid length of a UTF-8 sequence'],
  [[0xed, 0xa0, 0x80], 'invalid Unicode character'],
  [[0x01], 'control characters are not allowed'],
  [[0x00], 'control characters are not allowed'],
])("the YAML parser refuses the bytes %j with Docker's message", (wrong, message) => {
  const { problems } = new SourceDocument(decodeTextFile(octets(...wrong)));
  expect(problems).toMatchObject([{ message: `yaml: ${message}`, start: 4 }]);
});

it('the YAML parser returns the same document for LF, CRLF and CR line endings', () => {
  const text = 'a:\n  b: "é 😀"\n  c: |\n    one\n    two\n';
  const { value } = new SourceDocument(text);
  for (const end of ['\r\n', '\r']) {
    const other = new SourceDocument(text.replaceAll('\n', end));
    expect(other.problems).toEqual([]);
    expect(other.value).toEqual(value);
  }
});

it('the YAML parser reads a value with an unknown tag as a string', () => {
  const { value } = new SourceDocument('[!reset null, !x 2, !!int 2, !!str 3]');
  expect(value).toEqual(['null', '2', 2, '3']);
});

it('printYaml prints invalid UTF-8 as !!binary, as Go does', () => {
  expect(printYaml(`Gr\udcfc\udcdfe`)).toBe('!!binary R3L832U=\n');
  expect(printYaml(new Map([['a', '\udcfc'.repeat(54)]]))).toBe(`a: !!binary |\n  ${'/Pz8'.repeat(17)}/P\n  z8\n`);
});
