import { checkLimit } from './limit';
import type { Input, Process, Wait } from './process';

/** Waits until something came or the input ended. */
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

/** All of the input, waiting for its end. */
export function* readAll(process: Process, most = 500e6): Generator<Wait, string, void> {
  let text = process.stdin.take();
  while (!process.stdin.ended) {
    yield moreInput(process.stdin);
    text += process.stdin.take();
    checkLimit(text.length, most, 'characters of input');
  }
  return text + process.stdin.take();
}

/** Asks for a password, which a terminal doesn't show. */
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

/** Asks for a new password, and for the same again; undefined when the two differ. */
export function* readNewPassword(
  process: Process,
  prompt: string,
  again: string,
): Generator<Wait, string | undefined, void> {
  // Lines that were typed ahead come at once.
  const [first, second] = (yield* readPassword(process, prompt)).split('\n');
  return first === (second ?? (yield* readPassword(process, again))) ? first : undefined;
}

/** Whether a program can ask a person for a password. */
export const hasKeyboard = (process: Process): boolean =>
  process.terminal !== undefined && (process.isTerminal?.(0) ?? true);

/** Whether its terminal is in a person's window. A container's terminal that a script or a page uses has no size. */
export const hasWindow = ({ terminal }: Process): boolean => (terminal?.size[0] ?? 0) > 0;

/** Whether a person answers its questions. */
export const hasPerson = (process: Process): boolean => hasWindow(process) && hasKeyboard(process);

/** Asks a question, and gives the line that answers it; undefined when the input is over. */
export function* readAnswer({ stdin, stdout }: Process, question: string): Generator<Wait, string | undefined, void> {
  stdout(question);
  let text = stdin.take();
  while (!text.includes('\n') && !stdin.ended) {
    yield moreInput(stdin);
    text += stdin.take();
  }
  return text === '' ? undefined : text.split('\n')[0]!.trim();
}
