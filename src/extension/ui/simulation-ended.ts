import * as vscode from 'vscode';
import type { SimulationEnded } from '../../client/background/simulation-ended';
import { t } from '../../views/model/l10n';
import { notify } from './notify';

let isShowing = false;

/** Reports that the simulation crashed, once for all waiting callers, and offers ways to recover. */
export async function notifySimulationEnded(
  log: vscode.LogOutputChannel,
  { message, kept, limit }: SimulationEnded,
): Promise<void> {
  log.error(`the simulation ended: ${message}`);
  if (isShowing) return;
  isShowing = true;
  const again = t('Open Again');
  const undo = t('Undo Last Change');
  const startOver = t('Start Over');
  const why =
    limit === undefined
      ? t('The simulation has stopped: {0}.', message)
      : t('The swarm needs more memory than its limit of {0} MB. Raise the setting swarmscope.memoryLimit.', limit);
  const text = kept ? `${why} ${t('Swarmscope has kept the swarm’s history, so you can open the swarm again.')}` : why;
  // After running out of memory, reopening would fail again, so offer Undo first.
  const buttons = !kept ? [again] : limit === undefined ? [again, undo] : [undo, again];
  const chosen = await notify('error', text, ...buttons, startOver);
  isShowing = false;
  if (chosen === startOver) await vscode.commands.executeCommand('swarmscope.startOver', {});
  else if (chosen) await vscode.commands.executeCommand('swarmscope.openAgain', { undo: chosen === undo });
}
