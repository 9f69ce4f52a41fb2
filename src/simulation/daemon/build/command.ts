import type { Heredoc, Instruction } from './dockerfile';

const isDocument = (text: string) => /^<<-?\s*["']?[\w.-]+["']?$/.test(text);

/** Returns a RUN's heredoc and the path that it runs from, if the heredoc starts with `#!`. */
export function shebangHeredoc({
  text,
  documents: [script],
}: Instruction): (Heredoc & { readonly path: string }) | undefined {
  return script?.text.startsWith('#!') && isDocument(text)
    ? { ...script, path: `/dev/pipes/${script.name}` }
    : undefined;
}

/**
 * Returns the text that RUN passes to its shell. A lone heredoc is the script; otherwise heredocs follow the command
 * line.
 */
export function runShellText({ text, documents }: Instruction): string {
  const [script] = documents;
  if (!script) return text;
  if (isDocument(text)) return script.text;
  return `${text}\n${documents.map((heredoc) => `${heredoc.text}${heredoc.name}\n`).join('')}`;
}
