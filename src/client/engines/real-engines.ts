import type { Node } from '../../api';
import { messageOf } from '../../api/errors';
import { EngineClient } from '../engine-client';
import type { EngineEndpoint } from '../node/endpoint';
import { realTransport } from '../node/real-transport';
import type { Transport } from '../transport';
import { ConnectionPool, PooledTransport } from './connection-pool';
import type { NodeEngine, NodeEngines, ReachOptions } from './node-engines';
import { nodeLabel } from './node-engines';
import type { Route } from './routes';

/** The seconds in which a node must say who it is. */
const connectLimit = 10;
/**
 * The milliseconds for which a failure stands, so that the node isn't asked again: after a timeout, and after any
 * failure for readings in the background. By default, fail2ban bans an address after five failed logins in ten minutes.
 */
const pauses = { silence: 30_000, background: 300_000 };
/** The milliseconds for which the connected engine's node ID is remembered. It gets another if it joins again. */
const ownIDLifetime = 30_000;

export interface RealEnginesOptions {
  /** The client of the connected manager, and that manager's address. */
  readonly swarm: EngineClient;
  readonly manager: EngineEndpoint;
  /** Gives a node's transport the access that the swarm's has, such as read only. */
  restrict(transport: Transport): Transport;
  /** Returns true if the user has agreed to logins through the manager. */
  mayJump(): boolean;
}

class OtherEngine extends Error {}

class Silence extends Error {}

/** One way to a node. */
interface Link {
  readonly transport: PooledTransport;
  /** The route of the last attempt to connect. */
  route: Route;
  /** How the last attempt to connect has failed, and when. */
  failure?: { readonly error: unknown; readonly time: number } | undefined;
}

/** The engines of a real swarm: the connected one, those that have a Docker context, and those behind the manager. */
export class RealEngines implements NodeEngines {
  readonly #pool = new ConnectionPool();
  readonly #links = new Map<string, Link>();
  #own: { readonly id: Promise<string | undefined>; readonly time: number } | undefined;

  constructor(private readonly options: RealEnginesOptions) {}

  async engineOf(node: Node, { isBackground = false }: ReachOptions = {}): Promise<NodeEngine> {
    const { swarm, manager, restrict, mayJump } = this.options;
    if (node.ID === (await this.#readOwnID())) return { client: swarm };

    const routes = await import('./routes');
    const jump = routes.findJumpRoute(node, manager);
    const allowed = [await routes.findContextRoute(node), mayJump() ? jump : undefined];

    let unreached = routes.describeMissingRoute(node, manager);
    for (const route of allowed.filter((route) => route !== undefined)) {
      const link = this.#linkTo(node, route);
      const { transport, failure } = link;
      try {
        const pause = isBackground ? pauses.background : failure?.error instanceof Silence ? pauses.silence : 0;
        if (failure && performance.now() < failure.time + pause) throw failure.error;

        await transport.check();
        return { client: new EngineClient(restrict(transport)) };
      } catch (error) {
        // A context may be outdated, or belong to another swarm's node of this name. So the jump is still worth a try.
        const reason =
          error instanceof OtherEngine
            ? routes.describeOtherEngine(node, route, manager)
            : routes.describeFailure(node, link.route, lastLineOf(error));
        unreached = { reason, mayJump: jump !== undefined && !mayJump() };
      }
    }
    return unreached;
  }

  /** Closes the connection to each node, but not the swarm's own. */
  close(): void {
    this.#pool.close();
  }

  #readOwnID(): Promise<string | undefined> {
    const time = performance.now();
    if (!this.#own || time > this.#own.time + ownIDLifetime) {
      const id = this.options.swarm.system.info().then(({ Swarm }) => Swarm.NodeID);
      this.#own = { id: id.catch(() => (this.#own = undefined)), time };
    }
    return this.#own.id;
  }

  #linkTo(node: Node, route: Route): Link {
    const key = JSON.stringify([node.ID, route]);
    const known = this.#links.get(key);
    if (known) return known;

    const connect = async (closed: AbortSignal) => {
      if (route.jumpTo !== undefined && !this.options.mayJump()) throw new Error('the jump is no longer allowed');

      link.failure = undefined;
      link.route = await (await import('./routes')).addHostKeyAlias(route);
      return connectToNode(node, link.route, closed).catch((error: unknown) => {
        link.failure = { error, time: performance.now() };
        throw error;
      });
    };
    const link: Link = { route, transport: new PooledTransport(nodeLabel(node), this.#pool, connect) };
    this.#links.set(key, link);
    return link;
  }
}

/** Connects to an engine, and returns the transport only if that engine is the node. */
async function connectToNode(node: Node, { endpoint, jumpTo }: Route, closed: AbortSignal): Promise<Transport> {
  const transport = await realTransport(endpoint.host, endpoint.tls, { jumpTo, isPrivate: true });
  const close = () => transport.close();
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    close();
  }, connectLimit * 1_000);
  closed.addEventListener('abort', close);

  try {
    closed.throwIfAborted();
    const { Swarm } = await new EngineClient(transport).system.info();
    if (Swarm.NodeID !== node.ID) throw new OtherEngine(`the engine is no longer the node ${nodeLabel(node)}`);
    return transport;
  } catch (error) {
    close();
    throw isLate ? new Silence(`no answer within ${connectLimit} s`) : error;
  } finally {
    clearTimeout(timer);
    closed.removeEventListener('abort', close);
  }
}

const controlCharacters = /\p{C}/gu;
const connectPrefix = /^error during connect to \S+ /;
const maxErrorLength = 200;

/** Makes an error fit into a sentence. The node or its sshd may have written it. */
function lastLineOf(error: unknown): string {
  const line = messageOf(error).replace(connectPrefix, '').trim().split('\n').at(-1) ?? '';
  return line.replace(controlCharacters, '').replace(/\.$/, '').slice(0, maxErrorLength);
}
