// Shows the writes of a deployment or a rollback, and waits for their result.
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../api/errors';
import type { Observation } from '../../diagnosis';
import { dataLeftBehind } from '../../rules/data/data-left-behind';
import type { WaitOutcome } from '../../trials/deploy/deploy';
import { deployChange } from '../../trials/deploy/deploy';
import type { History, SavedState } from '../../trials/deploy/history';
import { isWhollySent, servicesOfStack } from '../../trials/deploy/send';
import { judgeSwarm } from '../../trials/doctor/judged';
import type { Excuse } from '../../trials/doctor/known-faults';
import { markIgnored, markSilenced } from '../../trials/doctor/report';
import type { SharedReading } from '../../trials/doctor/shared-reading';
import { pollStack } from '../../trials/doctor/wait';
import { isAccepted } from '../../trials/judge/acceptance';
import { shownRefusal } from '../../trials/plan/credentials';
import { reportOfSwarm } from '../../trials/report/of-swarm';
import type { AppliedChange } from '../../trials/run/prepared/apply';
import { describeStep } from '../../trials/run/prepared/apply';
import type { PreparedChange, Step } from '../../trials/run/prepared/prepare';
import { readProjectSilences } from '../doctor-project';
import { waitWithProgress } from '../doctor-wait';
import { printError } from '../usage';
import type { Run } from './run';
import { printReport, rollbackCommand, tell } from './run';

export const exitStatuses = { well: 0, failed: 1, stopped: 1, unchecked: 2, abandoned: 2 } as const;

interface ConfirmedChange<T> {
  readonly history: History;
  readonly change: PreparedChange<T>;
  readonly restores?: SavedState;
  readonly urls: readonly URL[];
  readonly reading?: SharedReading | undefined;
}

/** Carries out a deployment or a rollback with the command's dialogs. */
export async function deployWithOutput<T>(run: Run, confirmed: ConfirmedChange<T>) {
  const { history, change, restores, reading } = confirmed;
  const { client } = run;
  const { stack } = history;
  const command = rollbackCommand(run, stack);
  const halfWay = restores
    ? `The rollback of ${stack} is unfinished. To finish it, run: ${command}`
    : `${stack} is partly deployed. Deploy it again, or take it back with: ${command}`;
  const before = await pollStack(client, stack);

  return deployChange({ client, history, restores, pause: () => sleep(500) }, change, {
    async showSending(send) {
      const sent = await send({
        onStep(step) {
          run.afterInterruption = halfWay;
          tell(describeStep(step));
        },
      });
      tell(...sent.applied.sent.flatMap(({ warnings }) => warnings));
      if (!isWhollySent(sent.applied)) explainStop(run, sent.applied);
      return sent;
    },
    wait({ saved }) {
      if (restores) run.afterInterruption = halfWay;
      else if (saved)
        run.afterInterruption = `${stack} is sent, and the swarm goes on. To take it back, run: ${command}`;
      else run.afterInterruption = `The deployment has changed nothing in ${stack}.`;

      if (saved) reading?.forget();
      return awaitStack(run, before, confirmed);
    },
  });
}

/** Says why a change has stopped, and how far it got. */
function explainStop({ values }: Run, { sent, failed, unsent, conflicts }: AppliedChange): void {
  const names = (steps: readonly Step[]) => steps.map(({ name }) => name).join(', ') || 'nothing';

  for (const { name } of conflicts) printError(`${name} has changed since the plan, so nothing more is written`);
  for (const { step, error } of failed) {
    const why = values['show-values'] ? messageOf(error) : shownRefusal(messageOf(error));
    printError(`failed to ${step.action} ${step.name}: ${why}`);
  }
  tell(`Written: ${names(sent)}.`, `Not sent: ${names(unsent)}.`);
}

/** Prints the report of `doctor --wait`, and returns its outcome. A stack without services needs no wait. */
async function awaitStack(
  run: Run,
  before: Observation,
  { history: { stack }, urls, reading }: ConfirmedChange<unknown>,
): Promise<WaitOutcome> {
  const { client, values, gate, limits } = run;
  const isSilenced = await readProjectSilences(stack);
  const excuses: Excuse = async (problem, wasFailing) =>
    isAccepted({ ...problem, stack }, gate.accept) || (wasFailing && isSilenced(problem));

  try {
    if ((await servicesOfStack(client, stack)).length === 0) return 'well';

    const options = { ...limits, excuses, before, reading };
    const waited = await waitWithProgress(values, stack, options, urls).finally(clearProgress);
    const heard = await markSilenced(waited, (problem) => problem.code !== dataLeftBehind.code && isSilenced(problem));
    const judged = judgeSwarm(await markIgnored(heard, run.ignored), gate, stack);

    run.judgements.push(...judged.judgements);
    printReport(run, reportOfSwarm(judged));
    return (['well', 'failed', 'unchecked'] as const)[judged.status];
  } catch (error) {
    printError(messageOf(error));
    return 'unchecked';
  }
}

export function clearProgress(): void {
  if (process.stderr.isTTY) process.stderr.write('\r\x1b[K');
}
