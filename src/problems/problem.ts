// The one form in which rules report what is wrong, to every command and view. Nothing changes it afterwards.
import type { FileLine } from '../formats/file-line';
import type { Message } from '../formats/message';
import type { Level } from './level';

/**
 * What shows a problem. A problem of a running swarm has no kind.
 * - `file`: the stack files.
 * - `spec`: the spec of a running service, by the rules for files.
 * - `refusal`, `task`, `data` and `connection`: a copy refuses a change, fails a task, leaves data or fails a request.
 * - `quorum`, `outage` and `deletion`: a change asks for the loss of the quorum, of a service or of stored data.
 * - `effect`: a change does something else that its author may not expect.
 * - `doubt`: the copy can't decide a part of this change.
 * - `limit`: the copy can't decide that for most changes.
 */
export type ProblemKind =
  | 'file'
  | 'spec'
  | 'refusal'
  | 'task'
  | 'data'
  | 'connection'
  | 'quorum'
  | 'outage'
  | 'deletion'
  | 'effect'
  | 'doubt'
  | 'limit';

/** A task finds no node, or gets no container, or fails its health check, or its program ends. */
export type Symptom = 'no-node' | 'no-container' | 'unhealthy' | 'exit';

/** One cause, at one subject. It is plain data, because it crosses threads. */
export interface Problem {
  readonly kind?: ProblemKind;
  readonly code: string;
  /** The codes of the more precise causes that are known for this problem. */
  readonly otherCodes?: readonly string[] | undefined;
  /** How bad it is by its own evidence. Only a judgement's level reaches a report or an exit status. */
  readonly level: Level;
  /** How far the tasks got, if a copy has seen them fail. */
  readonly symptom?: Symptom | undefined;

  readonly stack?: string | undefined;
  /** The full names of the affected services. */
  readonly services?: readonly string[] | undefined;
  /** The service or other object that has to change, if it may be another one. */
  readonly subject?: { readonly name: string } | undefined;
  /** The service whose image shows the problem, if that isn't the affected one. */
  readonly server?: string | undefined;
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
}

export const codesOf = ({ code, otherCodes = [] }: Problem): string[] => [code, ...otherCodes];

export const firstService = ({ services = [] }: Pick<Problem, 'services'>): string | undefined => services[0];

/** Returns a key that stays the same when a problem's line or wording changes. */
export const identityOf = ({ stack, code, services = [], host }: Problem): string =>
  JSON.stringify([stack, code, services.toSorted(), host]);
