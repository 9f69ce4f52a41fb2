// Tries a running swarm's connections as the doctor does, and withdraws the results that this moment doesn't support.
// This file loads the simulation, so the views only import its types.
import type { Service } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { connectionsInSpec } from '../../trials/connections/collect';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import { OriginalSwarm } from '../../trials/connections/original';
import { notChecked } from '../../trials/connections/outcomes';
import { connectionsIn } from '../../trials/doctor/examine';
import type { Connections } from '../../trials/doctor/report';
import { servicesOn, unsettledCode } from './broken';
import type { SwarmLists, TrialInput } from './trial-input';

export interface LiveTrial extends TrialInput {
  /** The keys of the connections that failed in the last trial. */
  readonly knownFailures: readonly string[];
  readonly signal: AbortSignal;
}

export interface LiveResults extends Connections {
  /** The keys of the connections in specs that their services surely use. */
  readonly surelyUsed: ReadonlySet<string>;
}

export type RunTrial = (trial: LiveTrial) => Promise<LiveResults>;

export async function tryLiveConnections(trial: LiveTrial, host: HostTimers): Promise<LiveResults> {
  const { state, ...cluster } = await receiveLists(trial);
  const isExact = state.length > 0;
  const result = await connectionsIn({ cluster, host, signal: trial.signal, state: isExact ? state : undefined });

  const swarm = new OriginalSwarm(cluster, isExact);
  const services = new Map(cluster.services.map((service) => [service.Spec.Name, service]));
  const knownFailures = new Set(trial.knownFailures);
  // A copy from the specs doesn't have the passing states of an update. But it may lack the rest of a new stack.
  const unsettled = new Set(trial.changing.filter((name) => isExact || !services.get(name)?.PreviousSpec));

  const confirmSuccess = (connection: TriedConnection) =>
    isExact || trial.faults.length === 0
      ? connection
      : withdrawn(connection, say('The swarm is too large to test its connections while simulated faults are active.'));

  const confirmFailure = (connection: TriedConnection) => {
    const waiting = servicesOn(connection).find((name) => unsettled.has(name));
    if (waiting === undefined || knownFailures.has(connectionKey(connection))) return connection;
    if (specsShareNoNetwork(swarm, services.get(connection.service), connection)) return connection;

    return withdrawn(connection, say('The service {0} is still starting or updating.', waiting), unsettledCode);
  };

  const tried = result.tried.map((connection) => {
    if (connection.result === 'works') return confirmSuccess(connection);
    return connection.result === 'fails' ? confirmFailure(connection) : connection;
  });

  const declared = swarm.services.flatMap((service) => connectionsInSpec(service, swarm.names));
  const surelyUsed = new Set(declared.filter(({ detail }) => !detail?.isDoubtful).map(connectionKey));
  return { ...result, tried, surelyUsed };
}

async function receiveLists({ nextPart }: TrialInput): Promise<SwarmLists> {
  const parts: Partial<SwarmLists>[] = [];
  for (let part = await nextPart(); part; part = await nextPart()) parts.push(part);

  return {
    nodes: parts.flatMap(({ nodes = [] }) => nodes),
    networks: parts.flatMap(({ networks = [] }) => networks),
    services: parts.flatMap(({ services = [] }) => services),
    tasks: parts.flatMap(({ tasks = [] }) => tasks),
    configs: parts.flatMap(({ configs = [] }) => configs),
    state: parts.flatMap(({ state = [] }) => state),
  };
}

/** Returns true if the specs themselves lack the network, so that no later task can heal the connection. */
function specsShareNoNetwork({ names }: OriginalSwarm, client: Service | undefined, { code, host }: TriedConnection) {
  return code === 'no-shared-network' && client !== undefined && names.near(client, host).length === 0;
}

function withdrawn(connection: TriedConnection, reason: Message, code?: string): TriedConnection {
  return { ...connection, ...notChecked(reason, code), fix: undefined, isPartial: undefined };
}
