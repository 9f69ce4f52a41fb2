// Explains a failing route by the errors that rose with its failures, and by a change just before them.
import type { Task } from '../../../api';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import type { LoggedLine, ReadLogs } from '../../../observation/logs';
import { attachmentsOf, stackOf } from '../../../observation/observation';
import type { FailingSite } from '../../../observation/swarm-problem';
import { causesOfError, pointToCauses } from '../../../rules/codes';
import { findErrorLine } from '../../../rules/tasks/failures';
import { repeatedError } from '../../../rules/tasks/repeated-error';
import { changedJustBefore } from '../../../rules/updates/rollback-advice';
import type { TriedConnection } from '../connection';
import { connectionKey } from '../connection';
import { parseAccessLine } from './access-log';
import type { RouteAnswers, RouteVerdict } from './answers';
import { namePages } from './answers';
import { readLinesBefore } from './before';
import { meantBy } from './client-errors';
import type { LoggedSwarm } from './logged-swarm';
import { readComplaint } from './repeats';
import { isWhollyDown } from './shares';
import { complaintIn, patternOf } from './signs';

export interface Outage {
  /** The site, or those of its pages that fail. */
  readonly sites: readonly FailingSite[];
  /** The errors that rose with the failures, those of the deepest service first. */
  readonly evidence: readonly Message[];
  /** The deepest service with such an error. */
  readonly culprit?: string | undefined;
  /** The keys of the connections that those errors are about. */
  readonly connections: readonly string[];
  /** The services behind the route that changed just before it began to fail. */
  readonly changed: readonly string[];
}

export interface RisenErrors {
  readonly service: string;
  readonly task: Task;
  /** The line that explains most. */
  readonly text: string;
  readonly patterns: ReadonlySet<string>;
}

/** In milliseconds: an error may come so long before the first failure, and so close to the one that it belongs to. */
const times = { lead: 15_000, moment: 1_000 };
/** An old error has risen if it has become so many times as frequent. */
const rise = 3;

export async function explainOutage(
  route: TriedConnection,
  answers: RouteAnswers,
  { failing = [], pages, isProxyFault }: RouteVerdict,
  calls: ReadonlyMap<string, readonly TriedConnection[]>,
  logged: LoggedSwarm,
  readLogs: ReadLogs,
): Promise<{ readonly outage: Outage; readonly errors: readonly RisenErrors[] }> {
  const { site, all, proxy } = answers;
  const behind = isProxyFault ? [...new Set([proxy, route.service])] : answers.behind;
  const { now } = logged.swarm;
  const first = failing[0]?.time ?? now;
  const lastGood = pages
    ? pages.find(({ failures }) => failures[0] === failing[0])?.lastGood
    : all.findLast(({ time, isFailure }) => time <= first && !isFailure)?.time;
  const period = { start: first - times.lead, last: failing.at(-1)?.time ?? now, first };

  const suspects = isProxyFault ? [proxy] : listSuspects(behind, logged);
  const active = suspects
    .flatMap((name) => logged.logsOf(name))
    .filter(({ lines }) => (lines.at(-1)?.time ?? 0) >= period.start);
  // Without a good answer, the log doesn't show since when the route fails.
  const tasks = lastGood === undefined ? [] : active.map(({ task }) => task);
  const before = await readLinesBefore(tasks, (lastGood ?? first) - times.lead, logged, readLogs);
  const errors = suspects.flatMap((service) => findRisenErrors(service, period, before, logged) ?? []);

  const [deepest] = errors;
  const blamed = errors.flatMap(({ service, text }) => {
    const complaint = complaintIn(text);
    return complaint ? meantBy(complaint, calls.get(service) ?? [], logged) : [];
  });
  const outage = {
    sites: pages
      ? namePages(site, pages).map((name) => ({ name, isDown: false }))
      : [{ name: site, isDown: isWhollyDown(all, now) }],
    evidence: [
      ...errors.map(({ service, text, task }) => say('Log of {0}: {1}', service, logged.quote(text, task))),
      ...pointToCauses(deepest?.text ?? '', (cause) => cause === repeatedError),
      ...(isProxyFault && route.result !== 'fails' && route.code && route.cause
        ? [say('On a simulated copy: {0}', [route.cause])]
        : []),
    ],
    culprit: deepest?.service,
    connections: blamed.map(connectionKey),
    changed: behind.filter((name) => changedJustBefore(logged.service(name), { lastGood, first })),
  };
  return { outage, errors };
}

/** Lists the deepest service first. An application may have the name of its database only in its code. */
function listSuspects(behind: readonly string[], logged: LoggedSwarm): string[] {
  const known = behind.flatMap((name) => logged.service(name) ?? []);
  const stacks = new Set(known.map(stackOf));
  const networks = new Set(known.flatMap(attachmentsOf).map(({ Target }) => Target));
  const neighbours = (logged.swarm.services ?? [])
    .filter(
      (service) => stacks.has(stackOf(service)) && attachmentsOf(service).some(({ Target }) => networks.has(Target)),
    )
    .map(({ Spec }) => Spec.Name)
    .filter((name) => logged.isDataServer(name));

  const names = new Set([...behind.toReversed(), ...neighbours]);
  return [...names].sort((a, b) => Number(logged.isDataServer(b)) - Number(logged.isDataServer(a)));
}

const quotedStatement = /\b(?:STATEMENT|CONTEXT): /;

const provesCause = (text: string): boolean => !quotedStatement.test(text) && causesOfError(text).length > 0;

/** An indented line belongs to a stack trace. */
const isEvidence = (text: string): boolean =>
  text === text.trimStart() && !parseAccessLine(text) && (readComplaint(text) !== undefined || provesCause(text));

function findRisenErrors(
  service: string,
  { start, first, last }: { readonly start: number; readonly first: number; readonly last: number },
  before: ReadonlyMap<Task, readonly LoggedLine[]>,
  logged: LoggedSwarm,
): RisenErrors | undefined {
  const { now } = logged.swarm;
  const isTimely = ({ time = 0 }: LoggedLine) =>
    Math.abs(time - first) < times.lead || Math.abs(time - last) < times.moment;

  for (const { task, lines } of logged.logsOf(service)) {
    const usual = before.get(task);
    const earlier = Map.groupBy(usual ?? [], ({ text }) => patternOf(text));
    const recent = lines.filter(({ time = now }) => time >= start);
    const risen = [...Map.groupBy(recent, ({ text }) => patternOf(text))].filter(([pattern, same]) => {
      const text = same.at(-1)?.text ?? '';
      if (!isEvidence(text) || (same.length === 1 && !same.some(isTimely))) return false;
      if (!usual) return !logged.isDataServer(service) || provesCause(text);

      const old = earlier.get(pattern) ?? [];
      return old.length === 0 || (old.length === 1 ? same.length >= rise : rateOf(same) >= rise * rateOf(old));
    });

    const latest = (least: number) => risen.flatMap(([, same]) => (same.length >= least ? same.slice(-1) : []));
    const inOrder = (some: readonly LoggedLine[]) =>
      recent.filter((line) => some.includes(line)).map(({ text }) => text);
    const text =
      inOrder(latest(1)).findLast(provesCause) ??
      findErrorLine(inOrder(latest(2))) ??
      findErrorLine(inOrder(latest(1)));
    if (text) return { service, task, text, patterns: new Set(risen.map(([pattern]) => pattern)) };
  }

  const crash = logged.crashOf(service);
  return crash && crash.time >= start && isEvidence(crash.text)
    ? { service, ...crash, patterns: new Set() }
    : undefined;
}

/** Returns the lines in each millisecond, between the first and the last one. */
const rateOf = (lines: readonly LoggedLine[]): number =>
  (lines.length - 1) / Math.max(times.moment, (lines.at(-1)?.time ?? 0) - (lines[0]?.time ?? 0));
