// Takes back a change of the simulated swarm, by continuing its timeline from the moment before.
import { shortList } from '../../observation/swarm-problem';
import { MemoryBudget } from '../../simulation/engine/past/memory-budget';
import { t } from '../../views/model/l10n';
import { eventText } from '../../views/timeline/model/texts';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import type { Button } from '../ui/buttons';
import { notifyWithButtons } from '../ui/buttons';
import { notify } from '../ui/notify';

/** The megabytes that the simulation has at least, unless the user limits them. */
const leastMemory = 1_024;
/** The recorded changes of a task, as the timeline keeps them. */
const changesPerTask = 16;

/** The history that *Start Over* has left, until another swarm replaces the new one. */
const leftSwarms = new WeakMap<App, string>();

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
  if (app.real !== undefined) return revert && { label: t('Revert…'), run: revert };

  const mark = app.session.lastCommand;
  return canUndo(app) ? { label: t('Undo'), run: () => undo(app, mark) } : undefined;
}

/** Says what a user's change has done, with the button that takes it back. */
export function notifyChange(app: App, text: string, revert?: () => Promise<unknown>, ...more: Button[]): void {
  notifyWithButtons(app.log, 'information', text, [...more, takeBackButton(app, revert)]);
}

/** Takes back a command's change with all later ones, or else the last change. Returns false if there is none. */
export async function undo(app: App, mark?: string): Promise<boolean> {
  checkSimulated(app);
  const undone = await app.travel.undo(mark);
  const [wanted, ...later] = undone?.changes ?? [];
  const left = leftSwarms.get(app);
  if (!wanted && mark === undefined && left !== undefined) return returnToSwarm(app, left);
  if (!undone || !wanted) {
    void notify('information', mark ? t('The swarm no longer has that change.') : t('There is no change to undo.'));
    return false;
  }

  const texts = [t('Undone: {0}.', shortList([...new Set(wanted.map(eventText))]))];
  if (later.length > 0) texts.push(t('Later changes that went with it: {0}.', later.length));
  const redo = async () => {
    checkSimulated(app);
    await app.travel.redo(undone);
  };
  notifyWithButtons(app.log, 'information', texts.join(' '), [{ label: t('Redo'), run: redo }]);
  return true;
}

/** Lets *Undo* return to the swarm that *Start Over* has just left, and returns the button for that. */
export function keepLeftSwarm(app: App, branch: string): Button {
  leftSwarms.set(app, branch);
  const listener = app.onDidChangeLab((path) => {
    if (!/^\/lab\/(reset|journal)/.test(path) && !path.startsWith(`/lab/branches/${branch}`)) return;

    if (leftSwarms.get(app) === branch) leftSwarms.delete(app);
    listener.dispose();
  });
  return { label: t('Undo'), run: () => returnToSwarm(app, branch) };
}

async function returnToSwarm(app: App, branch: string): Promise<boolean> {
  checkSimulated(app);
  await app.travel.returnTo(branch);
  void notify('information', t('Your previous swarm is back.'));
  return true;
}

/** A notification outlives the switch to another swarm. */
function checkSimulated({ real }: App): void {
  if (real !== undefined)
    throw new Error(t('The editor is connected to a real swarm. Return to the simulation first.'));
}
