import { allCodes, causeOf, causesOfError, causesWithCode } from '../../rules/codes';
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

/** Returns the pages of the causes behind a pasted error. */
export function explainError(text: string): Explanation | undefined {
  const found = causesOfError(text);
  const [first] = found;
  return first && { code: first.code, title: first.page.title, markdown: found.map(fullPageText).join('\n\n') };
}
