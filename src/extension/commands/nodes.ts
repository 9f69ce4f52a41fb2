import * as vscode from 'vscode';
import type { LabNode, NodeAvailability, NodeRole, NodeSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isSameValue } from '../../trials/run/prepared/edits';
import type { Write } from '../../trials/run/prepared/prepare';
import { prepareChange } from '../../trials/run/prepared/prepare';
import { parsePairs } from '../../views/model/forms/units';
import { t } from '../../views/model/l10n';
import { findMachine } from '../../views/model/node-faults';
import { byName } from '../../views/model/rows/rows';
import type { App } from '../app';
import { changedEntries, dockerCommand, toKeyValueStrings } from '../forms/docker-command';
import { checkedPairs, listQuestion } from '../forms/list-question';
import { takeBackButton } from '../timeline/undo';
import type { Look } from '../ui/ending';
import { endCommand, showsSteps } from '../ui/ending';
import { notify } from '../ui/notify';
import { quickInput } from '../wizard/quick-input';
import { runWizard } from '../wizard/wizard';
import { throwUnlessComplete } from './change-texts';
import type { CommandInput } from './command';
import {
  actOnEach,
  commandTarget,
  commandTargets,
  formTitle,
  joinObjectNames,
  pickerCandidates,
  pickerPrompt,
} from './command';
import { revertWrite, runChange, sendWrite } from './confirm-write';
import { requestsProposal } from './forecast-change';
import { rebalanceButtons } from './rebalance';
import { nodeChoices } from './what-fits';

type Done = { readonly node: string };
type Added = { readonly ID: string; readonly Hostname: string };

/** The milliseconds for which a new node may take to be ready. */
const joinTime = 5_000;

/** Updates a node's current spec, unless that changes nothing. Returns the previous spec. */
async function updateNode({ nodes }: EngineClient, id: string, change: (spec: NodeSpec) => Partial<NodeSpec>) {
  const { Version, Spec } = await nodes.inspect(id);
  const wanted = { ...Spec, ...change(Spec) };
  if (!isSameValue(wanted, Spec)) await nodes.update(id, Version.Index, wanted);
  return Spec;
}

/** Runs `docker node update --availability`. */
export function setAvailability(availability: NodeAvailability) {
  return async (app: App, input: CommandInput): Promise<Done | undefined> => {
    const client = app.session.clientForCommand();
    const none = t('The availability of each node is already "{0}".', availability);
    const choices = nodeChoices(app, ({ Spec }) => Spec.Availability !== availability, none);
    const objects = await commandTargets(app, 'node', input, choices);
    if (!objects) return undefined;
    const confirmation = input.asking(availabilityQuestion(availability, objects));
    const write: Write<{ name: string }[]> = async (to) => {
      const changed: { name: string }[] = [];
      await actOnEach(objects, async ({ id, name }) => {
        const before = await updateNode(to, id, () => ({ Availability: availability }));
        if (before.Availability !== availability) changed.push({ name });
      });
      return changed;
    };

    const done = await sendWrite(app, client, confirmation, write, (changed, sent) => {
      if (input.form) return;

      const names = joinObjectNames(changed);
      const text =
        changed.length > 1
          ? t('The availability of the nodes {0} is now "{1}".', names, availability)
          : availabilityText(availability, names);
      const spread =
        availability === 'active'
          ? rebalanceButtons(
              app,
              objects.map(({ id }) => id),
            )
          : [];
      const takeBack = takeBackButton(app, () => revertWrite(app, client, sent));
      endCommand(app, { text, isTrue: showsSteps(sent), buttons: [...spread, takeBack] });
    });
    return done && { node: objects[0].id };
  };
}

/**
 * Runs `docker node update --label-add` and `--label-rm`. Shows a list, or takes all of the node's labels as `{ node,
 * labels: ['disk=ssd'] }`.
 */
export async function editNodeLabels(app: App, input: CommandInput): Promise<Done | undefined> {
  const client = app.session.clientForCommand();
  const object = await commandTarget(app, 'node', input);
  if (!object) return undefined;
  const before = toKeyValueStrings((await client.nodes.inspect(object.id)).Spec.Labels);
  /**
   * Returns a write that applies only the user's label edits, and keeps the labels that other clients changed in the
   * meantime.
   */
  const change =
    (from: readonly string[], to: readonly string[]): Write<Done> =>
    async (engine) => {
      await updateNode(engine, object.id, ({ Labels }) => {
        const kept = toKeyValueStrings(Labels).filter((label) => to.includes(label) || !from.includes(label));
        return { Labels: parsePairs([...kept, ...to.filter((label) => !from.includes(label))]) };
      });
      return { node: object.id };
    };
  const checked = (labels: readonly string[]) => toKeyValueStrings(parsePairs(checkedPairs(labels)));
  const confirmation = input.asking(t('Change the labels of {0}?', object.name));
  if (input.form) {
    if (!Array.isArray(input.form.labels)) throw new Error('"labels" is missing: a list such as ["disk=ssd"]');
    return sendWrite(app, client, confirmation, change(before, checked(input.form.labels.map(String))));
  }
  const list = {
    flag: 'label',
    title: t('Labels'),
    prompt: t('Enter one label, such as {0}', 'disk=ssd'),
    write: checked,
  } as const;
  return runWizard(quickInput, {
    title: formTitle(app, object.name),
    state: checked([...before, ...input.proposed]),
    questions: [listQuestion<string[]>({ ...list, read: (labels) => labels }, t('Apply the changes'))],
    command: (labels) => dockerCommand('node update', changedEntries('label', before, labels), object.name),
    async finish(labels) {
      if (changedEntries('label', before, labels).length === 0) return undefined;
      return sendWrite(app, client, confirmation, change(before, labels), (_, sent) =>
        endCommand(app, {
          text: t('The labels of {0} were changed.', object.name),
          isTrue: showsSteps(sent),
          buttons: [takeBackButton(app, () => revertWrite(app, client, sent))],
        }),
      );
    },
  });
}

function availabilityQuestion(availability: NodeAvailability, nodes: readonly { readonly name: string }[]): string {
  const names = joinObjectNames(nodes);
  if (availability !== 'drain') return availability === 'pause' ? t('Pause {0}?', names) : t('Activate {0}?', names);
  return nodes.length > 1 ? t('Drain the nodes {0}?', names) : t('Drain the node {0}?', names);
}

function availabilityText(availability: NodeAvailability, name: string): string {
  switch (availability) {
    case 'active':
      return t('{0} accepts tasks again.', name);
    case 'pause':
      return t('{0} is paused. Its tasks stay, and new tasks go to other nodes.', name);
    case 'drain':
      return t('{0} is drained. Its tasks move to other nodes.', name);
  }
}

function roleChoices(app: App, role: NodeRole) {
  if (role === 'manager') return nodeChoices(app, ({ Spec }) => Spec.Role !== role, t('All nodes are managers.'));

  const managers = app.model.objects.nodes.values().filter(({ Spec }) => Spec.Role === 'manager');
  const none = t('Promote another node first, because a swarm needs a manager.');
  return nodeChoices(app, (node) => managers.length > 1 && managers.includes(node), none);
}

/** Runs `docker node promote` or `demote`, with the CLI's messages. */
export function setRole(role: NodeRole) {
  return async (app: App, input: CommandInput): Promise<Done | undefined> => {
    const client = app.session.clientForCommand();
    const object = await commandTarget(app, 'node', input, roleChoices(app, role));
    if (!object) return undefined;
    const node = await client.nodes.inspect(object.id);
    if (node.Spec.Role === role) {
      const text =
        role === 'manager'
          ? t('Node {0} is already a manager.', object.name)
          : t('Node {0} is already a worker.', object.name);
      if (!input.form) void notify('information', text);
      return { node: object.id };
    }
    const question =
      role === 'manager'
        ? t('Promote the node {0} to a manager?', object.name)
        : t('Demote the node {0} to a worker?', object.name);
    const write: Write = (to) => updateNode(to, node.ID, () => ({ Role: role }));
    const text =
      role === 'manager'
        ? t('Node {0} promoted to a manager in the swarm.', object.name)
        : t('Manager {0} demoted in the swarm.', object.name);
    const done = await sendWrite(app, client, input.asking(question), write, (_, sent) => {
      if (!input.form) endCommand(app, { text, isTrue: showsSteps(sent) });
    });
    return done ? { node: object.id } : undefined;
  };
}

/** Adds a simulated machine to the swarm. Prompts for its role and name, or takes `{ role?, name? }`. */
export async function addNode(app: App, input: CommandInput): Promise<Added | undefined> {
  const add = async (options: { name?: string; role?: NodeRole }) => {
    const added = await app.session.clientForCommand().lab.addNode(options);
    app.model.touchAll();
    if (input.form) await app.model.refresh();
    return added;
  };
  if (input.form) {
    const name = input.text('name');
    return add({ ...(name && { name }), role: input.text('role') === 'manager' ? 'manager' : 'worker' });
  }
  const names = app.model.objects.nodes.values().map((node) => node.Description.Hostname ?? '');
  const leader = app.model.objects.nodes.values().find(({ ManagerStatus }) => ManagerStatus?.Leader);
  const manager = leader?.ManagerStatus?.Addr ?? 'MANAGER:2377';
  const added = await runWizard<{ role: NodeRole; name: string }, Added>(quickInput, {
    title: t('Add Node'),
    questions: [
      {
        kind: 'pick',
        title: t('Role'),
        prompt: t('Role of the new node'),
        items: () => [
          { label: 'worker', value: 'worker', detail: t('Runs tasks') },
          { label: 'manager', value: 'manager', detail: t('Runs tasks and manages the swarm') },
        ],
        value: ({ role }) => [role],
        write: ([role], state) => ({ ...state, role: role === 'manager' ? 'manager' : 'worker' }),
      },
      {
        kind: 'input',
        title: t('Name'),
        prompt: t('Host name of the new node. Leave it empty to get a numbered name.'),
        value: ({ name }) => name,
        check: (text) => {
          if (text === '') return undefined;
          if (names.includes(text)) return t('Another node has this name. Choose a different one.');
          return /^[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?$/.test(text)
            ? undefined
            : t('Use letters, digits and hyphens.');
        },
        write: (name, state) => ({ ...state, name }),
      },
    ],
    state: { role: 'worker', name: '' },
    command: ({ role }) => dockerCommand('swarm join', [['token', `${role.toUpperCase()}_TOKEN`]], manager),
    finish: ({ role, name }) => add({ role, ...(name && { name }) }),
  });
  if (!added) return undefined;

  endCommand(app, {
    text: t('{0} joined the swarm.', added.Hostname),
    isTrue: async ({ nodes }) =>
      (await nodes.list()).some(({ ID, Status }) => ID === added.ID && Status.State === 'ready'),
    patience: joinTime,
    otherwise: t('{0} is on, but hasn’t joined the swarm yet.', added.Hostname),
  });
  return added;
}

/** Runs `docker node rm`. In a simulation, it also deletes the machine. */
export async function removeNode(app: App, input: CommandInput): Promise<Done | undefined> {
  const client = app.session.clientForCommand();
  const none = t('Demote the node first, then remove it.');
  const objects = await commandTargets(
    app,
    'node',
    input,
    nodeChoices(app, ({ Spec }) => Spec.Role === 'worker', none),
  );
  if (!objects) return undefined;
  const names = joinObjectNames(objects);
  const question =
    objects.length > 1
      ? t('Remove the nodes {0} from the swarm?', names)
      : t('Remove the node {0} from the swarm?', names);
  const detail = t('The tasks on a removed node stop. The swarm starts replicated tasks again on other nodes.');
  const write: Write = ({ nodes }) =>
    actOnEach(objects, ({ id }) => nodes.remove(id, !input.form || input.flag('force')));
  const finish = async (removed: readonly { readonly name: string }[]): Promise<Done> => {
    if (app.model.simulated) for (const { name } of removed) await client.lab.power(name, 'remove');
    await app.model.refresh();
    return { node: objects[0].id };
  };
  if (input.form) return write(client).then(() => finish(objects));

  return runChange(app, client, {
    ...input.askingToRemove(question, detail),
    prepare: async () => requestsProposal(await prepareChange(client, write)),
    async done(applied) {
      const done = await finish(applied.sent).finally(() => throwUnlessComplete(app, applied));
      endCommand(app, { text: t('Removed: {0}.', names), isTrue: showsSteps(applied.sent) });
      return done;
    },
  });
}

/** Cuts or restores a simulated machine's power. It asks the simulation, since no manager may be on. */
export function power(to: 'off' | 'on') {
  return async (app: App, input: CommandInput): Promise<Done | undefined> => {
    const { lab } = app.session.clientForCommand();
    const machines = await lab.nodes();
    const wanted = input.row?.type === 'node' ? input.row.name : input.text('node', 'id', 'name');
    if (input.form && wanted === undefined) throw new Error('"node" is missing: the name or ID of the node');
    const machine = wanted === undefined ? await pickMachine(app, machines, to) : findMachine(machines, wanted);
    if (!machine) return undefined;

    const name = machineName(machine);
    const done = { node: machine.ID ?? name };
    if (!canPower(machine, to)) {
      const text = to === 'on' ? t('{0} is already on.', name) : t('{0} is already off.', name);
      if (!input.form) void notify('information', text);
      return done;
    }

    await lab.power(machine.Hostname, to);
    const text = to === 'on' ? t('{0} is starting.', name) : poweredOffText(machine, machines);
    const isTrue: Look = async (client) =>
      (await client.lab.nodes()).some(({ Hostname, power }) => Hostname === machine.Hostname && power === to);
    if (!input.form) endCommand(app, { text, isTrue });
    return done;
  };
}

const machineName = ({ Hostname, renamed }: LabNode): string => renamed ?? Hostname;

/** A machine whose engine is stopped counts as off, but still has power to lose. */
const canPower = ({ power, engine }: LabNode, to: 'off' | 'on'): boolean => power !== to || engine !== undefined;

async function pickMachine(app: App, machines: readonly LabNode[], to: 'off' | 'on'): Promise<LabNode | undefined> {
  const nodes = new Map(pickerCandidates(app, 'node').map(({ object, description }) => [object.id, description]));
  const items = machines
    .filter((machine) => canPower(machine, to))
    .map((machine) => ({ label: machineName(machine), description: nodes.get(machine.ID ?? ''), machine }))
    .sort((a, b) => byName(a.label, b.label));
  if (items.length === 0) {
    void notify('information', to === 'on' ? t('All nodes are on.') : t('All nodes are off.'));
    return undefined;
  }

  const placeHolder = pickerPrompt(app, 'node');
  return (await vscode.window.showQuickPick(items, { placeHolder, matchOnDescription: true }))?.machine;
}

function poweredOffText(machine: LabNode, machines: readonly LabNode[]): string {
  const hasManager = machines.some((other) => other !== machine && other.isManager && other.power === 'on');
  return hasManager
    ? t('The node {0} is off. The swarm notices this when the heartbeats stop.', machineName(machine))
    : t('The node {0} is off, and no manager is on. The tasks on other nodes keep running.', machineName(machine));
}

export async function startNodes(app: App): Promise<readonly string[]> {
  const { lab } = app.session.clientForCommand();
  const off = (await lab.nodes()).filter((machine) => machine.power === 'off');
  for (const { Hostname } of off) await lab.power(Hostname, 'on');
  return off.map(({ Hostname }) => Hostname);
}
