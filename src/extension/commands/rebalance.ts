// Docker moves no running task to a node that comes back. Only a restart of its service spreads the tasks again.
import * as vscode from 'vscode';
import { isUpdating } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import { t } from '../../views/model/l10n';
import { hostname } from '../../views/model/rows/node-rows';
import { whyUnknown } from '../../views/model/status';
import { listUnevenServices } from '../../views/model/uneven-services';
import type { App } from '../app';
import type { Button } from '../ui/buttons';
import { notifyWithButtons } from '../ui/buttons';
import { notify } from '../ui/notify';
import { restartServices } from './change-service';
import type { CommandInput } from './command';

/** Restarts the services whose tasks are spread unevenly, and returns their names. */
export async function rebalanceTasks(app: App, input: CommandInput): Promise<string[] | undefined> {
  const client = app.session.clientForCommand();
  await app.model.refresh();
  const unknown = whyUnknown(app.model);
  if (unknown) throw new Error(unknown);

  const uneven = listUnevenServices(app.model.objects);
  const [first, ...others] = uneven.map(({ ID, Spec }) => ({ type: 'service' as const, id: ID, name: Spec.Name }));
  if (!first) {
    const text = app.model.objects.services.values().some(isUpdating)
      ? t('An update is still moving tasks. Try again when it has ended.')
      : t('A restart would spread the tasks no better. Constraints and volumes may keep them on their nodes.');
    if (!input.form) void notify('information', text);
    return [];
  }

  const restarted = await restartServices(app, client, input, [first, ...others]);
  return restarted && uneven.map(({ Spec }) => Spec.Name);
}

/** Returns the button if it would move tasks. `activated` has the IDs of the nodes that have just become active. */
export function rebalanceButtons({ model }: App, activated: readonly string[] = []): Button[] {
  const run = () => vscode.commands.executeCommand('swarmscope.rebalanceTasks');
  return listUnevenServices(model.objects, activated).length > 0 ? [{ label: t('Rebalance Tasks'), run }] : [];
}

/** Offers the button when a simulated node that was down is ready again. Returns the unsubscribe function. */
export function offerRebalancing(app: App): () => void {
  const { model } = app;
  const down = new Set<string>();

  return model.onDidChange(({ nodes }) => {
    if (!model.simulated || model.clock?.present || app.readOnly || app.travel.changing) return down.clear();

    const back: string[] = [];
    for (const id of nodes) {
      const node = model.objects.nodes.get(id);
      if (!node) down.delete(id);
      else if (node.Status.State === 'down') down.add(id);
      else if (node.Status.State === 'ready' && down.delete(id)) back.push(hostname(node));
    }

    const buttons = back.length > 0 ? rebalanceButtons(app) : [];
    if (buttons.length === 0) return;

    const text = t('The swarm has {0} back, but it moves no running task there by itself.', shortList(back));
    notifyWithButtons(app.log, 'information', text, buttons);
  });
}
