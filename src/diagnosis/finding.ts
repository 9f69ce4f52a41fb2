import type { Node, Service } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import type { FindingCode } from './causes';

/** `error`: something doesn't work. `warning`: it works in part, or will stop working. `note`: a risk. */
export type Severity = 'error' | 'warning' | 'note';

export interface Subject {
  readonly kind: 'swarm' | 'node' | 'service' | 'network';
  readonly id: string;
  readonly name: string;
}

export interface Finding<Code extends string = string> {
  /** A code never changes its meaning. */
  readonly code: Code;
  readonly severity: Severity;
  readonly subject: Subject;
  /** The cause, as a sentence. */
  readonly message: Message;
  readonly evidence: readonly Message[];
  /** The next step. */
  readonly fix: Message;
  /** A command for that step. Words in capitals are for the user to replace. */
  readonly command?: string | undefined;
  /** A rollback may help, but only the user knows whether the previous version ran. */
  readonly mayRollBack?: boolean;
  /** IDs of the services that are affected. Absent when the whole swarm is. */
  readonly services?: readonly string[] | undefined;
  /** ID of the task whose log shows the cause. */
  readonly task?: string | undefined;
  /** Findings with the same cause become one. A node or a network is named by its ID. */
  readonly cause?: string | undefined;
}

export interface ServiceFinding extends Finding<FindingCode> {
  /** The cause in a few words, for a row: "no such image". */
  readonly reason: Message;
  /** The task could run if other tasks made room for it. */
  readonly needsRoom?: boolean;
}

export interface Diagnosis {
  /** Errors first, notes last. */
  readonly findings: readonly Finding[];
  /** Each names something that wasn't checked, and a way to check it. */
  readonly unchecked: readonly Message[];
}

const ranks: Readonly<Record<Severity, number>> = { error: 0, warning: 1, note: 2 };
export const bySeverity = (a: Pick<Finding, 'severity'>, b: Pick<Finding, 'severity'>): number =>
  ranks[a.severity] - ranks[b.severity];

export const hostnameOf = (node: Node): string => node.Description?.Hostname || node.ID;

export const theSwarm: Subject = { kind: 'swarm', id: '', name: 'swarm' };
export const aboutNode = (node: Node): Subject => ({ kind: 'node', id: node.ID, name: hostnameOf(node) });
export const aboutService = ({ ID, Spec }: Service): Subject => ({ kind: 'service', id: ID, name: Spec.Name });
export const aboutNetwork = ({ Id, Name }: { readonly Id: string; readonly Name: string }): Subject => ({
  kind: 'network',
  id: Id,
  name: Name,
});

/** Docker's own words, which aren't translated. */
export const verbatim = (text: string): Message => say('{0}', text);

/** The first few names, and the number of the others. */
export function someOf(names: Iterable<string>, most = 5): string {
  const all = [...new Set(names)];
  return all.slice(0, most).join(', ') + (all.length > most ? ` (+${all.length - most})` : '');
}
