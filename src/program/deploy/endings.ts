// Prints how the releases of a run have ended.
import { messageOf } from '../../api/errors';
import { describeBill } from '../../deploy/bill';
import type { Ending } from '../../deploy/run';
import { hasPassed, statusOf } from '../../deploy/run';
import { describeOutcome } from '../../deploy/words';
import type { AppliedChange } from '../../deploy/writes/apply';
import { isWhollySent } from '../../deploy/writes/apply';
import { english } from '../../formats/message';
import { explainEngineError } from '../../rules/engine-errors';
import { hasFailed } from '../../stack/releases/facts';
import { gateMessages } from '../../trials/judge/gate-messages';
import { shownRefusal } from '../../trials/plan/credentials';
import { reportOfFailedStack, reportOfSwarm, reportOfWellStack } from '../../trials/report/of-swarm';
import type { Report } from '../../trials/report/report';
import type { Step } from '../../trials/run/prepared/prepare';
import { describeError } from '../engine-error';
import { printError } from '../usage';
import type { Run } from './run';
import { printReport, rollbackCommand, tell } from './run';

export function printEnding(run: Run, ending: Ending): void {
  const { outcome, reason, error, judged, applied, record, replaced, isRollback, staying = [] } = ending;
  const { verbose } = run.values;
  const isRefused = outcome === 'refused';
  if (error && !replaced && !isRefused) printError(describeError(error));

  const bill = ending.bill ? describeBill(ending.bill) : [];
  const requests = [...bill, ...(judged?.requests ?? [])];
  const shown = replaced || !judged ? undefined : { ...judged, requests };
  if (shown && outcome === 'well')
    printWell(run, verbose ? reportOfSwarm(shown) : reportOfWellStack(shown, record?.number), bill.map(english));
  else if (shown?.status === 1 && (record || applied?.unsent.length) && !verbose)
    printReport(run, reportOfFailedStack(shown));
  else if (shown && shown.status !== 0) printReport(run, reportOfSwarm(shown));

  if (reason && !isRefused) printError(english(reason));
  if (applied && !isWhollySent(applied) && (record || outcome !== 'failed')) explainStop(run, applied);
  for (const { kind, name } of staying)
    tell(`The ${kind.slice(0, -1)} ${name} stays, as it is in use or can't be removed.`);

  if (isRollback) explainRefusal(run, [ending]);
  if (isRollback || replaced || outcome === 'abandoned' || outcome === 'unchecked')
    tell(english(describeOutcome(ending)));
  if (isRollback && ending.target && (isRefused || outcome === 'declined' || outcome === 'stopped'))
    tell('The command for that is:', `  ${rollbackCommand(run, ending.stack, ending.target.number || undefined)}`);
}

/** A piece of advice comes only once in a run. */
function printWell(run: Run, report: Report, bill: readonly string[]): void {
  const swarm = report.basis.swarm.filter((line) => bill.includes(line) || !run.printed.has(line));
  for (const line of swarm) run.printed.add(line);
  printReport(run, { ...report, basis: { ...report.basis, swarm } });
}

/** Says why a change has stopped, and how far it got. */
function explainStop({ values }: Run, { sent, failed, unsent, conflicts }: AppliedChange): void {
  const names = (steps: readonly Step[]) => steps.map(({ name }) => name).join(', ') || 'nothing';

  for (const { name } of conflicts) printError(`${name} has changed since the plan, so nothing more is written`);
  for (const { step, error } of failed) {
    const why = explainEngineError(messageOf(error), values['show-values'] ? undefined : shownRefusal);
    printError(`failed to ${step.action} ${step.name}: ${why}`);
  }
  tell(`Written: ${names(sent)}.`, `Not sent: ${names(unsent)}.`);
}

/** A value of --accept may be meant for the wait, so it isn't idle yet. */
function explainRefusal({ gate }: Run, endings: readonly Ending[]): void {
  const judgements = endings.flatMap(({ outcome, plan }) => (outcome === 'refused' && plan?.judgements) || []);
  if (judgements.length > 0)
    for (const message of gateMessages(judgements, { ...gate, accept: [] })) printError(message);
}

/** Sums up a deployment of these stacks, names the way back from each failure, and returns the exit status. */
export function sumUp(run: Run, stacks: readonly string[], endings: readonly Ending[]): number {
  const list = (some: readonly Ending[]) => some.map(({ stack }) => stack).join(', ');
  const begun = endings.filter(({ outcome }) => outcome !== 'refused' && outcome !== 'declined');
  const open = stacks.filter((name) => !begun.some(({ stack }) => stack === name));
  const wrong = begun.filter((ending) => !hasPassed(ending));
  const unchanged = begun.filter(({ outcome }) => outcome === 'unchanged');
  const deployed = begun.filter((ending) => hasPassed(ending) && !unchanged.includes(ending));

  explainRefusal(run, endings);
  if (begun.length === 0) tell('Nothing was sent.');
  if (unchanged.length === stacks.length) tell(`The swarm runs ${list(unchanged)} as the files say already.`);
  if (deployed.length > 0 && wrong.length + open.length > 0)
    tell(`These stacks were deployed, and stay: ${list(deployed)}.`);
  if (begun.length > 0 && open.length > 0) tell(`These stacks were not deployed: ${open.join(', ')}.`);
  for (const ending of wrong) nameWayBack(run, ending);
  return statusOf(endings, stacks.length);
}

function nameWayBack(run: Run, { stack, outcome, record, target, rollback }: Ending): void {
  if (outcome === 'replaced' || rollback?.target) return;
  if (!record) tell(`The deployment has changed nothing in ${stack}, so there is nothing to take back.`);
  if (!record || !target || (target.number === 0 && !hasFailed(record))) return;

  const to = hasFailed(record) && !rollback ? undefined : 'previous';
  tell(`To take release ${record.number} of ${stack} back, run:`, `  ${rollbackCommand(run, stack, to)}`);
}
