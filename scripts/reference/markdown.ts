// Helpers that write Markdown. A page is a list of blocks, such as headings, paragraphs and tables.

export const code = (text: string): string => `\`${text}\``;

export const codeBlock = (language: string, text: string): string => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;

/** Returns a link to the heading that consists of `name` as code, on this page or on another one. */
export function linkTo(name: string, page = ''): string {
  const anchor = name.toLowerCase().replaceAll('.', '').replaceAll(' ', '-');
  return `[${code(name)}](${page}#${anchor})`;
}

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [head, head.map(() => '---'), ...rows].map(line).join('\n');
}

const quoted = /(?<!\w)'([^']+)'(?!\w)/;
const option = /(?<![\w-])(?:--[a-z][a-z-]*|-[a-z]\b)/;
const address = /\b[a-z]+:\/\/(?:[\w/.:]*\w)?/;
const fileName = /(?:\*|~\/|\b\w+(?=\.yml))[\w/.]*\w/;
const shellLine = /eval ".*"|swarmscope .* \| source/;
const literal = new RegExp([quoted, option, address, fileName, shellLine].map(({ source }) => source).join('|'), 'g');

/** Converts a help text to Markdown. Quoted commands, options, addresses and file names become code. */
export const fromPlainText = (text: string): string => text.replace(literal, (whole, inner) => code(inner ?? whole));
