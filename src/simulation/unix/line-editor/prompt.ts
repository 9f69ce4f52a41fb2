// Creates a line editor on a terminal, for a container's shell or a client program's prompt.
import { hasKeyboard, moreInput } from '../input';
import { Source } from '../pipe';
import type { Process } from '../process';
import type { Run } from '../run-command';
import type { Terminal } from '../terminal';
import type { EditorOptions } from './editor';
import { Editor } from './editor';
import { History } from './history';

export function editorOn(terminal: Terminal, options: Pick<EditorOptions, 'source' | 'history' | 'complete'>): Editor {
  return new Editor({
    ...options,
    isPlain: true,
    write(text) {
      if (terminal.echo) terminal.write(text.replaceAll('\r\n', '\n'));
    },
    size: () => ({ rows: terminal.size[0] || 24, columns: terminal.size[1] || 80 }),
    raw(on) {
      terminal.raw = on;
    },
  });
}

const clients = new WeakMap<Process, { readonly source: Source; readonly history: History; readonly editor: Editor }>();

function clientOf(process: Process, terminal: Terminal) {
  if (!clients.has(process)) {
    const parts = { source: new Source(process.stdin), history: new History() };
    clients.set(process, { ...parts, editor: editorOn(terminal, parts) });
  }
  return clients.get(process)!;
}

/**
 * Reads the next lines at a prompt that a client program has printed. Returns an empty string at the end of input. On a
 * terminal it offers editing and history, and Ctrl-C returns `\x03`.
 */
export function* readAtPrompt(process: Process, prompt: string): Run<string> {
  const { stdin, terminal } = process;
  if (!terminal || !hasKeyboard(process)) {
    let text = stdin.take();
    for (; !text.includes('\n') && !stdin.ended; text += stdin.take()) yield moreInput(stdin);
    return text;
  }
  const { source, history, editor } = clientOf(process, terminal);
  const ahead = source.peek();
  // Complete lines that were typed ahead skip the editor, because the terminal has already echoed them.
  const isWhole = source.ended || (ahead.endsWith('\n') && !ahead.includes('\x1b'));
  const typed = isWhole ? { line: source.take() } : yield* editor.line(prompt, true);
  if (typeof typed === 'string') return typed === 'end' ? '' : '\x03';
  for (const line of typed.line.split('\n')) history.add(line);
  return typed.line;
}
