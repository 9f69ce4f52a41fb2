// The one form in which every command and view compares, gates and reports what is wrong.
import type { FileLine } from '../formats/file-line';
import type { ConnectionQuestion } from '../trials/connections/connection';
import type { ArrowStatus } from '../trials/connections/map/connection-map';

/** `error`: something doesn't work. `warning`: it works in part, or not as written. `note`: a risk or a hint. */
export type Severity = 'error' | 'warning' | 'note';

/** The formats of `check` and `plan` were released with another word for a note. */
export const releasedSeverity = (severity: Severity) => (severity === 'note' ? 'information' : severity);

/** The levels of problems, worst first. `failure` and `harm` rest on evidence, and `doubt` on its lack. */
export const levels = ['failure', 'harm', 'doubt'] as const;
export type Level = (typeof levels)[number];

/** One fact. Its texts contain the user's words unescaped. */
export interface Entry {
  readonly message: string;
  /** The line to look at comes first. */
  readonly places?: readonly FileLine[];
  readonly evidence?: readonly string[] | undefined;
  /** The connections, services or lines that share this entry's cause. */
  readonly affects?: readonly Entry[];
  readonly fix?: string | undefined;
  readonly code?: string | undefined;
  /** The result, if the entry is a connection in a list of results. */
  readonly status?: ArrowStatus;
  readonly isCommand?: boolean;
  /** The service in whose containers the paths in the texts are. */
  readonly service?: string | undefined;
  readonly question?: ConnectionQuestion | undefined;
}

/** The kinds of problem, the worst first. `harm` and `doubt` take every problem that has no kind of its own. */
export const problemKinds = [
  'refusal',
  'quorum',
  'failure',
  'deletion',
  'data',
  'outage',
  'value',
  'connection',
  'harm',
  'revert',
  'doubt',
  'error',
  'old-connection',
] as const;
export type ProblemKind = (typeof problemKinds)[number];

/** True for the problems that the swarm has without the change too. */
export const isOldFault = (kind: ProblemKind): boolean => kind === 'error' || kind === 'old-connection';

/** One cause, with one fix. */
export interface Problem extends Entry {
  readonly kind: ProblemKind;
  /** A problem without a level stops no deployment. */
  readonly level?: Level | undefined;
  /** The codes that other commands use for the same problem. */
  readonly otherCodes?: readonly string[] | undefined;
  readonly stack?: string | undefined;
  /** The full names of the affected services. */
  readonly services: readonly string[];
  /** The service that has to change, if it may be another one. */
  readonly culprit?: string | undefined;
  /** The host name or the object that tells this problem from others of its services. */
  readonly subject?: string | undefined;
  /** Equal for the problems that a report joins, because they share a cause. */
  readonly cause?: string | undefined;
  readonly isConnection?: boolean;
  /** A shorter form of the message, for a dialog. */
  readonly summary?: string;
  /** The kind of problem, as a clause for a headline. */
  readonly clause?: string;
  /** The finding that the problem was made from, which the released formats print. */
  readonly source?: object;
}

export const refusedCode = 'refused';

export const codesOf = ({ code, otherCodes = [] }: Problem): string[] => [...(code ? [code] : []), ...otherCodes];

/** Returns a key that stays the same when a problem's line or wording changes. */
export const identityOf = (problem: Problem): string =>
  JSON.stringify([problem.stack, codesOf(problem), problem.services.toSorted(), problem.subject]);
