import * as vscode from 'vscode';
import type { LabFault, LabFaultRequest, LabPlane } from '../../api';
import { t } from '../../views/model/l10n';
import { findMachine, listCutsOf } from '../../views/model/node-faults';
import { hostname } from '../../views/model/rows/node-rows';
import { byName } from '../../views/model/rows/rows';
import type { App } from '../app';
import type { Command, CommandInput } from '../commands/command';
import { commandTarget, registerAll } from '../commands/command';
import { endCommand } from '../ui/ending';
import { chaosCommand } from './chaos';
import { FaultList } from './fault-list';
import { askContainer, askImage, askNumber, askPlane, askSide } from './questions';

/** Prompts for a fault's missing parameters and returns its request, or undefined if the user cancels. */
type FaultPrompt = (app: App, input: CommandInput) => Promise<LabFaultRequest | undefined>;

const times = (factor: number): string => t('{0} times slower than normal', factor);

const cut =
  (planes?: readonly LabPlane[]): FaultPrompt =>
  async (app, input) => {
    const node = await commandTarget(app, 'node', input);
    const plane = node && (await askPlane(t('Choose the traffic to block on {0}', node.name), planes));
    return node && plane && { kind: 'cut', node: node.name, ...(plane.plane && { plane: plane.plane }) };
  };

const dropLargePackets: FaultPrompt = async (app, input) => {
  const node = await commandTarget(app, 'node', input);
  const largest =
    node &&
    (await askNumber(t('Choose which packets are dropped'), [1_450, 1_400, 1_280], (bytes) =>
      t('Packets larger than {0} bytes', bytes),
    ));
  return node && largest ? { kind: 'large packets', node: node.name, largest } : undefined;
};

const ofNode =
  (kind: 'checksum offload' | 'no ipvs'): FaultPrompt =>
  async (app, input) => {
    const node = await commandTarget(app, 'node', input);
    return node && { kind, node: node.name };
  };

const slowNode: FaultPrompt = async (app, input) => {
  const node = await commandTarget(app, 'node', input);
  const factor = node && (await askNumber(t('Choose how much to slow down {0}', node.name), [2, 5, 10, 60], times));
  return node && factor ? { kind: 'slow node', node: node.name, factor } : undefined;
};

const losePackets: FaultPrompt = async (app, input) => {
  const node = await commandTarget(app, 'node', input);
  const share = t('Percentage of packets to drop');
  const percent = node && (await askNumber(share, [5, 20, 50, 80, 99], (value) => `${value} %`));
  const plane = percent && (await askPlane(t('Choose the kind of packets to drop'), [undefined, 'gossip', 'data']));
  if (!node || !percent || !plane) return undefined;
  const lossy = plane.plane === 'gossip' || plane.plane === 'data' ? { plane: plane.plane } : {};
  return { kind: 'packet loss', percent, node: node.name, ...lossy };
};

const split: FaultPrompt = async (app) => {
  const side = await askSide(app);
  const plane = side && (await askPlane(t('Choose the traffic to block between the two groups of nodes')));
  if (!side || !plane) return undefined;
  const rest = app.model.objects.nodes
    .values()
    .map(hostname)
    .filter((name) => !side.includes(name));
  return { kind: 'partition', groups: [rest.sort(byName), side], ...(plane.plane && { plane: plane.plane }) };
};

const slowPulls: FaultPrompt = async () => {
  const factor = await askNumber(t('Choose how much to slow down image pulls'), [2, 10, 60], times);
  return factor ? { kind: 'slow pulls', factor } : undefined;
};

const failPull: FaultPrompt = async (app) => {
  const image = await askImage(app);
  return image === undefined ? undefined : { kind: 'failing pull', image };
};

const ofContainer =
  (kind: 'crash' | 'unhealthy' | 'stale record'): FaultPrompt =>
  async (app, { row }) => {
    const container = row?.containerID ?? (await askContainer(app))?.id;
    return container === undefined ? undefined : { kind, container };
  };

/** A command's ID and title, its kind of fault, and its questions if it has any. */
type FaultCommand = readonly [id: string, title: string, kind: LabFault['kind'], ask?: FaultPrompt];

const listFaultCommands = (): FaultCommand[] => [
  ['cutNode', t('Cut a node off from the network…'), 'cut', cut()],
  ['closePort', t('Close a port in a node’s firewall…'), 'cut', cut(['data', 'gossip', 'esp'])],
  ['dropLargePackets', t('Drop large packets (MTU)…'), 'large packets', dropLargePackets],
  [
    'breakChecksums',
    t('Break checksum offloading on a node’s network card…'),
    'checksum offload',
    ofNode('checksum offload'),
  ],
  ['removeIpvs', t('Disable IPVS on a node…'), 'no ipvs', ofNode('no ipvs')],
  ['leaveStaleRecord', t('Stop a task and leave a stale DNS record…'), 'stale record', ofContainer('stale record')],
  ['slowNode', t('Slow a node down…'), 'slow node', slowNode],
  ['losePackets', t('Drop a node’s packets…'), 'packet loss', losePackets],
  ['splitCluster', t('Split the swarm (partition)…'), 'partition', split],
  ['slowPulls', t('Slow down image pulls…'), 'slow pulls', slowPulls],
  ['failPull', t('Make pulls of an image fail…'), 'failing pull', failPull],
  ['registryDown', t('Turn off the registry'), 'registry down'],
  ['storeDown', t('Turn off the key-value store'), 'key-value store down'],
  ['upstreamDown', t('Turn off the upstream DNS'), 'upstream dns down'],
  ['crashContainer', t('Crash a container…'), 'crash', ofContainer('crash')],
  ['makeUnhealthy', t('Make a container unhealthy…'), 'unhealthy', ofContainer('unhealthy')],
];

/** Registers the Faults view and the commands that inject and heal faults. A program passes a fault's request body. */
export function registerFaults(app: App): { readonly faults: readonly LabFault[] } {
  const list = new FaultList(app);

  const add = async (request: LabFaultRequest, notifies: boolean): Promise<LabFault> => {
    const fault = await app.session.clientForCommand().lab.addFault(request);
    await list.read();
    if (!notifies) return fault;
    const ofTask = await list.isOfTask(fault);
    const { label, detail } = list.text(fault);
    const message = detail ? `${label}: ${detail}` : label;
    const isReplaced = fault.kind === 'crash' && ofTask;
    // A crash is over at once, so the list never has it.
    const isLasting = list.faults.some(({ id }) => id === fault.id);
    endCommand(app, {
      text: isReplaced ? t('{0}. The swarm replaces the task with a new one', label) : message,
      isTrue: async ({ lab }) => !isLasting || (await lab.faults()).some(({ id }) => id === fault.id),
    });
    return fault;
  };
  const commands: Command[] = listFaultCommands().map(([id, , kind, ask]) => ({
    id,
    async run(_app, input) {
      if (input.form) return add({ ...input.form, kind } as LabFaultRequest, false);
      const request = ask ? await ask(app, input) : ({ kind } as LabFaultRequest);
      return request && add(request, true);
    },
  }));
  commands.push({
    id: 'addFault',
    async run(_app, input) {
      if (input.form) return add(input.form as unknown as LabFaultRequest, false);
      const store = app.model.era !== '1.12';
      const items = listFaultCommands()
        .filter(([id]) => id !== 'storeDown' || store)
        .map(([id, label]) => ({ label, id }));
      if (list.faults.length > 0) items.push({ label: t('Heal a simulated fault…'), id: 'healFault' });
      const picked = await vscode.window.showQuickPick(items, { placeHolder: t('Choose a fault') });
      return picked && vscode.commands.executeCommand(`swarmscope.${picked.id}`);
    },
  });
  commands.push({
    id: 'healFault',
    async run(_app, input) {
      const { lab } = app.session.clientForCommand();
      if (input.row?.type === 'node') {
        const machine = findMachine(await lab.nodes(), input.row.name);
        for (const { id } of listCutsOf(await lab.faults(), machine.Hostname)) await lab.removeFault(id);
        return list.read();
      }

      // A row of the Faults view passes the fault itself, so `id` is set.
      let id = input.text('id');
      if (id === undefined) {
        const items = list.faults.map((fault) => ({ ...pickOf(list.text(fault)), id: fault.id }));
        id = (await vscode.window.showQuickPick(items, { placeHolder: t('Choose the simulated fault to end') }))?.id;
      }
      if (id !== undefined) await lab.removeFault(id);
      await list.read();
      return id;
    },
  });
  commands.push({
    id: 'healAll',
    async run() {
      const { lab } = app.session.clientForCommand();
      const faults = await lab.faults();
      for (const { id } of faults) await lab.removeFault(id);
      await list.read();
      return faults.map(({ id }) => id);
    },
  });
  commands.push(chaosCommand(app));
  registerAll(app, commands);
  return list;
}

function pickOf({ label, detail }: { readonly label: string; readonly detail: string }) {
  return { label, description: detail };
}
