import type { DnsRecord, DnsReply } from '../../../../api';
import type { Micros } from '../../../runtime';
import { millisecond, second } from '../../../runtime';
import { isOfPackage } from '../../gnu';
import type { Process, Program } from '../../process';
import { sleep } from '../../process';
import type { Run } from '../../run-command';
import { failureText } from '../network/connection';
import { dateText } from '../system/date';
import type { Found } from './dns-client';
import {
  isAddress,
  nameServerOf,
  noteOtherServer,
  query,
  queryWithTimeout,
  recordTypes,
  resolveHostAddresses,
  resolverRetryOptions,
  reverseLookupName,
  reverseName,
  searchList,
} from './dns-client';
import { hostLines } from './getent';

interface Question {
  name: string;
  type: string;
  tcp: boolean;
  timeout: Micros;
  tries: number;
}

function flagsOf({ flags }: DnsReply): string {
  return (['qr', 'aa', 'tc', 'rd', 'ra'] as const).filter((flag) => flags[flag]).join(' ');
}

function hasNoRoute(process: Process): boolean {
  return !process.outside && process.echo(nameServerOf(process)) === 'no route';
}

function* ask(process: Process, question: Question): Run<Found | undefined> {
  for (let attempt = 0; attempt < question.tries; attempt++) {
    const transport = question.tcp ? 'tcp' : 'udp';
    const found = yield* queryWithTimeout(process, question.name, question.type, question.timeout, { transport });
    if (found) return found;
  }
  return undefined;
}

/** `drill name [type]`, from ldns, sends a DNS query and prints the whole reply. */
export const drill: Program = function* (process) {
  const question: Question = {
    name: '',
    type: 'A',
    tcp: false,
    timeout: 5 * second,
    tries: 3,
  };
  const words = process.argv.slice(1);
  while (words.length > 0) {
    const word = words.shift()!;
    if (word === '-x') {
      question.type = 'PTR';
      continue;
    }
    if (word === '-t') question.tcp = true;
    if (word.startsWith('@') || word.startsWith('-')) continue;
    if (recordTypes.has(word.toUpperCase()) && (question.name !== '' || words.length > 0))
      question.type = word.toUpperCase();
    else if (question.name === '') question.name = word;
  }
  if (question.type === 'PTR' && isAddress(question.name)) question.name = reverseName(question.name);
  if (question.name === '') {
    process.stdout('  Usage: drill name [@server] [type] [class]\n');
    return 1;
  }
  if (hasNoRoute(process)) {
    process.stderr('Error: error sending query: Error creating socket\n');
    return 1;
  }
  const found = yield* ask(process, question);
  if (!found) {
    process.stderr('Error: error sending query: Could not send or receive, because of network error\n');
    return 1;
  }
  const { reply } = found;
  if (process.argv.includes('-Q')) {
    process.stdout(reply.answers.map(({ data }) => `${data}\n`).join(''));
    return 0;
  }
  const name = question.name.endsWith('.') ? question.name : `${question.name}.`;
  const record = (one: DnsRecord) => `${one.name}\t${one.ttl}\tIN\t${one.type}\t${one.data}\n`;
  process.stdout(
    `;; ->>HEADER<<- opcode: QUERY, rcode: ${reply.rcode}, id: ${reply.id}\n` +
      `;; flags: ${flagsOf(reply)} ; QUERY: 1, ANSWER: ${reply.answers.length}, AUTHORITY: ${reply.authority.length}, ADDITIONAL: 0 \n` +
      `;; QUESTION SECTION:\n;; ${name}\tIN\t${question.type}\n\n;; ANSWER SECTION:\n${reply.answers.map(record).join('')}\n` +
      `;; AUTHORITY SECTION:\n${reply.authority.map(record).join('')}\n;; ADDITIONAL SECTION:\n\n;; Query time: ${Math.floor(found.took / millisecond)} msec\n` +
      `;; SERVER: ${nameServerOf(process)}\n;; WHEN: ${dateText(process.sim.now, '')}\n;; MSG SIZE  rcvd: ${reply.size}\n`,
  );
  return 0;
};

const nslookupTimeout: Micros = 5 * second;

/** Runs BIND's version of `nslookup [-type=TYPE] NAME [SERVER]`. */
function* bindNslookup(process: Process, name: string, type: string | undefined): Run {
  const server = nameServerOf(process);
  const head = `Server:\t\t${server}\nAddress:\t${server}#53\n\n`;
  const reverse = isAddress(name);
  const names = reverse ? [reverseName(name)] : [...new Set(searchList(process, name))];
  for (const one of names) {
    const found = yield* query(process, one, reverse ? 'PTR' : (type ?? 'A'));
    if (!found || found.reply.silent) {
      yield sleep(process.sim, 3 * nslookupTimeout);
      process.stdout(`;; communications error to ${server}#53: timed out\n`.repeat(3));
      process.stdout(';; no servers could be reached\n\n');
      return 1;
    }
    yield sleep(process.sim, found.took);
    if (found.reply.rcode !== 'NOERROR' && one !== names.at(-1)) continue;
    if (found.reply.rcode !== 'NOERROR') {
      process.stdout(`${head}** server can't find ${one}: ${found.reply.rcode}\n\n`);
      return 1;
    }
    const more = reverse || type ? undefined : yield* query(process, one, 'AAAA');
    const answers = [...found.reply.answers, ...(more?.reply.answers ?? [])];
    if (answers.length === 0) process.stdout(`${head}*** Can't find ${name}: No answer\n\n`);
    else if (reverse)
      process.stdout(
        `${answers.map(({ name: owner, data }) => `${owner.replace(/\.$/, '')}\tname = ${data.replace(/\.?$/, '.')}\n`).join('')}\n`,
      );
    else process.stdout(head + answersText({ ...found.reply, answers }));
    return answers.length === 0 ? 1 : 0;
  }
  return 1;
}

/**
 * Runs the `nslookup` of BusyBox before 1.29 and Alpine before 3.11, which uses the C library and prints the name of
 * each address.
 */
function* oldNslookup(process: Process, name: string, server: string | undefined, isAlpine: boolean): Run {
  const refuse = (word: string) =>
    process.stderr(`nslookup: can't resolve '${word}'${isAlpine ? ': Name does not resolve' : ''}\n`);
  const shown = server ?? (isAlpine ? undefined : nameServerOf(process));
  if (shown === undefined) refuse('(null)');
  process.stdout(shown === undefined ? '\n' : `Server:    ${shown}\nAddress 1: ${shown}\n\n`);
  const addresses = yield* resolveHostAddresses(process, name);
  if (addresses.length === 0) {
    refuse(name);
    return 1;
  }
  process.stdout(`Name:      ${name}\n`);
  for (const [index, address] of addresses.entries()) {
    const owner =
      hostLines(process).find(([one]) => one === address)?.[1] ?? (yield* reverseLookupName(process, address));
    process.stdout(`Address ${index + 1}: ${address}${owner ? ` ${owner}` : ''}\n`);
  }
  return 0;
}

/** `nslookup NAME` looks up a name or address, with the output of BusyBox's or BIND's version. */
export const nslookup: Program = function* (process) {
  const words = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  const name = words[0];
  if (name === undefined) {
    process.stderr('Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n');
    return 1;
  }
  if (hasNoRoute(process)) {
    process.stderr(
      `nslookup: can't connect to remote host (${nameServerOf(process)}): ${failureText(process, 'unrouted')}\n`,
    );
    return 1;
  }
  noteOtherServer(process, words[1]);
  const { timeout } = resolverRetryOptions(process);
  const type = /-(?:query)?(?:type|q)=(\w+)/i.exec(process.argv.join(' '))?.[1]?.toUpperCase();
  if (isOfPackage(process, 'bind-tools')) return yield* bindNslookup(process, name, type);
  const isOldAlpine = /^3\.(?:\d|10)\./.test(process.fs.read('/etc/alpine-release') ?? '');
  if (isOldAlpine || /BusyBox v1\.2[0-8]/.test(process.fs.read('/bin/busybox') ?? ''))
    return yield* oldNslookup(process, name, words[1], isOldAlpine);
  const reverse = isAddress(name);
  const names = reverse ? [reverseName(name)] : nslookupNames(process, name);
  const kinds = reverse ? ['PTR'] : type ? [type] : ['A', 'AAAA'];
  let text = '';
  let replies = 0;
  let failed = false;
  const waiting: string[] = [];
  let longest: Micros = 0;
  // BusyBox sends all queries at once, and reports the unanswered ones at the end.
  for (const kind of kinds) {
    for (const one of names) {
      const found = yield* query(process, one, kind);
      if (!found || found.reply.silent || found.took > timeout) {
        waiting.push(one);
        continue;
      }
      const { reply } = found;
      longest = Math.max(longest, found.took);
      replies++;
      if (reply.rcode === 'NOERROR') text += answersText(reply);
      else {
        text += `** server can't find ${one}: ${reply.rcode}\n\n`;
        failed = true;
      }
    }
  }
  const wait = waiting.length > 0 ? timeout : longest;
  if (wait > 0) yield sleep(process.sim, wait);
  if (replies === 0) {
    process.stdout(';; connection timed out; no servers could be reached\n\n');
    return 1;
  }
  const server = nameServerOf(process);
  process.stdout(`Server:\t\t${server}\nAddress:\t${server}:53\n\n`);
  const unanswered = waiting.map((one) => `*** Can't find ${one}: No answer\n`).join('');
  process.stdout(text + (unanswered === '' ? '' : `${unanswered}\n`));
  return failed ? 1 : 0;
};

/**
 * Returns the names that BusyBox's nslookup queries. A name without dots is tried only with the search domains, if
 * there are any.
 */
function nslookupNames(process: Process, name: string): string[] {
  if (name.includes('.')) return [name];
  const searched = searchList(process, name).filter((one) => one !== name);
  return searched.length > 0 ? searched : [name];
}

function answersText({ answers }: DnsReply): string {
  const lines = answers.map(({ name, type, data }) => {
    const plain = name.replace(/\.$/, '');
    return type === 'PTR' ? `${plain}\tname = ${data.replace(/\.$/, '')}\n` : `Name:\t${plain}\nAddress: ${data}\n`;
  });
  return `Non-authoritative answer:\n${lines.join('')}\n`;
}
