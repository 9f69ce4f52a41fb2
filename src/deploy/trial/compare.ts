// Compares the answers of a trial's task with those of a running one. A failure counts only if that one does better.
import { startGrace } from '../../diagnosis/wait-scope';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Listener } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import { maskPath } from '../../trials/connections/logs/pages';
import { clearTime } from '../../trials/connections/logs/shares';
import type { Answer } from './ask';
import type { CalledPort } from './choose';

export interface Page {
  readonly path: string;
  /** True if the user has named it, as `--url` does. */
  readonly isStated?: boolean;
}

/** One of the two tasks. */
export interface Server {
  /** Returns undefined if there is no way to ask. */
  ask(port: number, path: string): Promise<Answer | undefined>;
  listPorts(): Promise<readonly Listener[]>;
}

export interface Fault {
  readonly cause: Message;
  /** The trial fails only if the fault lasts for so many milliseconds, because the task may still be starting. */
  readonly patience: number;
}

export interface Comparison {
  readonly fault?: Fault | undefined;
  /** The number of requests that the new task has answered well. Undefined if it wasn't asked. */
  readonly goodAnswers?: number | undefined;
}

const isGood = (answer: Answer | undefined): boolean => typeof answer === 'number' && answer < 400;
const isRefusal = (answer: Answer): boolean => answer === 400 || answer === 403 || answer === 404;
const isError = (answer: Answer): boolean => typeof answer !== 'number' || answer >= 500;

export async function compareServers(
  fresh: Server,
  old: Server,
  ports: readonly CalledPort[],
  pages: readonly Page[],
): Promise<Comparison> {
  let goodAnswers: number | undefined;

  for (const { port, earlier } of ports) {
    const worse: (Page & { readonly answer: Answer; readonly before: Answer })[] = [];
    let good = 0;

    for (const page of pages) {
      const answer = await fresh.ask(port, page.path);
      if (answer === undefined) return {};
      if (isGood(answer)) {
        good++;
        continue;
      }

      const before = (await old.ask(earlier, page.path)) ?? 'closed';
      if (answer === 'closed' && before !== 'closed')
        return { fault: await explainClosedPort(fresh, old, { port, earlier }) };
      if (isGood(before)) worse.push({ ...page, answer, before });
      // This port serves no HTTP.
      else if (typeof answer !== 'number' && typeof before !== 'number') break;
    }

    // A release may drop a page or a bundled file on purpose, but not all pages, nor the one that the user has named.
    const refusesAll = good === 0 && worse.some(({ path }) => path === '/');
    const failures = worse.filter(
      ({ answer, isStated }) => isError(answer) || (isRefusal(answer) && (isStated || refusesAll)),
    );
    const [first] = failures;
    if (first) {
      const paths = shortList(failures.flatMap(({ answer, path }) => (answer === first.answer ? maskPath(path) : [])));
      const cause =
        typeof first.answer === 'number'
          ? say('The new task answers {0} with {1}, where a running task gives {2}.', paths, first.answer, first.before)
          : say('The new task doesn’t answer {0}, where a running task gives {1}.', paths, first.before);
      const mayBeStarting = failures.every(({ answer }) => answer === 'silent' || answer === 502 || answer === 503);
      return { fault: { cause, patience: mayBeStarting ? startGrace : clearTime } };
    }
    goodAnswers = (goodAnswers ?? 0) + good;
  }
  return { goodAnswers };
}

/** A program may open a port for its metrics long before its main one, so only a port that is new says anything. */
async function explainClosedPort(fresh: Server, old: Server, { port, earlier }: CalledPort): Promise<Fault> {
  const listeners = (await fresh.listPorts()).filter(({ isUdp }) => !isUdp);
  const onPort = listeners.filter((listener) => listener.port === port);
  if (onPort.length > 0 && onPort.every(({ isLoopback }) => isLoopback)) {
    const cause = say(
      'The new task listens on port {0} only at its loopback address, which no other container reaches.',
      port,
    );
    return { cause, patience: clearTime };
  }

  const open = onPort.length > 0 ? [] : listeners.filter(({ isLoopback }) => !isLoopback).map((one) => one.port);
  const usual = open.length > 0 ? (await old.listPorts()).map((one) => one.port) : [];
  const others = open.filter((one) => one === earlier || !usual.includes(one));
  return others.length > 0
    ? {
        cause: say('The new task listens on port {0}, but is called on port {1}.', shortList(others.map(String)), port),
        patience: 2 * clearTime,
      }
    : {
        cause: say('The new task hasn’t opened port {0}. If it is still starting, raise --timeout.', port),
        patience: Number.POSITIVE_INFINITY,
      };
}
