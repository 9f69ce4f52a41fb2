import { describe, expect, it } from 'vitest';
import { parseEnvFile } from './env-file';
import { decodeStrictText, decodeTextFile, invalidByteIndex } from './text';

const utf16 = (text: string, mark: readonly number[], big: boolean) => {
  const octets = [...text].flatMap((char) => [...Array(char.length).keys()].map((index) => char.charCodeAt(index)));
  return Uint8Array.from([
    ...mark,
    ...octets.flatMap((code) => (big ? [code >> 8, code & 255] : [code & 255, code >> 8])),
  ]);
};

describe('decoding text files', () => {
  it('a file decodes to the same text from UTF-8, UTF-8 with a BOM and UTF-16 with a BOM', () => {
    const text = 'naïve 工 😀\r\nend';
    const plain = new TextEncoder().encode(text);
    expect(decodeTextFile(plain)).toBe(text);
    expect(decodeTextFile(Uint8Array.from([0xef, 0xbb, 0xbf, ...plain]))).toBe(text);
    expect(decodeTextFile(utf16(text, [0xff, 0xfe], false))).toBe(text);
    expect(decodeTextFile(utf16(text, [0xfe, 0xff], true))).toBe(text);
    expect(invalidByteIndex(text)).toBeUndefined();
  });

  it('decoding a file turns a lone CR into LF, and keeps CRLF', () => {
    expect(decodeStrictText(new TextEncoder().encode('# a\rb: 1\r\nc: 2\n'))).toBe('# a\nb: 1\r\nc: 2\n');
  });

  it('a file with invalid UTF-8 is refused with the line, the column and advice', () => {
    expect(() => decodeStrictText(Uint8Array.from([97, 13, 10, 98, 0xe9, 99]))).toThrow(
      "line 2, column 2: the byte E9 isn't UTF-8 text; save the file as UTF-8",
    );
  });

  it.each([true, false])(
    'UTF-16 without a BOM is refused with an error that names the encoding, in env files too',
    (big) => {
      const bytes = utf16('A=1\n', [], big);
      expect(() => decodeStrictText(bytes)).toThrow(
        'the file is UTF-16 text without a byte-order mark; save it as UTF-8',
      );
      expect(() => parseEnvFile(decodeTextFile(bytes), 'a')).toThrow('line 1 is UTF-16 text');
    },
  );
});
