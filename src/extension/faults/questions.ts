import * as vscode from 'vscode';
import type { LabPlane } from '../../api';
import { planeLabel } from '../../trials/exercises/chaos/fault-words';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { hostname } from '../../views/model/rows/node-rows';
import { byName } from '../../views/model/rows/rows';
import type { App } from '../app';
import { notify } from '../ui/notify';
import { planeDetail } from './model/fault-text';

const allPlanes = [undefined, 'control', 'gossip', 'data', 'esp'] as const;

/** Prompts for a network plane. Returns undefined if the user cancels; an undefined `plane` means all planes. */
export async function askPlane(
  prompt: string,
  planes: readonly (LabPlane | undefined)[] = allPlanes,
): Promise<{ readonly plane: LabPlane | undefined } | undefined> {
  const items = planes.map((plane) => ({ label: editorText(planeLabel(plane)), detail: planeDetail(plane), plane }));
  return vscode.window.showQuickPick(items, { placeHolder: prompt, matchOnDetail: true });
}

export async function askNumber(
  prompt: string,
  numbers: readonly number[],
  text: (value: number) => string,
): Promise<number | undefined> {
  const items = numbers.map((value) => ({ label: text(value), value }));
  return (await vscode.window.showQuickPick(items, { placeHolder: prompt }))?.value;
}

/** Prompts for one side of a partition: the host names of at least one node, but not all. */
export async function askSide(app: App): Promise<readonly string[] | undefined> {
  const names = app.model.objects.nodes.values().map(hostname).sort(byName);
  const picked = await vscode.window.showQuickPick(names, {
    placeHolder: t('Choose the nodes to cut off from the rest of the swarm'),
    canPickMany: true,
  });
  if (!picked) return undefined;
  if (picked.length > 0 && picked.length < names.length) return picked;
  void notify('information', t('Choose at least one node, but not all of them.'));
  return undefined;
}

/** Prompts for the image whose pulls should fail: a service's image, or any other. */
export async function askImage(app: App): Promise<string | undefined> {
  const images = app.model.objects.services
    .values()
    .map((service) => (service.Spec.TaskTemplate.ContainerSpec?.Image ?? '').replace(/@.*/, ''));
  const other = t('Another image…');
  const picked = await vscode.window.showQuickPick([...new Set(images.filter(Boolean))].sort().concat(other), {
    placeHolder: t('Enter the image that nodes should fail to pull'),
  });
  if (picked !== other) return picked;
  const typed = await vscode.window.showInputBox({
    prompt: t('Enter the image that nodes should fail to pull'),
    placeHolder: 'nginx:1.29',
  });
  return typed?.trim() || undefined;
}

export async function runningContainerItems(app: App) {
  const containers = (await app.client.lab.containers()).filter(({ state }) => state === 'running');
  return containers
    .map(({ id, name, node, image }) => ({ label: name, description: `${node} · ${image}`, id, name }))
    .sort((a, b) => byName(a.label, b.label));
}

export async function askContainer(app: App): Promise<{ readonly id: string; readonly name: string } | undefined> {
  const items = await runningContainerItems(app);
  if (items.length > 0) return vscode.window.showQuickPick(items, { placeHolder: t('Choose a container') });
  void notify('information', t('No container is running.'));
  return undefined;
}
