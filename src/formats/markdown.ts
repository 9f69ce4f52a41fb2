/** Escapes text so that Markdown shows it literally. Names and errors are untrusted and may contain anything. */
export function escapeMarkdown(text: string): string {
  return text
    .replace(/[\\`*_{}[\]()#+\-.!|~<>&$:@]/g, (c) =>
      c === '<' ? '&lt;' : c === '>' ? '&gt;' : c === '&' ? '&amp;' : `\\${c}`,
    )
    .replace(/\r?\n/g, ' ');
}

/** Wraps text in a Markdown code span, even if it contains backticks. */
export function markdownCode(text: string): string {
  const flat = text.replace(/\r?\n/g, ' ');
  const longest = Math.max(0, ...[...flat.matchAll(/`+/g)].map((run) => run[0].length));
  const fence = '`'.repeat(longest + 1);
  return longest > 0 || /^ .* $/.test(flat) ? `${fence} ${flat} ${fence}` : `${fence}${flat || ' '}${fence}`;
}
