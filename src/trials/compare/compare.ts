// Judges a change: the base is presumed to work, so only the problems that it lacks count.

import { uncheckedProblem } from '../../rules/unchecked/unchecked-change';
import type { OpenedProject } from '../../stack/project/open';
import { describeInputs } from '../analysis/analyse';
import type { AnalysisRequest } from '../analysis/analysis';
import { confineToRepository } from '../analysis/node-paths';
import { divideIntoRounds } from '../analysis/rounds';
import { applyRules, judgeStack } from '../analysis/rules';
import { readSettings } from '../analysis/settings';
import { judge } from '../judge/judge';
import { listRemovedServices } from '../plan/removed-services';
import { accountForChanges, isUnchecked } from './account';
import { compareWithBaseSide, countEarlier } from './base-side';
import type { Base, Comparison } from './comparison';
import { findEarlierRound, readSides } from './sides';
import { findUntrackedInputs, listStackAccounts } from './stack-accounts';

/** Works as `analyse` does. Both sides get the swarm, the images file and the silenced codes that the project has now. */
export async function compareWithBase(
  opened: OpenedProject,
  request: AnalysisRequest,
  base: Base,
): Promise<Comparison> {
  const caches = { documents: new Map(), loads: new Map() };
  const settings = await readSettings(opened.stacks[0]?.project, request);
  const now = { ...settings, files: { ...caches, ...request.files } };
  const past = { ...settings, files: { ...caches, ...base.files } };

  const sides = await readSides(opened, now, past, base.history);
  const rounds = divideIntoRounds(sides.stacks, sides.neighbours, ({ opened }) => sides.earlier.get(opened));
  const after = await applyRules(rounds, now);
  const before = await applyRules(
    rounds.map((round) => findEarlierRound(round, sides)),
    past,
  );

  const checked = after.stacks.map((stack) => {
    const old = before.stacks.find(({ opened }) => opened === sides.earlier.get(stack.opened)?.opened);
    return judgeStack(stack, { gate: request.gate, earlier: compareWithBaseSide(old && judgeStack(old, {}), stack) });
  });

  // The trial loads the simulation, which `check` must not wait for.
  const { trial } = request;
  const requests = trial && {
    now: { ...now, trial: await confineToRepository(trial, opened, settings) },
    past: {
      ...past,
      trial: await confineToRepository({ ...trial, disk: base.mounts, isBase: true }, opened, settings),
    },
  };
  const result =
    requests && (await (await import('./trial')).tryChangedStacks(rounds, { sides, checked, ...requests }));
  const { stacks = checked, assumptions = [], tried } = result ?? {};
  const untried = checked.filter(({ opened }) => !stacks.some((stack) => stack.opened === opened));
  const counts = [...stacks, ...untried].map(countEarlier);

  const unread = [...sides.unread, ...after.unread, ...(result?.unread ?? [])];
  const disks = [now.files.disk, past.files.disk] as const;
  const accounts = await listStackAccounts(
    { sides, tried, unread, judged: stacks, gate: request.gate },
    base.history,
    disks,
  );
  const changed = await accountForChanges({
    changes: base.history.changes,
    stacks: accounts,
    others: opened.neighbours,
    folders: opened.folders.length > 0 ? [...opened.folders, ...sides.formerFolders] : [],
    disks,
  });
  const { shownPath = String } = request.files;
  const files = changed.map((file) => ({ ...file, path: shownPath(file.path) }));

  return {
    stacks,
    trial: result?.trial,
    unread,
    ...describeInputs(sides, settings.cluster),
    difference: {
      stackCount:
        sides.stacks.filter(({ isUnsure }) => !isUnsure).length + sides.unread.length + sides.stillUnread.length,
      olderCount: counts.reduce((sum, { olderCount }) => sum + olderCount, sides.stillUnread.length),
      repaired: counts.flatMap(({ repaired }) => repaired),
      removed: sides.removed.flatMap(({ stack, isUnsure }) => (isUnsure ? [] : stack)),
      removedServices: stacks.flatMap(({ plan }) => (plan ? listRemovedServices(plan) : [])),
      files,
      unchecked: judge(files.filter(isUnchecked).map(uncheckedProblem), { gate: request.gate }),
      untracked: (await findUntrackedInputs(accounts, base.history, now.files.disk)).map((file) => shownPath(file)),
      assumptions,
    },
  };
}
