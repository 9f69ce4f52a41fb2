// Turns the `file:line` of a plan into links.
import { baseName } from '../../../stack/project/disk';
import type { Plan } from '../../../trials/plan/plan';
import { htmlText } from './html';

/** Returns the URL that opens a line of a file, which is given by its path. */
export type LineUrl = (path: string, line: number) => string;

export interface PlaceLinks {
  /** Renders a `file:line`. */
  place(place: string): string;
  /** Renders a text about a service, with a link for each known `file:line` in it. */
  text(text: string, service: string): string;
}

export function placeLinks({ flaws = [], mountedLines = [] }: Plan, urlOf: LineUrl | undefined): PlaceLinks {
  const link = (place: string, label = baseName(place)) => {
    const colon = place.lastIndexOf(':');
    const url = urlOf?.(place.slice(0, colon), Number(place.slice(colon + 1)));
    const code = `<code>${htmlText(label)}</code>`;
    return url === undefined ? code : `<a href="${htmlText(url)}">${code}</a>`;
  };

  const stackFiles = [...new Set(flaws.map(({ file }) => file))];
  /** Renders a piece of text that ends with a colon and a number. */
  const linkEnd = (piece: string, service: string) => {
    const mounted = mountedLines.find((line) => line.service === service && piece.endsWith(line.mention));
    if (mounted) return htmlText(piece.slice(0, -mounted.mention.length)) + link(mounted.place, mounted.mention);

    const number = lineNumber.exec(piece)?.[0];
    const place = number && stackFiles.map((file) => file + number).find((known) => piece.endsWith(known));
    return place ? htmlText(piece.slice(0, -place.length)) + link(place) : htmlText(piece);
  };

  return {
    place: link,
    text: (text, service) =>
      text
        .split(afterLineNumber)
        .map((piece) => linkEnd(piece, service))
        .join(''),
  };
}

const lineNumber = /:\d+$/;
const afterLineNumber = /(?<=:\d{1,9})(?!\d)/;
