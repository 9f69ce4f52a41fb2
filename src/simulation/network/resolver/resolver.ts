import type { DnsHop, DnsRecord, DnsReply } from '../../../api';
import type { QueryOptions } from '../libnetwork';
import { forwarders, forwardQuery } from './forward';
import { answerLocalName } from './names';
import { checkForwardingPolicy } from './policy';
import type { Outcome, Query, QueryHandler, ResolverContext } from './query';
import { embeddedServer } from './resolv-conf';
import { answerReverseQuery } from './reverse';
import { Trace } from './trace';
import { compressedSize, questionSize, recordSize, soaSaving } from './wire-size';

/** The resolver's handlers in order. The first to return an outcome ends the query (DISC-10). */
const handlers: readonly QueryHandler[] = [answerLocalName, answerReverseQuery, checkForwardingPolicy, forwardQuery];

/** Without the embedded resolver, queries go directly to the node's servers. */
const withoutEmbedded: readonly QueryHandler[] = [forwardQuery];

const smallestUdp = 512;
const largestTcp = 65_535;

/** Resolves a query without recording a trace. */
export function lookup(context: ResolverContext, question: string, type: string, options: QueryOptions = {}): Outcome {
  const { transport = 'udp', ednsSize } = options;
  const name = question.slice(0, -1);
  return outcomeOf({ question, name, type, transport, edns: ednsSize !== undefined, context, trace: undefined });
}

function outcomeOf(query: Query): Outcome {
  for (const link of query.context.embedded ? handlers : withoutEmbedded) {
    const outcome = link(query);
    if (outcome) return outcome;
  }
  throw new Error('the last link gives an outcome');
}

/** A DNS reply with its trace, whose hops are built on first read. */
export class Resolution {
  readonly #trace: Trace;

  constructor(
    readonly reply: DnsReply,
    trace: Trace,
  ) {
    this.#trace = trace;
  }

  get trace(): readonly DnsHop[] {
    return this.#trace.hops;
  }
}

/** Resolves a container's query and traces its hops (TALK-8). It changes no cluster state. */
export function resolve(context: ResolverContext, asked: string, type: string, options: QueryOptions = {}): Resolution {
  const question = asked.endsWith('.') ? asked : `${asked}.`;
  const trace = new Trace();
  const query: Query = {
    question,
    name: question.slice(0, -1),
    type,
    transport: options.transport ?? 'udp',
    edns: options.ednsSize !== undefined,
    context,
    trace,
  };
  trace.note(() => initialHops(query, asked));
  const outcome = outcomeOf(query);
  const reply = replyTo(query, outcome, options);
  trace.note(() => ({
    hop: 'answer',
    rcode: outcome.rcode,
    addresses: reply.answers.map((record) => record.data),
  }));
  return new Resolution(reply, trace);
}

/** Builds a trace's first hops: from the container, through resolv.conf, to the resolver (TALK-8). */
function initialHops({ context, transport, type }: Query, name: string): readonly DnsHop[] {
  const { nameservers, search, options } = context.conf;
  const way: DnsHop[] = [
    { hop: 'ask', container: context.container, node: context.node, name, type },
    { hop: 'resolv.conf', nameservers, search, options },
  ];
  if (!context.embedded) return way;
  const to = `${embeddedServer}:${context.socket[transport]}`;
  way.push(
    { hop: 'socket', address: `${embeddedServer}:53`, sandbox: context.sandboxID },
    { hop: 'redirect', from: `${embeddedServer}:53`, to, how: 'iptables' },
    {
      hop: 'resolver',
      node: context.node,
      networks: context.networks.map((network) => network.name),
      places: context.networks.map((network) => network.place),
      forwarders: forwarders(context).map((server) => server.address),
    },
  );
  return way;
}

function replyTo(query: Query, outcome: Outcome, options: QueryOptions): DnsReply {
  const { context, question } = query;
  const silent = outcome.rcode === 'silence';
  const limit = options.transport === 'tcp' ? largestTcp : Math.max(smallestUdp, options.ednsSize ?? 0);
  const fitted = outcome.forwarded
    ? fitForwardedAnswers(query, outcome, limit)
    : fitLocalAnswers(query, outcome.answers, limit);
  return {
    id: options.id ?? context.freshId(),
    silent,
    rcode: outcome.rcode === 'silence' ? 'NOERROR' : outcome.rcode,
    flags: {
      qr: true,
      aa: outcome.authoritative ?? false,
      tc: fitted.truncated,
      rd: options.recursionDesired ?? true,
      ra: !isOwnFailure(outcome),
    },
    question: { name: question, type: query.type },
    answers: silent ? [] : fitted.answers,
    authority: silent ? [] : outcome.authority,
    size: silent ? 0 : fitted.size,
    server: context.embedded ? embeddedServer : (context.conf.nameservers[0] ?? ''),
    ...(outcome.forwarded && query.edns && { edns: { udpSize: upstreamUdpSize } }),
  };
}

/** True if the resolver itself, not an upstream, reports the failure. Such replies lack the resolver's usual flags. */
function isOwnFailure({ forwarded, rcode }: Outcome): boolean {
  return !forwarded && rcode !== 'NOERROR' && rcode !== 'silence';
}

const upstreamUdpSize = 8_192;

interface FittedAnswers {
  readonly answers: readonly DnsRecord[];
  readonly size: number;
  readonly truncated: boolean;
}

/**
 * Truncates a DNS answer to the whole records that fit the size limit. Newer engines compress it first if needed. Over
 * TCP, where a retry wouldn't help, older engines drop the rest without setting the TC flag (DISC-18).
 */
function fitLocalAnswers(
  { question, transport, context }: Query,
  answers: readonly DnsRecord[],
  limit: number,
): FittedAnswers {
  const { compressesAnswers } = context.profile;
  const sizes = answers.map((record) => recordSize(record));
  const whole = questionSize(question) + sizes.reduce((sum, size) => sum + size, 0);
  if (whole <= limit) return { answers, size: whole, truncated: false };
  let size = questionSize(question);
  for (const [index, record] of answers.entries()) {
    const own = compressesAnswers ? compressedSize(question, [record], false) - questionSize(question) : sizes[index]!;
    if (size + own > limit)
      return { answers: answers.slice(0, index), size, truncated: compressesAnswers || transport === 'udp' };
    size += own;
  }
  return { answers, size, truncated: false };
}

/** Returns a forwarded answer whole, or empty and truncated if it doesn't fit (DISC-28). */
function fitForwardedAnswers(query: Query, outcome: Outcome, limit: number): FittedAnswers {
  const records = [...outcome.answers, ...outcome.authority];
  // The embedded resolver re-encodes a forwarded answer. Older engines compress it less, so it grows.
  const { embedded, profile } = query.context;
  const isLoose = embedded && !profile.compressesAnswers;
  const saved = isLoose ? 0 : records.reduce((sum, record) => sum + soaSaving(record), 0);
  const whole = compressedSize(query.question, records, query.edns) - saved;
  if (whole <= limit) return { answers: outcome.answers, size: whole, truncated: false };
  return { answers: [], size: compressedSize(query.question, [], query.edns), truncated: true };
}
