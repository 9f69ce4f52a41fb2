import type { LabOpenResolver, LabResolver } from '../../../api';
import type { Micros } from '../../runtime';
import { Random } from '../../runtime';
import type { Cluster } from '../cluster';
import { EngineError } from '../http';
import type { FoundContainer } from '../lab/find-container';
import { findContainer } from '../lab/find-container';
import type { HostTimers, Pacer } from '../lifecycle/pacer';
import { ContainerWire } from './container-wire';
import { QueryQueue } from './query-queue';

/** The address on which a resolver listens. */
export interface DnsAddress {
  readonly host: string;
  /** Port 0 picks any port that is free for both UDP and TCP. */
  readonly port: number;
}

export interface DnsListener {
  /** The bound address, such as `127.0.0.1:PORT`. */
  readonly address: string;
  close(): Promise<void>;
}

/** Opens DNS sockets, on hosts that have sockets. `open` rejects if the address is in use. */
export interface DnsOpener {
  readonly open: (questions: QueryQueue, address: DnsAddress) => Promise<DnsListener>;
  /** Allocates memory for a reply. */
  readonly allocate: (size: number) => Uint8Array;
}

/** The parts of the live cluster that its resolvers use. */
export interface ResolverHost {
  readonly cluster: Cluster;
  readonly pacer: Pacer;
  readonly host: HostTimers;
  /** A counter that changes with every mutating request, and when the cluster is replaced. */
  readonly touches: number;
}

interface OpenResolver {
  readonly id: string;
  readonly request: LabOpenResolver;
  readonly answering: ContainerLookup;
  readonly questions: QueryQueue;
  readonly listener: DnsListener;
}

/**
 * The container resolvers that are open to the host's programs. They are outside the simulation: they aren't journaled,
 * they survive a reset or rewind, and queries change no state. Answers are shuffled with a separate random stream, so a
 * replay without the queries reaches the same state.
 */
export class Resolvers {
  readonly #host: ResolverHost;
  readonly #opener: DnsOpener | undefined;
  readonly #open = new Map<string, OpenResolver>();
  #last = 0;

  constructor(host: ResolverHost, opener: DnsOpener | undefined) {
    this.#host = host;
    this.#opener = opener;
  }

  list(): readonly LabResolver[] {
    return [...this.#open.values()].map(toLabResolver);
  }

  /** Opens the resolver of a container, which need not exist yet. Throws 400, 409 and 501. */
  async open(request: LabOpenResolver): Promise<LabResolver> {
    const opener = this.#opener;
    if (!opener) throw new EngineError(501, "can't open a resolver: sockets aren't available here");
    const address = parseResolverAddress(request.address ?? '127.0.0.1:0');
    const id = `resolver-${++this.#last}`;
    const answering = new ContainerLookup(this.#host, request.container);
    const wire = this.#wire(id, answering, request.network, opener);
    const host = this.#host;
    const questions = new QueryQueue(wire, {
      host: host.host,
      get pacer() {
        return host.pacer;
      },
      now: () => host.cluster.sim.now,
    });
    let listener: DnsListener;
    try {
      listener = await opener.open(questions, address);
    } catch (error) {
      throw new EngineError(409, `cannot listen on ${request.address ?? '127.0.0.1'}: ${(error as Error).message}`);
    }
    const open = { id, request, answering, questions, listener };
    this.#open.set(id, open);
    return toLabResolver(open);
  }

  /** Like `open`, but throws 404 if the container isn't running, and 400 if it isn't on the network. */
  async openFor(request: LabOpenResolver): Promise<LabResolver> {
    const sandbox = new ContainerLookup(this.#host, request.container).find()?.container.sandbox;
    if (!sandbox) throw new EngineError(404, `No such container: ${request.container}`);
    const { network } = request;
    if (network !== undefined && !sandbox.endpoints.some((endpoint) => endpoint.networkName === network)) {
      throw new EngineError(400, `container ${request.container} is not connected to network ${network}`);
    }
    return this.open(request);
  }

  /** Closes an open resolver. Throws 404. */
  async close(id: string): Promise<void> {
    const open = this.#open.get(id);
    if (!open) throw new EngineError(404, `resolver ${id} not found`);
    this.#open.delete(id);
    open.questions.close();
    await open.listener.close();
  }

  async closeAll(): Promise<void> {
    await Promise.all([...this.#open.keys()].map((id) => this.close(id)));
  }

  #wire(id: string, answering: ContainerLookup, network: string | undefined, opener: DnsOpener): ContainerWire {
    const host = this.#host;
    let executed = -1;
    let touches = -1;
    return new ContainerWire({
      catchUp: () => host.pacer.catchUp(),
      now: (): Micros => host.cluster.sim.now,
      changed: () => {
        const { sim } = host.cluster;
        if (sim.executed === executed && host.touches === touches) return false;
        ({ executed } = sim);
        ({ touches } = host);
        return true;
      },
      sandbox: () => answering.find()?.container.sandbox,
      network,
      random: new Random(host.cluster.config.seed).stream(id),
      allocate: opener.allocate,
    });
  }
}

/** Resolves a container reference, and caches the container for as long as it runs. */
class ContainerLookup {
  readonly #host: ResolverHost;
  readonly #reference: string;
  #found: (FoundContainer & { readonly cluster: Cluster }) | undefined;

  constructor(host: ResolverHost, reference: string) {
    this.#host = host;
    this.#reference = reference;
  }

  find(): FoundContainer | undefined {
    const { cluster } = this.#host;
    const known = this.#found;
    if (known?.cluster === cluster && known.engine.power === 'on' && known.container.sandbox) return known;
    const found = findContainer(cluster, this.#reference);
    if (!found?.container.sandbox) return undefined;
    this.#found = { ...found, cluster };
    return found;
  }
}

function toLabResolver({ id, request, answering, listener }: OpenResolver): LabResolver {
  const found = answering.find();
  return {
    id,
    container: request.container,
    ...(request.network === undefined ? {} : { network: request.network }),
    address: listener.address,
    ...(found && {
      answering: { id: found.container.id, name: found.container.name, node: found.engine.name },
    }),
  };
}

/** Parses a listen address. Throws 400 unless it is a loopback address, because a resolver has no access control. */
export function parseResolverAddress(text: string): DnsAddress {
  const [, host, digits] = /^(127(?:\.\d{1,3}){3}|localhost|\[::1\]):(\d{1,5})$/.exec(text) ?? [];
  if (host === undefined || Number(digits) > 65_535) {
    throw new EngineError(400, `${text}: give a loopback address and a port, as 127.0.0.1:5353`);
  }
  return { host: host.replace(/^\[|\]$/g, '').replace('localhost', '127.0.0.1'), port: Number(digits) };
}
