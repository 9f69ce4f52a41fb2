// Carries out a deployment or a rollback with the command's output.
import { once } from 'es-toolkit/function';
import { messageOf } from '../../api/errors';
import type { EndedRelease, Session, WaitRequest } from '../../deploy/deploy';
import { deployRelease } from '../../deploy/deploy';
import type { OwnRecord } from '../../deploy/recording';
import type { Release } from '../../deploy/release';
import { outcomeOf } from '../../deploy/wait';
import type { WatchedService } from '../../diagnosis/wait';
import { english } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { explainEngineError } from '../../rules/engine-errors';
import { describeRecord } from '../../stack/releases/words';
import type { JudgedSwarm } from '../../trials/doctor/judged';
import type { SharedReading } from '../../trials/doctor/shared-reading';
import { shownRefusal } from '../../trials/plan/credentials';
import { reportOfFailedStack, reportOfSwarm, reportOfWellStack } from '../../trials/report/of-swarm';
import type { Report } from '../../trials/report/report';
import type { AppliedChange } from '../../trials/run/prepared/apply';
import { describeStep } from '../../trials/run/prepared/apply';
import type { PreparedChange, Step } from '../../trials/run/prepared/prepare';
import { readProjectSilences } from '../doctor-project';
import { waitWithProgress } from '../doctor-wait';
import { printError } from '../usage';
import type { Run } from './run';
import { printReport, tell } from './run';

export const exitStatuses = {
  well: 0,
  unchanged: 0,
  abandoned: 0,
  failed: 1,
  stopped: 1,
  replaced: 1,
  unchecked: 2,
} as const;

interface ConfirmedRelease {
  readonly session: Session;
  readonly release: Release;
  readonly change: PreparedChange;
  /** The judgements of its plan. */
  readonly planned: readonly Judgement[];
  readonly urls: readonly URL[];
  readonly reading?: SharedReading | undefined;
  /** The lines below the results of the run's earlier stacks. A piece of advice comes only once. */
  readonly printed?: Set<string>;
  /** Called when all new tasks run, although they may still fail. */
  readonly onRunning?: () => void;
}

/** Throws only before the first write to a service. */
export async function deployWithOutput(run: Run, confirmed: ConfirmedRelease): Promise<EndedRelease> {
  const { values, signal, open } = run;
  const { session, release, change, reading } = confirmed;
  const { stack } = release.history;
  const readSilences = once(() => readProjectSilences(stack, values));
  let own: OwnRecord | undefined;
  let judged: JudgedSwarm | undefined;

  async function wait(request: WaitRequest) {
    if (values.detach && !request.only) return 'abandoned';

    judged = undefined;
    judged = await awaitServices(run, confirmed, request, readSilences);
    run.judgements.push(...judged.judgements);
    return outcomeOf(judged);
  }

  let waitError: unknown;
  const ended = await deployRelease(session, release, change, {
    signal,
    onRecorded(record) {
      own = record;
      open.add(record);
    },
    onStep: (step) => values.verbose && tell(describeStep(step)),
    onSent({ sent }) {
      tell(...sent.flatMap(({ warnings }) => warnings));
      if (sent.length > 0) reading?.forget();
    },
    wait: (request) =>
      wait(request).catch((error: unknown) => {
        waitError = error;
        throw error;
      }),
  }).finally(() => !signal.aborted && own && open.delete(own));

  // The handler of the signal says where things stand, and ends the process.
  if (signal.aborted) await new Promise(() => {});

  if (waitError && ended.outcome !== 'replaced') printError(messageOf(waitError));
  printResult(run, confirmed, ended, judged);
  return ended;
}

const isRunning = ({ state }: WatchedService): boolean =>
  state.kind === 'well' || state.isVerifying === true || state.isMonitored === true;

function awaitServices(
  run: Run,
  { release, planned, urls, reading, onRunning }: ConfirmedRelease,
  { before, only, earlierJobs, isOverwritten }: WaitRequest,
  readSilences: () => ReturnType<typeof readProjectSilences>,
): Promise<JudgedSwarm> {
  const { client, values, gate, ignored, limits } = run;

  return waitWithProgress(client, release.history.stack, values, only ? [] : urls, {
    ...limits,
    gate,
    ignored,
    planned,
    before,
    only,
    earlierJobs,
    reading,
    progressDetail: values.quiet ? 'none' : values.verbose ? 'all' : 'brief',
    isSilenced: async (problem) => (await readSilences())(problem),
    onPoll(services, verdict) {
      if (isOverwritten(services)) throw new Error('another client has changed the stack');
      if (!only && verdict.services.every(isRunning)) onRunning?.();
    },
  });
}

function printWell(run: Run, report: Report, printed = new Set<string>()): void {
  const swarm = report.basis.swarm.filter((line) => !printed.has(line));
  for (const line of swarm) printed.add(line);
  printReport(run, { ...report, basis: { ...report.basis, swarm } });
}

function printResult(
  run: Run,
  confirmed: ConfirmedRelease,
  ended: EndedRelease,
  judged: JudgedSwarm | undefined,
): void {
  const { stack } = confirmed.release.history;
  const { outcome, applied, record, replaced, staying = [] } = ended;
  const release = record ? `Release ${record.number} of ${stack}` : `The stack ${stack}`;

  if (replaced) {
    const who = replaced.by ? english(describeRecord(replaced.by)) : 'another client';
    printError(`${release} has been replaced by ${who}, which has changed ${shortList(replaced.services)}`);
  } else if (outcome === 'abandoned') tell(`${release} is sent. Its result wasn't awaited.`);
  else if (judged && outcome === 'well')
    printWell(
      run,
      run.values.verbose ? reportOfSwarm(judged) : reportOfWellStack(judged, record?.number),
      confirmed.printed,
    );
  else if (judged?.status === 1 && record && !run.values.verbose) printReport(run, reportOfFailedStack(judged));
  else if (judged && judged.status !== 0) printReport(run, reportOfSwarm(judged));
  else if (outcome === 'unchecked') printError(`the swarm can't be read, so the result of ${stack} is unknown`);

  if (applied && applied.failed.length + applied.conflicts.length + applied.unsent.length > 0)
    explainStop(run, applied);
  tell(
    ...staying.map(({ kind, name }) => `The ${kind.slice(0, -1)} ${name} stays, as it is in use or can't be removed.`),
  );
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
