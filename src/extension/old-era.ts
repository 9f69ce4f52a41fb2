import * as vscode from 'vscode';
import { t } from '../views/model/l10n';
import { noSwarmsText } from '../views/model/status';
import type { App } from './app';
import { notify } from './ui/notify';

/** The commands that start from nothing and need swarm mode. The others find no service or node to work on. */
const needSwarmMode: ReadonlySet<string> = new Set([
  'initSwarm',
  'createService',
  'createSecret',
  'createConfig',
  'runHere',
  'runAllStacks',
  'deployStack',
  'diagnose',
  'runChaos',
  'compareNodes',
]);

/** Returns false, and tells the user why, if the displayed era is too old for a command. */
export function checkEraHas({ model }: App, command: string): boolean {
  if (model.era === '1.12' || !needSwarmMode.has(command)) return true;

  const learn = t('Learn…');
  void notify('information', noSwarmsText(model.era), learn).then(
    (chosen) => chosen === learn && vscode.commands.executeCommand('swarmscope.learn'),
  );
  return false;
}
