// Takes out of a task's log line what a report must not show.

import type { Task } from '../../api';
import { isRecord } from '../../formats/collections';
import { hiddenValue, shownOutput } from '../../formats/credentials';
import { parseJsonLine } from '../../formats/json-line';
import type { Message } from '../../formats/message';
import { hidePersonalData } from '../../formats/personal-data';
import { ownAddressesOf, taskCredentialContext } from '../../observation/known';
import type { Observation } from '../../observation/observation';
import { verbatim } from '../../observation/swarm-problem';
import { connectionTimesOut } from '../networks/data-port-closed';
import { connectionRefused } from '../ports/port-not-served';
import { findRefusedLogin } from '../secrets/login-refused';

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

export const isUnreachedServer = (line: string): boolean =>
  connectionRefused.text.test(line) || connectionTimesOut.text.test(line) || failedCall.test(line);

const failedCall = /dial tcp|(?:cannot|can't|could not|couldn't|unable to|failed to) connect/i;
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

/** A program's output as a value of a message. `withoutLogLines` finds it there. */
export type Quote = readonly [Message];

/** `command` shows the same output to a user who has access to the swarm. */
export const quoteOutput = (text: string, command: string): Quote => [{ ...verbatim(text), shownBy: command }];

export function quoteLogLine(line: string, task: Task, swarm: Observation, isContainer = false): Quote {
  const command = `docker ${isContainer ? 'logs' : 'service logs'} ${task.ID.slice(0, 12)}`;
  return quoteOutput(cleanLogLine(line, task, swarm), command);
}

/** Hides credentials, queries, personal data, and each address that may be a visitor's. */
export function cleanLogLine(line: string, task: Task, swarm: Observation): string {
  const text = shownOutput(extractMessages(line), taskCredentialContext(task, swarm)).replace(query, '');
  const servers = listUnreachedServers(text);
  const isServer = (address: string) =>
    localAddress.test(address) || servers.includes(address) || ownAddressesOf(swarm).has(address);
  const hideVisitor = (address: string) => (isServer(address) ? address : hiddenValue);

  return shortLogLine(text.replace(ipv4, hideVisitor).replace(ipv6, hideVisitor));
}

/** Shortens a line for a quote. Personal data is hidden, and of a refused login only its phrase remains. */
export function shortLogLine(line: string): string {
  const text = findRefusedLogin(line)?.phrase ?? hidePersonalData(line.trim());
  return text.length > 300 ? `${text.slice(0, 300)}…` : text;
}
