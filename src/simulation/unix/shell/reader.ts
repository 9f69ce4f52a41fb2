import type { CommandReader } from '../line-editor/editor';
import { History } from '../line-editor/history';
import { editorOn } from '../line-editor/prompt';
import type { Source } from '../pipe';
import type { Terminal } from '../terminal';
import { completion } from './completion';
import { withHistory } from './history';
import type { Shell } from './shell';

/** Creates the interactive command reader of a container's shell. */
export function readerOn(terminal: Terminal, source: Source, shell: Shell): CommandReader {
  const history = new History();
  let isInCommand = false;
  const editor = editorOn(terminal, {
    source,
    history,
    // biome-ignore lint/correctness/useYield: a container has its names at once
    *complete(text, at) {
      // Insert a literal tab here, so that a pasted loop or here-document keeps its indentation.
      if (isInCommand && text.trim() === '') return { from: at, choices: [{ text: '\t', open: true }] };
      return completion(shell, text.slice(0, at));
    },
  });
  return {
    history,
    *line(prompt, isContinued = false) {
      isInCommand = isContinued;
      const typed = yield* editor.line(prompt);
      if (typeof typed === 'string') {
        terminal.write('\n');
        return typed;
      }
      terminal.putBack(source.take());
      const given = typed.line.slice(0, -1);
      const { text, notice } = shell.isBash && !isContinued ? withHistory(given, history.entries) : { text: given };
      if (notice) terminal.write(notice);
      history.add(text);
      return { line: `${text}\n` };
    },
  };
}
