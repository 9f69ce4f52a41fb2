// Tries a running swarm's connections as the doctor does, and withdraws the results that this moment doesn't support.
// This file loads the simulation, so the views only import its types.

import type { Service } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { ConnectionStep, Fix } from '../../problems/fix';
import { noSharedNetwork } from '../../rules/names/no-shared-network';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { connectionsInSpec } from '../../trials/connections/collect';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import { SwarmNames } from '../../trials/connections/names';
import { notChecked } from '../../trials/connections/outcomes';
import { connectionsIn } from '../../trials/doctor/examine';
import type { Connections } from '../../trials/doctor/report';
import { withRepairHints } from '../../trials/repair/hints';
import { repairInSwarm } from '../../trials/repair/in-swarm';
import { SwarmSpecs } from '../../trials/repair/swarm-specs';
import { servicesOn, unsettledCode } from './broken';
import { minOutlined, outlineOf } from './outline';
import type { SwarmLists, TrialInput } from './trial-input';
import { itemsPerPart } from './trial-input';

export interface LiveTrial extends TrialInput {
  /** The keys of the connections that failed in the last trial. */
  readonly knownFailures: readonly string[];
  /** Takes the next part of the results. Receiving them at once would stall the caller's thread. */
  readonly takePart: (tried: readonly TriedConnection[]) => Promise<void>;
  /** Shows the parts so far as the map's outline. Without this function, the trial sends only its results. */
  readonly showOutline?: (() => Promise<void>) | undefined;
  readonly signal: AbortSignal;
}

export interface LiveResults extends Pick<Connections, 'failure'> {
  /** The keys of the connections in specs that their services surely use. */
  readonly surelyUsed: ReadonlySet<string>;
}

export type RunTrial = (trial: LiveTrial) => Promise<LiveResults>;

export async function tryLiveConnections(trial: LiveTrial, host: HostTimers): Promise<LiveResults> {
  const { state, ...lists } = await receiveLists(trial);
  const cluster = { ...lists, onManager: trial.onManager };
  const names = new SwarmNames(cluster.services);
  const declared = cluster.services.flatMap((service) => connectionsInSpec(service, names));
  if (trial.showOutline && declared.length >= minOutlined) {
    await sendInParts(trial, outlineOf(declared, names));
    await trial.showOutline();
  }

  const isExact = state.length > 0;
  const result = await connectionsIn({ cluster, host, signal: trial.signal, state: isExact ? state : undefined });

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
    if (specsShareNoNetwork(names, services.get(connection.service), connection)) return connection;

    return withdrawn(connection, say('The service {0} is still starting or updating.', waiting), unsettledCode);
  };

  const swarm = new SwarmSpecs(cluster.services, cluster.networks);
  const tried = result.tried.map((connection) => {
    if (connection.result === 'works') return confirmSuccess(connection);
    return connection.result === 'fails' ? confirmFailure(connection) : connection;
  });

  await sendInParts(trial, withRepairHints(swarm, tried));

  const surelyUsed = new Set(declared.filter(({ detail }) => !detail?.isDoubtful).map(connectionKey));
  return { failure: result.failure, surelyUsed };
}

export async function tryLiveRepair(
  input: TrialInput & { readonly connection: TriedConnection; readonly signal: AbortSignal },
  host: HostTimers,
): Promise<Fix<ConnectionStep> | undefined> {
  const { connection, onManager, signal } = input;
  const { state: _, ...lists } = await receiveLists(input);
  return repairInSwarm({ cluster: { ...lists, onManager }, host, signal }, connection);
}

async function sendInParts(trial: LiveTrial, tried: readonly TriedConnection[]): Promise<void> {
  for (let start = 0; start < tried.length; start += itemsPerPart) {
    await trial.takePart(tried.slice(start, start + itemsPerPart));
  }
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
function specsShareNoNetwork(names: SwarmNames, client: Service | undefined, { code, host }: TriedConnection) {
  return code === noSharedNetwork.code && client !== undefined && names.near(client, host).length === 0;
}

function withdrawn(connection: TriedConnection, reason: Message, code?: TriedConnection['code']): TriedConnection {
  return { ...connection, ...notChecked(reason, code), fix: undefined, isPartial: undefined };
}
