import type { DnsReply, LabPacket } from '../../api';
import type { Sandbox } from '../network/libnetwork';
import type { Micros, Simulation } from '../runtime';
import type { HttpOutcome, HttpRequest } from './programs/http/http';

/** The fields that `ping` sets in a packet. */
export interface Ping {
  readonly id: number;
  readonly sequence: number;
  /** The payload size in bytes. */
  readonly size: number;
}

/** A captured connection. Its outcome is set later, because the server may call other servers first. */
export interface Connection {
  readonly port: number;
  readonly request: HttpRequest;
  outcome?: HttpOutcome;
}

/** One network exchange between a container and the address `peer`. */
export type Exchange = { readonly peer: string; readonly isIncoming?: boolean } & (
  | { readonly kind: 'ping'; readonly ping: Ping; readonly isAnswered: boolean }
  | { readonly kind: 'question'; readonly reply: DnsReply; readonly hasEdns: boolean; readonly took: Micros }
  | { readonly kind: 'request' | 'answer'; readonly connection: Connection }
);

type Listener = (exchange: Exchange) => void;

const listeners = new WeakMap<Sandbox, Set<Listener>>();

/** Calls a listener for each exchange in a network namespace. Returns a function that unsubscribes. */
export function capture(sandbox: Sandbox, listener: Listener): () => void {
  const all = listeners.get(sandbox) ?? new Set();
  listeners.set(sandbox, all.add(listener));
  return () => {
    all.delete(listener);
    if (all.size === 0) listeners.delete(sandbox);
  };
}

export const isCaptured = (sandbox: Sandbox | undefined): boolean => sandbox !== undefined && listeners.has(sandbox);

export function reportExchange(sandbox: Sandbox | undefined, exchange: Exchange): void {
  for (const listener of (sandbox && listeners.get(sandbox)) ?? []) listener(exchange);
}

/** Runs `connect`, and reports the connection to capture listeners before and after. */
export function reportConnection(
  sandbox: Sandbox | undefined,
  way: Pick<Exchange, 'peer' | 'isIncoming'>,
  connection: Connection,
  connect: () => HttpOutcome,
): HttpOutcome {
  reportExchange(sandbox, { ...way, kind: 'request', connection });
  connection.outcome = connect();
  reportExchange(sandbox, { ...way, kind: 'answer', connection });
  return connection.outcome;
}

/** Returns true for a port probe that is followed by a request to the same port. The two count as one connection. */
function isCheckBefore(exchange: Exchange, later: readonly Exchange[]): boolean {
  if (!('connection' in exchange) || !exchange.connection.request.isProbe) return false;
  const { connection, peer } = exchange;
  return later.some((one) => one.kind === 'request' && one.peer === peer && one.connection.port === connection.port);
}

/** Returns a listener that collects the exchanges of one simulated instant and passes them on as a batch. */
export function inBatches<Heard extends Exchange>(
  sim: Simulation,
  hear: (all: readonly Heard[]) => void,
): (exchange: Heard) => void {
  const heard: Heard[] = [];
  return (exchange) => {
    if (heard.push(exchange) > 1) return;
    sim.after(0, () => hear(heard.splice(0).filter((one, at, all) => !isCheckBefore(one, all.slice(at + 1, at + 3)))));
  };
}

/** Subscribes a listener to packets, and returns a function that unsubscribes. */
export type Tap = (hear: (packets: readonly LabPacket[]) => void) => () => void;

/** Returns the ephemeral port that a client's kernel picks at a given time. */
export const clientPort = (now: Micros): number => 40_000 + (now % 20_000);
