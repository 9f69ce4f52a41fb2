/** Reproduces the output of BIND's dig, for containers and for the DNS panel. */
import type { DnsRecord, DnsReply } from '../../../../api';
import type { Micros } from '../../../runtime';
import { dateText } from '../system/date';

export const digVersion = '9.18.49-1~deb12u3-Debian';
export const digRetryNotice = ';; Truncated, retrying in TCP mode.\n';
const withoutRecursion = ';; WARNING: recursion requested but not available\n';
/** The size in bytes of a DNS reply that has only a header. */
const headerSize = 12;

type Part = 'cmd' | 'comments' | 'question' | 'answer' | 'authority' | 'additional' | 'stats';
export const digSections: readonly Part[] = [
  'cmd',
  'comments',
  'question',
  'answer',
  'authority',
  'additional',
  'stats',
];

/** Returns settings that show all sections of dig's output, or none. */
export function allDigSections(shown: boolean): Record<Part, boolean> {
  return Object.fromEntries(digSections.map((part) => [part, shown])) as Record<Part, boolean>;
}

/** The settings of a query that affect dig's output. */
export interface Asked {
  readonly type: string;
  readonly dnsClass: string;
  readonly opcode: string;
  /** The EDNS payload size, or undefined without EDNS. */
  readonly edns: number | undefined;
  readonly recurse: boolean;
  readonly authenticData: boolean;
  readonly checkingDisabled: boolean;
  readonly show: Readonly<Record<Part, boolean>>;
}

/** The settings of a query when dig is run without options. */
export const defaultDigQuery: Asked = {
  type: 'A',
  dnsClass: 'IN',
  opcode: 'QUERY',
  edns: 1_232,
  recurse: true,
  authenticData: true,
  checkingDisabled: false,
  show: allDigSections(true),
};

/** The reply for the last name that dig queried. */
export interface Received {
  readonly reply: DnsReply;
  /** True if the reply came from an upstream DNS server. */
  readonly forwarded: boolean;
  readonly name: string;
  readonly tcp: boolean;
}

/** The server that answered a query, the time of the answer, and how long it took. */
interface Occasion {
  readonly server: string;
  readonly now: Micros;
  readonly took: Micros;
}

/** Returns the banner that dig prints above its first answer, which repeats the arguments. */
export function digBanner(args: string): string {
  return `\n; <<>> DiG ${digVersion} <<>> ${args}\n;; global options: +cmd\n`;
}

/** Returns the output of `dig` with these arguments for a reply that arrived without delay at time `now`. */
export function digText(reply: DnsReply, now: Micros, args: string, isRetried = false): string {
  const { server, question } = reply;
  if (reply.silent) {
    const error = `;; communications error to ${server}#53: timed out\n`;
    return `${error.repeat(3)}${digBanner(args)};; no servers could be reached\n`;
  }
  const received = { reply, forwarded: reply.edns !== undefined, name: question.name, tcp: isRetried };
  const answer = digAnswerText({ ...defaultDigQuery, type: question.type }, received, { server, now, took: 0 });
  return (isRetried ? digRetryNotice : '') + digBanner(args) + answer;
}

/** Pads text to a column with tabs, then spaces. Adds one column if the text already reaches it. */
function upTo(text: string, column: number): string {
  let width = 0;
  for (const char of text) width = char === '\t' ? (Math.floor(width / 8) + 1) * 8 : width + 1;
  const end = Math.max(column, width + 1);
  const tabs = Math.floor(end / 8) - Math.floor(width / 8);
  return text + '\t'.repeat(tabs) + ' '.repeat(tabs > 0 ? end % 8 : end - width);
}

function recordLine({ name, ttl, type, data }: DnsRecord): string {
  return `${upTo(upTo(`${upTo(`${upTo(name, 24)}${ttl}`, 32)}IN`, 40) + type, 48)}${data}\n`;
}

function section(title: string, records: readonly DnsRecord[], question: Asked): string {
  if (records.length === 0) return '';
  const lines = records.map(recordLine).join('');
  return question.show.comments ? `;; ${title} SECTION:\n${lines}\n` : lines;
}

function withDot(name: string): string {
  return name.endsWith('.') ? name : `${name}.`;
}

/** Formats the NOTIMP reply to an unknown opcode: only a header, with the query's flags and no question. */
export function digNotImplementedText(question: Asked, { reply, tcp }: Received, when: Occasion): string {
  const flags = ['qr', question.recurse && 'rd', question.authenticData && 'ad', question.checkingDisabled && 'cd'];
  const notes = question.recurse ? `${withoutRecursion}\n` : '\n';
  const edns =
    question.edns === undefined ? '' : ";; WARNING: EDNS query returned status NOTIMP - retry with '+noedns'\n\n";
  const comments =
    `;; Got answer:\n;; ->>HEADER<<- opcode: ${question.opcode}, status: NOTIMP, id: ${reply.id}\n` +
    `;; flags: ${flags.filter(Boolean).join(' ')}; QUERY: 0, ANSWER: 0, AUTHORITY: 0, ADDITIONAL: 0\n${notes}${edns}`;
  return (question.show.comments ? comments : '') + stats(question, when, headerSize, tcp);
}

function stats(question: Asked, { server, now, took }: Occasion, size: number, tcp: boolean): string {
  if (!question.show.stats) return '';
  return (
    `;; Query time: ${Math.floor(took / 1_000)} msec\n;; SERVER: ${server}#53(${server}) (${tcp ? 'TCP' : 'UDP'})\n` +
    `;; WHEN: ${dateText(now)}\n;; MSG SIZE  rcvd: ${size}\n\n`
  );
}

/** Formats a complete DNS answer as dig prints it, section by section. */
export function digAnswerText(question: Asked, found: Received, when: Occasion): string {
  const { reply, forwarded, tcp } = found;
  const { show } = question;
  const opt = forwarded && question.edns !== undefined;
  const { qr, aa, tc, rd, ra } = reply.flags;
  const flags = Object.entries({ qr, aa, tc, rd, ra, cd: question.checkingDisabled });
  let text = '';
  if (show.comments) {
    text +=
      `;; Got answer:\n;; ->>HEADER<<- opcode: ${question.opcode}, status: ${reply.rcode}, id: ${reply.id}\n` +
      `;; flags: ${flags.flatMap(([name, set]) => (set ? [name] : [])).join(' ')}; QUERY: 1, ` +
      `ANSWER: ${reply.answers.length}, AUTHORITY: ${reply.authority.length}, ADDITIONAL: ${opt ? 1 : 0}\n` +
      `${rd && !ra ? withoutRecursion : ''}\n`;
    if (opt) text += ';; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: 8192\n';
  }
  if (show.question) {
    const line = `;${upTo(`${upTo(withDot(found.name), 32)}${question.dnsClass}`, 40)}${question.type}\n`;
    text += show.comments ? `;; QUESTION SECTION:\n${line}\n` : line;
  }
  if (show.answer) text += section('ANSWER', reply.answers, question);
  if (show.authority) text += section('AUTHORITY', reply.authority, question);
  return text + stats(question, when, reply.size, tcp);
}
