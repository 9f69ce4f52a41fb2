// Each symptom with the causes that can have it, the most usual one first.

import type { Cause, UsualSymptom } from './cause';
import type { Answer } from './connection-symptom';
import { connectionDropped, idleTimeout } from './connections/idle-timeout';
import { noTask, unavailable } from './connections/no-task';
import { noWayOut } from './connections/no-way-out';
import { answerStalls, slowServer } from './connections/slow-server';
import { noRegistryAuth } from './images/no-registry-auth';
import { formerTaskName } from './names/former-task-name';
import { ignoredName } from './names/ignored-name';
import { noSharedNetwork, unresolvedName } from './names/no-shared-network';
import { outsideNameServer } from './names/outside-name-server';
import { ownLocalhost } from './names/own-localhost';
import { ownNameTooLate } from './names/own-name-too-late';
import { searchSkipped } from './names/search-skipped';
import { staleRecord } from './names/stale-record';
import { unknownName } from './names/unknown-name';
import { advertisedAddress } from './networks/advertised-address';
import { checksumOffload } from './networks/checksum-offload';
import { connectionTimesOut, dataPortClosed, requestHangs } from './networks/data-port-closed';
import { espBlocked } from './networks/esp-blocked';
import { gossipPortClosed } from './networks/gossip-port-closed';
import { largePackets } from './networks/large-packets';
import { noIpvs } from './networks/no-ipvs';
import { subnetFull } from './networks/subnet-full';
import { subnetHidesAddress } from './networks/subnet-hides-address';
import { subnetOverlap } from './networks/subnet-overlap';
import { vipFailed } from './networks/vip-failed';
import { noSuitableNode, notStarting } from './placement/no-suitable-node';
import { loopbackOnly } from './ports/loopback-only';
import { badGateway, connectionFails, connectionRefused, portNotServed } from './ports/port-not-served';
import { cachedAddress } from './routes/cached-address';
import { hiddenClient, meshAddressRefused } from './routes/hidden-client';
import { misplacedLabels, notFound } from './routes/misplaced-labels';
import { missingPortLabel } from './routes/missing-port-label';
import { noRoute } from './routes/no-route';
import { oldClient } from './routes/old-client';
import { outdatedTaskList } from './routes/outdated-task-list';
import { proxyError } from './routes/proxy-error';
import { proxyHealthCheck } from './routes/proxy-health-check';
import { gatewayTimeout, wrongNetwork } from './routes/wrong-network';
import { containerFails, startFailed } from './tasks/start-failed';

export interface ListedSymptom extends UsualSymptom {
  /** Set for the symptom of a connection. Each of its causes has a `test`. */
  readonly answer?: Answer;
  readonly causes: readonly Cause[];
}

const ofNames = [
  noSharedNetwork,
  unknownName,
  ignoredName,
  ownNameTooLate,
  noTask,
  formerTaskName,
  gossipPortClosed,
  outsideNameServer,
  noWayOut,
  searchSkipped,
];
const ofListeners = [portNotServed, loopbackOnly, ownLocalhost, noIpvs];
const ofTunnels = [dataPortClosed, advertisedAddress, checksumOffload, espBlocked];
/** The address leads to no task that the client can reach. */
const ofAddresses = [
  staleRecord,
  cachedAddress,
  outdatedTaskList,
  subnetHidesAddress,
  wrongNetwork,
  noSharedNetwork,
  noTask,
  gossipPortClosed,
];
const ofTimeouts = [...ofTunnels, ...ofAddresses, vipFailed, noWayOut];
const ofStalls = [slowServer, largePackets, idleTimeout];

/** The causes that concern a host outside the swarm. */
export const outsideCauses: readonly Cause[] = [outsideNameServer, noWayOut, searchSkipped, largePackets];

/** The first symptom whose text matches counts, so the vague ones come last. */
export const symptoms: readonly ListedSymptom[] = [
  { ...containerFails, causes: [startFailed, subnetOverlap, subnetFull] },
  { ...meshAddressRefused, causes: [hiddenClient] },
  { ...unresolvedName, answer: 'unresolved', causes: ofNames },
  { ...connectionRefused, answer: 'refused', causes: [...ofListeners, ...ofAddresses] },
  { ...answerStalls, answer: 'stalled', causes: ofStalls },
  { ...connectionTimesOut, answer: 'timeout', causes: [...ofTimeouts, largePackets, idleTimeout] },
  { ...connectionDropped, answer: 'dropped', causes: [idleTimeout, noTask] },
  { ...badGateway, answer: 'bad-gateway', causes: [...ofListeners, ...ofAddresses] },
  {
    ...gatewayTimeout,
    answer: 'gateway-timeout',
    causes: [...new Set([wrongNetwork, ...ofTunnels, slowServer, ...ofTimeouts, largePackets])],
  },
  { ...unavailable, causes: [noTask, proxyHealthCheck] },
  { ...notFound, causes: [misplacedLabels, missingPortLabel, proxyError, noRoute, oldClient] },
  { ...notStarting, causes: [noSuitableNode, noRegistryAuth, subnetFull] },
  { ...requestHangs, answer: 'hangs', causes: [...ofTimeouts, ...ofStalls] },
  { ...connectionFails, answer: 'no-connection', causes: [...ofListeners, ...ofTimeouts] },
];
