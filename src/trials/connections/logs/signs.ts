// Recognizes what a line of a log says about a connection or a port.

import { unresolvedName } from '../../../rules/names/no-shared-network';
import { connectionRefused } from '../../../rules/ports/port-not-served';
import { findRefusedLogin } from '../../../rules/secrets/login-refused';
import { parseAccessLine } from './access-log';

export interface Address {
  readonly host: string;
  readonly port: number | undefined;
}

export interface Complaint {
  /** Any error counts. A known kind only gets a more exact cause and fix. */
  readonly kind: 'unresolved' | 'refused' | 'login' | 'other';
  /** The hosts and addresses that the line names, in lower case. */
  readonly addresses: readonly Address[];
  /** For a login: the families of servers that refuse with these words. It is empty if any server may. */
  readonly families: readonly string[];
}

const errorWord =
  /(?:error|exception)\b|\b(?:err|fatal|panic|crit(?:ical)?|fail(?:ed|ure|s)?|cannot|can't|could(?: not|n't)|unable|denied|refused|rejected|unreachable|unavailable|lost|timed out|timeout)\b|"level":[56]0/i;
const systemError = /\bE(?:CONN[A-Z]+|[A-Z]+UNREACH|TIMEDOUT|PIPE)\b/;
/** Matches a field that only has the name of an error, such as `error=null` or `"timeout":3000`. */
const harmlessField =
  /(?:err|error|failed)"?[=:] ?(?:0\b|null|<?nil|none|false|"")|timeout"?[=: ] ?"?\d|\b(?:0|no|without) (?:failed|error)/gi;
const lowLevel = /^.{0,60}?\b(?:INFO?|DEBUG|DBG|TRACE)\b|level"?[=:] ?"?(?:info|debug|trace|[123]0\b)/;

export const hasLowLevel = (line: string): boolean => lowLevel.test(line);

export const isError = (line: string): boolean =>
  !hasLowLevel(line) && (errorWord.test(line.replace(harmlessField, '')) || systemError.test(line));

/** Removes the times, counters and IDs by which the repetitions of a line differ. */
export const stripNumbers = (line: string): string =>
  line.replace(/[\da-f]+/gi, (word) => (/\d/.test(word) ? '' : word));

/** Returns what the repetitions of a line have in common: all but the words with digits, such as times and IDs. */
export const patternOf = (line: string): string => line.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));

/** Matches what a server says about the request or the connection of a visitor, who may send anything. */
const byVisitor = [
  /, client: (?!.*, upstream: )|FastCGI sent in stderr|upstream response is buffered/,
  /handshake (?:error from|failure)|SSL_(?:do_handshake|read|accept)|peeking|client hello|ACME challenge|missing token|request body/i,
  /(?:from|to|accepting a) client\b|\bclient (?:closed|disconnected|aborted|sent|timed out)|startup packet|frontend protocol/i,
  /(?:terminating|handling) (?:TCP )?connection.*(?:reset by peer|broken pipe|not connected|closed network)|context canceled/i,
];

export const isAboutVisitor = (line: string): boolean => byVisitor.some((pattern) => pattern.test(line));

const hostInUrl = /:\/\/(?:[^\s/]*@)?([\w.-]+)(?![\w.@-]|:\S)/g;
const hostAndPort = /(?<![\w.-])([\w.-]+)(?:\/[\d.]+)?:(\d{2,5})\b/g;
/** A name counts only after such a word, because `api` or `db` may also be the name of a logger. */
const hostAfterCue =
  /(?:ENOTFOUND|EAI_AGAIN|Exception|\b(?:lookup|host name|hostname|host|address|resolve|upstream|server at|server on|getaddrinfo for|connect(?:ing|ion)? to))(?=[:= ]{1,3}[\\"'(]{0,2}([\w.-]+)(?![\w.-]|:\d))/gi;
const hostBeforeCue = /(?<![\w.-])([\w.-]+) could not be resolved/g;
const addressInBrackets = /\((\d+\.\d+\.\d+\.\d+)\)/g;
const separatePort = /\bport[ =](\d{2,5})\b/i;

function addressesIn(line: string): Address[] {
  const port = Number(separatePort.exec(line)?.[1]) || undefined;
  const matches = [hostInUrl, hostAndPort, hostAfterCue, hostBeforeCue, addressInBrackets].flatMap((pattern) => [
    ...line.matchAll(pattern),
  ]);
  return matches.map(([, host = '', own]) => ({
    host: host.toLowerCase().replace(/\.$/, ''),
    port: Number(own) || port,
  }));
}

export function complaintIn(line: string): Complaint | undefined {
  // A visitor chooses the words in a request.
  if (parseAccessLine(line)) return undefined;

  if (unresolvedName.text.test(line)) return { kind: 'unresolved', addresses: addressesIn(line), families: [] };
  if (connectionRefused.text.test(line)) return { kind: 'refused', addresses: addressesIn(line), families: [] };

  const families = findRefusedLogin(line)?.families;
  if (families) return { kind: 'login', addresses: addressesIn(line), families };

  return isError(line) ? { kind: 'other', addresses: addressesIn(line), families: [] } : undefined;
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
/** Matches a link for developers. NestJS and many templates print a loopback address there, wherever they listen. */
const browserLink = /\b(?:app|application|server)(?: is)? running (?:on|at)/i;

export interface Listener {
  readonly port: number;
  /** False if the program may well have a more important port that it doesn't log. */
  readonly isMain: boolean;
  readonly isLoopback: boolean;
}

/** Reads a line such as "Listening on port 3000". */
export function listenerIn(line: string): Listener | undefined {
  const port = Number(listening.exec(line.trimEnd())?.[1]);
  if (!port || complaintIn(line) || parseAccessLine(line)) return undefined;

  const isLoopback = loopback.test(line) && !line.includes('0.0.0.0');
  return isLoopback && browserLink.test(line) ? undefined : { port, isMain: !otherListener.test(line), isLoopback };
}
