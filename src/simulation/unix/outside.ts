import type { LabFiles, LabNode, LabWrittenFiles } from '../../api';
import { Connections } from '../network/connections';
import type { QueryOptions } from '../network/libnetwork';
import type { Echo, Process } from './process';
import type { Found } from './programs/dns/dns-client';
import { throughProxy } from './programs/engine-socket';
import type { HttpAnswer, HttpOutcome, HttpRequest } from './programs/http/http';
import type { Place } from './programs/http/kept-connections';
import type { Run } from './run-command';

/** A bridge that the engine made on its machine. */
export interface Bridge {
  readonly name: string;
  /** The machine's own address there: CIDR. */
  readonly address: string;
  readonly mtu: number;
  readonly endpoints: readonly { readonly id: string; readonly address: string; readonly index: number }[];
}

/** A port that the routing mesh publishes. */
export interface MeshPort {
  readonly protocol: string;
  readonly port: number;
  readonly targetPort: number;
}

/** The network namespace in which a node balances the services of an overlay network. */
export interface Balancer {
  readonly kind: 'balancer';
  /** Its file in `/var/run/docker/netns`. */
  readonly name: string;
  /** Interfaces on the overlay, and for the ingress network also on `docker_gwbridge`: the address as CIDR, the kernel's number, and the MTU. */
  readonly links: readonly { readonly address: string; readonly index: number; readonly mtu: number }[];
  readonly services: readonly {
    readonly virtualIP: string;
    readonly mark: number;
    readonly ports: readonly MeshPort[];
    readonly tasks: readonly string[];
  }[];
}

/** The namespace of an overlay network itself: a bridge joins the node's endpoints and the tunnel to other nodes. */
export interface Overlay {
  readonly kind: 'overlay';
  readonly name: string;
  /** CIDR. */
  readonly gateway: string;
  /** The network's number in VXLAN. */
  readonly number: string;
  readonly mtu: number;
  /** The numbers of this node's interfaces on it, the oldest first. */
  readonly indexes: readonly number[];
  /** Endpoints on other nodes, with the address of that node. */
  readonly peers: readonly { readonly address: string; readonly node: string }[];
}

/** The namespace of a container. */
export interface ContainerNamespace {
  readonly kind: 'container';
  readonly name: string;
  readonly id: string;
  readonly pid: number;
  readonly hostname: string;
  readonly hasResolver: boolean;
  /** Its address on the ingress network, if it has one. */
  readonly meshAddress: string | undefined;
}

export type Namespace = Balancer | Overlay | ContainerNamespace;

/** A port of a machine that leads to a container on one of its bridges. */
export interface Forward {
  readonly protocol: string;
  readonly port: number;
  /** The machine's address; `0.0.0.0` for all. */
  readonly address: string;
  readonly to: string;
  readonly targetPort: number;
}

/** The engine's part in the kernel of its machine. */
export interface Kernel {
  readonly bridges: readonly Bridge[];
  readonly namespaces: readonly Namespace[];
  readonly forwards: readonly Forward[];
}

/** A simulated machine, as others see it. */
export interface Neighbour extends Pick<LabNode, 'notes'> {
  readonly name: string;
  /** The machine's present name. */
  readonly hostname: string;
  readonly address: string;
  readonly isOn: boolean;
}

/** A socket that waits for others. */
export interface Listener {
  readonly protocol: 'tcp' | 'udp';
  /** `*` takes both versions of the protocol. */
  readonly address: string;
  readonly port: number;
  /** Absent when the kernel itself has it. */
  readonly by?: { readonly pid: number; readonly name: string; readonly file?: number };
}

/** A server's certificate, as a client sees it. */
export interface Handshake {
  readonly subject: string;
  readonly issuer: string;
  readonly dates: readonly [from: string, until: string];
  /** Its only name, where it lists no alternatives. */
  readonly commonName: string | undefined;
  /** It names the host that the client asked for. */
  readonly fits: boolean;
  /** The reason not to trust it, with openssl's number. */
  readonly problem: { readonly number: number; readonly text: string } | undefined;
}

/** The network of a machine beside a cluster: who asks there, waits for the answer. */
export interface Outside {
  /** The script reads `inet addr:`, which `ifconfig` printed until 2017. */
  readonly hasOldTools?: boolean | undefined;
  /** Whether the shell is beside a real engine, where its files are real. */
  isReal?(): boolean;
  /** The user's folder that the shell began in. */
  readonly folder: string;
  /** Shows a text to the user, wherever a command's own output goes. */
  readonly say?: (text: string) => void;
  /** The DNS server that a command asks, as it is shown. */
  server(process: Process): string;
  /** Undefined when no answer comes. */
  resolve(process: Process, name: string, type: string, options: QueryOptions): Run<Found | undefined>;
  /** What comes of a packet to an address. */
  echo(process: Process, address: string): Run<Echo>;
  http(process: Process, address: string, port: number, request: HttpRequest): Run<HttpOutcome>;
  /**
   * Starts TLS with a server, and trusts the file `authorities`. Undefined where the server's certificate isn't known.
   * Otherwise the connection is open, and a request goes on as its sequel.
   */
  handshake(process: Process, address: string, place: Place, authorities?: string): Run<Handshake | undefined>;
  /** Answers what comes to a port of a process's machine from the shell's commands, until the returned function is called. */
  listen(process: Process, port: number, answer: (request: HttpRequest) => HttpAnswer): () => void;
  /** Asks the server of a socket file. */
  socket(process: Process, path: string, request: HttpRequest): Run<HttpOutcome>;
  /** The simulated machine of a name or address. A script's machines are made when it first names them, unless `isAsking`. */
  machine(process: Process, host: string, isAsking?: boolean): Run<Neighbour | undefined>;
  /** The bridges of a simulated machine, the oldest first. */
  bridges(process: Process): Run<readonly Bridge[]>;
  kernel(process: Process): Run<Kernel>;
  /** Puts on a machine's disk what was written there: bind mounts show it. */
  store(process: Process, machine: string, written: LabFiles): Run<void>;
  /** Files that containers and the engine wrote on a machine's disk since the last answer. `isFirst` asks for all. */
  written(process: Process, machine: string, isFirst: boolean): Run<LabWrittenFiles>;
  /** Sockets of a simulated machine that wait for others. */
  listeners(process: Process): Run<readonly Listener[]>;
}

/** The connections of each process. A derived process has the same `signals`. */
const connections = new WeakMap<Process['signals'], Connections>();

/** Asks a server from wherever the process is. A sequel uses the connection of the process's last request there. */
export function* askHttp(process: Process, address: string, port: number, given: HttpRequest): Run<HttpOutcome> {
  const own = connections.get(process.signals) ?? new Connections();
  connections.set(process.signals, own);
  const kept = given.isSequel && own.to(address, port, process.sim.now);
  const { keepAlive, isBound } = given;
  const request = kept
    ? { ...given, kept: { ...kept, idle: Math.min(kept.idle, keepAlive || kept.idle), ...(isBound && { isBound }) } }
    : given;
  const outcome = process.outside
    ? yield* process.outside.http(process, address, port, request)
    : yield* throughProxy(process, request, process.http(address, port, request));
  own.used(address, port, process.sim.now, outcome.kind === 'answer' ? outcome.backend : undefined);
  return outcome;
}
