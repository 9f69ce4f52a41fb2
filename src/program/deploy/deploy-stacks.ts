// Deploys the stacks of a request. Each is sent once the tasks of the one before run, and all are watched together.
import type { EndedRelease, Session } from '../../deploy/deploy';
import { isOutdatedPlan } from '../../deploy/recording';
import type { FileRelease } from '../../deploy/release';
import { askSite } from '../../deploy/sites';
import { defaultGate } from '../../problems/gate';
import { SharedReading } from '../../trials/doctor/shared-reading';
import type { JudgedPlan } from '../../trials/plan/plan';
import { describeError } from '../engine-error';
import { printError } from '../usage';
import { getConsent } from './consent';
import type { LoadedStacks } from './plan';
import { planReleases } from './plan';
import { withFreshPlans } from './reading';
import { rollBack } from './rollback';
import type { Run } from './run';
import { canAsk, rollbackCommand, swarmName, tell } from './run';
import { deployWithOutput, exitStatuses } from './send';

interface Planned {
  readonly release: FileRelease;
  readonly plan: JudgedPlan;
}

interface Result extends EndedRelease {
  readonly stack: string;
  readonly urls: readonly URL[];
  /** True if the run has tried to take the release back. */
  readonly isTakenBack?: boolean;
}

/** Returns the exit status. */
export async function deployStacks(run: Run, loaded: LoadedStacks): Promise<number> {
  const { values, gate } = run;
  const results: Result[] = [];
  const listOpen = () => loaded.stacks.filter(({ stated }) => !results.some(({ stack }) => stack === stated.name));

  const planStatus = await withFreshPlans(async (refusedSecrets) => {
    if (results.some(hasGoneWrong)) return 0;

    const { planned, session } = await planReleases(run, { ...loaded, stacks: listOpen() }, refusedSecrets);
    const plans = planned.map(({ plan }) => plan);
    run.judgements.push(...plans.flatMap(({ judgements }) => judgements));

    const question = `Deploy ${plans.map(({ stack }) => stack).join(', ')} to ${swarmName(values)}?`;
    if (!(await getConsent(run, { plans, gate, question, isAgreed: values.yes === true }))) {
      if (results.length === 0) tell('Nothing was sent.');
      return 1;
    }

    await sendInTurn(run, session, planned, results);
    return 0;
  });

  const list = (stacks: readonly { readonly stack: string }[]) => stacks.map(({ stack }) => stack).join(', ');
  const unchanged = results.filter(({ outcome }) => outcome === 'unchanged');
  if (unchanged.length === loaded.stacks.length) tell(`The swarm runs ${list(unchanged)} as the files say already.`);

  const wrong = results.filter(hasGoneWrong);
  const deployed = results.filter((result) => !wrong.includes(result) && !unchanged.includes(result));
  const open = listOpen().map(({ stated }) => ({ stack: stated.name }));
  if (deployed.length > 0 && wrong.length + open.length > 0)
    tell(`These stacks were deployed, and stay: ${list(deployed)}.`);
  if (results.length > 0 && open.length > 0) tell(`These stacks were not deployed: ${list(open)}.`);
  for (const result of wrong.filter(({ isTakenBack }) => !isTakenBack)) await offerWayBack(run, result);

  const statuses = [planStatus, ...wrong.map(({ outcome }) => exitStatuses[outcome])];
  return statuses.includes(1) ? 1 : Math.max(...statuses);
}

const hasGoneWrong = ({ outcome }: Result): boolean => exitStatuses[outcome] !== 0;

/** Adds the result of each stack that it has begun to `results`. Throws OutdatedPlan, once those have ended. */
async function sendInTurn(run: Run, session: Session, planned: readonly Planned[], results: Result[]): Promise<void> {
  const reading = planned.length > 1 ? new SharedReading(performance) : undefined;
  // A site that is down may need all of the stacks, so only the last wait asks for it.
  const upBefore = planned.length > 1 ? await findWorkingSites(run.urls) : [];
  const begun: Promise<unknown>[] = [];
  const printed = new Set<string>();
  let isStopped = false;
  let outdated: unknown;

  async function deployOne({ release, plan }: Planned, isLast: boolean, onRunning: () => void) {
    const { stack } = release;
    const urls = isLast ? run.urls : upBefore;
    // A later stack may need the networks of an earlier one, so its specs get their IDs only now.
    const change = await release.prepare(run.client);
    const own = { ...session, alwaysWaits: isLast && urls.length > 0 };
    const confirmed = { session: own, release, change, planned: plan.judgements, urls, reading, printed, onRunning };

    const result = { ...(await deployWithOutput(run, confirmed)), stack, urls };
    isStopped ||= hasGoneWrong(result);
    const isTakenBack = run.values['failure-action'] === 'rollback' && hasFailed(result);
    results.push({ ...result, isTakenBack });
    if (isTakenBack) await takeBack(run, result, true);
  }

  for (const one of planned) {
    if (isStopped) break;

    await new Promise<void>((goOn) => {
      // A site's answer doesn't say which stack has broken it, so with a site each wait ends before the next stack.
      const onRunning = () => run.urls.length === 0 && goOn();
      const ended = deployOne(one, one === planned.at(-1), onRunning).catch((error: unknown) => {
        isStopped = true;
        if (isOutdatedPlan(error)) outdated = error;
        else {
          printError(describeError(error));
          results.push({ stack: one.release.stack, urls: [], outcome: 'stopped' });
        }
      });
      begun.push(ended.finally(goOn));
    });
  }

  await Promise.all(begun);
  if (outdated) throw outdated;
}

async function findWorkingSites(urls: readonly URL[]): Promise<URL[]> {
  const answers = await Promise.all(urls.map((url) => askSite(url)));
  return urls.filter((_, index) => Number(answers[index]) < 400);
}

/** A conflict means that another client is changing the stack. An unchecked result is no failure either. */
const hasFailed = ({ outcome, record, applied }: Result): boolean =>
  record !== undefined && (outcome === 'failed' || (outcome === 'stopped' && applied?.conflicts.length === 0));

async function offerWayBack(run: Run, result: Result): Promise<void> {
  const { stack, outcome, record } = result;
  if (outcome === 'replaced') return;
  if (!record) return tell(`The deployment has changed nothing in ${stack}, so there is nothing to take back.`);
  if (hasFailed(result) && canAsk(run.values)) return takeBack(run, result, false);

  const to = hasFailed(result) ? undefined : 'previous';
  tell(`To take release ${record.number} of ${stack} back, run:`, `  ${rollbackCommand(run, stack, to)}`);
}

/** The values of --accept apply only to the deployment, so the rollback gets the default gate. */
async function takeBack(run: Run, { stack, record, urls }: Result, isAgreed: boolean): Promise<void> {
  const request = { stack, to: 'before-failure', own: record?.number, gate: defaultGate, isAgreed, urls } as const;
  await rollBack(run, request).catch((error: unknown) => {
    printError(describeError(error));
    tell(`To take the deployment of ${stack} back, run:`, `  ${rollbackCommand(run, stack)}`);
  });
}
