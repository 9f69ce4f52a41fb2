// Traces a host name from a task in a swarm's copy to the services that it reaches, with the same code as `lab trace`.

import type { LabHttpResponse, Service, ServiceSpec } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { attachmentsOf, stackOf } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import { shortList } from '../../observation/swarm-problem';
import { idleTimeout } from '../../rules/connections/idle-timeout';
import { noWayOut } from '../../rules/connections/no-way-out';
import { ambiguousName } from '../../rules/names/ambiguous-name';
import { staleAlias } from '../../rules/names/stale-alias';
import { unknownName } from '../../rules/names/unknown-name';
import { loopbackOnly } from '../../rules/ports/loopback-only';
import { otherProtocol } from '../../rules/ports/other-protocol';
import { portNotServed } from '../../rules/ports/port-not-served';
import { hiddenClient } from '../../rules/routes/hidden-client';
import { keptConnection } from '../../rules/routes/kept-connection';
import type { Container } from '../../simulation/daemon';
import { isAddress } from '../../simulation/daemon';
import { isStarting } from '../../simulation/daemon/containers/processes/unknown-work';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { traceConnection } from '../../simulation/engine/lab/http';
import { hostAddresses } from '../../simulation/unix';
import { bareName, findMeantHost } from '../../stack/checks/discovery/names';
import { stackLabel } from '../../stack/convert/namespace';
import { judgeBoundNetworks } from './bound-name';
import type { Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { judgePortBySources } from './image-ports';
import { explainMissingAlias, explainNoSharedNetwork } from './name-failures';
import { failsBySharedName, isSharedByAccident } from './name-owners';
import {
  fails,
  failsBy,
  maybeUnused,
  noKnownCause,
  noTaskOutcome,
  notChecked,
  openPort,
  partly,
  rankOf,
  unknownSetup,
  works,
  worksInPart,
  worstOf,
} from './outcomes';
import { keepUsablePorts } from './port-advice';
import { hasLoopbackFlag, hasUnknownSetup, listensOnlyOnLoopback, portsInsteadOf, surelyListens } from './ports';
import { fitsProtocol } from './protocols';
import { doubtTiming } from './record-timing';
import { findNameElsewhere, mayBeOutside } from './unknown-names';

/** An address from a range for documentation. In the simulation it stands for a host outside the swarm. */
const outsideAddress = '203.0.113.1';

/** Problems that a trace can report for a working connection, and that therefore explain no failure. */
const harmless = new Set([hiddenClient.code, keptConnection.code, idleTimeout.code, ambiguousName.code]);

interface Destination {
  readonly host: string;
  readonly port: number | undefined;
  /** The protocol or URL scheme that the client uses, if it is known. */
  readonly protocol?: string | undefined;
}

export function tryName(copy: CopyView, task: RunningTask, destination: Destination): Outcome {
  // Clients on the same node and networks take the same path, so one success is cached for all of them.
  const { DnsSearch, ExtraHosts } = task.container.hostConfig;
  const networks = task.container.task?.endpoints.map(({ networkID }) => networkID);
  const way = JSON.stringify([destination, task.engine.name, networks]);
  const follow = () => doubtTiming(copy, task, destination.host, followName(copy, task, destination));
  if (DnsSearch?.length || ExtraHosts?.length) return follow();
  const outcome = copy.successes.get(way) ?? follow();
  if (outcome.result === 'works' && outcome.leadsTo) copy.successes.set(way, outcome);
  return outcome;
}

function followName(copy: CopyView, task: RunningTask, { host, port = 0, protocol = 'tcp' }: Destination): Outcome {
  const addresses = isAddress(host) ? [host] : hostAddresses(task.container.serverProcess()!, host);
  const reached = Map.groupBy(addresses, (address) => copy.ownerOf(address));
  reached.delete(undefined);
  if (reached.size === 0) return withoutOwner(copy, task, host);
  const leadsTo = ([...reached.keys()] as string[]).sort();
  const shared = sharedName(copy, copy.service(task.service), host, leadsTo);
  if (shared?.result === 'fails') return { ...shared, leadsTo };
  const outcomes = leadsTo.map((service) => {
    const [target] = copy.tasksOf(service);
    if (!target) return stopped(copy.service(service));

    const address = reached.get(service)![0]!;
    const tryPort = (asked: number) => tryAddress(copy, task, target, { host: address, port: asked, protocol });
    if (port !== 0) return tryPort(port);

    // A client that names no port uses the server's usual one, or has another in its code.
    const usual = usualPortOf(target.container, protocol);
    const outcome = usual ? tryPort(usual) : undefined;
    return outcome && (rankOf(outcome) === 0 || outcome.code === loopbackOnly.code) ? outcome : tryPort(0);
  });
  return { ...shared, ...worstOf(outcomes), leadsTo };
}

/** Returns the main port of a known server. */
function usualPortOf({ definition }: Container, scheme: string): number | undefined {
  const { family, ports } = imageFacts(definition);
  const isKnown = family !== undefined || ports?.source.kind === 'catalogue';
  return isKnown && scheme !== 'udp' ? ports?.value[0] : undefined;
}

function tryAddress(copy: CopyView, client: RunningTask, target: RunningTask, destination: Destination): Outcome {
  const { host, port = 0, protocol = 'tcp' } = destination;
  const asked = hasUnknownSetup(target.container) ? 0 : port;
  const traced = outcomeOfTrace(copy, traceConnection(client.engine, client.container, host, asked), target, port);
  const outcome = keepUsablePorts(traced, target, { port, isTls: protocol === 'https' || protocol === 'wss' });
  if (outcome.result !== 'works') return outcome;
  if (asked === 0 || fitsProtocol(target.container, port, protocol))
    return judgeBoundNetworks(copy, target, port) ?? outcome;

  return partly(
    otherProtocol.code,
    say('The server {0} might not use the protocol {1} on port {2}.', target.service, protocol, port),
  );
}

/** Converts the trace of a connection to a task's port into an outcome. Port 0 tests only the network path. */
export function outcomeOfTrace(copy: CopyView, response: LabHttpResponse, target: RunningTask, port: number): Outcome {
  const { outcome, isOfBalancer, troubles = [] } = response;
  const { service, container } = target;
  const hasArrived = outcome === 'answer' || (outcome === 'refused' && !isOfBalancer);
  if (!hasArrived) {
    const trouble = troubles.find(({ kind }) => !harmless.has(kind));
    return trouble ? failsBy(trouble, { service }) : noKnownCause;
  }

  if (port === 0) return { ...openPort, nextStep: 'name-port' };
  if (hasUnknownSetup(container)) return judgePortBySources(copy, target, port);

  if (outcome === 'answer' ? hasLoopbackFlag(container) : listensOnlyOnLoopback(container, port)) {
    const cause = say(
      '{0} listens on port {1} only at its loopback address, which no other container reaches.',
      service,
      port,
    );
    const fix = say('Let {0} listen on 0.0.0.0.', service);
    return { ...fails(loopbackOnly.code, cause, fix), fault: { kind: 'settings', service } };
  }

  if (outcome === 'answer') return surelyListens(container, port) ? works : judgePortBySources(copy, target, port);

  const others = isStarting(container, copy.trial.clock * 1_000) ? [] : portsInsteadOf(container, port);
  if (others.length === 0)
    return notChecked(say("Swarmscope doesn't know whether {0} listens on port {1}.", service, port));
  const refusal = fails(
    portNotServed.code,
    say('{0} refuses connections on port {1}. It listens on {2}.', service, port, shortList(others.map(String))),
    say('Use port {0}, or let {1} listen on {2}.', others[0]!, service, port),
    { service, port },
  );
  return { ...refusal, servedPorts: others };
}

const hasAlias = (spec: ServiceSpec | undefined, host: string): boolean =>
  spec?.TaskTemplate.Networks?.some(({ Aliases }) =>
    Aliases?.some((alias) => alias.toLowerCase() === bareName(host)),
  ) ?? false;

const failsByStaleAlias = (service: string, cause: Message): Outcome =>
  fails(staleAlias.code, cause, say('Remove the service {0} and create it again, or use another name.', service), {
    service,
  });

/**
 * Returns the outcome for a name that resolves to several services, or to a service that no longer has that alias
 * (DISC-54).
 */
function sharedName(copy: CopyView, client: Service, host: string, leadsTo: readonly string[]): Outcome | undefined {
  const services = leadsTo.map((name) => copy.service(name));
  const former = services.find(({ Spec, PreviousSpec }) => hasAlias(PreviousSpec, host) && !hasAlias(Spec, host));
  if (former) {
    const { Name } = former.Spec;
    const cause = say(
      'The name {0} resolves to {1}. The engine still keeps this alias for {2}, although it was removed from that service.',
      host,
      leadsTo.join(', '),
      Name,
    );
    // A stale alias is harmless until another service takes the name, because clients still reach the same service.
    return copy.names.near(client, host).length > 0 ? failsByStaleAlias(Name, cause) : { ...works, cause };
  }
  if (leadsTo.length < 2) return undefined;

  const shared = failsBySharedName(copy, client, host, leadsTo);
  return isSharedByAccident(services, host) ? shared : { ...works, cause: shared.cause };
}

/**
 * Returns the outcome for a name that belongs to no service. The connection fails only if nothing outside the swarm can
 * have that name.
 */
function withoutOwner(copy: CopyView, task: RunningTask, host: string): Outcome {
  const client = copy.service(task.service);
  const networks = copy.networksOf(client);
  const { DNSConfig, Hosts = [] } = client.Spec.TaskTemplate.ContainerSpec ?? {};
  const elsewhere = findNameElsewhere(copy, client, host);
  const unknown = elsewhere ?? mayBeOutside(host);
  if (networks.some(({ DriverState }) => (DriverState?.Name ?? 'overlay') !== 'overlay')) return unknown;
  const name = bareName(host);
  if (
    isAddress(host) ||
    Hosts.some((line) =>
      line
        .toLowerCase()
        .split(/[\s:]+/)
        .includes(name),
    )
  )
    return wayOut(copy, task, host);
  const namesOf = (services: readonly Service[]) => services.map(({ Spec }) => Spec.Name);
  const near = copy.names.near(client, host);
  if (near.length > 0) return { ...unresolved(copy, task, host, near), leadsTo: namesOf(near) };
  const former = copy.earlier?.names.near(copy.earlier.services.get(task.service) ?? client, host) ?? [];
  const isPublic = /\.[a-z\d-]+$/.test(name) && former.length === 0;
  if (isPublic && name.endsWith('.docker.internal')) return { ...unknown, nextStep: 'send-request' };
  if (isPublic) {
    const outside = wayOut(copy, task, host);
    return elsewhere && outside.result === 'works' ? { ...elsewhere, result: 'works', isPartial: true } : outside;
  }
  if (DNSConfig?.Search?.length || DNSConfig?.Nameservers?.length) return unknown;
  const stack = stackOf(client);
  // The full name of a project's service outweighs an unknown container of that name.
  const isInProject = copy.isFromFiles && copy.services.has(name);
  const mayBeContainer = networks.some(({ Spec }) => Spec.Attachable) && former.length === 0 && !isInProject;
  // Another stack, which may not have been copied, can be on any network that isn't the client's stack's own.
  const isAlone = stack !== undefined && networks.every(({ Spec }) => Spec.Labels?.[stackLabel] === stack);
  // The copy of a running swarm has each service that the client could mean.
  const isWhole = isAlone || copy.earlier === undefined;
  const foreign = isWhole || former.length > 0 ? copy.names.elsewhere(client, host) : [];
  const owner = [...copy.names.meant(client, host), ...foreign].find(
    (other) => other !== client && (stackOf(other) === stack || !mayBeContainer),
  );
  if (owner) {
    const { Name } = owner.Spec;
    const shared = copy.networksOf(owner).find((network) => networks.includes(network))?.Spec.Name;
    if (shared !== undefined && !name.includes('.')) return explainMissingAlias(Name, name, shared);

    const theirs = copy.networksOf(owner).map(({ Spec }) => Spec.Name);
    const fault = { kind: 'networks', service: copy.networksLeftBy(client).length > 0 ? task.service : Name } as const;
    return { ...explainNoSharedNetwork(host, task.service, Name, theirs), fault };
  }
  // A name such as `tasks.db` or `shop_db` exists only inside a swarm.
  const isSwarmName = /^tasks\./i.test(host) || name.startsWith(`${stack}_`);
  // On a running swarm, a name that looks like a slip may be a machine that the service already reaches.
  const isSlip = () => copy.isFromFiles && !mayBeContainer && isMisspelt(copy, client, name);
  if (former.length === 0 && !(isAlone && (isSwarmName || isSlip()))) return unknown;

  const cause = say('No service on the networks of {0} has the name {1}.', task.service, host);
  const fix = say('Correct the host name, or add it to a service as a network alias.');
  return { ...fails(unknownName.code, cause, fix, { service: task.service, name }), leadsTo: namesOf(former) };
}

/** Returns true if a name is almost that of another service on the client's networks. */
function isMisspelt(copy: CopyView, client: Service, name: string): boolean {
  const near = copy.names.services.filter((other) => other !== client && copy.sharesNetwork(client, other));
  return (
    findMeantHost(
      name,
      near.flatMap(attachmentsOf).flatMap(({ Aliases }) => Aliases ?? []),
    ) !== undefined
  );
}

/** Explains a name that doesn't resolve although a service on the client's networks has it. */
function unresolved(copy: CopyView, task: RunningTask, host: string, owners: readonly Service[]): Outcome {
  const running = owners.find(({ Spec }) => copy.tasksOf(Spec.Name).length > 0);
  if (!running) return stopped(owners[0]!);
  const { outcome, troubles: [trouble] = [] } = traceConnection(task.engine, task.container, host, 0);
  if (trouble) return failsBy(trouble, { service: running.Spec.Name });
  const { Spec, PreviousSpec } = running;
  // The name may resolve to a former virtual IP, which the nodes still serve (DISC-53).
  if (outcome !== 'unresolved') return unknownSetup(Spec.Name);
  if (!PreviousSpec || hasAlias(PreviousSpec, host) || !hasAlias(Spec, host)) return unknownSetup(Spec.Name);
  return failsByStaleAlias(
    Spec.Name,
    say("{0} doesn't resolve, because the engine keeps the aliases that {1} had before its update.", host, Spec.Name),
  );
}

/**
 * Returns the outcome for a server without tasks. The connection fails only if the server has zero replicas; otherwise
 * the server's own failure is reported.
 */
function stopped(service: Service): Outcome {
  const outcome = noTaskOutcome(service.Spec.Name);
  return replicasOf(service) === 0
    ? {
        ...outcome,
        result: 'fails',
        fix: say('Scale {0} to at least one replica.', service.Spec.Name),
        nextStep: undefined,
      }
    : outcome;
}

function wayOut(copy: CopyView, { service, engine, container }: RunningTask, host: string): Outcome {
  if (traceConnection(engine, container, outsideAddress, 0).cause !== 'unrouted') return worksInPart;
  // Don't report a failure if the client may use a web proxy, or if Traefik routes the host name, which is then meant
  // for browsers.
  const hasProxy = container.given.Env?.some((pair) => /^(?:https?|all)_proxy=./i.test(pair));
  if (hasProxy || isAddress(host) || copy.names.isRouted(host)) return maybeUnused(service, host);
  return fails(
    noWayOut.code,
    say("{0} is outside the swarm, and {1} can't reach it, because all its networks are internal.", host, service),
    say("Attach {0} to a network that isn't internal.", service),
    { service },
  );
}
