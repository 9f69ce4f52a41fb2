// Returns a stack to an earlier state: it looks, chooses the target, plans, asks, sends and waits as a deployment does.
import { once } from 'es-toolkit/function';
import { say } from '../formats/message';
import { imageOf } from '../stack/change/specs';
import type { ReleaseRecord } from '../stack/releases/record';
import { findObjection, readInTurn, withFreshPlans } from './attempts';
import { findLostBuilds, readBuilds } from './builds';
import { carryOut } from './carry-out';
import { addLook, lookAt } from './look';
import { makeRollback, needsLogins } from './rollback';
import type { Ending, Run, RunSettings } from './run';
import type { Surface } from './session';
import { openSession } from './session';
import type { ReleaseName, RollbackTarget } from './way-back';
import { findWayBack, isNamed } from './way-back';

export interface RollbackRequest extends RunSettings {
  readonly stack: string;
  readonly to: RollbackTarget;
  /** If this is set, no other release is taken back. */
  readonly newest?: ReleaseName | undefined;
}

/** Throws if the swarm can't be read, or if the target needs an object that is gone. */
export async function rollBack(request: RollbackRequest, surface: Surface): Promise<Ending> {
  const run = { ...openSession(surface), settings: request };
  const { stack } = request;

  // A second plan must not take back the release that has come between.
  let { newest } = request;
  function isStillNewest(record: ReleaseRecord | undefined): boolean {
    newest ??= record;
    return typeof request.to === 'object' || !newest || isNamed(record, newest);
  }

  const ended = await withFreshPlans(run, () => planAndSend(run, isStillNewest));
  const ending: Ending = { stack, outcome: 'declined', ...ended, isRollback: true };
  await run.report(ending);
  return ending;
}

async function planAndSend(
  run: Run<RollbackRequest>,
  isStillNewest: (record: ReleaseRecord | undefined) => boolean,
): Promise<Ending | undefined> {
  const { client, settings } = run;
  const { stack, to, urls, gate } = settings;
  const phase = { stacks: [stack], isRollback: true };

  const [read] = (await readInTurn(run, phase)) ?? [];
  if (!read) return undefined;
  if (!isStillNewest(read.records.at(-1))) {
    const reason = say('another client has changed {0} meanwhile', stack);
    return { stack, outcome: 'refused', reason };
  }

  const sites = to === 'automatic' ? await Promise.all(urls.map(run.isSiteUp)) : [];
  const look = lookAt(read, sites, settings.minUptime);
  const history = addLook(read, look);
  const way = findWayBack(history, to, look);
  if ('text' in way) return { stack, outcome: 'refused', reason: way };

  const { target } = way;
  const images = way.services.map(({ TaskTemplate }) => imageOf(TaskTemplate));
  const sendsLogins = settings.withRegistryAuth ?? needsLogins(history, target);
  const loginOf = sendsLogins ? await run.readLogins(images, settings) : undefined;
  if (sendsLogins && !loginOf) return undefined;

  const release = makeRollback(history, way, loginOf);
  const prepare = once(() => release.prepare(client));
  const proposal = await run.progress({ ...phase, step: 'plan' }, async ({ signal, tell }) => {
    const [change, problems] = await Promise.all([prepare(), findLostBuilds(client, release)]);
    const planned = { release, prepare, plan: await run.planRollback(release, { change, problems, gate }, signal) };
    await tell({ kind: 'planned', proposals: [planned] });
    return planned;
  });

  const { plan } = proposal;
  const objection = !plan && settings.consent === 'given' ? 'declined' : await findObjection(run, [proposal]);
  if (objection) return { stack, outcome: objection, plan, target };

  const confirmed = {
    ...proposal,
    urls,
    alwaysWaits: urls.length > 0,
    builds: await readBuilds(client, history.state),
  };
  return {
    ...(await run.progress({ ...phase, step: 'send' }, (progress) => carryOut(run, confirmed, progress))),
    target,
  };
}
