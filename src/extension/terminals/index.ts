import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { hostname } from '../../views/model/rows/node-rows';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { commandTarget, registerAll } from '../commands/command';
import { registerScripts } from '../scripts';
import { setStatusPart } from '../status-bar';
import { showError } from '../ui/errors';
import { notify } from '../ui/notify';
import { createDockerContext, removeDockerContext, renewContext } from './docker-context';
import { openShell } from './shell';
import { registerSwarmTerminals } from './swarm';
import { Terminals } from './terminals';

export function registerTerminals(app: App): { close(): Promise<void> } {
  const terminals = new Terminals(app);
  showState(app, terminals);
  registerScripts(app, registerSwarmTerminals(app));
  registerAll(app, [
    {
      id: 'useInTerminals',
      run: async (_app, input) => use(app, terminals, input, input.text('node') ?? (await firstNode(app))),
    },
    {
      id: 'chooseTerminalNode',
      async run(_app, input) {
        const node = input.text('node') ?? (await pickNode(app, terminals));
        return node === undefined ? undefined : use(app, terminals, input, node);
      },
    },
    {
      id: 'useNodeInTerminals',
      async run(_app, input) {
        const object = await commandTarget(app, 'node', input);
        return object && use(app, terminals, input, object.name);
      },
    },
    {
      id: 'openTerminalHere',
      async run(_app, input) {
        const object = await commandTarget(app, 'node', input);
        return object && openTerminal(terminals, object.name);
      },
    },
    {
      id: 'stopUsingInTerminals',
      async run(_app, input) {
        await terminals.stop();
        if (!input.form) {
          void notify(
            'information',
            t(
              'The docker command in new terminals no longer uses the simulated swarm. The swarm’s sockets are closed.',
            ),
          );
        }
      },
    },
    {
      id: 'copyDockerHost',
      async run(_app, input) {
        const host = await terminals.open(input.text('node') ?? terminals.node ?? (await firstNode(app)));
        await vscode.env.clipboard.writeText(host);
        if (!input.form) void notify('information', t('Copied: {0}', host));
        return host;
      },
    },
    {
      id: 'createDockerContext',
      run: async (_app, input) =>
        createDockerContext(terminals, input, input.text('node') ?? terminals.node ?? (await firstNode(app))),
    },
    { id: 'removeDockerContext', run: (_app, input) => removeDockerContext(terminals, input) },
    { id: 'terminalActions', run: () => terminalActions(terminals) },
    { id: 'openShell', run: openShell },
  ]);
  terminals
    .restore()
    .then(() => renewContext(app, terminals))
    .catch((error: unknown) => showError(app.log, error));
  app.context.subscriptions.push(
    terminals,
    vscode.window.onDidOpenTerminal((terminal) => {
      const ours = 'pty' in terminal.creationOptions;
      if (!ours && app.model.state === 'running' && app.model.simulated) void terminals.offer();
    }),
  );
  return terminals;
}

async function firstNode(app: App): Promise<string> {
  const [first] = (await app.session.simulation()).nodeNames();
  if (first === undefined) throw new Error(t('There are no nodes.'));
  return first;
}

async function use(app: App, terminals: Terminals, input: CommandInput, node: string): Promise<string> {
  if (!(await app.session.simulation()).nodeNames().includes(node)) throw new Error(`node ${node} not found`);
  const host = await terminals.use(node);
  if (!input.form) {
    const open = t('Open Terminal');
    void notify('information', t('The docker command in new terminals uses the simulated node {0}.', node), open).then(
      (chosen) => chosen === open && vscode.commands.executeCommand('workbench.action.terminal.new'),
    );
  }
  return host;
}

async function openTerminal(terminals: Terminals, node: string): Promise<string> {
  const host = await terminals.open(node);
  terminals.markOffered();
  const env = { DOCKER_HOST: host, DOCKER_TLS_VERIFY: null, DOCKER_TLS: null };
  // This terminal's `DOCKER_HOST` must override the one that is set for all terminals.
  const terminal = vscode.window.createTerminal({
    name: node,
    env,
    iconPath: new vscode.ThemeIcon('server'),
    ...(terminals.node !== undefined &&
      terminals.node !== node && { strictEnv: true, env: { ...process.env, ...env } }),
  });
  terminal.show();
  return host;
}

async function pickNode(app: App, terminals: Terminals): Promise<string | undefined> {
  const nodes = app.model.objects.nodes.values();
  const names = (await app.session.simulation()).nodeNames();
  const picked = await vscode.window.showQuickPick(
    names.map((label) => ({
      label,
      description: [
        app.real ? '' : (nodes.find((node) => hostname(node) === label)?.Spec.Role ?? ''),
        label === terminals.node ? t('now') : '',
      ]
        .filter(Boolean)
        .join(' · '),
    })),
    { placeHolder: t('Choose the node for the docker command in new terminals') },
  );
  return picked?.label;
}

/** Shows the menu for using the swarm with the user's own `docker` command. */
async function terminalActions(terminals: Terminals): Promise<void> {
  const act = (icon: string, label: string, command: string) => ({ label: `$(${icon}) ${label}`, command });
  const { node } = terminals;
  const picked = await vscode.window.showQuickPick(
    [
      ...(node === undefined
        ? [act('terminal', t('Connect docker in new terminals to the simulated swarm'), 'swarmscope.useInTerminals')]
        : [
            act('terminal', t('Open Terminal'), 'workbench.action.terminal.new'),
            act('server', t('Choose another node…'), 'swarmscope.chooseTerminalNode'),
          ]),
      ...(node === undefined
        ? [act('server', t('Connect docker in new terminals to one node…'), 'swarmscope.useNodeInTerminals')]
        : []),
      act('server', t('Open a terminal for one node…'), 'swarmscope.openTerminalHere'),
      act('copy', t('Copy DOCKER_HOST'), 'swarmscope.copyDockerHost'),
      act('plug', t('Create a Docker context'), 'swarmscope.createDockerContext'),
      act('trash', t('Remove the Docker context'), 'swarmscope.removeDockerContext'),
      ...(node !== undefined || terminals.nodes.length > 0
        ? [
            act(
              'debug-disconnect',
              t('Disconnect terminals from the simulated swarm'),
              'swarmscope.stopUsingInTerminals',
            ),
          ]
        : []),
    ],
    {
      title: node
        ? t('The docker command in new terminals uses {0}', node)
        : t('Use the simulated swarm with your own docker command'),
    },
  );
  if (picked) await vscode.commands.executeCommand(picked.command);
}

function showState(app: App, terminals: Terminals): void {
  const show = (): void => {
    const text = terminals.node ?? terminals.nodes.join(', ');
    void vscode.commands.executeCommand('setContext', 'swarmscope.terminals', text !== '');
    const title = t('Docker clients on this machine can connect to {0}…', text);
    const command = { command: 'swarmscope.terminalActions', title };
    setStatusPart('terminals', text === '' ? undefined : { icon: 'terminal', text, command });
  };
  show();
  app.context.subscriptions.push(terminals.onDidChange(show));
}
