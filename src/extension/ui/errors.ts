import * as vscode from 'vscode';
import { SimulationEnded } from '../../client/background/simulation-ended';
import { adviceFor } from '../../views/model/advice';
import { t } from '../../views/model/l10n';
import { notify } from './notify';
import { notifySimulationEnded } from './simulation-ended';

let isReal = (): boolean => false;

/**
 * Sets the function that says whether a real swarm is shown, so that errors there omit advice meant for the simulation.
 * Called once at activation.
 */
export function setIsReal(real: () => boolean): void {
  isReal = real;
}

/** Shows and logs an error: Docker's own message, followed by advice. All errors go through this function. */
export async function showError(log: vscode.LogOutputChannel, error: unknown): Promise<void> {
  if (error instanceof SimulationEnded) return notifySimulationEnded(log, error);
  const message = error instanceof Error ? error.message : String(error);
  log.error(error instanceof Error ? (error.stack ?? message) : message);
  const advice = adviceFor(message, isReal());
  const text = advice ? `${message.replace(/\.?$/, '.')} ${advice.text}` : message;
  const showLog = t('Show Log');
  // Always add a button, which expands the notification so that a long error isn't cut off.
  const buttons = [advice?.command?.title ?? showLog];
  const chosen = await notify('error', text, ...buttons);
  if (chosen === showLog) log.show();
  else if (chosen && advice?.command) await vscode.commands.executeCommand(advice.command.id);
}
