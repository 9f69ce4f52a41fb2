// The commands and buttons that take back a change of the simulated swarm, and bring it back.
import { MemoryBudget } from '../../simulation/engine/past/memory-budget';
import { t } from '../../views/model/l10n';
import type { UndoTarget } from '../../views/timeline/histories';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import type { Button } from '../ui/buttons';
import { notifyWithButtons } from '../ui/buttons';
import { notify } from '../ui/notify';

/** The megabytes that the simulation has at least, unless the user limits them. */
const leastMemory = 1_024;
/** The recorded changes of a task, as the timeline keeps them. */
const changesPerTask = 16;

/** Going back needs the memory for a second swarm. */
export function canUndo({ real, model }: App): boolean {
  if (real !== undefined) return false;

  const { tasks, nodes } = model.objects;
  const size = tasks.size + 5 * nodes.size;
  const memory = (setting('memoryLimit') ?? leastMemory) * 2 ** 20;
  return new MemoryBudget({ size: () => size, memory }).clusters(changesPerTask * size) >= 1;
}

/**
 * Returns the button that takes back the change which was just sent. A real swarm has no way back in time, so it gets
 * only `revert`, which is a change of its own with a forecast.
 */
export function takeBackButton(app: App, revert?: () => Promise<unknown>): Button | undefined {
  if (app.real !== undefined) return revert && { label: t('Roll Back…'), run: revert };

  return canUndo(app) ? undoButton(app, { command: app.session.lastCommand }) : undefined;
}

export const undoButton = (app: App, target: UndoTarget): Button => ({
  label: t('Undo'),
  run: () => undo(app, target),
});

/** Returns the button that leads back to the user's swarm, which another one has replaced. */
export const returnButton = (app: App, replaced: string | undefined): Button | false =>
  replaced !== undefined && { ...undoButton(app, { replaced }), label: t('Return to My Swarm') };

/** Takes back a step with all later ones, or else the last step. Returns false if there is none. */
export async function undo(app: App, target?: UndoTarget): Promise<boolean> {
  checkSimulated(app);
  const undone = await app.travel.undo(target);
  if (!undone) {
    void notify('information', target ? t('The swarm no longer has that change.') : t('There is no change to undo.'));
    return false;
  }

  const texts = [t('Undone: {0}.', undone.step)];
  if (undone.later > 0) texts.push(t('Later changes that went with it: {0}.', undone.later));
  notifyWithButtons(app.log, 'information', texts.join(' '), [
    { label: t('Redo'), run: () => redo(app, undone.branch) },
  ]);
  return true;
}

/** Brings back the step that was undone last. With `branch`, it must be that history's. Returns false if there is none. */
export async function redo(app: App, branch?: string): Promise<boolean> {
  checkSimulated(app);
  const step = await app.travel.redo(branch);
  const refusal =
    branch === undefined
      ? t('There is no change to redo.')
      : t('This can’t be redone, because the swarm has changed since. The timeline lists the old histories.');
  void notify('information', step === undefined ? refusal : t('Redone: {0}.', step));
  return step !== undefined;
}

/** A notification outlives the switch to another swarm. */
function checkSimulated({ real }: App): void {
  if (real !== undefined)
    throw new Error(t('The editor is connected to a real swarm. Return to the simulation first.'));
}
