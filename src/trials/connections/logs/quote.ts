// Takes out of a running task's log line what a report must not show.

import { isRecord } from '../../../formats/collections';
import type { CredentialContext } from '../../../formats/credentials';
import { hiddenValue, shownOutput } from '../../../formats/credentials';
import { shortLogLine } from '../../../observation/failures';
import { parseJsonLine } from './access-log';
import { isUnreachedServer } from './signs';

const query = /(?<=\S)\?[^\s"]+/g;
const ipv4 = /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}\b/g;
const ipv6 = /(?<![\w:])(?:(?:[\da-f]{1,4}:){7}|(?:[\da-f]{1,4}:){1,6}:(?:[\da-f]{1,4}:){0,5})[\da-f]{1,4}\b/gi;
const localAddress = /^(?:127\.|0\.0\.0\.0$)/;

/** A JSON line may describe the whole request, so only its messages are quoted. */
function extractMessages(line: string): string {
  const { msg, message, err, error } = (line.startsWith('{') && parseJsonLine(line)) || {};
  const parts = [msg, message, err, error].map((part) => (isRecord(part) ? part.message : part));
  return [...new Set(parts.filter((part) => part && typeof part === 'string'))].join(': ') || line;
}

const noAnswer = /refused|time(?:d ?)?out|deadline exceeded/i;

/** These match the text before the address of a server. A visitor's address follows other words. */
const beforeServer = [
  /(?:\bE(?:CONNREFUSED|[A-Z]+UNREACH|TIMEDOUT)|\bdial (?:tcp|udp)[46]?|\bserver (?:at|on)|Pool\(host=|:\/\/|\(hidden\)@)\W{0,3}$/,
  /\bconnect(?:ing|ion|\(\))? to (?:(?!from|client|peer|user)[\w."'-]+ ){0,3}\W{0,2}(?:[\w.-]*\/)?$/i,
  // The client's side of a connection has a high port.
  /:(?:3[3-9]|[4-6]\d)\d{3}->\[?$/,
];
const afterFailure = /(?:refused|time(?:d )?out)\W{1,3}(?:[\w.-]*\/)?$/i;
const serverPort = /^\]?:\d{2,4}\b/;

/** Lists the addresses of the servers that a line failed to reach. */
function listUnreachedServers(line: string): string[] {
  if (!isUnreachedServer(line) && !noAnswer.test(line)) return [];

  return [...line.matchAll(ipv4), ...line.matchAll(ipv6)].flatMap(({ 0: address, index }) => {
    const before = line.slice(Math.max(0, index - 100), index);
    const hasServerPort = afterFailure.test(before) && serverPort.test(line.slice(index + address.length));
    return hasServerPort || beforeServer.some((cue) => cue.test(before)) ? address : [];
  });
}

/** Hides credentials, queries, personal data, and each address that may be a visitor's. */
export function quoteLogLine(line: string, known: CredentialContext, ownAddresses: ReadonlySet<string>): string {
  const text = shownOutput(extractMessages(line), known).replace(query, '');
  const servers = listUnreachedServers(text);
  const hideVisitor = (address: string) =>
    ownAddresses.has(address) || localAddress.test(address) || servers.includes(address) ? address : hiddenValue;

  return shortLogLine(text.replace(ipv4, hideVisitor).replace(ipv6, hideVisitor));
}
