// Turns the `file:line` of a plan into links.
import type { FileLine } from '../../../formats/file-line';
import { fileLineText } from '../../../formats/file-line';
import { baseName } from '../../../stack/project/disk';
import type { JudgedPlan } from '../../../trials/plan/plan';
import { htmlText } from './html';

/** Returns the URL that opens a line of a file, which is given by its path. */
export type LineUrl = (path: string, line: number) => string;

export interface PlaceLinks {
  place(place: FileLine): string;
  /** Renders a text about a service, with a link for each known `file:line` in it. */
  text(text: string, service: string): string;
}

/** For a report that names no file. */
export const noLinks: PlaceLinks = { place: (place) => htmlText(fileLineText(place)), text: htmlText };

export function placeLinks({ judgements, places }: JudgedPlan, urlOf: LineUrl | undefined): PlaceLinks {
  const link = (place: FileLine, label = baseName(fileLineText(place))) => {
    const url = urlOf?.(place.file, place.line);
    const code = `<code>${htmlText(label)}</code>`;
    return url === undefined ? code : `<a href="${htmlText(url)}">${code}</a>`;
  };

  const stackFiles = [...new Set(judgements.flatMap(({ problem }) => problem.places ?? []).map(({ file }) => file))];
  /** Renders a piece of text that ends with a colon and a number. */
  const linkEnd = (piece: string, service: string) => {
    const mounted = places?.mounted?.find((line) => line.service === service && piece.endsWith(line.mention));
    if (mounted) return htmlText(piece.slice(0, -mounted.mention.length)) + link(mounted.place, mounted.mention);

    const line = Number(lineNumber.exec(piece)?.[1]);
    const place = stackFiles.map((file) => ({ file, line })).find((known) => piece.endsWith(fileLineText(known)));
    return place ? htmlText(piece.slice(0, -fileLineText(place).length)) + link(place) : htmlText(piece);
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

const lineNumber = /:(\d+)$/;
const afterLineNumber = /(?<=:\d{1,9})(?!\d)/;
