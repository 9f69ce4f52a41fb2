import * as vscode from 'vscode';
import { listDockerContexts } from '../../client/node/docker-contexts';
import { parseHost, redactedHost } from '../../client/node/endpoint';
import { disk } from '../../client/user-files/node/disk';
import { t } from '../../views/model/l10n';
import { joinDescription } from '../../views/model/rows/rows';
import type { App } from '../app';
import { forgetLoginChoices } from '../cluster/logins';
import { jumpActions } from '../cluster/node-engines';
import { hasMachine } from '../cluster/reach';
import type { RealTarget } from '../cluster/real';
import { statusActions } from '../status-bar';
import { confirm } from '../ui/buttons';
import { notify, notifyProgress } from '../ui/notify';
import { quickInput } from '../wizard/quick-input';
import { runWizard } from '../wizard/wizard';
import type { Command, CommandInput } from './command';

const ADDRESSES = 'swarmscope.addresses';
const maxAddresses = 8;

/**
 * Connects to a real swarm. Prompts for a Docker context or an address, or takes `{ context }` or `{ host }`, each with
 * `readOnly?`.
 */
async function connect(app: App, input: CommandInput): Promise<{ label: string } | undefined> {
  if (!hasMachine) {
    throw new Error(
      t(
        'An editor in a browser can’t connect to a real swarm. Install Swarmscope in an editor on your computer for that.',
      ),
    );
  }
  if (!input.form) return askAndConnect(app);
  const target = await targetOf(input);
  await notifyProgress({ title: t('Connecting to {0}', target.label) }, () =>
    app.connect(target, input.flag('readOnly')),
  );
  return { label: target.label };
}

async function targetOf(input: CommandInput): Promise<RealTarget> {
  const host = input.text('host');
  if (host) {
    parseHost({ host });
    return targetAt(host);
  }
  const name = input.text('context', 'id');
  const context = (await listDockerContexts()).find((candidate) => candidate.name === name);
  if (!context) throw new Error(`context "${name ?? ''}": not found`);
  return { label: context.name, endpoint: context.endpoint };
}

interface Answers {
  /** The chosen target; undefined if the user types an address. */
  readonly place: RealTarget | undefined;
  readonly host: string;
  readonly readOnly: boolean;
}

const targetAt = (host: string): RealTarget => ({ label: redactedHost(host), endpoint: { host } });

async function askAndConnect(app: App): Promise<{ label: string } | undefined> {
  const { globalState } = app.context;
  const recent = globalState.get<readonly string[]>(ADDRESSES, []);
  const contexts = (await listDockerContexts()).filter(({ ours }) => !ours);
  const known = [
    ...recent.map((host) => ({ ...targetAt(host), icon: 'history', description: t('used before') })),
    ...contexts.map(({ name, description, endpoint, current }) => ({
      label: name,
      endpoint,
      icon: 'plug',
      description: joinDescription(current && t('current'), description),
    })),
  ];
  return runWizard<Answers, { label: string }>(quickInput, {
    title: t('Connect to a Real Swarm'),
    state: { place: known[0], host: '', readOnly: true },
    questions: [
      {
        kind: 'pick',
        title: '',
        prompt: t('Choose a Docker context or an address'),
        typed: t('Connect to this address'),
        items: () => [
          ...known.map(({ endpoint: { host }, ...item }, index) => {
            const problem = checkHost(host);
            const detail = problem ?? (host === item.label ? '' : redactedHost(host));
            return { ...item, value: String(index), detail, ...(problem && { icon: 'warning' }) };
          }),
          {
            label: t('Enter an address…'),
            value: 'other',
            icon: 'edit',
            detail: 'unix:// · npipe:// · tcp:// · https:// · ssh://',
          },
        ],
        value: () => [],
        check([index, typed]) {
          if (typed !== undefined) return checkHost(typed);

          const target = known[Number(index)];
          return target && checkHost(target.endpoint.host);
        },
        write: ([index, typed], answers) => ({ ...answers, place: typed ? targetAt(typed) : known[Number(index)] }),
      },
      {
        kind: 'input',
        title: '',
        prompt: t('Address of a manager, such as unix:///var/run/docker.sock or ssh://user@host'),
        when: ({ place: target }) => !target,
        value: ({ host }) => host,
        check: checkHost,
        write: (host, answers) => ({ ...answers, host }),
        blame: /./,
      },
      {
        kind: 'pick',
        title: '',
        prompt: t('Choose whether Swarmscope may change this swarm. You can switch later in the status bar.'),
        items: () => [
          {
            label: t('Read only'),
            value: 'read',
            icon: 'lock',
            detail: t('You can view the swarm, follow logs and preview deployments. Swarmscope changes nothing.'),
          },
          {
            label: t('Allow changes'),
            value: 'write',
            icon: 'unlock',
            detail: t('You can also deploy, scale, update and remove services.'),
          },
        ],
        value: () => [],
        write: ([value], answers) => ({ ...answers, readOnly: value !== 'write' }),
      },
    ],
    async finish({ host, place: target = targetAt(host), readOnly }) {
      await app.connect(target, readOnly);
      const { label } = target;
      // Don't remember an address that contains a password. Such an address differs from its label.
      if (label === target.endpoint.host)
        await globalState.update(ADDRESSES, [...new Set([label, ...recent])].slice(0, maxAddresses));
      return { label };
    },
  });
}

function checkHost(host: string): string | undefined {
  try {
    const to = parseHost({ host });
    // Skip named pipes: checking that one exists would open it.
    const isMissing = to.kind === 'socket' && to.path.startsWith('/') && !disk.exists(to.path);
    return isMissing ? t('The socket {0} doesn’t exist. Start Docker, or choose another address.', to.path) : undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

async function allowChanges(app: App, input: CommandInput): Promise<void> {
  const { real } = app;
  if (real !== undefined && !input.form) {
    const detail = t(
      'If you allow changes, the editor’s commands, forms and Swarm terminals can modify this real swarm.',
    );
    if (!(await confirm(t('Allow changes to {0}?', real), t('Allow Changes'), detail))) return;
  }
  if (app.real === real) app.setReadOnly(false);
}

async function realActions(app: App): Promise<void> {
  const act = (icon: string, label: string, command: string) => ({
    label: `$(${icon}) ${label}`,
    run: async () => vscode.commands.executeCommand(command),
  });
  const picked = await vscode.window.showQuickPick(
    [
      app.readOnly
        ? act('unlock', t('Allow changes'), 'swarmscope.allowChanges')
        : act('lock', t('Read only'), 'swarmscope.makeReadOnly'),
      ...statusActions(),
      ...jumpActions(app),
      act('debug-disconnect', t('Return to the simulation'), 'swarmscope.disconnectReal'),
      act('refresh', t('Reconnect'), 'swarmscope.reconnect'),
      act('plug', t('Connect to another swarm…'), 'swarmscope.connectReal'),
    ],
    { title: t('REAL: {0}', app.realLabel ?? '') },
  );
  await picked?.run();
}

/** The commands for real connections. None of them opens the cluster first. */
export const realCommands: readonly Command[] = [
  { id: 'connectReal', run: connect, opens: false },
  { id: 'disconnectReal', run: (app) => app.disconnect(), opens: false },
  { id: 'reconnect', run: (app) => app.reconnect(), opens: false },
  { id: 'allowChanges', run: allowChanges, opens: false },
  { id: 'makeReadOnly', run: async (app) => app.setReadOnly(true), opens: false },
  {
    id: 'forgetLoginChoices',
    opens: false,
    async run(app) {
      await forgetLoginChoices(app);
      void notify(
        'information',
        t('Swarmscope will ask for your permission again before it sends your registry login to a swarm.'),
      );
    },
  },
  { id: 'realActions', run: realActions, opens: false },
];
