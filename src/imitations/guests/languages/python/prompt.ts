// Reads the statements that a user types at Python's interactive prompt.
import { readAtPrompt } from '../../../../simulation/unix/line-editor/prompt';
import type { Process, Wait } from '../../../../simulation/unix/process';
import { either } from '../../../../simulation/unix/process';
import type { Run } from '../../../../simulation/unix/run-command';
import { fromPython2 } from './python-2';
import { preparedPython } from './text';

/** Returns true if a statement needs another line. An empty line ends a block. */
function goesOn(text: string): boolean {
  const code = text.replace(/("""|''')[\s\S]*?\1|(["'])(?!\2\2)(?:\\.|[^\\\n])*?\2|#.*/g, '');
  if (/"""|'''|\\\n$/.test(code) || code.split(/[([{]/).length > code.split(/[)\]}]/).length) return true;
  return /^(?:@|(?:async|class|def|for|if|try|while|with)\b)/.test(code) && !/\n[ \t]*\n$/.test(text);
}

/** Runs `read`, and returns undefined if a signal interrupts it. */
function* unlessSignalled(read: Run<string>, signal: Wait, isSignalled: () => boolean): Run<string | undefined> {
  try {
    for (;;) {
      const step = read.next();
      if (step.done) return step.value;
      if (isSignalled()) return undefined;
      yield either(step.value, signal);
    }
  } finally {
    read.return('');
  }
}

/**
 * Returns a generator function that reads the next statement. It returns `{}` at the end of input, and null if a signal
 * interrupts it.
 */
export function statementReader(process: Process) {
  const { env } = process;
  let typed = '';
  return function* (signal: Wait, isSignalled: () => boolean): Run<{ readonly text?: string } | null> {
    let text = '';
    do {
      const prompt = text === '' ? '>>> ' : '... ';
      process.stderr(prompt);
      if (!typed.includes('\n')) {
        const more = yield* unlessSignalled(readAtPrompt(process, prompt), signal, isSignalled);
        if (more === undefined) return null;
        if (more === '\x03') return { text: 'raise KeyboardInterrupt\n' };
        typed += more;
        if (!typed.includes('\n')) return {};
      }
      const end = typed.indexOf('\n') + 1;
      [text, typed] = [text + typed.slice(0, end), typed.slice(end)];
    } while (goesOn(text));
    return { text: preparedPython(env.get('PYTHON_VERSION')?.startsWith('2.') ? fromPython2(text) : text) };
  };
}
