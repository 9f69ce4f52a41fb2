import type { LabFiles, LabNode, LabWrittenFiles } from '../../api';
import { Connections } from '../network/connections';
import type { QueryOptions } from '../network/libnetwork';
import type { Echo, Process } from './process';
import type { Found } from './programs/dns/dns-client';
import { throughProxy } from './programs/engine-socket';
import type { HttpAnswer, HttpOutcome, HttpRequest } from './programs/http/http';
import type { Place } from './programs/http/kept-connections';
import type { Run } from './run-command';

/** A network bridge that the engine created on its machine. */
export interface Bridge {
  readonly name: string;
  /** The machine's own address on the bridge, in CIDR notation. */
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

/** The network namespace in which a node load-balances the services of an overlay network. */
export interface Balancer {
  readonly kind: 'balancer';
  /** The namespace's file name in `/var/run/docker/netns`. */
  readonly name: string;
  /**
   * The interfaces on the overlay, and for the ingress network also on `docker_gwbridge`. Each has a CIDR address, an
   * interface index and an MTU.
   */
  readonly links: readonly { readonly address: string; readonly index: number; readonly mtu: number }[];
  readonly services: readonly {
    readonly virtualIP: string;
    readonly mark: number;
    readonly ports: readonly MeshPort[];
    readonly tasks: readonly string[];
  }[];
}

/** An overlay network's own namespace, in which a bridge joins the node's endpoints and the tunnel to other nodes. */
export interface Overlay {
  readonly kind: 'overlay';
  readonly name: string;
  /** The gateway address in CIDR notation. */
  readonly gateway: string;
  /** The network's VXLAN ID. */
  readonly number: string;
  readonly mtu: number;
  /** The indexes of this node's interfaces on the overlay, oldest first. */
  readonly indexes: readonly number[];
  /** The endpoints on other nodes, each with its node's address. */
  readonly peers: readonly { readonly address: string; readonly node: string }[];
}

/** The network namespace of a container. */
export interface ContainerNamespace {
  readonly kind: 'container';
  readonly name: string;
  readonly id: string;
  readonly pid: number;
  readonly hostname: string;
  readonly hasResolver: boolean;
  /** The container's address on the ingress network, if it has one. */
  readonly meshAddress: string | undefined;
}

export type Namespace = Balancer | Overlay | ContainerNamespace;

/** A machine's port that is forwarded to a container on one of its bridges. */
export interface Forward {
  readonly protocol: string;
  readonly port: number;
  /** The machine address that the port is bound to, or `0.0.0.0` for all. */
  readonly address: string;
  readonly to: string;
  readonly targetPort: number;
}

/** The network objects that the engine has set up in its machine's kernel. */
export interface Kernel {
  readonly bridges: readonly Bridge[];
  readonly namespaces: readonly Namespace[];
  readonly forwards: readonly Forward[];
}

/** A simulated machine, as seen from other machines. */
export interface Neighbour extends Pick<LabNode, 'notes'> {
  readonly name: string;
  /** The machine's current hostname. */
  readonly hostname: string;
  readonly address: string;
  readonly isOn: boolean;
}

/** A listening socket. */
export interface Listener {
  readonly protocol: 'tcp' | 'udp';
  /** The bound address. `*` means both IPv4 and IPv6. */
  readonly address: string;
  readonly port: number;
  /** The process that owns the socket. Absent if the kernel owns it. */
  readonly by?: { readonly pid: number; readonly name: string; readonly file?: number };
}

/** A server's certificate, as a client sees it. */
export interface Handshake {
  readonly subject: string;
  readonly issuer: string;
  readonly dates: readonly [from: string, until: string];
  /** The common name, set only if the certificate lists no alternative names. */
  readonly commonName: string | undefined;
  /** True if the certificate matches the host that the client asked for. */
  readonly fits: boolean;
  /** The reason why verification fails, with OpenSSL's error number. */
  readonly problem: { readonly number: number; readonly text: string } | undefined;
}

/** The network access of a machine outside the cluster's containers. The caller must wait for each result. */
export interface Outside {
  /** True if the script expects `inet addr:`, which `ifconfig` printed until 2017. */
  readonly hasOldTools?: boolean | undefined;
  /** Returns true if the shell works with a real engine, in which case its files are real. */
  isReal?(): boolean;
  /** The user's folder in which the shell started. */
  readonly folder: string;
  /** Shows text to the user, even if the command's output is redirected. */
  readonly say?: (text: string) => void;
  /** Returns the DNS server that a command queries, formatted for display. */
  server(process: Process): string;
  /** Sends a DNS query. Returns undefined if there is no response. */
  resolve(process: Process, name: string, type: string, options: QueryOptions): Run<Found | undefined>;
  /** Pings an address and returns the result. */
  echo(process: Process, address: string): Run<Echo>;
  http(process: Process, address: string, port: number, request: HttpRequest): Run<HttpOutcome>;
  /**
   * Starts TLS with a server, trusting the CA file `authorities`. Returns undefined if the server's certificate is
   * unknown. Otherwise the connection stays open for a follow-up request.
   */
  handshake(process: Process, address: string, place: Place, authorities?: string): Run<Handshake | undefined>;
  /**
   * Answers requests from the shell's commands to a port of the process's machine. Returns a function that stops
   * listening.
   */
  listen(process: Process, port: number, answer: (request: HttpRequest) => HttpAnswer): () => void;
  /** Sends an HTTP request to a Unix socket. */
  socket(process: Process, path: string, request: HttpRequest): Run<HttpOutcome>;
  /**
   * Returns the simulated machine with a name or address. A machine that a script names for the first time is created,
   * unless `isAsking` is set.
   */
  machine(process: Process, host: string, isAsking?: boolean): Run<Neighbour | undefined>;
  /** Returns the bridges of a simulated machine, oldest first. */
  bridges(process: Process): Run<readonly Bridge[]>;
  kernel(process: Process): Run<Kernel>;
  /** Stores written files on a machine's disk, so that bind mounts show them. */
  store(process: Process, machine: string, written: LabFiles): Run<void>;
  /**
   * Returns the files that containers and the engine wrote on a machine's disk since the last call, or all of them with
   * `isFirst`.
   */
  written(process: Process, machine: string, isFirst: boolean): Run<LabWrittenFiles>;
  /** Returns the listening sockets of a simulated machine. */
  listeners(process: Process): Run<readonly Listener[]>;
}

/** The connections of each process, keyed by `signals` because a derived process shares that object. */
const connections = new WeakMap<Process['signals'], Connections>();

/**
 * Sends an HTTP request from wherever the process runs. A follow-up request (`isSequel`) reuses the process's last
 * connection to that server.
 */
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
