// Judges a change: the base is presumed to work, so only the problems that it lacks count.

import { isFileProblem } from '../../stack/checks/diagnostic';
import type { OpenedProject } from '../../stack/project/open';
import { roundsOf } from '../analysis/analyse';
import type { AnalysisRequest } from '../analysis/analysis';
import { compareSides } from '../analysis/earlier';
import { applyRules } from '../analysis/rules';
import { readSettings } from '../analysis/settings';
import type { Base, Comparison } from './comparison';
import { findEarlierRound, readSides } from './sides';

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

  const sides = await readSides(opened, now, past);
  const rounds = roundsOf(sides.stacks, sides.neighbours);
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
  };

  // The trial loads the simulation, which `check` must not wait for.
  const { trial } = request;
  const requests = trial && { now: { ...now, trial }, past: { ...past, trial: { ...trial, disk: base.mounts } } };
  const { olderCount, repaired, assumptions, ...result } = requests
    ? await (await import('./trial')).tryChangedStacks(rounds, { sides, checked, ...requests })
    : ofRules;

  return {
    ...result,
    unread: [...sides.unread, ...after.unread, ...result.unread],
    loaded: [...sides.stacks, ...sides.neighbours].map(({ stack, written }) => ({ stack, loaded: written })),
    notices: sides.notices,
    cluster: settings.cluster,
    difference: {
      stackCount: sides.stacks.length + sides.unread.length + sides.stillUnread,
      olderCount: olderCount + sides.stillUnread,
      repaired: repaired.map(({ code, severity, message }) => ({ code, severity, message })),
      removed: sides.removed.map(({ stack }) => stack),
      assumptions,
    },
  };
}
