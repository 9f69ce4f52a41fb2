// Finds the quote or bracket that a line opens and doesn't close.

/** Quotes and brackets count only at the start of a value. Elsewhere they are plain characters. */
const markedValue = /^ *(?:- +)*(?:(?:[\w.<-]+|"[^"]*"|'[^']*'): +)?(?:&\S+ +)?(?=["'[{])/;
const quotedOrBracket = /(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')(?![^\s,:\]}])|(?<=^|[\s,[{])["']| #.*|[[\]{}]/g;
const endOfValue = / *[,\]}]| +#| *$/g;

const closers: Readonly<Record<string, string>> = { '[': ']', '{': '}' };
/** A long line has many places at which a value may end. */
const mostPlaces = 8;
const longestLine = 2_000;

interface OpenMark {
  readonly closer: string;
  readonly offset: number;
  /** The end of the line without its comment. */
  readonly end: number;
}

function findOpenMark(line: string): OpenMark | undefined {
  const start = line.length > longestLine ? undefined : markedValue.exec(line)?.[0].length;
  if (start === undefined) return undefined;

  const open: Omit<OpenMark, 'end'>[] = [];
  let end = line.length;
  for (const { 0: token, index } of line.slice(start).matchAll(quotedOrBracket)) {
    const offset = start + index;
    const closer = closers[token];
    if (token === '"' || token === "'") return { closer: token, offset, end };

    if (closer) open.push({ closer, offset });
    else if (token === open.at(-1)?.closer) open.pop();
    else if (token.startsWith(' #')) end = offset;
  }

  const innermost = open.at(-1);
  return innermost && { ...innermost, end };
}

export const isLeftOpen = (line: string): boolean => findOpenMark(line) !== undefined;

/** Returns the missing character, and the forms of the line that have it. The likelier ones come first. */
export function listClosedForms(line: string): { readonly closer: string; readonly text: string }[] {
  const mark = findOpenMark(line);
  if (!mark) return [];

  const { closer, offset, end } = mark;
  const isBracket = Object.values(closers).includes(closer);
  const lineEnd = line.slice(0, end).trimEnd().length;
  const valueEnds = [...line.slice(offset).matchAll(endOfValue)].map(({ index }) => offset + index);
  // A quote swallows as much as it can, short of the comment.
  const comment = valueEnds.find((at) => line.slice(at).trimStart().startsWith('#')) ?? line.length;
  const places = isBracket ? [lineEnd] : valueEnds.filter((at) => at <= comment).reverse();

  return places
    .slice(0, mostPlaces)
    .map((at) => ({ closer, text: line.slice(0, at) + closer + line.slice(at) }))
    .filter(({ text }) => !isLeftOpen(text));
}
