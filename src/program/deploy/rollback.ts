// Returns a stack to a saved state: it plans, asks, sends and waits as a deployment does.
import { profileFor } from '../../api';
import type { Gate } from '../../problems/gate';
import { stops } from '../../problems/judgement';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { imageOf } from '../../stack/change/specs';
import { withoutPrivateValues } from '../../stack/snapshot/private-values';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { History, SavedState } from '../../trials/deploy/history';
import { describeTime } from '../../trials/deploy/history';
import { planRollback } from '../../trials/deploy/plan-rollback';
import type { Rollback } from '../../trials/deploy/rollback';
import { prepareRollback } from '../../trials/deploy/rollback';
import { reportOfPlan } from '../../trials/report/of-plan';
import { isPassedOn } from '../passed-on';
import { Progress } from '../plans/progress';
import { getConsent } from './consent';
import { readLogins } from './plan';
import type { Run } from './run';
import { printReport, rollbackCommand, swarmName, tell } from './run';
import { deployWithOutput, exitStatuses } from './send';

interface RollbackRequest {
  readonly history: History;
  readonly state: SavedState;
  readonly gate: Gate;
  readonly isAgreed: boolean;
  readonly urls: readonly URL[];
}

/** Returns the exit status. */
export async function rollBack(run: Run, request: RollbackRequest): Promise<number> {
  const { client, values } = run;
  const { history, state, urls } = request;
  const { stack } = history;
  const before = `its state before the deployment of ${describeTime(state)}`;
  const command = rollbackCommand(run, stack);

  const images = state.running.map(({ TaskTemplate }) => imageOf(TaskTemplate));
  const loginOf = state.sendsLogins || values['with-registry-auth'] ? await readLogins(images) : undefined;
  const rollback = await prepareRollback(client, stack, state, { loginOf });
  if (!(await planAndAsk(run, request, rollback, `Return ${stack} on ${swarmName(run)} to ${before}?`))) {
    tell(`${stack} was not rolled back. The command for that is:`, `  ${command}`);
    return 1;
  }

  const { outcome, kept } = await deployWithOutput(run, { history, change: rollback.change, restores: state, urls });
  if (outcome === 'stopped') {
    tell(`The rollback of ${stack} is unfinished. To finish it, run: ${command}`);
    return 1;
  }

  tell(
    ...kept.map(({ kind, name }) => `The new ${kind.slice(0, -1)} ${name} stays, as it is in use or can't be removed.`),
    outcome === 'failed' ? `${stack} has the specs of ${before}, but it isn't well.` : `${stack} is back at ${before}.`,
  );
  return exitStatuses[outcome];
}

async function planAndAsk(run: Run, request: RollbackRequest, rollback: Rollback, question: string) {
  const { history, state, gate, isAgreed } = request;
  const { stack } = history;
  const notes = state.created.map(
    ({ kind, name }) => `This removes the ${kind.slice(0, -1)} ${name}, unless it is in use.`,
  );
  if (rollback.change.steps.length === 0) {
    tell(`The services of ${stack} already have their earlier specs.`, ...notes);
    return getConsent(run, { plans: [], services: [], gate, question, isAgreed });
  }

  const cluster = await readCluster(run.client);
  const copy = { cluster, host: nodeTimers, profile: profileFor(cluster.engine) };
  const plan = await new Progress(1).during(() => planRollback(stack, rollback, gate, copy), 'Planning the rollback…');
  run.judgements.push(...plan.judgements);

  const shown = isPassedOn(run.values) ? withoutPrivateValues(plan, { swarm: cluster, specs: state.running }) : plan;
  const report = reportOfPlan(shown, { isVerbose: run.values.verbose });
  printReport(run, { ...report, title: `Plan for the rollback of stack ${stack}` });
  if (!plan.judgements.some(stops)) tell(...notes);
  return getConsent(run, { plans: [plan], services: [], gate, question, isAgreed });
}
