/** A block of consecutive script lines. Line numbers start at 0, and `last` is inclusive. */
export interface Block {
  readonly first: number;
  readonly last: number;
  readonly text: string;
}

const opens = /(?:^\s*|[;&|]\s*|\b(?:then|do|else)\s+)(?:if|case|for|while|until|select)\b|[{(]\s*$/g;
const closes = /(?:^|;)\s*(?:fi|esac|done)\b|^\s*[})]/g;

const count = (line: string, expression: RegExp): number => line.match(expression)?.length ?? 0;

/**
 * Splits a shell script into blocks at blank lines, keeping comments with their block. Never splits a loop, a function,
 * a here-document or a multi-line command.
 */
export function scriptBlocks(script: string): Block[] {
  const lines = script.split(/\r?\n/);
  const blocks: Block[] = [];
  let first: number | undefined;
  let depth = 0;
  let quote = '';
  let document: string | undefined;
  const close = (end: number): void => {
    if (first === undefined) return;
    const text = lines.slice(first, end).join('\n');
    if (/^\s*[^#\s]/m.test(text)) blocks.push({ first, last: end - 1, text });
    first = undefined;
  };
  for (const [index, line] of lines.entries()) {
    if (document !== undefined) {
      if (line.trim() === document) document = undefined;
      continue;
    }
    if (line.trim() === '' && depth <= 0 && quote === '') {
      close(index);
      depth = 0;
      continue;
    }
    first ??= index;
    const code = quote === '' ? line.replace(/(^|\s)#.*/, '$1') : line;
    // Carry over a quote that the previous line left open.
    const bare = (quote + code).replace(/\\.|'[^']*'|"(?:\\.|[^"\\])*"/g, (piece) =>
      piece.startsWith('\\') ? '' : '""',
    );
    quote = /["']/.exec(bare.replaceAll('""', ''))?.[0] ?? '';
    const plain = quote === '' ? bare : bare.slice(0, bare.indexOf(quote));
    depth += count(plain, opens) - count(plain, closes);
    document = /<<-?\s*\\?["']?([A-Za-z_]\w*)/.exec(code)?.[1];
  }
  close(lines.length);
  return blocks;
}
