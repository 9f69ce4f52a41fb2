// Recognizes what a line of a log says about a connection or a port.
import { findRefusedLogin } from '../../diagnosis/refused-login';

export interface Address {
  readonly host: string;
  readonly port: number | undefined;
}

export interface Complaint {
  readonly kind: 'unresolved' | 'refused' | 'login';
  /** The hosts and addresses that the line names, in lower case. */
  readonly addresses: readonly Address[];
  /** For a login: the families of servers that refuse with these words. It is empty if any server may. */
  readonly families: readonly string[];
}

const unresolved =
  /ENOTFOUND|EAI_AGAIN|getaddrinfo|no such host|server misbehaving|bad address|UnknownHost|unknown (?:\w+ )?(?:server )?host|host not found|could not (?:be resolved|resolve|translate host name)|(?:failed|unable) to resolve|name or service not known|name does not resolve|failure in name resolution/i;
const refused = /ECONNREFUSED|connection refused|ConnectionRefused|connect to \w+ server on .*\(111\)/i;

const hostAndPort = /(?<![\w.-])([\w.-]+)(?:\/[\d.]+)?:(\d{2,5})\b/g;
/** A name counts only after such a word, because `api` or `db` may also be the name of a logger. */
const hostAfterCue =
  /(?:ENOTFOUND|EAI_AGAIN|Exception|\b(?:lookup|host name|hostname|host|address|resolve|upstream|server at|server on|getaddrinfo for|connect(?:ing|ion)? to))(?=[:= ]{1,3}[\\"'(]{0,2}([\w.-]+)(?![\w.-]|:\d))/gi;
const hostBeforeCue = /(?<![\w.-])([\w.-]+) could not be resolved/g;
const addressInBrackets = /\((\d+\.\d+\.\d+\.\d+)\)/g;
const separatePort = /\bport[ =](\d{2,5})\b/i;

function addressesIn(line: string): Address[] {
  const port = Number(separatePort.exec(line)?.[1]) || undefined;
  const matches = [hostAndPort, hostAfterCue, hostBeforeCue, addressInBrackets].flatMap((pattern) => [
    ...line.matchAll(pattern),
  ]);
  return matches.map(([, host = '', own]) => ({
    host: host.toLowerCase().replace(/\.$/, ''),
    port: Number(own) || port,
  }));
}

export function complaintIn(line: string): Complaint | undefined {
  if (unresolved.test(line)) return { kind: 'unresolved', addresses: addressesIn(line), families: [] };
  if (refused.test(line)) return { kind: 'refused', addresses: addressesIn(line), families: [] };

  const families = findRefusedLogin(line)?.families;
  return families && { kind: 'login', addresses: addressesIn(line), families };
}

const success =
  /\b(?:re)?connected\b|connection\b.{0,40}\b(?:established|restored|succeeded)|\bis (?:ready|up|available)\b/i;
const negation = /\b(?:not|no|never|until|error|fail\w*)\b|n't/i;

/** True if a line says that a connection to one of these names works. */
export function reportsSuccess(line: string, names: readonly string[]): boolean {
  if (!success.test(line) || negation.test(line)) return false;

  const words = new Set(line.toLowerCase().match(/\w(?:[\w.-]*\w)?/g));
  return names.some((name) => words.has(name));
}

const listening =
  /\b(?:listening|listens|running|serving(?: HTTP)?|started(?: server)?) (?:on|at):? (?:(?:\S+ ){0,3}?port(?:\(s\))?[: ]{1,2}|(?:[\w+]+:\/\/)?(?:\[[\da-f:]*\]|[\d.]{7,15}|[a-z*+][\w.-]*|::)?:|(?=\d{2,5}\.?$))(\d{2,5})\b(?![.:]\d)/i;
/** Matches a listener beside a program's main one, or a line about another server. */
const otherListener =
  /metric|prometheus|debug|inspect|pprof|admin|health|management|udp|\b(?:connect|upstream|database|redis|is the server)/i;
const loopback = /\b127\.\d+\.\d+\.\d+|\[::1\]/;

export interface Listener {
  readonly port: number;
  /** False if the program may well have a more important port that it doesn't log. */
  readonly isMain: boolean;
}

/** Reads a line such as "Listening on port 3000". A loopback address says nothing about other containers. */
export function listenerIn(line: string): Listener | undefined {
  const port = Number(listening.exec(line.trimEnd())?.[1]);
  return port && !loopback.test(line) && !complaintIn(line) ? { port, isMain: !otherListener.test(line) } : undefined;
}
