import { fromBase64 } from '../../runtime/base64';

export interface PemBlock {
  readonly label: string;
  /** The block's contents in base64, without whitespace. */
  readonly body: string;
  readonly bytes: Uint8Array;
}

/** Parses the blocks of a PEM text, dropping their headers. */
export function pemBlocks(text: string): PemBlock[] {
  const found = text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----\r?\n([^-]*)-----END \1-----/g);
  return [...found].flatMap(([, label = '', inside = '']): PemBlock[] => {
    const body = inside.replace(/^[^\n]*:[^\n]*\n/gm, '').replace(/\s/g, '');
    try {
      return [{ label, body, bytes: fromBase64(body) }];
    } catch {
      return []; // The block isn't valid base64.
    }
  });
}

/** Formats a PEM block with lines of 64 characters. */
export const pemText = ({ label, body }: Pick<PemBlock, 'label' | 'body'>): string =>
  `-----BEGIN ${label}-----\n${body.replace(/.{1,64}/g, '$&\n')}-----END ${label}-----\n`;
