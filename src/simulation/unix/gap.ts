// How an imitated program says that it lacks something. A failing exit status alone would look like the real program's.

/** A process that may keep notes. The type is spelt out here, because the processes' own file reports gaps too. */
interface Process {
  readonly argv: readonly string[];
  stderr(text: string): void;
  noteGap?(what: string): void;
}

/** Matches an option's name in an error, without its value. */
const optionName = /(?<![\w-])--?[a-z\d][\w.-]*|(?<=-- ')\w/i;

/** Notes a gap of the running program. If `error` names an option, the note names it too. */
export function noteGap(process: Process, error = ''): void {
  const program = (process.argv[0] ?? '').replace(/.*\//, '');
  const option = optionName.exec(error)?.[0].replace(/^(?!-)/, '-');
  process.noteGap?.(option ? `${program} ${option}` : program);
}

/** Prints an error that only the imitation has, and notes the gap. */
export function reportGap(process: Process, error: string): void {
  noteGap(process, error);
  process.stderr(error);
}
