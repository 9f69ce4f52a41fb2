import type { DnsReply, LabPacket } from '../../api';
import type { Sandbox } from '../network/libnetwork';
import type { Micros, Simulation } from '../runtime';
import type { HttpOutcome, HttpRequest } from './programs/http/http';

/** The numbers that `ping` puts into a packet. */
export interface Ping {
  readonly id: number;
  readonly sequence: number;
  /** Bytes of data. */
  readonly size: number;
}

/** A connection. Its outcome comes later, because the server may ask others first. */
export interface Connection {
  readonly port: number;
  readonly request: HttpRequest;
  outcome?: HttpOutcome;
}

/** One exchange of a container with the address `peer`. */
export type Exchange = { readonly peer: string; readonly isIncoming?: boolean } & (
  | { readonly kind: 'ping'; readonly ping: Ping; readonly isAnswered: boolean }
  | { readonly kind: 'question'; readonly reply: DnsReply; readonly hasEdns: boolean; readonly took: Micros }
  | { readonly kind: 'request' | 'answer'; readonly connection: Connection }
);

type Listener = (exchange: Exchange) => void;

const listeners = new WeakMap<Sandbox, Set<Listener>>();

/** Tells a listener about each exchange of a network namespace, until the returned function is called. */
export function capture(sandbox: Sandbox, listener: Listener): () => void {
  const all = listeners.get(sandbox) ?? new Set();
  listeners.set(sandbox, all.add(listener));
  return () => {
    all.delete(listener);
    if (all.size === 0) listeners.delete(sandbox);
  };
}

export const isCaptured = (sandbox: Sandbox | undefined): boolean => sandbox !== undefined && listeners.has(sandbox);

export function tell(sandbox: Sandbox | undefined, exchange: Exchange): void {
  for (const listener of (sandbox && listeners.get(sandbox)) ?? []) listener(exchange);
}

/** Tells about a connection before and after `connect` makes it. */
export function telling(
  sandbox: Sandbox | undefined,
  way: Pick<Exchange, 'peer' | 'isIncoming'>,
  connection: Connection,
  connect: () => HttpOutcome,
): HttpOutcome {
  tell(sandbox, { ...way, kind: 'request', connection });
  connection.outcome = connect();
  tell(sandbox, { ...way, kind: 'answer', connection });
  return connection.outcome;
}

/** Programs check a port before they speak there. Both are one connection. */
function isCheckBefore(exchange: Exchange, later: readonly Exchange[]): boolean {
  if (!('connection' in exchange) || !exchange.connection.request.isProbe) return false;
  const { connection, peer } = exchange;
  return later.some((one) => one.kind === 'request' && one.peer === peer && one.connection.port === connection.port);
}

/** A listener that passes the exchanges of one moment on when they are over. */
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

/** Gives a listener packets, until the returned function is called. */
export type Tap = (hear: (packets: readonly LabPacket[]) => void) => () => void;

/** The port that a client's kernel chooses at a time. */
export const clientPort = (now: Micros): number => 40_000 + (now % 20_000);
