import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { byName } from '../../views/model/rows/rows';
import { stackNameOf } from '../../views/model/rows/stack-rows';
import type { App } from '../app';

/** Asks for one of the swarm's stacks, unless it has only one. Returns undefined if the user cancels. */
export async function pickRunningStack({ model }: App): Promise<string | undefined> {
  const stacks = [...new Set(model.objects.services.values().flatMap((service) => stackNameOf(service) || []))];
  if (stacks.length === 0) throw new Error(t('The swarm has no stacks.'));
  if (stacks.length === 1) return stacks[0];

  const items = stacks.sort(byName).map((label) => ({ label }));
  return (await vscode.window.showQuickPick(items, { placeHolder: t('Choose a stack') }))?.label;
}
