// Takes out of a running task's log line what a report must not show.

import { isRecord } from '../../../formats/collections';
import type { CredentialContext } from '../../../formats/credentials';
import { hiddenValue, shownOutput } from '../../../formats/credentials';
import { shortLogLine } from '../../../observation/failures';
import { parseJsonLine } from './access-log';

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

/** Hides credentials, queries, and each address that may be a visitor's because it isn't one of `ownAddresses`. */
export function quoteLogLine(line: string, known: CredentialContext, ownAddresses: ReadonlySet<string>): string {
  const hideVisitor = (address: string) =>
    ownAddresses.has(address) || localAddress.test(address) ? address : hiddenValue;

  const text = shownOutput(extractMessages(line), known);
  return shortLogLine(text.replace(query, '').replace(ipv4, hideVisitor).replace(ipv6, hideVisitor));
}
