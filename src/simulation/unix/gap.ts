// How an imitated program says that it lacks something. A failing exit status alone would look like the real program's.

export interface Gap {
  /** An option, a program or a part of an API, and never a value. */
  readonly what: string;
  /** The line that a program printed instead of doing its work, if it then reported success. */
  readonly note?: string;
}

/** Thrown where an imitation lacks something, for a caller that also catches the real program's errors. */
export class GapError extends Error {}

/** Chooses the gap to keep. One that made a program fail outweighs skipped work. */
export const weightierGap = (earlier: Gap | undefined, later: Gap): Gap =>
  earlier && earlier.note === undefined && later.note !== undefined ? earlier : later;

/** Returns what was lacking for a script with this last line. Skipped work explains no later error. */
export const gapBehind = (gap: Gap | undefined, lastLine: string): string | undefined =>
  lastLine.endsWith(gap?.note ?? '') ? gap?.what : undefined;

/** A process that may keep notes. The type is spelt out here, because the processes' own file reports gaps too. */
interface Process {
  readonly argv: readonly string[];
  stderr(text: string): void;
  noteGap?(gap: Gap): void;
}

/** Matches an option's name in an error, without its value. */
const optionName = /(?<![\w-])--?[a-z\d][\w.-]*|(?<=-- ')\w/i;

const programOf = ({ argv }: Process): string => (argv[0] ?? '').replace(/.*\//, '');

/** Notes a gap of the running program. If `error` names an option, the note names it too. */
export function noteGap(process: Process, error = ''): void {
  const program = programOf(process);
  const option = optionName.exec(error)?.[0].replace(/^(?!-)/, '-');
  process.noteGap?.({ what: option ? `${program} ${option}` : program });
}

/** Prints an error that only the imitation has, and notes the gap. */
export function reportGap(process: Process, error: string): void {
  noteGap(process, error);
  process.stderr(error);
}

/** Prints a line in place of the work of a program that then reports success. */
export function reportSkippedWork(process: Process, note: string): void {
  process.noteGap?.({ what: programOf(process), note });
  process.stderr(`${note}\n`);
}
