import { escapeMarkdown, markdownCode } from '../../formats/markdown';

export { escapeMarkdown, markdownCode };

/** Escapes text for a one-line cell of a Markdown table. */
export const escapeTableCell = escapeMarkdown;

/** Renders a heading, a list of name-value pairs and a remark as Markdown. Skips empty values. */
export function factsMarkdown(
  title: string,
  rows: readonly (readonly [string, string | undefined])[],
  remark = '',
): string {
  const lines = rows.flatMap(([name, value]) => (value ? [`${escapeMarkdown(name)}: ${markdownCode(value)}`] : []));
  const text = [`**${escapeMarkdown(title)}**`, ...lines].join('  \n');
  return remark ? `${text}\n\n${escapeMarkdown(remark)}` : text;
}

/** Escapes text for prompts and notifications, where the editor turns `[a](b)` into a link and `$(a)` into an icon. */
export const plainText = (text: string): string => text.replace(/([\]$])\(/g, '$1\u200b(');

/** Returns a Markdown link that runs an editor command. No character of the argument can end the link. */
export function commandLink(label: string, command: string, argument: object): string {
  const query = encodeURIComponent(JSON.stringify([argument]).replaceAll('%', '\\u0025'));
  return `[${escapeMarkdown(label)}](command:${command}?${query.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
