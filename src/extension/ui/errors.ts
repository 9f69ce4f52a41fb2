import * as vscode from 'vscode';
import { SimulationEnded } from '../../client/background/simulation-ended';
import { adviceFor } from '../../views/model/advice';
import { t } from '../../views/model/l10n';
import { tellEnded } from './ended';
import { notify } from './notify';

let isReal = (): boolean => false;

/** Called once by the extension's entry: advice for the simulation is of no use on a real engine. */
export function adviseOn(real: () => boolean): void {
  isReal = real;
}

/** The one place where refusals and failures are shown: Docker's own text, and what to do next. */
export async function showError(log: vscode.LogOutputChannel, error: unknown): Promise<void> {
  if (error instanceof SimulationEnded) return tellEnded(log, error);
  const message = error instanceof Error ? error.message : String(error);
  log.error(error instanceof Error ? (error.stack ?? message) : message);
  const advice = adviceFor(message, isReal());
  const text = advice ? `${message.replace(/\.?$/, '.')} ${advice.text}` : message;
  const showLog = t('Show Log');
  // With a button the notification is shown unfolded; a long refusal would be cut off otherwise.
  const buttons = [advice?.command?.title ?? showLog];
  const chosen = await notify('error', text, ...buttons);
  if (chosen === showLog) log.show();
  else if (chosen && advice?.command) await vscode.commands.executeCommand(advice.command.id);
}
