import { allCodes, causeOf, causesWithCode } from '../../rules/codes';
import { fullPageText } from '../../rules/page';

export interface Explanation {
  readonly code: string;
  readonly title: string;
  readonly markdown: string;
}

/** Returns the page of every code, sorted by code. If two causes were released with one code, their pages follow each other. */
export function allExplanations(): ReadonlyMap<string, Explanation> {
  const explain = (code: string): Explanation => ({
    code,
    title: causeOf({ code })?.page.title ?? '',
    markdown: causesWithCode(code).map(fullPageText).join('\n\n'),
  });
  return new Map(allCodes.map((code) => [code, explain(code)]));
}
