// The facts about a release that change after it is recorded. They are the labels of its config.
import { failedInLabel, markLabel, requestsLabel, resultLabel, verdictLabel, writtenLabel } from './labels';

const amounts = ['partly', 'wholly'] as const;
const verdicts = ['unseen', 'good', 'bad'] as const;
const places = ['tasks', 'site', 'traffic'] as const;

/** The requests of visitors, from a release's first write to its result. */
export interface RequestCount {
  readonly total: number;
  readonly failed: number;
  /** The time from the first failure to the last. */
  readonly seconds: number;
  /** False if the access log has a gap. */
  readonly isComplete: boolean;
}

const encodeRequests = ({ total, failed, seconds, isComplete }: RequestCount): string =>
  `${failed}${isComplete ? '' : '+'}/${total}/${seconds}s`;

const storedRequests = /^(\d+)(\+?)\/(\d+)\/(\d+)s$/;

function decodeRequests(label = ''): RequestCount | undefined {
  const [isKnown, failed, gap, total, seconds] = storedRequests.exec(label) ?? [];
  return isKnown
    ? { total: Number(total), failed: Number(failed), seconds: Number(seconds), isComplete: !gap }
    : undefined;
}

export interface ReleaseFacts {
  readonly written: (typeof amounts)[number];
  /** What a run has seen of it. A release that was good once stays so. */
  readonly verdict: (typeof verdicts)[number];
  /** Where a bad release has failed: in its tasks, at a site of `--url`, or in its connections and access logs. */
  readonly failedIn?: (typeof places)[number] | undefined;
  /** True if another tool has made this state. */
  readonly isFound?: boolean | undefined;
  /** True if another client changed the stack before the run saw a result. */
  readonly isReplaced?: boolean | undefined;
  /** Stands for the specs as the engine has stored them, once a run has read them. */
  readonly mark?: string | undefined;
  readonly requests?: RequestCount | undefined;
}

/** The facts behind each summary. Records of 0.9.0 have only the summary, and took another tool's state as good. */
export const factsOfResults = {
  sending: { written: 'partly', verdict: 'unseen' },
  unfinished: { written: 'partly', verdict: 'unseen' },
  sent: { written: 'wholly', verdict: 'unseen' },
  succeeded: { written: 'wholly', verdict: 'good' },
  failed: { written: 'wholly', verdict: 'bad', failedIn: 'tasks' },
  replaced: { written: 'wholly', verdict: 'unseen', isReplaced: true },
  found: { written: 'wholly', verdict: 'good', isFound: true },
} as const satisfies Record<string, ReleaseFacts>;

/** One word for people and scripts. No decision rests on it. */
export type ReleaseResult = keyof typeof factsOfResults;

export function summarizeFacts(facts: ReleaseFacts, isBeingSent = false): ReleaseResult {
  if (facts.isFound) return 'found';
  if (facts.written === 'partly') return isBeingSent ? 'sending' : 'unfinished';
  if (facts.verdict === 'good') return 'succeeded';
  if (facts.verdict === 'bad') return 'failed';
  return facts.isReplaced ? 'replaced' : 'sent';
}

export const hasFailed = ({ written, verdict }: ReleaseFacts): boolean => written === 'partly' || verdict === 'bad';

export const isGood = ({ verdict }: ReleaseFacts): boolean => verdict === 'good';

type Labels = Readonly<Record<string, string>>;

export const encodeFacts = (facts: ReleaseFacts, isBeingSent = false): Labels => ({
  [resultLabel]: summarizeFacts(facts, isBeingSent),
  [writtenLabel]: facts.written,
  [verdictLabel]: facts.verdict,
  ...(facts.verdict === 'bad' && facts.failedIn && { [failedInLabel]: facts.failedIn }),
  ...(facts.mark && { [markLabel]: facts.mark }),
  ...(facts.requests && { [requestsLabel]: encodeRequests(facts.requests) }),
});

/** Returns undefined if the labels have no known result. */
export function decodeFacts(labels: Labels): ReleaseFacts | undefined {
  const summed: ReleaseFacts | undefined = Object.entries(factsOfResults).find(
    ([result]) => result === labels[resultLabel],
  )?.[1];
  if (!summed) return undefined;

  return {
    ...summed,
    written: amounts.find((known) => known === labels[writtenLabel]) ?? summed.written,
    verdict: verdicts.find((known) => known === labels[verdictLabel]) ?? summed.verdict,
    failedIn: places.find((known) => known === labels[failedInLabel]) ?? summed.failedIn,
    mark: labels[markLabel],
    requests: decodeRequests(labels[requestsLabel]),
  };
}
