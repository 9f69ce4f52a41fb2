// The one form in which rules report what is wrong, and in which every command and view merges, compares and gates it.
import type { FileLine } from '../formats/file-line';
import type { Message } from '../formats/message';

/** `error`: something doesn't work. `warning`: it works in part, or not as written. `note`: a risk or a hint. */
export type Severity = 'error' | 'warning' | 'note';

/** The formats of `check` and `plan` were released with another word for a note. */
export const releasedSeverity = (severity: Severity) => (severity === 'note' ? 'information' : severity);

/** The levels of problems, worst first. `failure` and `harm` rest on evidence, and `doubt` on its lack. */
export const levels = ['failure', 'harm', 'doubt'] as const;
export type Level = (typeof levels)[number];

/**
 * What shows a problem. A problem of a running swarm has no kind.
 * - `file`: the stack files.
 * - `refusal`, `task`, `data` and `connection`: a copy refuses a change, fails a task, leaves data or fails a request.
 * - `effect`: a change does something else that its author may not expect.
 * - `doubt`: the copy can't decide a part of this change.
 * - `limit`: the copy can't decide that for most changes.
 */
export type ProblemKind = 'file' | 'refusal' | 'task' | 'data' | 'connection' | 'effect' | 'doubt' | 'limit';

/** One cause, at one subject. It is plain data, because it crosses threads. */
export interface Problem {
  readonly kind?: ProblemKind;
  readonly code: string;
  /** The codes of the more precise causes that are known for this problem. */
  readonly otherCodes?: readonly string[] | undefined;
  readonly severity: Severity;
  /** A problem without a level stops a deployment only with `--fail-on warning`. */
  readonly level?: Level | undefined;
  /** True if it breaks nothing here, although its cause can. It then gets no level. */
  readonly isAdvice?: boolean | undefined;

  readonly stack?: string | undefined;
  /** The full names of the affected services. */
  readonly services?: readonly string[] | undefined;
  /** The service or other object that has to change, if it may be another one. */
  readonly subject?: { readonly name: string } | undefined;
  /** The host name that it concerns. */
  readonly host?: string | undefined;
  /** The line to look at comes first. */
  readonly places?: readonly FileLine[];

  /** Its texts contain the user's words unescaped. */
  readonly message: Message;
  readonly evidence?: readonly Message[];
  /** The step that the user should take next. */
  readonly fix?: Message | undefined;
  /** The kind of problem, as a clause for a headline. */
  readonly clause?: string | undefined;

  /** Equal for the problems that a report joins, because they share a cause. */
  readonly cause?: string | undefined;
  /** True if the earlier side has it too. */
  readonly isOld?: boolean | undefined;
  /** True if another problem reports it, with deeper evidence. Only underlines and the released JSON still show it. */
  readonly isMerged?: boolean | undefined;
}

export const codesOf = ({ code, otherCodes = [] }: Problem): string[] => [code, ...otherCodes];

export const firstService = ({ services = [] }: Problem): string | undefined => services[0];

/** Returns a key that stays the same when a problem's line or wording changes. */
export const identityOf = ({ stack, code, services = [], host }: Problem): string =>
  JSON.stringify([stack, code, services.toSorted(), host]);

/** Sorts by level, and keeps the order within one. The problems without a level come last. */
export function worstLevelFirst<One extends Problem>(problems: readonly One[]): One[] {
  const rankOf = ({ level }: Problem) => (level ? levels.indexOf(level) : levels.length);
  return problems.toSorted((a, b) => rankOf(a) - rankOf(b));
}
