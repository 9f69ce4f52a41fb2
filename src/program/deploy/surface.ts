// Gives a run of `deploy` the command's machine, its question and its progress.
import { memoize } from 'es-toolkit/function';
import { readCommit } from '../../client/node/git/commit';
import { planRollback } from '../../deploy/plan-rollback';
import type { Rollback } from '../../deploy/rollback';
import { isRollback } from '../../deploy/rollback';
import type { Proposal, Question, RunEvent } from '../../deploy/run';
import type { Surface } from '../../deploy/session';
import { describeChoices } from '../../deploy/trial/choose';
import { describeStep } from '../../deploy/writes/apply';
import { withoutLogLines } from '../../diagnosis/log-lines';
import { english } from '../../formats/message';
import { stops } from '../../problems/judgement';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { ReleaseRecord } from '../../stack/releases/record';
import { describeRecord } from '../../stack/releases/words';
import { withoutPrivateValues } from '../../stack/snapshot/private-values';
import { readClusterForTrial } from '../../trials/connections/manager/read';
import { SharedReading } from '../../trials/doctor/shared-reading';
import type { JudgedPlan } from '../../trials/plan/plan';
import { reportOfRelease } from '../../trials/report/of-release';
import type { Report } from '../../trials/report/report';
import { entriesOf, withEntries } from '../../trials/report/report';
import { agrees, ask, readAnswer } from '../ask';
import { readProjectSilences } from '../doctor-project';
import { waitWithProgress } from '../doctor-wait';
import { isPassedOn } from '../passed-on';
import { Progress } from '../plans/progress';
import { UsageError } from '../usage';
import { printEnding } from './endings';
import type { Run } from './run';
import { canAsk, printReport, swarmName, tell } from './run';
import { describeSafeUpdates, listEditedFiles, listSafeUpdates, writeSafeUpdates } from './safe-updates';

export function makeSurface(run: Run, stackCount = 1): Surface {
  const { client, values, gate, ignored, signal } = run;
  const reading = stackCount > 1 ? new SharedReading(performance) : undefined;
  const readSilences = memoize((stack: string) => readProjectSilences(stack, values));

  function show(event: RunEvent): void {
    if (event.kind === 'waiting') tell(english(event.reason));
    if (event.kind === 'trial' && !values.quiet) tell(english(event.text));
    if (event.kind === 'planned') printPlans(run, event.proposals);
    if (event.kind === 'owned') run.owned.set(event.ownership.history.stack, event.ownership);
    if (event.kind === 'step' && values.verbose) tell(describeStep(event.step));
    if (event.kind === 'sent') tell(...event.applied.sent.flatMap(({ warnings }) => warnings));
    if (event.kind === 'sent' && event.applied.sent.length > 0) reading?.forget();
  }

  return {
    client,
    readSwarm: readClusterForTrial,
    readCommit: (folder, running) => readCommit(folder, process.cwd(), running),
    planRollback: (release, facts) =>
      new Progress(1).during(() => planRollback(release, facts, { host: nodeTimers }), 'Planning the rollback…'),
    async wait({ stack, urls, ...request }) {
      const judged = await waitWithProgress(client, stack, values, urls, {
        ...request,
        gate,
        ignored,
        reading,
        progressDetail: values.quiet ? 'none' : values.verbose ? 'all' : 'brief',
        isSilenced: async (problem) => (await readSilences(stack))(problem),
      });
      run.judgements.push(...judged.judgements);
      return judged;
    },
    hidePrivate: (judged, specs) =>
      isPassedOn(values) ? withoutPrivateValues(withoutLogLines(judged), { swarm: {}, specs }) : judged,
    confirm: (question) => confirm(run, question),
    progress: (_, work) => work({ signal, tell: show }),
    report(ending) {
      if (signal.aborted) return;

      run.owned.delete(ending.stack);
      printEnding(run, ending);
    },
  };
}

const describeTarget = (target: ReleaseRecord): string =>
  target.number === 0 ? 'the time before its first release' : english(describeRecord(target));

function printPlans(run: Run, proposals: readonly Proposal[]): void {
  const plans = proposals.flatMap(({ plan }) => plan ?? []);
  run.judgements.push(...plans.flatMap(({ judgements }) => judgements));

  const release = proposals[0]?.release;
  if (release && isRollback(release)) printReport(run, reportOfRollback(run, release, plans));
  else
    printReport(
      run,
      withTrials(reportOfRelease(plans, { basis: run.basis, isVerbose: run.values.verbose }), proposals),
    );
}

/** A release that the plan stops gets no trial. */
function withTrials(report: Report, proposals: readonly Proposal[]): Report {
  const isStopped = proposals.some(({ plan }) => plan?.judgements.some(stops));
  const lines = isStopped ? [] : describeChoices(proposals.flatMap(({ trials = [] }) => trials)).map(english);
  const sections = [
    ...report.sections,
    { title: 'To update without an outage', entries: entriesOf(describeSafeUpdates(listSafeUpdates(proposals))) },
    { title: 'Trial', entries: entriesOf(lines) },
  ];
  return { ...report, sections: withEntries(sections) };
}

function reportOfRollback(run: Run, release: Rollback, plans: readonly JudgedPlan[]) {
  const { history, target } = release;
  const known = { swarm: history.cluster, specs: target.services };
  const shown = isPassedOn(run.values) ? withoutPrivateValues(plans, known) : plans;
  if (shown[0]) run.rollbackPlans.set(history.stack, shown[0]);

  const basis = { swarm: [`It returns to ${describeTarget(target)}.`], stacks: [] };
  const report = reportOfRelease(shown, { basis, isVerbose: run.values.verbose });
  return { ...report, title: `Plan for the rollback of stack ${history.stack}` };
}

/** Throws UsageError without a terminal. */
async function confirm(run: Run, question: Question): Promise<boolean> {
  const { values } = run;
  if ('outdated' in question) {
    const { found, message } = question.outdated;
    tell(found.conflicts ? message : `${message} Planning again.`);
    return !found.conflicts;
  }
  if (!canAsk(values)) throw new UsageError('deploy writes to the swarm. Without a terminal, agree with --yes');

  const services = question.proposals.flatMap(({ plan }) => plan?.services ?? []);
  tell(
    ...services.flatMap(({ change, service }) => (change === 'remove' ? `This removes the service ${service}.` : [])),
  );

  const releases = question.proposals.map(({ release }) => release);
  const stacks = releases.map(({ history }) => history.stack).join(', ');
  const target = releases.find(isRollback)?.target;
  const swarm = swarmName(values);
  if (target) return ask(`Return ${stacks} on ${swarm} to ${describeTarget(target)}?`);

  const updates = listSafeUpdates(question.proposals);
  const files = listEditedFiles(updates).join(', ');
  if (files) tell(`To write the edit against the outage into ${files} and plan again, answer e.`);

  const answer = await readAnswer(`Deploy ${stacks} to ${swarm}?`, files ? 'y/N/e' : 'y/N');
  run.hasEditedFiles = files !== '' && answer.toLowerCase() === 'e';
  if (run.hasEditedFiles) process.stderr.write(writeSafeUpdates(updates));
  return agrees(answer);
}
