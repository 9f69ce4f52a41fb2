import type { Source } from '../pipe';
import type { Run } from '../run-command';

/** One unit of terminal input: typed text, pasted text, or the name of an editing action. */
export type Key = { readonly text: string } | { readonly pasted: string } | { readonly press: string };

/** The editing action for each sequence that terminals send. Several sequences can map to one action. */
const sequences: Readonly<Record<string, string>> = {
  '\n': 'enter',
  '\t': 'tab',
  '\b': 'backspace',
  '\x7f': 'backspace',
  '\x01': 'home',
  '\x02': 'left',
  '\x03': 'interrupt',
  '\x04': 'end of input',
  '\x05': 'end',
  '\x06': 'right',
  '\x07': 'cancel',
  '\x0b': 'cut to end',
  '\x0c': 'clear',
  '\x0e': 'down',
  '\x10': 'up',
  '\x12': 'search',
  '\x14': 'swap',
  '\x15': 'cut to start',
  '\x17': 'cut blank word',
  '\x19': 'put back',
  '\x1f': 'undo',
  '\x1b\n': 'new line',
  '\x1b\x7f': 'cut word',
  '\x1b\b': 'cut word',
  '\x1b.': 'last word',
  '\x1b_': 'last word',
  '\x1bb': 'word left',
  '\x1bd': 'cut next word',
  '\x1bf': 'word right',
  '\x1b[A': 'up',
  '\x1b[B': 'down',
  '\x1b[C': 'right',
  '\x1b[D': 'left',
  '\x1b[F': 'end',
  '\x1b[H': 'home',
  '\x1b[1~': 'home',
  '\x1b[3~': 'delete',
  '\x1b[4~': 'end',
  '\x1b[7~': 'home',
  '\x1b[8~': 'end',
  '\x1b[3;5~': 'cut next word',
  '\x1b[1;3C': 'word right',
  '\x1b[1;3D': 'word left',
  '\x1b[1;5C': 'word right',
  '\x1b[1;5D': 'word left',
};

const pasteBegins = '\x1b[200~';
const pasteEnds = '\x1b[201~';
const longestSequence = 32;

function* character(source: Source): Run<string | undefined> {
  for (;;) {
    const text = source.take();
    if (text !== '') {
      const first = String.fromCodePoint(text.codePointAt(0)!);
      if (text.length > first.length) source.putBack(text.slice(first.length));
      return first;
    }
    if (source.ended) return undefined;
    yield source.more();
  }
}

function* pasted(source: Source): Run<string> {
  let text = '';
  while (!text.endsWith(pasteEnds)) {
    const more = source.take();
    if (more === '') {
      if (source.ended) return text;
      yield source.more();
      continue;
    }
    text += more;
    const end = text.indexOf(pasteEnds);
    if (end < 0) continue;
    source.putBack(text.slice(end + pasteEnds.length));
    text = text.slice(0, end + pasteEnds.length);
  }
  return text.slice(0, -pasteEnds.length);
}

/** Waits for the next key. Returns undefined at the end of input. */
export function* nextKey(source: Source): Run<Key | undefined> {
  const first = yield* character(source);
  if (first === undefined) return undefined;
  let sequence = first;
  if (first === '\x1b') {
    const second = yield* character(source);
    sequence += second ?? '';
    while ((second === '[' || second === 'O') && sequence.length < longestSequence) {
      const next = yield* character(source);
      if (next === undefined) break;
      sequence += next;
      if (/[@-~]/.test(next)) break;
    }
    // Terminals send cursor keys as either `ESC O` or `ESC [` sequences.
    sequence = sequence.replace('\x1bO', '\x1b[');
  }
  if (sequence === pasteBegins) return { pasted: yield* pasted(source) };
  const press = sequences[sequence];
  if (press !== undefined) return { press };
  return first < ' ' ? { press: '' } : { text: first };
}
