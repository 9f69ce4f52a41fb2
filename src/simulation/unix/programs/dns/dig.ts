import type { DnsReply } from '../../../../api';
import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';
import type { Process, Program, Wait } from '../../process';
import type { Asked, Received } from './dig-text';
import {
  allDigSections,
  defaultDigQuery,
  digAnswerText,
  digBanner,
  digNotImplementedText,
  digRetryNotice,
  digSections,
  digVersion,
} from './dig-text';
import {
  nameServerOf,
  noteOtherServer,
  queryWithTimeout,
  recordTypes,
  resolverRetryOptions,
  reverseName,
  searchList,
} from './dns-client';

const classes = new Set(['IN', 'CH', 'HS', 'ANY']);
const opcodes = ['QUERY', 'IQUERY', 'STATUS', 'RESERVED3', 'NOTIFY', 'UPDATE'];
/**
 * The query and output settings of dig. Each question has its own copy, starting from the options before the first
 * name.
 */
interface Settings extends Asked {
  readonly short: boolean;
  readonly tcp: boolean;
  readonly ignoreTruncation: boolean;
  readonly timeout: Micros;
  readonly tries: number;
  readonly search: boolean;
}

interface Question extends Settings {
  readonly name: string;
}

interface CommandLine {
  readonly questions: readonly Question[];
  readonly showsCommand: boolean;
}

/** Returns dig's default settings. The timeout and number of tries come from /etc/resolv.conf. */
function settingsOf(process: Process): Settings {
  const { timeout, attempts: tries } = resolverRetryOptions(process, 3);
  return { ...defaultDigQuery, short: false, tcp: false, ignoreTruncation: false, timeout, tries, search: false };
}

/** Applies one of dig's `+option` arguments. Unknown options are ignored. */
function withOption(settings: Settings, text: string): Settings {
  const [word = '', value = ''] = text.split('=');
  const on = !word.startsWith('no');
  const option = on ? word : word.slice(2);
  const number = Math.max(1, Number(value) || 1);
  switch (option) {
    case 'short':
      return { ...settings, short: on };
    case 'tcp':
    case 'vc':
      return { ...settings, tcp: on };
    case 'ignore':
      return { ...settings, ignoreTruncation: on };
    case 'time':
    case 'timeout':
      return { ...settings, timeout: number * second };
    case 'tries':
      return { ...settings, tries: number };
    case 'retry':
      return { ...settings, tries: (Number(value) || 0) + 1 };
    case 'edns':
      return { ...settings, edns: on ? (settings.edns ?? defaultDigQuery.edns) : undefined };
    case 'bufsize':
      return { ...settings, edns: Number(value) || defaultDigQuery.edns };
    case 'rec':
    case 'recurse':
    case 'rdflag':
      return { ...settings, recurse: on };
    case 'ad':
    case 'adflag':
      return { ...settings, authenticData: on };
    case 'cd':
    case 'cdflag':
      return { ...settings, checkingDisabled: on };
    case 'search':
    case 'defname':
      return { ...settings, search: on };
    case 'opcode':
      return withOpcode(settings, value);
    case 'all':
      return { ...settings, show: allDigSections(on) };
    default:
      return (digSections as readonly string[]).includes(option)
        ? { ...settings, show: { ...settings.show, [option]: on } }
        : settings;
  }
}

/** Applies `+opcode`. NOTIFY also turns recursion off. */
function withOpcode(settings: Settings, value: string): Settings {
  const opcode = /^\d+$/.test(value) ? opcodes[Number(value)] : value.toUpperCase();
  if (opcode === undefined || !opcodes.includes(opcode)) return settings;
  return { ...settings, opcode, ...(opcode === 'NOTIFY' ? { recurse: false } : {}) };
}

/**
 * Parses `dig [@server] [name] [type] [class] [-t type] [-c class] [-x address] [+options] ...`. A type or class after
 * a name applies to that name. After -t or -c, such arguments are further names instead.
 */
function parse(words: readonly string[], usual: Settings): CommandLine {
  const questions: Question[] = [];
  let before = usual;
  let open = true;
  const change = (one: (settings: Settings) => Settings): void => {
    const last = questions.pop();
    if (last) questions.push({ ...one(last), name: last.name });
    else before = one(before);
  };
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!;
    const upper = word.toUpperCase();
    if (word.startsWith('@') || /^-[46hmruv]$/.test(word)) continue;
    if (word.startsWith('+')) change((settings) => withOption(settings, word.slice(1)));
    else if (word.startsWith('-')) {
      const option = word[1];
      const value = word.length > 2 ? word.slice(2) : (words[++index] ?? '');
      if (option === 'x') questions.push({ ...before, name: reverseName(value), type: 'PTR' });
      else if (option === 'q') questions.push({ ...before, name: value });
      else if (option === 't') {
        open = false;
        change((settings) => withType(settings, value.toUpperCase()));
      } else if (option === 'c') {
        open = false;
        if (classes.has(value.toUpperCase())) change((settings) => ({ ...settings, dnsClass: value.toUpperCase() }));
      }
    } else if (open && recordTypes.has(upper)) change((settings) => withType(settings, upper));
    else if (open && classes.has(upper)) change((settings) => ({ ...settings, dnsClass: upper }));
    else questions.push({ ...before, name: word });
  }
  if (questions.length === 0) questions.push({ ...before, name: '.', type: before.type === 'A' ? 'NS' : before.type });
  return { questions, showsCommand: questions[0]!.show.cmd && !questions[0]!.short };
}

/** Sets the record type. dig queries ANY over TCP, because the answer may not fit in a datagram. */
function withType(settings: Settings, type: string): Settings {
  return { ...settings, type, ...(type === 'ANY' ? { tcp: true } : {}) };
}

function* askName(
  process: Process,
  question: Question,
  name: string,
  tcp: boolean,
): Generator<Wait, Received | undefined> {
  for (let attempt = 0; attempt < question.tries; attempt++) {
    const found = yield* queryWithTimeout(process, name, question.type, question.timeout, {
      ...(question.edns === undefined ? {} : { ednsSize: question.edns }),
      transport: tcp ? 'tcp' : 'udp',
      recursionDesired: question.recurse,
    });
    if (found) return { ...found, name, tcp };
    process.stdout(`;; communications error to ${nameServerOf(process)}#53: timed out\n`);
  }
  return undefined;
}

/**
 * Sends one of dig's queries. With +search, tries each name of the search list until one exists. Retries a truncated
 * answer over TCP.
 */
function* ask(process: Process, question: Question): Generator<Wait, Received | undefined> {
  const names = question.search ? searchList(process, question.name) : [question.name];
  let found: Received | undefined;
  for (const name of names) {
    found = yield* askName(process, question, name, question.tcp);
    if (found?.reply.flags.tc && !question.ignoreTruncation && !found.tcp) {
      process.stdout(digRetryNotice);
      found = yield* askName(process, question, name, true);
    }
    if (found?.reply.rcode !== 'NXDOMAIN') return found;
  }
  return found;
}

/**
 * Returns true if a reply's records have a different class than the question. The resolver ignores the class, and dig
 * then warns of a malformed packet.
 */
function isMalformed(question: Question, { answers, authority }: DnsReply): boolean {
  return question.dnsClass !== 'IN' && question.dnsClass !== 'ANY' && answers.length + authority.length > 0;
}

/** Simulates `dig` from BIND 9.18. Exits with 9 if no server replies, and with 10 for an invalid name. */
export const dig: Program = function* (process) {
  if (process.argv[1] === '-v') {
    process.stderr(`DiG ${digVersion}\n`);
    return 0;
  }
  const { questions, showsCommand } = parse(process.argv.slice(1), settingsOf(process));
  noteOtherServer(process, process.argv.find((word) => word.startsWith('@'))?.slice(1));
  let head = showsCommand ? digBanner(process.argv.slice(1).join(' ')) : '';
  let status = 0;
  for (const question of questions) {
    if (question.name.split('.').some((label) => label.length > 63)) {
      process.stderr(`dig: '${question.name}' is not a legal name (label too long)\n`);
      return 10;
    }
    if (!process.outside && process.echo(nameServerOf(process)) === 'no route') {
      const server = nameServerOf(process);
      const why = `;; UDP setup with ${server}#53(${server}) for ${question.name} failed: network unreachable.\n`;
      process.stdout(`${why.repeat(question.tries)};; no servers could be reached\n`);
      status = 9;
      continue;
    }
    const began = process.sim.now;
    const found = yield* ask(process, question);
    const when = { server: nameServerOf(process), now: process.sim.now, took: process.sim.now - began };
    if (!found) {
      process.stdout(`${head};; no servers could be reached\n${head === '' ? '' : '\n'}`);
      status = 9;
    } else if (question.short) process.stdout(found.reply.answers.map(({ data }) => `${data}\n`).join(''));
    else if (question.opcode !== 'QUERY' && question.opcode !== 'NOTIFY')
      process.stdout(head + digNotImplementedText(question, found, when));
    else {
      const warning = isMalformed(question, found.reply)
        ? ';; Warning: Message parser reports malformed message packet.\n'
        : '';
      process.stdout(warning + head + digAnswerText(question, found, when));
    }
    head = '';
  }
  return status;
};
