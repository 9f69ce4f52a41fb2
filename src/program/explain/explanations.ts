import { causesOfError, symptomOfError } from '../../rules/codes';
import { causes } from '../../rules/list';
import { fullPageText } from '../../rules/page';
import { hiddenClient } from '../../rules/routes/hidden-client';

export interface Explanation {
  readonly code: string;
  readonly title: string;
  readonly markdown: string;
}

/** Returns the page of every code, sorted by code. */
export function allExplanations(): ReadonlyMap<string, Explanation> {
  const pages = causes
    .toSorted((a, b) => (a.code < b.code ? -1 : 1))
    .map((cause) => ({ code: cause.code, title: cause.page.title, markdown: fullPageText(cause) }));
  return new Map(pages.map((page) => [page.code, page]));
}

/** Returns the pages of the causes behind a pasted error. The mesh's address says more than the refusal around it. */
export function explainError(text: string): Explanation | undefined {
  const isOfMesh = symptomOfError(text)?.causes.includes(hiddenClient);
  const found = causesOfError(text).filter((cause) => !isOfMesh || cause === hiddenClient);
  const [first] = found;
  return first && { code: first.code, title: first.page.title, markdown: found.map(fullPageText).join('\n\n') };
}
