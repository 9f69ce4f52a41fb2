// Judges a change: the base is presumed to work, so only the problems that it lacks count.

import { isFileProblem } from '../../stack/checks/diagnostic';
import type { OpenedProject } from '../../stack/project/open';
import { describeInputs } from '../analysis/analyse';
import type { AnalysisRequest } from '../analysis/analysis';
import { compareSides } from '../analysis/earlier';
import { confineToRepository } from '../analysis/node-paths';
import { divideIntoRounds } from '../analysis/rounds';
import { applyRules } from '../analysis/rules';
import { readSettings } from '../analysis/settings';
import { accountForChanges } from './account';
import type { Base, Comparison } from './comparison';
import { findEarlierRound, readSides } from './sides';
import { listStackAccounts } from './stack-accounts';

/** Works as `analyse` does. Both sides get the swarm, the images file and the silenced codes that the project has now. */
export async function compareWithBase(
  opened: OpenedProject,
  request: AnalysisRequest,
  base: Base,
): Promise<Comparison> {
  const documents = new Map();
  const settings = await readSettings(opened.stacks[0]?.project, request);
  const now = { ...settings, files: { documents, ...request.files } };
  const past = { ...settings, files: { documents, ...base.files } };

  const sides = await readSides(opened, now, past, base.history);
  const rounds = divideIntoRounds(sides.stacks, sides.neighbours, ({ opened }) => sides.earlier.get(opened));
  const after = await applyRules(rounds, now);
  const before = await applyRules(
    rounds.map((round) => findEarlierRound(round, sides)),
    past,
  );

  const checked = after.stacks.map((stack) => {
    const old = before.stacks.find(({ opened }) => opened === sides.earlier.get(stack.opened)?.opened);
    const findings = compareSides(old, stack);
    return { ...stack, findings, problems: findings.added, diagnostics: findings.added.filter(isFileProblem) };
  });
  const list = (part: 'kept' | 'gone') =>
    checked.flatMap(({ findings }) => findings[part]).filter(({ severity }) => severity !== 'note');
  const ofRules = {
    stacks: checked,
    unread: [],
    olderCount: list('kept').length,
    repaired: list('gone'),
    assumptions: [],
    removedServices: [],
    tried: undefined,
  };

  // The trial loads the simulation, which `check` must not wait for.
  const { trial } = request;
  const requests = trial && {
    now: { ...now, trial: await confineToRepository(trial, opened, settings) },
    past: {
      ...past,
      trial: await confineToRepository({ ...trial, disk: base.mounts, isBase: true }, opened, settings),
    },
  };
  const { olderCount, repaired, assumptions, removedServices, tried, ...result } = requests
    ? await (await import('./trial')).tryChangedStacks(rounds, { sides, checked, ...requests })
    : ofRules;

  const unread = [...sides.unread, ...after.unread, ...result.unread];
  const disks = [now.files.disk, past.files.disk] as const;
  const changed = await accountForChanges({
    changes: base.history.changes,
    stacks: await listStackAccounts({ sides, tried, unread }, base.history, disks),
    others: opened.neighbours,
    folders: opened.folders.length > 0 ? [...opened.folders, ...sides.formerFolders] : [],
    disks,
  });
  const { shownPath = String } = request.files;

  return {
    ...result,
    unread,
    ...describeInputs(sides, settings.cluster),
    difference: {
      stackCount:
        sides.stacks.filter(({ isUnsure }) => !isUnsure).length + sides.unread.length + sides.stillUnread.length,
      olderCount: olderCount + sides.stillUnread.length,
      repaired: repaired.map(({ code, severity, message }) => ({ code, severity, message })),
      removed: sides.removed.map(({ stack }) => stack),
      removedServices,
      files: changed.map((file) => ({ ...file, path: shownPath(file.path) })),
      assumptions,
    },
  };
}
