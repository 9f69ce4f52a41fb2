// A manager knows tasks, but only a node's own engine knows its containers and volumes.
import type { Node } from '../../api';
import type { Message } from '../../formats/message';
import type { EngineClient } from '../engine-client';

export interface ReachedNode {
  /** It has the same access as the swarm's client, and needs no closing. */
  readonly client: EngineClient;
  readonly reason?: undefined;
}

export interface UnreachedNode {
  readonly client?: undefined;
  /** One sentence that names the node, with the command that sets it up. */
  readonly reason: Message;
  /** True if the user could agree to a jump through the manager. */
  readonly mayJump?: boolean;
}

export type NodeEngine = ReachedNode | UnreachedNode;

export interface ReachOptions {
  /** True for a reading that repeats by itself. It doesn't retry a login that has lately failed. */
  readonly isBackground?: boolean;
}

export interface NodeEngines {
  /** Returns a client for a node's own engine, or the reason why there is none. Never rejects. */
  engineOf(node: Node, options?: ReachOptions): Promise<NodeEngine>;
}

const plainName = /^[a-z0-9][\w.+-]+$/i;

/** Returns a node's host name, if Docker accepts it as a context's name. The node itself chooses that text. */
export function plainHostname({ Description }: Node): string | undefined {
  const name = Description?.Hostname;
  return typeof name === 'string' && plainName.test(name) ? name : undefined;
}

export const nodeLabel = (node: Node): string => plainHostname(node) ?? node.ID;
