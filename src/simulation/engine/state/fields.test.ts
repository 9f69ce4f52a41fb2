// Fails when a class that holds cluster state gets a new field, so that its author must decide whether the field is
// stored.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';

const source = path.resolve(import.meta.dirname, '../..');

/**
 * The fields of each class, in two lists. The first has the fields that `state` and `restore` store. The second has
 * those that are injected, derived, or recreated as after an engine restart.
 */
const classes: Readonly<Record<string, readonly [stored: string, others: string]>> = {
  'engine/cluster.ts Cluster': [
    'config sim fabric faults dockerFolder swarmsFormed #engines #withoutEngine #keys #boot #machines',
    'profile registry wire clusterControl swarmListeners changeListeners #sleeping #listed #inner',
  ],
  'engine/managers/swarm.ts Swarm': [
    'number store raft dispatcher events #certificates #hadLeader',
    'random control #cluster #orchestration #allocator #scheduler #roles #volumes #rootRotation #orchestrators #resuming #counts',
  ],
  'engine/machines/node-engine.ts NodeEngine': [
    'machine #daemon engineId oldEngineId membership locked unlockKey expired wasManager advertised moreAddresses hostname power',
    'cluster membershipManager #wake #pendingSnapshots #slowness #streams #cut',
  ],
  'engine/lab/faults.ts Faults': ['#faults #crashed #last', '#cluster'],
  'engine/lab/network-keys.ts NetworkKeys': ['#began #missing', '#sim #expired #timer'],
  'engine/events/swarm-events.ts SwarmEvents': ['#events', '#sim #emit'],
  'swarm/store/store.ts Store': [
    '#tables #index',
    '#sim #watchers #observers #names #byService #byNode #freeze #open #transaction #held guard',
  ],
  'swarm/raft/raft.ts Raft': ['#members #lost #leader #leaderlessFrom #election #stepDown', '#context leadership'],
  'swarm/ca/certificates.ts Certificates': ['#held', '#context'],
  'swarm/dispatcher/dispatcher.ts Dispatcher': [
    '#sessions #unreachable #down #unknown #unknownTimer',
    // Pending status updates aren't stored, because the agents report them again.
    '#context #awaited #rateLimit #taskUpdates #nodeUpdates #batch #watch',
  ],
  'swarm/dispatcher/assignment-stream.ts AssignmentStream': [
    '#changes #begun #held',
    '#sim #store #nodeID #agent #timer #due #missed #ended',
  ],
  'swarm/dispatcher/heartbeat.ts Heartbeat': ['#start #period', ''],
  'daemon/daemon.ts Daemon': [
    'networks events images volumes plugins containers execs agent disk unhealthy #powered attachments',
    'sim random profile hostname address architecture cpus memory networking wire stdin slowness attacher labels #genericResources #csiPlugins #ownPlugins #logDrivers #changing #description #servers #epoch',
  ],
  'daemon/attachments.ts Attachments': ['attached', 'daemon'],
  'daemon/containers/containers.ts Containers': [
    '#table ports #nextPid powered',
    '#restarting #stopping #starting #random #traffic context',
  ],
  'daemon/containers/container.ts Container': [
    'id name created image given hostConfig networks mounts task status pid exitCode error oomKilled shellServers server siteMemory startedAt finishedAt restartCount updated stoppedByHand sandbox filesLeft lastRun health files joined ports extraTools networksChosen architecture heldExit execs attached #logs',
    'running processes builds home #site isLockedOut listeners #attributes #exits #argv #config #definition #removals sentLogs',
  ],
  'daemon/containers/health.ts HealthMonitor': [
    'status streak #began #log #next #everHealthy #asleep',
    '#plan #host #timer #stopProbe #endSleep #stopped #isTrusted',
  ],
  'daemon/containers/logs/log-buffer.ts LogBuffer': ['#chunks #checks', '#listeners expander'],
  'daemon/containers/logs/check-log.ts CheckLog': ['rows', '#growing #listeners #timer'],
  'daemon/containers/network/node-ports.ts NodePorts': ['next nextUdp', '#owners #lastOf random context'],
  'daemon/containers/processes/execs.ts Execs': ['#execs', 'containers random events after profile'],
  'daemon/images/image-store.ts ImageStore': [
    '#images #names cachedSteps',
    'refusedLogins #pulls architecture #clock #random #events #containerd #own registry',
  ],
  // The registry's other fields follow from the configuration and the faults.
  'daemon/images/registry.ts Registry': [
    '#given',
    '#pushed #mode catalogue #manifests #byDigest #recorded down assumes slowness failures',
  ],
  'daemon/volumes/volume-store.ts VolumeStore': ['#volumes', 'drivers clock random events disk marksAnonymous'],
  // Repeating events aren't stored because they restart with the health checks, and query events because they aren't
  // part of the history.
  'daemon/events/event-log.ts EventLog': [
    '#ring #first',
    '#sim #listeners #queryEvents #repeating #followers #deliveredUntil #timer',
  ],
  'daemon/agent/agent.ts TaskAgent': [
    '#join #session #tasks #attached #networkUses #secrets #configs #cut #pending',
    '#host random #unreported #loadBalancers #addressListeners #joinedNetworks #backOff #stopWaiting #attachments',
  ],
  'daemon/agent/task-controller.ts TaskController': [
    'task #status #container #unhealthy #usesNetworks #started #pendingExitCode',
    // An operation that was in progress starts again.
    '#operation #stopping #removed context',
  ],
  '../imitations/guests/servers/consul/consul.ts Consul': ['#pairs #changed #peers #servers #index #isLed', 'process'],
  '../proxies/docker-flow/proxy.ts FlowProxy': ['#services', 'process neighbours'],
  'unix/files/file-system.ts FileSystem': [
    '#mounts #own #folders #facts #ownLinks',
    '#base #tree #made onChange beforeChange live writer #given #now #born #firstLinks #readOnly',
  ],
  'network/fabric.ts NetworkFabric': [
    'upstream old #seed #nodes #byName #membership #db #dataPlane #changedAt',
    'wake #sim #random #surroundings',
  ],
  'network/gossip/membership.ts Membership': ['loss #alive #retired #judgements #eras', 'links #seed'],
  'network/gossip/networkdb.ts NetworkDb': ['#networks #lamport #stored', '#seed #membership #now'],
  'network/gossip/loss.ts Loss': ['#changes', ''],
  // The faults determine which links are cut.
  'network/gossip/links.ts Links': ['', '#cut #groups #broken'],
  'network/data-plane.ts DataPlane': ['loss', 'vxlan esp limits badCards withoutIpvs underlay'],
  'network/records/endpoint-table.ts EndpointTable': [
    'entries #bindings #leftovers #log #readers #sequence',
    '#index #aliased #addressed #unindexed #dropped',
  ],
  'network/records/leftovers.ts Leftovers': ['#closed', ''],
  'network/controller/controller.ts Controller': [
    '#local nodeEndpoints gateway #overlays #sandboxes',
    'surroundings #node #random',
  ],
  'network/controller/endpoints.ts Endpoints': ['#listed #interfaces', '#surroundings #node #local #newId'],
  'network/controller/sandbox.ts ContainerSandbox': [
    'id #options #endpoints #gateway #started #active #keepsResolver #names #hostsLeft #arp',
    '#host #outstanding #outstandingQuietly #cachedContext',
  ],
  'network/controller/neighbour-cache.ts NeighbourCache': ['#entries', ''],
  'network/controller/local-networks.ts LocalNetworks': ['#promised #networks', '#ipam #profile'],
  'network/controller/overlays.ts Overlays': [
    '#marks #overlays router #ingressGateway',
    '#surroundings #node #endpoints #gateway',
  ],
  'network/controller/gateway-bridge.ts GatewayBridge': ['#network', '#local #endpoints #make'],
  'network/controller/router.ts Router': ['pointers', '#surroundings #node #marks #refusedAt'],
  'network/loadbalancer/firewall-marks.ts FirewallMarks': ['#joined #sessions #marks #next', ''],
  'network/loadbalancer/virtual-server.ts RoundRobin': ['#last', ''],
  'network/eras/legacy-discovery.ts LegacyDiscovery': ['store #stale', 'era #sim'],
  'network/eras/key-value-store.ts KeyValueStore': ['#networks #running #cut #since', 'url #address #sim #ipam'],
  'network/resolver/upstream.ts Upstream': [
    'servers mode latency authoritative #names',
    'on isUnreachable hasPublicServers #parents #unreachableFrom',
  ],
};

const advice =
  'A field is new or has another name: if it outlives a restart, add it to state and restore; then list it here';

/** Extracts a class's fields from its formatted source. */
function fieldsOf(file: string, name: string): string[] {
  const text = fs.readFileSync(path.join(source, file), 'utf8');
  const body = text.split(new RegExp(`^(?:export )?class ${name}\\b`, 'm'))[1]!.split(/^}/m)[0]!;
  const declared = /^ {2}(?:(?:private|readonly|public) )*(#?\w+)(?:[?!]?: [^(]|[?!]?: \(| = |;)/gm;
  const head = /^ {2}constructor\([\s\S]*?\) \{/m.exec(body)?.[0] ?? '';
  const given = /(?:^ {4}|\()(?:(?:private|readonly|public) )+(\w+)/gm;
  return [...body.matchAll(declared), ...head.matchAll(given)].map(([, field]) => field!);
}

describe('fields of the classes that hold cluster state', () => {
  it.each(Object.entries(classes))(
    '%s: each field is listed as either stored or not stored',
    (place, [stored, others]) => {
      const [file = '', name = ''] = place.split(' ');
      const known = `${stored} ${others}`.split(' ').filter((field) => field !== '');
      expect(fieldsOf(file, name).sort(), advice).toEqual(known.sort());
    },
  );
});
