import { code, escapeMarkdown } from '../../formats/markdown';

export { code, escapeMarkdown };

/** A cell of a table: escaped, on one line. */
export const cell = escapeMarkdown;

/** A heading and a two-column list of facts, then a remark; facts without a value are left out. */
export function facts(title: string, rows: readonly (readonly [string, string | undefined])[], remark = ''): string {
  const lines = rows.flatMap(([name, value]) => (value ? [`${escapeMarkdown(name)}: ${code(value)}`] : []));
  const text = [`**${escapeMarkdown(title)}**`, ...lines].join('  \n');
  return remark ? `${text}\n\n${escapeMarkdown(remark)}` : text;
}

/** Text for prompts and notifications, in which the editor would make a link of `[a](b)` and an icon of `$(a)`. */
export const plainText = (text: string): string => text.replace(/([\]$])\(/g, '$1\u200b(');

/** A link that runs a command of the editor. No character of the argument can end the link. */
export function commandLink(label: string, command: string, argument: object): string {
  const query = encodeURIComponent(JSON.stringify([argument]).replaceAll('%', '\\u0025'));
  return `[${escapeMarkdown(label)}](command:${command}?${query.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
