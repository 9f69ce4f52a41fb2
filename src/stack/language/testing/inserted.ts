import type { PlacedSnippet } from '../snippets';

/** Matches an escaped character, a choice, a placeholder or the final cursor. */
const snippetSyntax = /\\([$}\\])|\$\{\d+\|([^,|]+)[^|]*\|\}|\$\{\d+:([^}]*)\}|\$0/g;

/** Returns the file after the user has accepted all of a snippet's defaults. `^` marks the cursor. */
export function inserted(marked: string, { body, range, declarations, isIndented }: PlacedSnippet): string {
  const text = marked.replace('^', '');
  const indent = isIndented ? '' : / *$/.exec(text.slice(0, range.start))![0];
  const filled = body.replace(snippetSyntax, '$1$2$3').replaceAll('\t', '  ').replaceAll('\n', `\n${indent}`);

  const edits = [
    { ...range, text: filled },
    ...declarations.map(({ offset, text }) => ({ start: offset, end: offset, text })),
  ];
  edits.sort((a, b) => b.start - a.start);
  return edits.reduce((whole, edit) => whole.slice(0, edit.start) + edit.text + whole.slice(edit.end), text);
}
