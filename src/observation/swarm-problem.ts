import type { Node, Service } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import type { Fix, TaskStep } from '../problems/fix';
import type { Problem } from '../problems/problem';

export interface Subject {
  readonly kind: 'swarm' | 'node' | 'service' | 'network';
  readonly id: string;
  readonly name: string;
}

/** A route or an asked address whose visitors get no good answers. */
export interface FailingSite {
  readonly name: string;
  /** True if that holds for all of them. */
  readonly isDown: boolean;
}

export interface SwarmProblem extends Problem {
  readonly subject: Subject;
  /** True if a wait has failed because of it. */
  readonly endsWait?: boolean | undefined;
  /** True if its service is unchanged, and was failing before the deployment that a wait follows. */
  readonly wasFailing?: boolean | undefined;
  /** True for a mistake in a spec that another problem shows, or quotes as its possible cause. */
  readonly isEvidence?: boolean;
  /** The sites that fail for this cause. The report's first line names them. */
  readonly sites?: readonly FailingSite[] | undefined;
  readonly evidence: readonly Message[];
  /** The evidence that only the full report has: the problems in a failing service's connections and spec. */
  readonly hints?: readonly Message[];
  readonly fix: Message;
  /** A command that applies the fix. Words in capitals are placeholders for the user to fill in. */
  readonly command?: string | undefined;
  /** The change that the fix makes, if it moves or replaces tasks. A copy has to try it before a report prints it. */
  readonly repair?: Fix<TaskStep> | undefined;
  /** True if a rollback may help, but only the user knows whether the previous version worked. */
  readonly mayRollBack?: boolean;
  /** The image that the fix suggests in place of a mistyped one. */
  readonly suggestedImage?: string | undefined;
  /** The IDs of the affected services. Absent when the whole swarm is affected. */
  readonly serviceIDs?: readonly string[] | undefined;
  /** The connections that share this cause, each with the service that declares it. */
  readonly affects?: readonly { readonly title: Message; readonly service: string }[];
  /** ID of the task whose log shows the cause. */
  readonly task?: string | undefined;
  /**
   * The request with which the editor's DNS panel demonstrates a broken connection. `from` is the client service's
   * name.
   */
  readonly question?: { readonly from: string; readonly name: string; readonly port?: number | undefined } | undefined;
}

export interface ServiceProblem extends SwarmProblem {
  /** The cause in a few words, for a table row, such as "no such image". */
  readonly reason: Message;
  /** True if the task could run once other tasks make room. */
  readonly needsRoom?: boolean;
  /** True if a new task waits without a limit, so that an update neither goes on nor fails. */
  readonly holdsUpdate?: boolean;
  /** True if no retry can succeed. */
  readonly isFinal?: boolean;
}

/** Says what wasn't checked. */
export interface Unchecked extends Message {
  /** A few words for a limit that most reports have. The command prints all of these in one line. */
  readonly topic?: Message;
  /** True for a doubt that the logs raise now, which even the short report of a release prints. */
  readonly isNews?: boolean;
  /** The test whose results take its place. */
  readonly test?: 'probe' | 'what-if';
}

export const markAsNews = (line: Message): Unchecked => ({ ...line, isNews: true });

export const standingLimit = (topic: Message, line: Message): Unchecked => ({ ...line, topic });

export interface Diagnosis {
  /** The problems, with failures first and notes last. */
  readonly problems: readonly SwarmProblem[];
  /** The checks that couldn't be made, each with a way for the user to make it. */
  readonly unchecked: readonly Unchecked[];
}

export const hostnameOf = (node: Node): string => node.Description?.Hostname || node.ID;

export const theSwarm: Subject = { kind: 'swarm', id: '', name: 'swarm' };
export const aboutNode = (node: Node): Subject => ({ kind: 'node', id: node.ID, name: hostnameOf(node) });
export const aboutService = ({ ID, Spec }: Service): Subject => ({ kind: 'service', id: ID, name: Spec.Name });
export const aboutNetwork = ({ Id, Name }: { readonly Id: string; readonly Name: string }): Subject => ({
  kind: 'network',
  id: Id,
  name: Name,
});

/** Wraps a text from Docker as a message that isn't translated. */
export const verbatim = (text: string): Message => say('{0}', text);

/** Joins the first few distinct names, and appends the number of the others. */
export function shortList(names: Iterable<string>, most = 5): string {
  const all = [...new Set(names)];
  return all.slice(0, most).join(', ') + (all.length > most ? ` (+${all.length - most})` : '');
}
