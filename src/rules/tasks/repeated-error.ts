import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { RepeatedError } from '../../observation/logged-errors';
import { aboutService } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import type { ReportScope, Sign } from '../in-swarm';
import { changedJustBefore, offerRollback } from '../updates/rollback-advice';

export const killedText =
  /out of memory|OutOfMemory|\bOOM ?kill|\bSIGKILL\b|(?:terminated|exited|killed) (?:by|on) signal 9\b|^Killed$|\d Killed\b/i;
export const missingDatabaseText = /database \S+ does not exist|unknown database/i;
const missingTableText =
  /no such (?:table|column)|\b(?:relation|column|table) ["'`][\w.]+["'`] does(?: not|n't) exist/i;

export const repeatedError: Cause = {
  code: 'repeated-error',
  errorTexts: [killedText, missingDatabaseText, missingTableText],
  page: {
    title: 'A running task keeps logging an error',
    what: 'The log of a running task has the same error at least three times, and the error still returns. Lines that differ only in numbers, times and IDs count as the same.',
    details: [
      'It is a warning if it comes from a proxy, or is about a name, a connection, a login, a missing database, a full disk or a killed process. Otherwise it is a note, as is an error about a host outside the swarm while the service’s routes work. Swarmscope ignores the errors that visitors and scanners cause, such as a missing page or a broken handshake.',
      'A killed process has usually reached the service’s memory limit. A database may be missing because the server creates the one that its variables name only at its first start, with an empty volume. A missing table or column usually means that a migration hasn’t run.',
    ],
    sample: 'shop_worker keeps logging an error: FATAL: database "shop" does not exist',
    fix: 'Read the lines around the error with `docker service logs SERVICE`, and correct its cause.',
    manual: 'doctor.md#logs',
  },
  inReport: (_, scope) =>
    listErrors(scope)
      .filter(({ isNew }) => !isNew)
      .map(describeError),
};

export const newError: Cause = {
  code: 'new-error',
  level: 'harm',
  provenBy: 'swarm',
  isCaseOf: repeatedError,
  page: {
    title: 'A task has kept logging an error since the deployment',
    what: '`doctor --wait` has found a repeated error that began with the deployment, and has gone on for a minute.',
    details: [
      'An error is new if the deployment created the service, or if the service didn’t log it before the deployment. If the earlier log is gone, Swarmscope assumes that the error is old. An error about a host outside the swarm doesn’t count while the service’s routes work.',
    ],
    sample: 'shop_worker has kept logging an error since the deployment: column "total" does not exist',
    fix: 'Correct the error that the report quotes, or roll the service back.',
    manual: 'doctor.md#logs',
  },
  inReport: (_, scope) =>
    listErrors(scope)
      .filter(({ isNew }) => isNew)
      .map(describeNewError),
};

function describeNewError(error: RepeatedError): Sign {
  const { service, quote, since } = error;
  const { Name } = service.Spec;
  const sign = describeError(error);

  return {
    ...sign,
    ...offerRollback(sign, changedJustBefore(service, { first: since }) ? [Name] : []),
    level: 'harm',
    message: say('{0} has kept logging an error since the deployment: {1}', Name, quote),
  };
}

/** The problem of a service whose tasks fail quotes its log already. */
const listErrors = ({ errors = [], failures }: ReportScope): RepeatedError[] =>
  errors.filter(({ service }) => !failures.has(service.ID));

function describeError({ service, task, quote, count, since, isSerious, pointers }: RepeatedError): Sign {
  const { Name } = service.Spec;
  const time = new Date(since).toISOString().replace(/\.\d+Z$/, 'Z');

  return {
    level: isSerious ? 'warning' : 'note',
    subject: aboutService(service),
    message: say('{0} keeps logging an error: {1}', Name, quote),
    evidence: [
      say('Task {0} has logged it at least {1} times since {2}.', task.ID.slice(0, 12), count, time),
      ...pointers,
    ],
    fix: say('Correct the error that the log shows.'),
    command: `docker service logs --tail 20 ${quoteIfNeeded(Name)}`,
    task: task.ID,
    serviceIDs: [service.ID],
  };
}
