// Detects port conflicts between servers that share a network namespace, such as the host's.
import type { Behaviour } from '../../images/definition';
import { guestOf } from '../../installed-guests';
import type { Container } from '../container';
import { configuredPorts } from './answered-ports';

/** A task with a swarm address can't be on the host network. Testing that first avoids building its endpoint list. */
const isOnHost = ({ sandbox, task }: Container): boolean =>
  !task?.endpoints[0]?.address && sandbox?.endpoints[0]?.networkName === 'host';

/** Returns a key of all settings that may determine a server's ports. */
const settingsOf = ({ definition, argv, config, mounts }: Container): string =>
  JSON.stringify([definition.name, config.Image, argv, config.Env, mounts.map(({ source }) => source)]);

/** Returns the image's default ports, or none if a user may have changed them. */
function usualPorts(container: Container): readonly number[] {
  const { definition, argv, mounts, task } = container;
  const isPlain =
    argv.join(' ') === [...(definition.entrypoint ?? []), ...(definition.command ?? [])].join(' ') &&
    !(definition.steps || task?.files || mounts.some(({ type }) => type === 'bind')) &&
    configuredPorts(container, false).length === 0;
  return (isPlain && definition.behaviour.listens) || [];
}

/**
 * Returns a port that an earlier container certainly holds, because both have the same settings or both use their
 * defaults.
 */
function takenPort(container: Container, { listens = [] }: Behaviour): number | undefined {
  const isHost = isOnHost(container);
  if (listens.length === 0 || !(isHost || container.joined)) return undefined;
  const all = container.home?.running() ?? [];
  for (const [at, other] of all.entries()) {
    const isEarlier = (other.startedAt - container.startedAt || at - all.indexOf(container)) < 0;
    if (!isEarlier || !(isHost ? isOnHost(other) : other.sandbox === container.sandbox)) continue;
    if (settingsOf(other) === settingsOf(container)) return configuredPorts(container, true)[0] ?? listens[0];
    const both = usualPorts(container).find((port) => usualPorts(other).includes(port));
    if (both !== undefined) return both;
  }
  return undefined;
}

/** Returns the error that a server logs when its port is taken, or undefined if the port is free. */
export function portRefusal(container: Container, behaviour: Behaviour): string | undefined {
  const port = takenPort(container, behaviour);
  if (port === undefined) return undefined;
  return guestOf(behaviour)?.portTaken?.(port) ?? `listen tcp :${port}: bind: address already in use\n`;
}
