import type { DnsReply, LabDnsLookup, Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Micros } from '../../simulation/runtime';
import { parseTimestamp, second } from '../../simulation/runtime';
import { t } from '../model/l10n';
import { noRunningTaskCause } from './model/causes';
import type { CachedReply, ClientCaches } from './model/client-cache';
import { cacheKey } from './model/client-cache';
import { questionName, showAsDig } from './model/dig';
import type { Directory } from './model/directory';
import { answerText, countDnsReplies, dnsOutcome } from './model/distribution';
import type { QueryContext, Reply } from './model/explanation';
import { explainDnsReply, findAddressOwners } from './model/explanation';
import { shortName } from './model/names';
import { withPort } from './model/port';
import { describeSource } from './model/program-answer';
import { formatQueryInput, isAddress } from './model/query-input';
import { traceText } from './model/trace-text';
import type { Answer, Asker, Question } from './protocol';

type Lab = EngineClient['lab'];

/**
 * The source of the DNS panel's answers: a simulation, or a simulated copy of a real swarm. The copy has no `http`
 * method.
 */
export type Resolver = Pick<Lab, 'containers' | 'resolve' | 'lookUp'> &
  Partial<Pick<Lab, 'http'>> & {
    clock(): Promise<{ readonly now: string; readonly paused: boolean; readonly speed: number }>;
    /** The name of the real swarm, if the answers come from its copy. */
    readonly real?: string;
  };

export interface AskOptions {
  readonly resolver: Resolver;
  readonly directory: Directory;
  readonly progress?: (done: number, of: number) => void;
  readonly signal?: AbortSignal;
}

export const lookupToReply = ({
  rcode,
  answers,
  server,
}: Pick<LabDnsLookup, 'rcode' | 'answers' | 'server'>): Reply => ({
  silent: rcode === 'silence',
  rcode: rcode === 'silence' ? 'SERVFAIL' : rcode,
  answers,
  server,
});

/** Builds the request for what a program in a container gets. */
export const requestOf = (from: string, { name, type }: Pick<Question, 'name' | 'type'>) => ({
  from,
  name: questionName(name, type),
  type,
  asProgram: true,
});

export function queryContextOf(asker: Asker, { resolver, directory }: AskOptions): QueryContext {
  // Skip extra lookups on a real swarm's copy: it knows only the objects that the managers list, so they would add
  // nothing.
  const lookUp = async (name: string, type: string) =>
    resolver.real ? [] : (await resolver.lookUp({ from: asker.id, name, type })).answers.map(({ data }) => data);
  return { asker, directory, lookUp, isExpected: resolver.real !== undefined };
}

/** Formats a DNS reply, with the owner beside each address. */
export async function textWithOwners(reply: Reply, view: QueryContext): Promise<string> {
  const targets = await findAddressOwners(reply.answers.map(({ data }) => data).filter(isAddress), view);
  return targets.map(({ address, owner }) => `${address} (${owner})`).join(', ') || answerText(reply);
}

/** Lets timers and clicks run between batches of DNS queries. */
export const yieldToEventLoop = () => new Promise((resolve) => setTimeout(resolve, 0));

export type AnswerWithReplies = Answer & { readonly replies: readonly DnsReply[] };

/** Sends a DNS query `question.times` times. If aborted, returns the replies so far. */
export async function askDns(
  question: Question,
  asker: Asker,
  caches: ClientCaches,
  options: AskOptions,
): Promise<AnswerWithReplies> {
  const { resolver } = options;
  const view = queryContextOf(asker, options);
  const request = requestOf(question.from, question);
  const key = cacheKey(question.cache, request);
  const before = parseTimestamp((await resolver.clock()).now);
  const kept = caches.get(key, before);
  if (kept) return fromCache(resolver, question, kept, before, view);
  const first = await resolver.resolve(request);
  const { now } = await resolver.clock();
  const replies = [first.reply];
  caches.put(key, question.cache, first.reply, parseTimestamp(now));
  const held = caches.get(key, parseTimestamp(now));
  while (replies.length < question.times && !options.signal?.aborted) {
    replies.push(held ? held.reply : (await resolver.resolve(request)).reply);
    if (replies.length % 20 === 0) {
      options.progress?.(replies.length, question.times);
      await yieldToEventLoop();
    }
  }
  let finding = await explainDnsReply(question, first, view);
  const { name: host, port, path } = question;
  if (port !== undefined && (finding.targets.length > 0 || isAddress(host))) {
    const url = formatQueryInput({ host, port, path: path ?? '/' });
    finding = withPort(
      finding,
      question,
      await resolver.http?.({ from: asker.id, url, isProbe: path === undefined }),
      view,
    );
  }
  // A real swarm's copy can't know what external DNS servers answer, so its NXDOMAIN is uncertain.
  const isOpen = view.isExpected && first.reply.rcode === 'NXDOMAIN';
  return {
    question,
    asker: asker.name,
    answeredAt: Date.now(),
    finding,
    expectedOn: resolver.real,
    text: isOpen ? '' : showAsDig(question, first.digReply ?? first.reply, parseTimestamp(now)),
    trace: traceText(first.trace, t),
    outcome: isOpen ? t('unknown') : dnsOutcome(first.reply),
    distribution: question.times > 1 ? countDnsReplies(replies) : undefined,
    ...(held && { note: cachingNote(held) }),
    replies,
  };
}

/** Builds the answer that says that no running task shares a network with a service, so none can look it up. */
export function answerWithoutAsker(question: Question, service: Service, directory: Directory): Answer {
  const sentence = t(
    'No running task shares a network with {0}, so no task can look up this service’s name.',
    service.Spec.Name,
  );
  const cause = noRunningTaskCause(service, directory);
  const finding = { name: question.name, from: '', sentence, isGood: false, targets: [], causes: cause ? [cause] : [] };
  return { question, asker: '', answeredAt: Date.now(), finding, text: '', trace: [], outcome: '' };
}

function cachingNote({ at, until }: CachedReply): string {
  if (!Number.isFinite(until)) return t('The client caches this answer forever.');
  return t('The client caches this answer for {0} s.', Math.ceil((until - at) / second));
}

function cacheAgeText({ at, until }: CachedReply, now: Micros): string {
  const age = Math.floor((now - at) / second);
  if (!Number.isFinite(until)) return t('cached {0} s ago, never expires', age);
  return t('cached {0} s ago, still valid for {1} s', age, Math.ceil((until - now) / second));
}

/** Builds the answer from the client's cache, which may be stale, without a new query. */
async function fromCache(
  resolver: Resolver,
  question: Question,
  kept: CachedReply,
  now: Micros,
  view: QueryContext,
): Promise<AnswerWithReplies> {
  const asker = view.asker.name;
  const truth = lookupToReply(await resolver.lookUp(requestOf(question.from, question)));
  const present = await textWithOwners(truth, view);
  const stale = answerText(truth) !== answerText(kept.reply);
  const finding = await explainDnsReply(question, kept, view);
  const detail = cacheAgeText(kept, now);
  const place = t('Container {0}', shortName(asker));
  const replies = Array.from({ length: question.times }, () => kept.reply);
  return {
    question,
    asker,
    answeredAt: Date.now(),
    finding: { ...finding, isGood: finding.isGood && !stale, ...(stale && { causes: [] }) },
    text: describeSource(question.name, kept.reply, view.directory) ? '' : showAsDig(question, kept.reply, kept.at),
    trace: [
      { title: t('The answer comes from the client’s own DNS cache'), detail, outcome: stale ? 'miss' : 'hit', place },
      {
        title: t('Answer'),
        detail: [dnsOutcome(kept.reply), ...kept.reply.answers.map(({ data }) => data)].join(', ').replace(', ', ' '),
        outcome: stale ? 'miss' : 'hit',
        place,
      },
    ],
    outcome: dnsOutcome(kept.reply),
    distribution: question.times > 1 ? countDnsReplies(replies) : undefined,
    note: stale
      ? t(
          'This answer comes from the client’s cache ({0}). It is out of date: the DNS now answers {1}.',
          detail,
          present,
        )
      : t('This answer comes from the client’s cache ({0}). The DNS gives the same answer.', detail),
    stale,
    replies,
  };
}
