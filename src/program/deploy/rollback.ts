// Returns a stack to an earlier release: it plans, asks, sends and waits as a deployment does.
import { profileFor } from '../../api';
import { findLostBuilds } from '../../deploy/builds';
import { listRollbackFacts, planRollback } from '../../deploy/plan-rollback';
import type { RollbackTarget } from '../../deploy/rollback';
import { findTarget, makeRollback, needsLogins } from '../../deploy/rollback';
import { english } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { imageOf } from '../../stack/change/specs';
import { describeRecord } from '../../stack/releases/words';
import { withoutPrivateValues } from '../../stack/snapshot/private-values';
import { reportOfRelease } from '../../trials/report/of-release';
import { isPassedOn } from '../passed-on';
import { Progress } from '../plans/progress';
import { printError } from '../usage';
import { getConsent } from './consent';
import { readLogins, readSwarm, withFreshPlans } from './reading';
import type { Run } from './run';
import { printReport, rollbackCommand, swarmName, tell } from './run';
import { deployWithOutput, exitStatuses } from './send';

interface RollbackRequest {
  readonly stack: string;
  readonly to: RollbackTarget;
  /** The number of this run's own release. If it is set, no other one is taken back. */
  readonly own?: number;
  readonly gate: Gate;
  readonly isAgreed: boolean;
  readonly urls: readonly URL[];
}

/** Returns the exit status. */
export async function rollBack(run: Run, request: RollbackRequest): Promise<number> {
  // A second plan must not take back the release that has come between.
  let newest = request.own;
  const check = (number: number | undefined) => {
    newest ??= number;
    return typeof request.to === 'number' || number === newest;
  };

  try {
    return await withFreshPlans(() => planAndSend(run, request, check));
  } catch (error) {
    if ((error as Error).name !== 'NoWayBack') throw error;
    printError((error as Error).message);
    return 1;
  }
}

async function planAndSend(run: Run, request: RollbackRequest, isStillNewest: (number?: number) => boolean) {
  const { client, values } = run;
  const { stack, gate, isAgreed, urls } = request;
  const {
    cluster,
    histories: [history],
    session,
  } = await readSwarm(run, [stack]);
  if (!history || !isStillNewest(history.records.at(-1)?.number)) {
    printError(`another client has changed ${stack} meanwhile, so nothing was taken back`);
    return 1;
  }

  const target = findTarget(history, request.to);
  const sendsLogins = values['with-registry-auth'] ?? needsLogins(history, target);
  const loginOf = sendsLogins
    ? await readLogins(target.services.map(({ TaskTemplate }) => imageOf(TaskTemplate)))
    : undefined;
  const release = makeRollback(history, target, loginOf);
  const change = await release.prepare(client);

  const facts = listRollbackFacts(release, change, await findLostBuilds(client, release));
  const copy = { cluster, host: nodeTimers, profile: profileFor(cluster.engine) };
  const plan = await new Progress(1).during(() => planRollback(facts, gate, copy), 'Planning the rollback…');
  run.judgements.push(...plan.judgements);

  const goal = target.number === 0 ? 'the time before its first release' : english(describeRecord(target));
  const shown = isPassedOn(values) ? withoutPrivateValues(plan, { swarm: cluster, specs: target.services }) : plan;
  const basis = { swarm: [`It returns to ${goal}.`], stacks: [] };
  const report = reportOfRelease([shown], { basis, isVerbose: values.verbose });
  printReport(run, { ...report, title: `Plan for the rollback of stack ${stack}` });

  const command = rollbackCommand(run, stack, target.number || undefined);
  const question = `Return ${stack} on ${swarmName(values)} to ${goal}?`;
  if (!(await getConsent(run, { plans: [plan], gate, question, isAgreed }))) {
    tell(`${stack} was not rolled back. The command for that is:`, `  ${command}`);
    return 1;
  }

  const { outcome } = await deployWithOutput(run, { session, release, change, urls, planned: plan.judgements });
  if (outcome === 'stopped') tell(`The rollback of ${stack} is unfinished. To finish it, run:`, `  ${command}`);
  if (outcome === 'failed') tell(`${stack} has the specs of ${goal}, but it isn't well.`);
  if (outcome === 'well' || outcome === 'unchanged') tell(`${stack} is back at ${goal}.`);
  return exitStatuses[outcome];
}
