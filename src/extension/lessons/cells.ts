import type { Token } from 'marked';
import { lexer } from 'marked';

export interface Part {
  readonly kind: 'text' | 'shell';
  readonly text: string;
  /** A shell block's language tag, as written in the file. */
  readonly language?: string;
  /** The HTML comments after a shell block, which would look empty in a cell of their own. */
  readonly notes?: string;
}

const onlyComments = /^(\s*<!--.*?-->)+\s*$/s;
const isShell = (token: Token): boolean => 'lang' in token && /^(sh|bash|shell)$/.test(String(token.lang));
const isStep = (token: Token): boolean => token.type === 'heading' && token.depth === 2;

export const stepsIn = (markdown: string): number => lexer(markdown).filter(isStep).length;

/** Splits Markdown at its steps and shell blocks. A step without a block gets an empty one for the user to type in. */
export function splitLessonCells(markdown: string): Part[] {
  const parts: Part[] = [];
  let text = '';
  /** True if the current step has no shell block yet. */
  let isBare = false;
  const endText = (): void => {
    const last = parts.at(-1);
    const whole = text.trim();
    text = '';
    if (whole === '') return;
    if (last?.kind === 'shell' && onlyComments.test(whole)) parts[parts.length - 1] = { ...last, notes: whole };
    else parts.push({ kind: 'text', text: whole });
  };
  const endStep = (): void => {
    endText();
    if (isBare) parts.push({ kind: 'shell', text: '' });
  };
  for (const token of lexer(markdown.replace(/\r\n?/g, '\n'))) {
    if (isStep(token)) {
      endStep();
      isBare = true;
    }
    if (isShell(token)) {
      endText();
      isBare = false;
      parts.push({
        kind: 'shell',
        text: (token as { readonly text: string }).text,
        language: String((token as { readonly lang: string }).lang),
      });
    } else text += token.raw;
  }
  endStep();
  return parts;
}

/** Converts a notebook's cells to Markdown, omitting empty shell blocks. */
export function toMarkdown(parts: readonly Part[]): string {
  const blocks = parts.flatMap(({ kind, text, language = 'sh', notes }) => {
    if (kind === 'text') return text.trim() === '' ? [] : [text.trim()];
    const ticks = (text.match(/^`{3,}/gm) ?? []).reduce(
      (longest, fence) => (fence.length < longest.length ? longest : `${fence}\``),
      '```',
    );
    const block = text.trim() === '' && language === 'sh' ? [] : [`${ticks}${language}\n${text.trimEnd()}\n${ticks}`];
    return notes === undefined ? block : [...block, notes];
  });
  return `${blocks.join('\n\n')}\n`;
}
