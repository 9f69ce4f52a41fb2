// Asks the nodes' own engines for what a manager doesn't show, and keeps a list of the nodes that gave no answer.

import type { Node } from '../api';
import { messageOf } from '../api/errors';
import type { EngineClient } from '../client/engine-client';
import type { ReachOptions, UnreachedNode } from '../client/engines/node-engines';
import { nodeLabel } from '../client/engines/node-engines';
import { shownText } from '../formats/credentials';
import { say } from '../formats/message';
import type { NodeQuestion, UnseenNode } from './observation';
import { byID, isDown } from './observation';
import { NoAnswer, withTimeout } from './requests';

/** The milliseconds in which a node has to connect and to answer one question. */
const usualTimeout = 8_000;

interface ReaderOptions extends ReachOptions {
  readonly nodes: readonly Node[] | undefined;
  /** The ID of the node that the client itself talks to. */
  readonly manager: string | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly timeout?: number;
}

/** Serves one reading of a swarm, in which a node that hangs is waited for only once. */
export class NodeReader {
  readonly unseen: UnseenNode[] = [];
  readonly #unreached = new Map<string, UnreachedNode>();

  /** `earlier` are the nodes that an earlier part of the same reading hasn't seen. */
  constructor(
    private readonly client: EngineClient,
    private readonly options: ReaderOptions,
    earlier: readonly UnseenNode[] = [],
  ) {
    this.unseen.push(...earlier);
    for (const { nodeID, hangs, reason } of earlier) if (hangs) this.#unreached.set(nodeID, { reason });
  }

  /** Returns undefined if the node gives no answer. With a `question`, it then counts as unseen. */
  async ask<T>(
    nodeID: string | undefined,
    question: NodeQuestion | undefined,
    read: (engine: EngineClient, signal: AbortSignal) => Promise<T>,
  ): Promise<T | undefined> {
    const node = byID(this.options.nodes, nodeID);
    if (!node) return undefined;

    const result = this.#unreached.get(node.ID) ?? (await this.#read(node, read));
    if ('answer' in result) return result.answer;

    const { reason, mayJump } = result;
    if (question)
      this.unseen.push({ ...question, nodeID: node.ID, reason, mayJump, hangs: this.#unreached.has(node.ID) });
    return undefined;
  }

  async #read<T>(
    node: Node,
    read: (engine: EngineClient, signal: AbortSignal) => Promise<T>,
  ): Promise<{ readonly answer: T } | UnreachedNode> {
    const { manager, signal, isBackground = false, timeout = usualTimeout } = this.options;
    const { client } = this;
    const name = nodeLabel(node);
    if (isDown(node)) return { reason: say('The node {0} is down.', name) };

    async function connectAndRead(stop: AbortSignal) {
      const engine = node.ID === manager ? { client } : await client.engines?.engineOf(node, { isBackground });
      stop.throwIfAborted();
      if (!engine) return { reason: say('This connection leads only to the manager.') };
      return engine.client ? { answer: await read(engine.client, stop) } : engine;
    }

    try {
      return await withTimeout(timeout, connectAndRead, signal);
    } catch (error) {
      signal?.throwIfAborted();
      if (!(error instanceof NoAnswer))
        return { reason: say('A request to the node {0} failed ({1}).', name, shownText(messageOf(error))) };

      const silence = { reason: say('The node {0} gave no answer within {1} s.', name, error.seconds) };
      this.#unreached.set(node.ID, silence);
      return silence;
    }
  }
}
