// Judges a server's port by what its image and its settings say, where the simulation doesn't know the program.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import { otherPort } from '../../rules/ports/other-port';
import { unknownPort } from '../../rules/ports/unknown-port';
import { standIn } from '../../simulation/daemon/agent/stand-in';
import { usualArgv } from '../../simulation/daemon/containers/configuration';
import type { Container } from '../../simulation/daemon/containers/container';
import { configuredPorts } from '../../simulation/daemon/containers/network/answered-ports';
import { mainProcessOf } from '../../simulation/daemon/containers/processes/main-process';
import { nameOfSource } from '../../simulation/daemon/images/fact-sources';
import type { Fact } from '../../simulation/daemon/images/facts';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { NextStep, Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { openPort, partly, works } from './outcomes';
import type { PortSources } from './port-sources';
import { findPortSources } from './port-sources';
import { hasHiddenPort, hasMovingSettings, hasUnreadSettings, mayStayOnLoopback } from './ports';

const mayUseOtherPort = (cause: Message, service: string, ports: readonly number[]): Outcome => ({
  ...partly(otherPort.code, cause),
  nextStep: 'repair',
  fix: say(
    'Use port {0}, or make sure that {1} listens on the port of the connection.',
    shortList(ports.map(String)),
    service,
  ),
  servedPorts: ports,
  hasOpenPort: true,
});

const mayListenOnLoopback = (service: string): Outcome => ({
  ...openPort,
  nextStep: 'repair',
  code: unknownPort.code,
  cause: say('A setting of {0} may keep it on its loopback address, which no other container reaches.', service),
  fix: say('Let {0} listen on 0.0.0.0.', service),
});

/** A connection names a port. A second source that agrees confirms it, and one that disagrees is a warning. */
export function judgePortBySources(copy: CopyView, target: RunningTask, port: number): Outcome {
  const { service, container } = target;
  const sources = findPortSources(copy, target);
  const { variable, configured, checked, listed } = sources;
  if (variable !== undefined && variable !== port) {
    const cause = say('The connection uses port {0}, but {1} has PORT={2}.', port, service, variable);
    return mayUseOtherPort(cause, service, [variable]);
  }

  const confirmed = mayStayOnLoopback(container) ? mayListenOnLoopback(service) : works;
  if (configured.includes(port) || checked.includes(port)) return confirmed;

  const exposed = exposedPortsOf(container, port);
  // A list that lacks one of the server's other ports may be out of date.
  const others = [...configured, ...checked, ...(exposed?.value ?? [])];
  if ([port, ...others].every((named) => listed.includes(named))) return confirmed;

  if (exposed && exposed.source.kind !== 'other-tag') {
    if (exposed.value.includes(port))
      return configuredPorts(container, true).every((other) => exposed.value.includes(other)) ? confirmed : openPort;

    // EXPOSE can be stale, so another port is only a doubt.
    if (!mentionsPort(container, port) && !hasUnreadSettings(container))
      return mayUseOtherPort(mismatch(service, port, exposed), service, exposed.value);
  } else if (checked.length > 0 && !mentionsPort(container, port) && !mayBeFurtherPort(container, sources, port)) {
    const ports = checked.join(', ');
    const cause = say('The connection uses port {0}, but the health check of {1} uses {2}.', port, service, ports);
    return mayUseOtherPort(cause, service, checked);
  }

  const inside = sources.published.map((published) => published.inside);
  const isUncontested = checked.length + configured.length === 0 && !exposed;
  if (isUncontested && (isNamedTwice(sources, port) || sources.opened.includes(port))) return confirmed;

  const mapped = sources.published.find(({ outside }) => outside === port);
  if (mapped && !inside.includes(port) && !mentionsPort(container, port)) {
    const cause = say(
      'The connection uses port {0}, which {1} only publishes on the nodes. Inside the swarm, it has port {2}.',
      port,
      service,
      mapped.inside,
    );
    return mayUseOtherPort(cause, service, [mapped.inside]);
  }

  const open = { ...openPort, nextStep: findPortStep(copy, target) };
  const isOtherTag = exposed?.source.kind === 'other-tag';
  if (!isOtherTag || exposed.value.includes(port) || mentionsPort(container, port)) return open;

  return { ...open, code: unknownPort.code, cause: mismatch(service, port, exposed) };
}

/** Returns true if a server seems to have several ports, so that its health check on another one contradicts nothing. */
function mayBeFurtherPort({ definition }: Container, sources: PortSources, port: number): boolean {
  const inside = new Set(sources.published.map((published) => published.inside));
  const isOfImage = imageFacts(definition).ports?.value.includes(port) ?? false;
  return isOfImage || isNamedTwice(sources, port) || (inside.has(port) && inside.size > 1);
}

/** Returns true if two of these agree: a published port, a route's label, and a client's address. */
function isNamedTwice({ published, routed, addressed }: PortSources, port: number): boolean {
  const kinds = [published.map(({ inside }) => inside), routed, addressed];
  return kinds.filter((ports) => ports.includes(port)).length > 1;
}

/** Returns the ports of a container's image, unless another program or a file that we can read may choose others. */
function exposedPortsOf(container: Container, port: number): Fact<readonly number[]> | undefined {
  const { argv, definition, given } = container;
  const { ports } = imageFacts(definition);
  if (argv.includes(standIn) || hasHiddenPort([...argv, ...(given.Env ?? [])])) return undefined;

  // Many commands start the server of an own image. The simulation knows which start that of a catalogue's image.
  const isOtherProgram = ports?.source.kind === 'catalogue' && !runsImageServer(container, port);
  return isOtherProgram || hasMovingSettings(container, port) ? undefined : ports;
}

/** Returns true for the usual command, and for the same server with arguments that name no port of its own. */
function runsImageServer(container: Container, port: number): boolean {
  const { argv, definition, shellServer } = container;
  if (argv === usualArgv(definition)) return true;

  const main = mainProcessOf(container);
  const behaviour = main.kind === 'server' ? main.behaviour : shellServer?.behaviour;
  const named = container.serverArgv.join(' ').replace(remoteAddress, '').match(portInArgument) ?? [];
  return behaviour === definition.behaviour && named.every((other) => Number(other) === port);
}

const portInArgument = /(?<=:|port\S*[ =]|-p )\d{2,5}\b/gi;

const mismatch = (service: string, port: number, { value, source }: Fact<readonly number[]>) =>
  say(
    'The connection uses port {0} of {1}, but {2} exposes {3}.',
    port,
    service,
    [nameOfSource(source)],
    shortList(value.map(String)),
  );

/** Matches an address of another host, whose port says nothing about a container's own. */
const remoteAddress = /(?:\/\/|@)(?!localhost)[a-z][\w.-]*:\d+/gi;

/** Returns true if a variable or an argument may set a port. */
function mentionsPort({ argv, config, definition }: Container, port: number): boolean {
  const { variables, healthCheck } = imageFacts(definition);
  const checks = [config.Healthcheck, healthCheck?.value].flatMap((check) => check?.Test ?? []);
  const settings = [...argv, ...(config.Env ?? []), ...(variables?.value ?? []), ...checks];
  return settings
    .join(' ')
    .replace(remoteAddress, '')
    .split(/[^\w.]+/)
    .includes(String(port));
}

/** A registry helps only if nothing is known about an image yet, and if no setting outweighs the image's ports. */
function findPortStep(copy: CopyView, { service, container }: RunningTask): NextStep {
  const { argv, definition, given } = container;
  const { unknown, records = [] } = definition;
  const isUnknown = Boolean(unknown) && records.every(({ isHint }) => isHint);
  const isOutweighed =
    argv.includes(standIn) ||
    hasHiddenPort([...argv, ...(given.Env ?? [])]) ||
    hasUnreadSettings(container) ||
    configuredPorts(container, true).length > 0;
  // No registry has an image whose name rests on an example value.
  const isInvented = copy.examplesOf(service).some(({ path }) => path[0] === 'image');

  return isUnknown && !isOutweighed && !isInvented ? 'read-images' : 'confirm-port';
}
