// The forms in which checkouts and editors store one and the same text.
import { isEqual } from 'es-toolkit/predicate';
import { decodeTextFile, encodeTextLike, invalidByteIndex } from './text';

export interface TextForm {
  readonly lineEnd: '\n' | '\r\n';
  /** The bytes of its byte-order mark. */
  readonly mark: readonly number[];
}

/** None, that of UTF-8, and that of UTF-16 as Windows PowerShell writes it. */
const marks = [[], [0xef, 0xbb, 0xbf], [0xff, 0xfe]];
const forms = marks.flatMap((mark): TextForm[] => [
  { mark, lineEnd: '\n' },
  { mark, lineEnd: '\r\n' },
]);

export const inTextForm = (bytes: Uint8Array, { mark, lineEnd }: TextForm): Uint8Array =>
  encodeTextLike(Uint8Array.from(mark), decodeTextFile(bytes).replace(/\r?\n/g, lineEnd));

/** Lists the forms that give other bytes. In a binary file each byte counts, so it has none. */
export function listOtherForms(bytes: Uint8Array): TextForm[] {
  const text = decodeTextFile(bytes);
  if (text.includes('\0') || invalidByteIndex(text) !== undefined) return [];

  const distinct = forms.filter(({ lineEnd }) => lineEnd === '\n' || text.includes('\n'));
  return distinct.filter((form) => !isEqual(inTextForm(bytes, form), Uint8Array.from(bytes)));
}
