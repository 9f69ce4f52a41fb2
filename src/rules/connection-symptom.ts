// A failed connection as one record, and what a cause answers when it tests that record against a swarm.
import type { NetworkResource, Service, Task } from '../api';
import type { Message } from '../formats/message';
import type { ExaminedSwarm } from './in-swarm';

/** What came back. `no-connection` and `hangs` are for the programs that don't say more. */
export type Answer =
  | 'unresolved'
  | 'refused'
  | 'no-connection'
  | 'timeout'
  | 'stalled'
  | 'hangs'
  | 'dropped'
  | 'bad-gateway'
  | 'gateway-timeout';

/** A line of a log, a pasted error and a failed lookup all give this record. An absent field is unknown. */
export interface ConnectionSymptom {
  readonly answer: Answer;
  readonly client?: Service | undefined;
  /** The client's task that has seen it. */
  readonly task?: Task | undefined;
  readonly host?: string | undefined;
  readonly address?: string | undefined;
  readonly port?: number | undefined;
  /** In milliseconds since 1970. */
  readonly time?: number | undefined;
}

/** The host names of a client's node and of a server's node. */
export type NodePath = readonly [from: string, to: string];

/** Services on a network of the client. */
export interface NearServers {
  readonly kind: 'near';
  readonly servers: readonly Service[];
  /** Their running tasks that the client may have asked. */
  readonly tasks: readonly Task[];
  readonly networks: readonly NetworkResource[];
  readonly isVirtual: boolean;
  /** The ways from the client to those tasks that leave its node. */
  readonly paths: readonly NodePath[];
}

/**
 * Who has the name or the address now.
 * - `far`: a service has the name, or with `network` the address, but not on a network of the client.
 * - `vacant`: the address is in an overlay network, and no known container has it.
 * - `nobody`: no service has the name, and it isn't a public one.
 */
export type Holder =
  | NearServers
  | { readonly kind: 'far'; readonly server: Service; readonly network?: NetworkResource }
  | { readonly kind: 'vacant'; readonly network: NetworkResource; readonly formerTask: Task | undefined }
  | { readonly kind: 'loopback' | 'nobody' | 'outside' };

export interface LocatedSymptom extends ConnectionSymptom {
  readonly client: Service;
  readonly holder: Holder;
  /** The name, or else the address, or else the servers that the client may have meant. */
  readonly target: string;
  /** True if the error names no server. No cause is confirmed then. */
  readonly isGuess: boolean;
  readonly clientNetworks: readonly NetworkResource[];
  /** The host names of the nodes on which the client may have seen it. */
  readonly clientNodes: readonly string[];
}

/** What a probe has to test in order to decide a cause. */
export type ProbeQuestion =
  | {
      readonly paths: readonly NodePath[] /** Set if only this network's own probe counts. */;
      readonly network?: string;
    }
  | { readonly balancers: readonly string[] };

export interface Undecided {
  /** The one step that decides it. */
  readonly undecided: Message;
  /** Moves it before or behind the other causes of its symptom. */
  readonly odds?: 'likely' | 'unlikely' | undefined;
  readonly probe?: ProbeQuestion;
  /** The name of the service whose ports decide it. */
  readonly server?: string | undefined;
}

export type Verdict = 'ruled-out' | Undecided | { readonly confirmed: Message; readonly fix: Message };

export type SymptomTest = (symptom: LocatedSymptom, swarm: ExaminedSwarm) => Verdict;
