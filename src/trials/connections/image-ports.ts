// Judges a server's port by what its image and its settings say, where the simulation doesn't know the program.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import { standIn } from '../../simulation/daemon/agent/stand-in';
import { usualArgv } from '../../simulation/daemon/containers/configuration';
import type { Container } from '../../simulation/daemon/containers/container';
import { configuredPorts } from '../../simulation/daemon/containers/network/answered-ports';
import { nameOfSource } from '../../simulation/daemon/images/fact-sources';
import type { Fact } from '../../simulation/daemon/images/facts';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { Outcome } from './connection';
import type { RunningTask } from './copy-view';
import { openPort, partly, works } from './outcomes';
import { hasHiddenPort, hasUnreadSettings, hintedPorts } from './ports';

const otherPort = (cause: Message, service: string, ports: readonly number[]): Outcome => ({
  ...partly('other-port', cause),
  fix: say(
    'Use port {0}, or make sure that {1} listens on the port of the connection.',
    shortList(ports.map(String)),
    service,
  ),
  servedPorts: ports,
  hasOpenPort: true,
});

export function judgePortByImage(target: RunningTask, port: number): Outcome {
  const { service, container } = target;
  const { variable, checked } = hintedPorts(container);
  if (variable !== undefined && variable !== port) {
    const cause = say('The connection uses port {0}, but {1} has PORT={2}.', port, service, variable);
    return otherPort(cause, service, [variable]);
  }

  const exposed = exposedPortsOf(container);
  if (exposed && exposed.source.kind !== 'other-tag') return judgeExposed(target, port, exposed);

  if (variable === undefined && checked.length > 0 && !checked.includes(port)) {
    const ports = checked.join(', ');
    const cause = say('The connection uses port {0}, but the health check of {1} uses {2}.', port, service, ports);
    return otherPort(cause, service, checked);
  }

  const open = { ...openPort, nextStep: mayBeInRegistry(container) ? 'read-images' : undefined } as const;
  if (!exposed || exposed.value.includes(port) || mentionsPort(container, port)) return open;

  return { ...open, code: 'unknown-port', cause: mismatch(service, port, exposed) };
}

/** Returns the ports of a container's image, unless another program or an unread file may choose others. */
function exposedPortsOf(container: Container): Fact<readonly number[]> | undefined {
  const { argv, definition, given } = container;
  const { ports } = imageFacts(definition);
  if (argv.includes(standIn) || hasHiddenPort([...argv, ...(given.Env ?? [])])) return undefined;

  // Many commands start the server of an own image. The simulation knows which start that of a catalogue's image.
  const isOtherProgram = ports?.source.kind === 'catalogue' && argv !== usualArgv(definition);
  return isOtherProgram || hasUnreadSettings(container) ? undefined : ports;
}

function judgeExposed({ service, container }: RunningTask, port: number, exposed: Fact<readonly number[]>): Outcome {
  const configured = configuredPorts(container, true);
  if (configured.includes(port)) return works;
  if (exposed.value.includes(port))
    return configured.every((other) => exposed.value.includes(other)) ? works : openPort;

  // EXPOSE can be stale, so another port is only a doubt.
  if (mentionsPort(container, port)) return openPort;
  return otherPort(mismatch(service, port, exposed), service, exposed.value);
}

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

/** Returns true if nothing is known about an image yet, so that its registry may tell its ports. */
function mayBeInRegistry({ definition }: Container): boolean {
  const { unknown, records = [] } = definition;
  return Boolean(unknown) && records.every(({ isHint, source }) => isHint || source === 'dockerfile');
}
