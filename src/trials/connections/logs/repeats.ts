// Finds the errors that running tasks keep logging, whether or not a rule predicts them.

import type { Service, Task } from '../../../api';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import type { RepeatedError } from '../../../observation/logged-errors';
import type { LoggedLine, ReadLogs } from '../../../observation/logs';
import { tasksByService } from '../../../observation/observation';
import { isProvenBy } from '../../../rules/cause';
import { pointToCauses } from '../../../rules/codes';
import { diskFull } from '../../../rules/tasks/disk-full';
import { findErrorLine } from '../../../rules/tasks/failures';
import { isUnreachedServer } from '../../../rules/tasks/quote';
import { killedText, missingDatabaseText, repeatedError } from '../../../rules/tasks/repeated-error';
import { likelySoftware } from '../../../simulation/daemon/images/facts';
import { parseAccessLine } from './access-log';
import { longPast, readLinesBefore } from './before';
import { isDueAgain } from './client-errors';
import type { LoggedSwarm } from './logged-swarm';
import { startTime } from './logged-swarm';
import type { Complaint } from './signs';
import { complaintIn, hasLowLevel, isAboutVisitor, patternOf, reportsSuccess } from './signs';

/** An error repeats if it has so many lines, over so many milliseconds. One stack trace doesn't. */
const least = { lines: 3, span: 2_000 };
/** So many lines repeat in any case, if the log is too busy to show a longer time. */
const flood = 20;
/** Lines that are at most so many milliseconds apart may be parts of one error. */
const sameMoment = 50;

/** The deployment that a wait follows, with what the wait has seen so far. */
export interface Deployment {
  /** In milliseconds since 1970. Absent if the last deployment was long ago. */
  readonly startedAt: number | undefined;
  /** The same time, if it is known and no guess. */
  readonly firstWrite?: number | undefined;
  /** The time of each error's first line, by its task and its pattern. Each look adds to it. */
  readonly firstSeen: Map<string, number>;
  /** True if the wait asks sites, and all of them answer well. */
  readonly sitesAnswer?: boolean;
}

/** The lines of one error in one task's log. */
export interface Repeat {
  readonly service: Service;
  readonly task: Task;
  readonly lines: readonly LoggedLine[];
  /** The latest line. */
  readonly text: string;
  readonly complaint: Complaint;
  readonly since: number;
}

export function findRepeats(service: Service, logged: LoggedSwarm, firstSeen?: Deployment['firstSeen']): Repeat[] {
  const { now } = logged.swarm;

  return logged.logsOf(service.Spec.Name).flatMap(({ task, lines: all, isCut }) => {
    // A line without a time can't show that an error goes on.
    const timed = all.filter(({ time, text }) => time !== undefined && !parseAccessLine(text));

    return [...Map.groupBy(timed, ({ text }) => patternOf(text))].flatMap(([pattern, lines]): Repeat[] => {
      const key = `${task.ID} ${pattern}`;
      const since = Math.min(lines[0]?.time ?? now, firstSeen?.get(key) ?? now);
      const last = lines.at(-1);
      if (!last || lines.length < least.lines) return [];
      if ((last.time ?? now) - since < least.span && !(isCut && lines.length >= flood)) return [];

      const { text } = last;
      const complaint = readComplaint(text);
      if (!complaint) return [];

      firstSeen?.set(key, since);
      const later = all.slice(all.indexOf(last) + 1);
      const hosts = complaint.addresses.map(({ host }) => host);
      const goesOn = isDueAgain(lines, later, now) && !later.some((line) => reportsSuccess(line.text, hosts));
      return goesOn ? [{ service, task, lines, text, complaint, since }] : [];
    });
  });
}

/** Matches a frame of a stack trace, and a line with which PostgreSQL explains an error. */
const detail = /^\s+(?:at|File) |\b(?:DETAIL|STATEMENT|HINT|CONTEXT): /;

export function readComplaint(text: string): Complaint | undefined {
  if (detail.test(text) || isAboutVisitor(text)) return undefined;

  const complaint = complaintIn(text);
  // A server notes the failed logins of its users at a low level.
  if (complaint?.kind === 'login' && complaint.families.length === 0 && hasLowLevel(text)) return undefined;

  const hasTopic = isProvenBy(repeatedError, text);
  return complaint ?? (hasTopic ? { kind: 'other', addresses: [], families: [] } : undefined);
}

export const isProxy = ({ Spec }: Service, logged: LoggedSwarm): boolean =>
  likelySoftware(logged.imageOf(Spec.Name)).role === 'proxy';

function isSerious({ service, text, complaint }: Repeat, logged: LoggedSwarm): boolean {
  if (isProxy(service, logged) || complaint.kind === 'unresolved' || isUnreachedServer(text) || killedText.test(text))
    return true;
  if (isProvenBy(diskFull, text)) return true;
  if (logged.isDataServer(service.Spec.Name)) return false;

  // An application also logs the failed logins of its users, so only a known server's words count.
  return missingDatabaseText.test(text) || (complaint.kind === 'login' && complaint.families.length > 0);
}

const webAddress = /\bhttps?:\/\/(?:[^\s/]*@)?([\w.-]+)/gi;
const failedRequest = /\b[45]\d\d\b|time(?:d ?)?out|deadline|reset|hang up|certificate/i;
/** Matches a host with a dot. The file and the line of a stack trace look alike, but don't follow a failed call. */
const qualifiedHost = /^[\w-]+(?:\.[\w-]+)+$/;

/** True if an error is about a call, and names only hosts outside the swarm. */
export function isAboutOutside({ text, complaint }: Pick<Repeat, 'text' | 'complaint'>, logged: LoggedSwarm): boolean {
  const named = complaint.addresses.map(({ host }) => host);
  const inAddresses = [...text.matchAll(webAddress)].map(([, host = '']) => host.toLowerCase());
  const isCall = complaint.kind === 'unresolved' || isUnreachedServer(text);
  const called = isCall ? [...named, ...inAddresses] : failedRequest.test(text) ? inAddresses : [];

  // Go names the resolver beside the name that it didn't find.
  const isInside = (host: string) => host !== '127.0.0.11' && logged.isOwnHost(host);
  return called.some((host) => qualifiedHost.test(host) && !logged.isOwnHost(host)) && !named.some(isInside);
}

/** Returns the errors about hosts outside the swarm, with the other lines that a program logs for each of them. */
function listOutsideErrors(repeats: readonly Repeat[], logged: LoggedSwarm): Repeat[] {
  const outside = repeats.filter((repeat) => isAboutOutside(repeat, logged));
  const comesWith = (repeat: Repeat, other: Repeat) =>
    repeat.task === other.task &&
    repeat.lines.length <= other.lines.length + 1 &&
    repeat.lines
      .slice(1)
      .every(({ time = 0 }) => other.lines.some((line) => Math.abs((line.time ?? 0) - time) <= sameMoment));

  const namesOwnHost = ({ complaint }: Repeat) => complaint.addresses.some(({ host }) => logged.isOwnHost(host));
  return repeats.filter(
    (repeat) =>
      outside.includes(repeat) || (!namesOwnHost(repeat) && outside.some((other) => comesWith(repeat, other))),
  );
}

export interface JudgedRepeats {
  /** The worst error of each service. */
  readonly errors: readonly RepeatedError[];
  /** The new errors that may still be part of a start. A later look decides. */
  readonly undecided: readonly Message[];
}

/** `served` are the services behind the routes that work. */
export async function judgeRepeats(
  repeats: readonly Repeat[],
  served: ReadonlySet<string>,
  logged: LoggedSwarm,
  readLogs: ReadLogs,
  deployment: Deployment | undefined,
): Promise<JudgedRepeats> {
  const handled = listOutsideErrors(
    repeats.filter(({ service }) => served.has(service.Spec.Name) && !isProxy(service, logged)),
    logged,
  );
  const counts = (repeat: Repeat) => !handled.includes(repeat) && isSerious(repeat, logged);
  const own = repeats.filter((repeat) => !logged.isDataServer(repeat.service.Spec.Name) || counts(repeat));

  const begun = await keepNew(own, deployment?.startedAt, logged, readLogs);
  const fresh = begun.filter((repeat) => !handled.includes(repeat));
  const isNew = (repeat: Repeat) => fresh.includes(repeat) && logged.swarm.now - repeat.since >= startTime;
  const weigh = (repeat: Repeat) =>
    4 * Number(isNew(repeat)) + 2 * Number(counts(repeat)) + Number(begun.includes(repeat));

  // A wait leaves out the harmless errors that are older than its deployment.
  const shown = repeats.filter((repeat) => !deployment || counts(repeat) || handled.includes(repeat) || isNew(repeat));
  const errors = pickWorst(shown, weigh, logged).map((repeat): RepeatedError => {
    const { service, task, text, lines, since } = repeat;
    return {
      service,
      task,
      quote: logged.quote(text, task),
      pointers: handled.includes(repeat) ? [] : pointToCauses(text, (cause) => cause === repeatedError),
      count: lines.length,
      since,
      isSerious: counts(repeat),
      isNew: isNew(repeat),
    };
  });

  const young = fresh.filter((repeat) => !isNew(repeat));
  const undecided = pickWorst(young, weigh, logged).map(({ service, task, text }) =>
    say(
      '{0} has logged a new error for less than a minute, so it may still be starting: {1}',
      service.Spec.Name,
      logged.quote(text, task),
    ),
  );
  return { errors, undecided };
}

/** Returns the clearest of each service's worst errors. One that names its host tells more than its companions. */
function pickWorst(repeats: readonly Repeat[], weigh: (repeat: Repeat) => number, logged: LoggedSwarm): Repeat[] {
  return [...Map.groupBy(repeats, ({ service }) => service).values()].flatMap((all) => {
    const worst = Math.max(...all.map(weigh));
    const candidates = all.filter((repeat) => weigh(repeat) === worst);
    const [outside] =
      listOutsideErrors(candidates, logged).length === candidates.length
        ? candidates.filter((repeat) => isAboutOutside(repeat, logged))
        : [];
    const clearest = findErrorLine(candidates.map(({ text }) => text));
    return outside ?? candidates.find(({ text }) => text === clearest) ?? [];
  });
}

/** Keeps the errors that began with a deployment. One whose past can't be read counts as old. */
async function keepNew(
  repeats: readonly Repeat[],
  deployedAt: number | undefined,
  logged: LoggedSwarm,
  readLogs: ReadLogs,
): Promise<Repeat[]> {
  if (deployedAt === undefined) return [];

  const begun = repeats.filter(({ since }) => since >= deployedAt);
  const tasks = begun.map(({ task }) => task);
  const before = await readLinesBefore(tasks, deployedAt, logged, readLogs);
  const unseen = begun.filter(({ task, text }) => before.get(task)?.every((line) => !isLike(line, text)));

  // The longer past costs more, so it is read only for the errors that would fail the wait.
  const earlier = await readLinesBefore(
    unseen.map(({ task }) => task),
    deployedAt,
    logged,
    readLogs,
    longPast,
  );
  return unseen.filter(({ service, task, text }) => {
    // A task may log anything while it waits for the start of its servers.
    const starts = (tasksByService(logged.swarm).get(service.ID) ?? []).map(({ CreatedAt }) => Date.parse(CreatedAt));
    const isUsual = ({ time = 0 }: LoggedLine) =>
      time > deployedAt - longPast.span && !starts.some((start) => time >= start && time < start + startTime);
    return !earlier.get(task)?.some((line) => isUsual(line) && isLike(line, text));
  });
}

const isLike = (line: LoggedLine, text: string): boolean => patternOf(line.text) === patternOf(text);
