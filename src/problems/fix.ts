// The one form of a fix that Swarmscope can make itself. It is plain data, because it crosses threads.
import type { NodeSpec } from '../api';
import type { Message } from '../formats/message';
import type { Place } from '../formats/place';

export interface Fix<Kind extends Step = Step> {
  readonly title: Message;
  /** A fix without steps can't be made, so nobody offers it. */
  readonly steps: readonly Kind[];
  /**
   * True if the fix keeps what the author meant, so that `--fix` applies it. A fix is unsafe if it drops a meaning,
   * chooses another server, joins an internal network, or changes what the outside can reach.
   */
  readonly isSafe?: boolean;
  /** True if the problem's message recommends a better remedy that no step can apply. */
  readonly isSecondChoice?: boolean;
  /** True if a connection then reaches its server on a copy, but a part of its way is unknown. */
  readonly isPartial?: boolean;
}

export type Step = FileStep | ConnectionStep | TaskStep;

/** The offsets count in the text that was checked. The end is exclusive. */
export interface TextEdit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export interface FileStep {
  readonly kind: 'file';
  /** The file's name as it was loaded. */
  readonly file: string;
  readonly edits: readonly TextEdit[];
}

/** Returns the step of a fix that edits a file. The released JSON has room for one. */
export const findFileStep = ({ steps }: Fix): FileStep | undefined => steps.find((step) => step.kind === 'file');

/** Repairs a connection in the spec of a service, or in the files that make that spec. `service` is its full name. */
export type ConnectionStep =
  | Correction
  | NetworkStep
  | Renaming
  | { readonly kind: 'move-labels'; readonly service: string }
  | { readonly kind: 'add-label'; readonly service: string; readonly name: string; readonly value: string };

/** Replaces a name or a port in a setting. */
export interface Correction {
  readonly kind: 'name' | 'port';
  readonly service: string;
  readonly place: Place;
  /** The host name that the port belongs to. */
  readonly host?: string;
  readonly from: string;
  readonly to: string;
}

export interface NetworkStep {
  readonly kind: 'network';
  readonly service: string;
  /** The network's full name. */
  readonly network: string;
  /** The misspelt network that the service leaves for it. */
  readonly replaces?: string;
  /** True if the network has to be created. */
  readonly isNew?: boolean;
  readonly isInternal?: boolean;
  /** The service that is then on the same network. */
  readonly partner?: string;
}

export interface Renaming {
  readonly kind: 'rename-router';
  readonly service: string;
  readonly from: string;
  readonly to: string;
}

/** Moves or replaces the tasks of a running service, by a change of its spec or of a node's. */
export type TaskStep =
  | { readonly kind: 'update'; readonly service: string; readonly edit: SpecEdit }
  | { readonly kind: 'rollback'; readonly service: string }
  | { readonly kind: 'node'; readonly service: string; readonly nodeID: string; readonly change: NodeChange };

/** Without any change, the spec is sent again. */
export interface SpecEdit {
  readonly isForced?: boolean;
  readonly addsConstraint?: string;
  readonly removesConstraint?: string;
  readonly maxReplicas?: number;
  readonly memoryLimit?: number;
  readonly image?: string;
  readonly stopsFirst?: boolean;
  readonly alwaysRestarts?: boolean;
}

/** A node's new availability, or the labels that it gains. */
export type NodeChange = Partial<Pick<NodeSpec, 'Availability' | 'Labels'>>;
