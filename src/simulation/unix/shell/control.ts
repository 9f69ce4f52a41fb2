/** Thrown through the interpreter by `exit`. */
export class Exit {
  /** `isCalled` is true if the `exit` command caused this, rather than `set -e` or a signal. */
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

/** A shell error that ends a script, or only the current line in an interactive shell. */
export class ShellFailure extends Error {
  /** If set, receives the error message instead of the shell's stderr. */
  write?: (text: string) => void;

  constructor(
    message: string,
    readonly code = 2,
    /** True if the error ends the whole script, not just the command. */
    readonly ends = code !== 1,
  ) {
    super(message);
  }
}

/** Thrown through the interpreter when expanding a command's word fails. The rest of the line is skipped. */
export class Discarded {
  /** `isFatal` is true if the error ends a script that has `set -e`. */
  constructor(readonly isFatal = false) {}
}

/** Thrown through the interpreter by Ctrl-C. */
export class Interrupted {}
