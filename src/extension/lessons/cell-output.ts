/** Matches a line with an error, such as `web: Error response from daemon: …`. */
const errorLine = /^(\S+: )?error\b/im;

/** By default, the editor hides the middle of plain output that has more lines. */
const mostPlainLines = 30;

/**
 * Returns an error or a long output as Markdown, whose code blocks wrap and stay whole. The editor cuts plain output off
 * at the cell's edge, which suits only tables and progress bars.
 */
export function wrappingOutput(text: string, hasFailed: boolean): string | undefined {
  if (!hasFailed && !errorLine.test(text) && text.split('\n').length <= mostPlainLines) return undefined;

  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2);
  const fence = '`'.repeat(longest + 1);
  return `${fence}\n${text.trimEnd()}\n${fence}`;
}
