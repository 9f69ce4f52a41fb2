/** Thrown through the interpreter by `exit`. */
export class Exit {
  /** `isCalled`: by the command itself, not by `set -e` or a signal. */
  constructor(
    readonly code: number,
    readonly isCalled = false,
  ) {}
}

/** Thrown through the interpreter by `break` and `continue`. */
export class LoopControl {
  constructor(
    readonly how: 'break' | 'continue',
    public levels: number,
  ) {}
}

/** Thrown through the interpreter by `return`. */
export class FunctionReturn {
  constructor(readonly code: number) {}
}

/** An error that ends a script, and of an interactive shell the line: it says what is wrong. */
export class ShellFailure extends Error {
  /** Takes the message in place of the shell's error output. */
  write?: (text: string) => void;

  constructor(
    message: string,
    readonly code = 2,
    /** It ends the script, and not the command alone. */
    readonly ends = code !== 1,
  ) {
    super(message);
  }
}

/** Thrown through the interpreter where a word of a command has a wrong expression: the rest of its line doesn't run. */
export class Discarded {
  /** `isFatal`: it ends a script with `set -e`. */
  constructor(readonly isFatal = false) {}
}

/** Thrown through the interpreter by Ctrl-C. */
export class Interrupted {}
