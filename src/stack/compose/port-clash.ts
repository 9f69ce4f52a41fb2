// Says whether a swarm can give two services the ports that they ask for.
import type { PortConfig } from '../../api';
import { mountsSocket } from './socket';
import type { ComposeConfig, ComposePort } from './types';

/** Only ports in host mode may share a number (ALLOC-53), and only if their tasks run on different nodes. */
export function portsClash(one: ComposePort, other: ComposePort, areOnOneNode = false): boolean {
  if (!one.published || one.published !== other.published) return false;
  if ((one.protocol || 'tcp') !== (other.protocol || 'tcp')) return false;

  return areOnOneNode || one.mode !== 'host' || other.mode !== 'host';
}

export const toComposePort = ({ PublishedPort, Protocol, PublishMode }: PortConfig): ComposePort => ({
  published: PublishedPort,
  protocol: Protocol,
  mode: PublishMode,
});

export interface StackPort extends ComposePort {
  /** The key of the service that publishes it. */
  readonly service: string;
  /** True if that service can't move to any free node. */
  readonly isPinned: boolean;
}

export const listStackPorts = ({ services }: ComposeConfig): StackPort[] =>
  Object.entries(services).flatMap(([service, settings]) => {
    const { ports = [], deploy } = settings;
    const needsManager = mountsSocket(settings);
    const isPinned = deploy?.mode === 'global' || Boolean(deploy?.placement?.constraints?.length) || needsManager;
    return ports.flatMap((port) => (port.published ? { ...port, service, isPinned } : []));
  });

/** Returns those of a stack's ports that keep it from running beside another stack. */
export const findClashingPorts = (own: readonly StackPort[], others: readonly StackPort[]): StackPort[] =>
  own.filter((port) => others.some((other) => portsClash(port, other, port.isPinned && other.isPinned)));
