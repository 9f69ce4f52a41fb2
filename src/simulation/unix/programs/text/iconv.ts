import { bytesOf, contentOf } from '../../../../formats/octets';
import { readOptions, refuse, usage } from '../../options';
import type { Program } from '../../process';
import { readFilesOrStdin } from '../given';
import { writeFile } from './tee';

/** The highest code point of each encoding. */
const highest: Readonly<Record<string, number>> = {
  ...{ ASCII: 0x7f, USASCII: 0x7f, LATIN1: 0xff, ISO88591: 0xff },
  ...{ UTF8: 0x10ffff, UTF16: 0x10ffff, UTF16LE: 0x10ffff, UTF16BE: 0x10ffff },
};

/** Decodes a file's content. Each invalid sequence becomes a lone surrogate. */
function decoded(content: string, encoding: string): string {
  if (encoding === 'UTF8') return content;
  const bytes = bytesOf(content);
  if (!encoding.startsWith('UTF16'))
    return Array.from(bytes, (byte) => String.fromCharCode(byte > highest[encoding]! ? 0xdc00 : byte)).join('');
  const high = encoding === 'UTF16BE' || (encoding === 'UTF16' && bytes[0] === 0xfe && bytes[1] === 0xff) ? 0 : 1;
  let text = '';
  for (let at = 0; at < bytes.length; at += 2)
    text += at + 1 < bytes.length ? String.fromCharCode(bytes[at + high]! * 256 + bytes[at + 1 - high]!) : '\udc00';
  return encoding === 'UTF16' ? text.replace(/^\ufeff/, '') : text;
}

function encoded(text: string, encoding: string): string {
  if (encoding === 'UTF8') return text;
  if (!encoding.startsWith('UTF16')) return contentOf(Uint8Array.from(text, (one) => one.charCodeAt(0)));
  const marked = encoding === 'UTF16' && text !== '' ? `\ufeff${text}` : text;
  const high = encoding === 'UTF16BE' ? 0 : 1;
  return contentOf(
    new Uint8Array(marked.length * 2).map((_, at) => marked.charCodeAt(at >> 1) >> (at % 2 === high ? 8 : 0)),
  );
}

/** `iconv [-c] [-f FROM] [-t TO] [-o FILE] [FILE...]` converts between UTF-8, UTF-16, Latin-1 and ASCII. */
export const iconv: Program = function* (process) {
  const long = { 'from-code': 'f', 'to-code': 't', output: 'o', silent: 's' };
  const options = readOptions(process.argv.slice(1), { flags: 'cs', values: 'fto', long });
  if (options.wrong !== undefined) return usage(process, 'iconv [-c] [-f FROM] [-t TO] [FILE]...', options.wrong);
  const names = [options.value('f') ?? 'UTF-8', options.value('t') ?? 'UTF-8'].map((name) => name.toUpperCase());
  const [from = '', to = ''] = names.map((name) => name.replace(/[-_]|\/\/.*/g, ''));
  const unknown = [from, to].findIndex((name) => !Object.hasOwn(highest, name));
  if (unknown >= 0) return refuse(process, `the encoding ${names[unknown]}`);
  const { text: content, status } = yield* readFilesOrStdin(process, options.operands);
  let [text, isWhole] = ['', true];
  for (const character of decoded(content, from)) {
    const code = character.codePointAt(0)!;
    const isValid = code < 0xd800 || code > 0xdfff;
    if (isValid && code <= highest[to]!) text += character;
    else if (isValid && names[1]!.includes('TRANSLIT')) return refuse(process, `//TRANSLIT of ‘${character}’`);
    else {
      isWhole = false;
      if (!options.has('c') && !names[1]!.includes('IGNORE')) break;
    }
  }
  const file = options.value('o') ?? '-';
  if (file === '-') process.stdout(encoded(text, to));
  else if (!writeFile(process, file, encoded(text, to))) return 1;
  if (isWhole || options.has('c')) return status;
  const place = bytesOf(names[1]!.includes('IGNORE') ? content : encoded(text, from)).length;
  process.stderr(`iconv: illegal input sequence at position ${place}\n`);
  return 1;
};
