import { checkLimit } from './limit';
import type { Input, Process, Wait } from './process';

/** Waits until more input arrives or the input ends. */
export function moreInput(input: Input): Wait {
  return (resume) => {
    let live = true;
    input.onMore(() => {
      if (live) resume();
    });
    return () => {
      live = false;
    };
  };
}

/** Reads stdin to its end. */
export function* readAll(process: Process, most = 500e6): Generator<Wait, string, void> {
  let text = process.stdin.take();
  while (!process.stdin.ended) {
    yield moreInput(process.stdin);
    text += process.stdin.take();
    checkLimit(text.length, most, 'characters of input');
  }
  return text + process.stdin.take();
}

/** Prompts for a password, with the terminal's echo turned off. */
export function* readPassword(process: Process, prompt: string): Generator<Wait, string, void> {
  let password = '';
  process.stderr(prompt);
  const show = process.terminal?.hide();
  try {
    while (!password.includes('\n') && !process.stdin.ended) {
      yield moreInput(process.stdin);
      password += process.stdin.take();
    }
  } finally {
    show?.();
  }
  process.stderr('\n');
  return password.trimEnd();
}

/** Prompts for a new password twice. Returns undefined if the two entries differ. */
export function* readNewPassword(
  process: Process,
  prompt: string,
  again: string,
): Generator<Wait, string | undefined, void> {
  // If both lines were typed ahead, the first read returns them together.
  const [first, second] = (yield* readPassword(process, prompt)).split('\n');
  return first === (second ?? (yield* readPassword(process, again))) ? first : undefined;
}

/** Returns true if stdin is a terminal, so the program can prompt for a password. */
export const hasKeyboard = (process: Process): boolean =>
  process.terminal !== undefined && (process.isTerminal?.(0) ?? true);

/**
 * Returns true if the process's terminal is shown in a user's window. The test is its size: a terminal that only a
 * script or a page uses has none.
 */
export const hasWindow = ({ terminal }: Process): boolean => (terminal?.size[0] ?? 0) > 0;

/** Returns true if a user can answer the process's prompts interactively. */
export const hasPerson = (process: Process): boolean => hasWindow(process) && hasKeyboard(process);

/** Prints a prompt and returns the line typed in reply, or undefined at the end of input. */
export function* readAnswer({ stdin, stdout }: Process, question: string): Generator<Wait, string | undefined, void> {
  stdout(question);
  let text = stdin.take();
  while (!text.includes('\n') && !stdin.ended) {
    yield moreInput(stdin);
    text += stdin.take();
  }
  return text === '' ? undefined : text.split('\n')[0]!.trim();
}
