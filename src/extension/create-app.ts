import * as vscode from 'vscode';
import type { ClusterModel } from '../views/model/cluster-model';
import { t } from '../views/model/l10n';
import { Session } from '../views/session';
import { showSession } from '../views/shown';
import type { App } from './app';
import { copiedFrom } from './cluster/copy-mark';
import { rememberConnection, resumeConnection } from './cluster/last-connection';
import { OnShow } from './cluster/on-show';
import { hasMachine } from './cluster/reach';
import { needNewCluster } from './cluster/settings';
import { rememberPace, simulationOpener } from './cluster/simulation';
import { adviseOn } from './ui/errors';
import { notify } from './ui/notify';

/** The delay between a change and saving the elapsed time, in wall-clock milliseconds. */
const CHECKPOINT_DELAY = 5_000;

export function createApp(context: vscode.ExtensionContext): App {
  const log = vscode.window.createOutputChannel('Swarmscope', { log: true });
  const session: Session = new Session(
    simulationOpener({
      context,
      log,
      reopen: () => {
        travel.forget();
        session.reopen().catch((error: unknown) => model.fail(error));
      },
      lost: (error) => shown.lost(error),
    }),
  );
  const changed = new vscode.EventEmitter<void>();
  const labChanged = new vscode.EventEmitter<string>();
  const switching = new vscode.EventEmitter<void>();
  const { client, model, travel } = showSession(session, (path) => labChanged.fire(path));
  const shown = new OnShow({
    session,
    model,
    travel,
    log,
    willSwitch: () => switching.fire(),
    remember: (place) => rememberConnection(context.workspaceState, place),
  });
  void resumeConnection(context.workspaceState, shown);
  adviseOn(() => shown.real !== undefined);

  let checkpoint: ReturnType<typeof setTimeout> | undefined;
  let before = model.state;
  const stop = model.onDidChange((change) => {
    const { real, file } = shown;
    tellMenus(model, shown, session.guest);
    if (model.state === 'failed' && before === 'running' && real !== undefined) void tellLost(real, model.failure);
    before = model.state;
    // Don't save a guest's pace: its clock is paused and follows the other window's journal.
    if (model.clock && !model.clock.present && file === undefined && !session.guest && model.state === 'running')
      rememberPace(context, model.clock);
    if (!change.clock || change.services.size + change.nodes.size + change.networks.size > 0) changed.fire();
    checkpoint ??= setTimeout(() => {
      checkpoint = undefined;
      session.checkpoint().catch((error: unknown) => log.warn(String(error)));
    }, CHECKPOINT_DELAY);
  });
  context.subscriptions.push(
    log,
    changed,
    labChanged,
    switching,
    { dispose: stop },
    { dispose: () => clearTimeout(checkpoint) },
  );
  const open = () => shown.isOpen && shown.real === undefined;
  context.subscriptions.push(vscode.workspace.onDidChangeConfiguration(offerStartOver(open)));
  return {
    context,
    log,
    session,
    client,
    model,
    travel,
    onDidChange: changed.event,
    onDidChangeLab: labChanged.event,
    onWillSwitch: switching.event,
    start: (again) => shown.start(again),
    async startOver() {
      await shown.startOver();
      labChanged.fire('/lab/reset'); // Fire the same event as when a program resets the swarm.
    },
    openAgain: (undo) => shown.openAgain(undo),
    get real() {
      return shown.real;
    },
    get realLabel() {
      return shown.realLabel;
    },
    get copyOf() {
      const { real, file } = shown;
      return copiedFrom.name({ context, model, real, file });
    },
    get file() {
      return shown.file;
    },
    showFile: (file) => shown.showFile(file),
    connect: (place, readOnly) => shown.connect(place, readOnly),
    get readOnly() {
      return shown.readOnly;
    },
    setReadOnly: (readOnly) => shown.setReadOnly(readOnly),
    withOwnConnection: (act) => shown.withOwnConnection(act),
    disconnect: () => shown.disconnect(),
    reconnect: () => shown.reconnect(),
  };
}

/** Reports a lost connection, and offers to reconnect or to return to the simulation. */
async function tellLost(label: string, why: string): Promise<void> {
  const again = t('Reconnect');
  const back = t('Return to the Simulation');
  const chosen = await notify('error', t('The connection to {0} was lost: {1}', label, why), again, back);
  if (chosen === again) await vscode.commands.executeCommand('swarmscope.reconnect');
  else if (chosen === back) await vscode.commands.executeCommand('swarmscope.disconnectReal');
}

/** The context keys already sent to the editor. Each message takes time from its rendering. */
const told = new Map<string, unknown>();

function tellMenus(model: ClusterModel, { real, file, readOnly }: OnShow, guest: boolean): void {
  const { clock, state } = model;
  const keys = {
    'swarmscope.state': state,
    'swarmscope.web': !hasMachine,
    'swarmscope.swarm': model.swarm,
    'swarmscope.real': real !== undefined,
    'swarmscope.file': file !== undefined,
    'swarmscope.guest': guest && file === undefined,
    'swarmscope.readOnly': readOnly,
    'swarmscope.time': !clock ? 'none' : clock.present ? 'past' : clock.paused ? 'paused' : 'running',
  };
  for (const [key, value] of Object.entries(keys)) {
    if (told.get(key) === value) continue;
    told.set(key, value);
    void vscode.commands.executeCommand('setContext', key, value);
  }
}

/** Returns a listener that offers to start over when a changed setting needs a new cluster. */
function offerStartOver(open: () => boolean): (event: vscode.ConfigurationChangeEvent) => void {
  return async (event) => {
    if (!open() || !needNewCluster.some((name) => event.affectsConfiguration(name))) return;
    const button = t('Start Over');
    const text = t('This setting applies to a new swarm. Start over to use it.');
    if ((await notify('information', text, button)) === button) {
      await vscode.commands.executeCommand('swarmscope.startOver');
    }
  };
}
