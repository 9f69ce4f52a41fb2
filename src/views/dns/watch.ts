import type { DnsReply } from '../../api';
import { EngineApiError } from '../../client/transport';
import { parseTimestamp, second } from '../../simulation/runtime';
import { formatDateTime } from '../model/age';
import { t } from '../model/l10n';
import { ClientCaches, cacheKey } from './model/client-cache';
import { answerText } from './model/distribution';
import type { QueryContext } from './model/explanation';
import { explainDnsReply } from './model/explanation';
import { finalTargets, targetsMissingFrom } from './model/targets';
import type { Explanation, Question, Target, WatchLine } from './protocol';
import type { Resolver } from './queries';
import { lookupToReply, requestOf, textWithOwners } from './queries';

/** Polling delays in wall milliseconds: short after a change, then longer while gossip is pending. */
const delays = { debounce: 60, fastest: 200, slowest: 5_000, atMost: 2 ** 30 } as const;
/** The virtual time after which a DNS watch stops waiting for gossip, and assumes that a fault blocks it. */
const gossipTimeout = 60 * second;
const maxLines = 200;

export interface WatchOptions {
  /** Returns the container to query from: the original or its successor, if there is one. */
  readonly findAsker: () => Promise<{ readonly resolver: Resolver; readonly view: QueryContext } | undefined>;
  /** The minimum wall time between two polls, in milliseconds. */
  readonly rest: number;
  /** Called after each poll. The next poll waits for it. */
  readonly changed: () => void | Promise<void>;
}

/** Summarizes a DNS answer in a few words. Added and removed addresses are listed separately. */
function briefText(finding: Explanation): string {
  const { length } = finalTargets(finding);
  const vips = finding.targets.filter(({ behind }) => behind).map(({ address, owner }) => `${address} (${owner})`);
  if (vips.length > 0) return `${vips.join(', ')} → ${length === 1 ? t('1 task') : t('{0} tasks', length)}`;
  return length === 1 ? t('1 address') : t('{0} addresses', length);
}

/**
 * Polls a container's DNS answer after each change of the cluster, and again when gossip is due. It is idle otherwise,
 * and its lookups change no state.
 */
export class NameWatch {
  readonly question: Question;
  readonly #options: WatchOptions;
  readonly #caches = new ClientCaches();
  #finding: Explanation | undefined;
  #ends: readonly Target[] = [];
  #lines: WatchLine[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #wait: number = delays.fastest;
  #since = 0;
  #isPolling = false;
  #again = false;
  #isStopped = false;

  constructor(question: Question, options: WatchOptions) {
    this.question = question;
    this.#options = options;
    this.touch();
  }

  /** Returns the log lines, newest first. */
  get lines(): readonly WatchLine[] {
    return this.#lines;
  }

  get finding(): Explanation | undefined {
    return this.#finding;
  }

  /** Schedules a poll after a change of the cluster. */
  touch(): void {
    this.#wait = delays.fastest;
    this.#since = 0;
    this.#schedule(delays.debounce);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #schedule(delay: number): void {
    if (this.#isStopped) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(
      () => {
        this.#timer = undefined;
        void this.#poll();
      },
      Math.min(delay, delays.atMost),
    );
  }

  /** Runs one poll at a time. A change during a poll triggers another poll. */
  async #poll(): Promise<void> {
    if (this.#isPolling) {
      this.#again = true;
      return;
    }
    this.#isPolling = true;
    try {
      const delay = await this.#pollOnce();
      if (delay !== undefined && !this.#timer) this.#schedule(delay);
    } catch (error) {
      // The querying container ended during the poll. The next poll uses its replacement.
      if (error instanceof EngineApiError && error.status === 404 && this.#finding) {
        this.#finding = undefined;
        this.#schedule(delays.fastest);
      } else this.#addLine('', error instanceof Error ? error.message : String(error), true);
    } finally {
      if (!this.#isStopped) await this.#options.changed();
      await new Promise((resolve) => setTimeout(resolve, this.#options.rest));
      this.#isPolling = false;
      if (this.#again) {
        this.#again = false;
        this.touch();
      }
    }
  }

  /** Polls and logs the answer. Returns the delay until the next poll, if one is needed. */
  async #pollOnce(): Promise<number | undefined> {
    const { cache } = this.question;
    const look = await this.#options.findAsker();
    if (!look) {
      this.#addLine(
        '',
        t('The DNS query can’t be repeated right now, because the container that sent it no longer exists.'),
        true,
      );
      return undefined;
    }
    const { resolver, view } = look;
    const request = requestOf(view.asker.id, this.question);
    const found = await resolver.lookUp(request, true);
    const clock = await resolver.clock();
    const now = parseTimestamp(found.now);
    this.#since ||= now;
    const reply = lookupToReply(found) as DnsReply;
    const truth = answerText(reply);
    // A client with a DNS cache keeps using its cached answer, even if that is now wrong.
    const key = cacheKey(cache, { ...request, from: this.question.from });
    let kept = this.#caches.get(key, now);
    if (!kept) {
      this.#caches.put(key, cache, reply, now);
      kept = this.#caches.get(key, now);
    }
    const finding = await explainDnsReply(this.question, { reply, troubles: found.troubles }, view);
    const text =
      reply.answers.length > 0 && finding.targets.length > 0
        ? briefText(finding)
        : view.isExpected
          ? finding.sentence
          : truth;
    if (kept && answerText(kept.reply) !== truth)
      this.#addLine(
        found.now,
        `${text} · ${t('the client still uses the cached answer {0}', await textWithOwners(kept.reply, view))}`,
        true,
        finding,
      );
    else this.#addLine(found.now, text, !finding.isGood, finding);
    if (clock.paused) return undefined;
    const waits = [this.#untilSteady(found.steadyUntil, now, clock.speed)];
    if (kept && Number.isFinite(kept.until))
      waits.push(clock.speed === 0 ? delays.slowest : (kept.until - now) / 1_000 / clock.speed + 20);
    const known = waits.filter((wait) => wait !== undefined);
    return known.length > 0 ? Math.max(delays.debounce, Math.min(...known)) : undefined;
  }

  #untilSteady(steadyUntil: string | undefined, now: number, speed: number): number | undefined {
    if (steadyUntil === undefined) return undefined;
    const until = parseTimestamp(steadyUntil);
    if (until > now && speed > 0) return (until - now) / 1_000 / speed + 20;
    if (now - this.#since > gossipTimeout) return undefined;
    const wait = this.#wait;
    this.#wait = Math.min(delays.slowest, wait * 1.6);
    return wait;
  }

  #addLine(at: string, text: string, bad: boolean, finding?: Explanation): void {
    if (this.#isStopped) return;
    const ends = finding ? finalTargets(finding) : this.#ends;
    const [added, removed] = [targetsMissingFrom(this.#ends, ends), targetsMissingFrom(ends, this.#ends)];
    if (text !== this.#lines[0]?.text || bad !== this.#lines[0].bad || added.length + removed.length > 0)
      this.#lines = [{ at: at && formatDateTime(at).slice(11), text, bad, added, removed }, ...this.#lines].slice(
        0,
        maxLines,
      );
    // Keep the known entries, so that a removed task is logged under the name that it had when it was added.
    this.#ends = [...targetsMissingFrom(removed, this.#ends), ...added];
    this.#finding = finding;
  }
}
