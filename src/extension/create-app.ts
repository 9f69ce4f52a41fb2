import * as vscode from 'vscode';
import { batched } from '../views/batched';
import type { ClusterModel } from '../views/model/cluster-model';
import { t } from '../views/model/l10n';
import { nameObjects } from '../views/model/name-objects';
import { Session } from '../views/session';
import { createViewContext } from '../views/view-context';
import type { App } from './app';
import { ActiveSwarm } from './cluster/active-swarm';
import { copiedFrom } from './cluster/copy-mark';
import { rememberConnection, resumeConnection } from './cluster/last-connection';
import { mayJumpThrough } from './cluster/node-engines';
import { hasMachine } from './cluster/reach';
import { changeLastLesson, readLastLesson } from './cluster/saved-lesson';
import { needNewCluster } from './cluster/settings';
import { rememberPace, simulationOpener, timers } from './cluster/simulation';
import { silenceLiveTrial } from './doctor/silences';
import { contentKeys } from './manifest/content-keys';
import { backgroundTrials } from './thread/trials';
import { setIsReal } from './ui/errors';
import { notify, setObjectNamer } from './ui/notify';

/** The delay between a change and saving the elapsed time, in wall-clock milliseconds. */
const CHECKPOINT_DELAY = 5_000;

export function createApp(context: vscode.ExtensionContext): App {
  const log = vscode.window.createOutputChannel('Swarmscope', { log: true });
  const { workspaceState } = context;
  const reopen = () => {
    travel.forget();
    session.reopen().catch((error: unknown) => model.fail(error));
  };
  // During a lesson, the user's own simulation is out of sight. If it has ended, the return to it says so.
  const session: Session = new Session(
    simulationOpener({
      context,
      log,
      reopen: () => (session.isInLesson ? session.reopenOwn().catch((error) => log.warn(String(error))) : reopen()),
      lost: (error) => (session.isInLesson ? log.error(error.message) : active.onSimulationEnded(error)),
    }),
    simulationOpener({
      context,
      log,
      lesson: () => readLastLesson(workspaceState)?.cluster ?? {},
      reopen: () => session.isInLesson && reopen(),
      lost: (error) => active.onSimulationEnded(error),
    }),
  );
  if (readLastLesson(workspaceState)?.isShown) session.enterLesson();
  const changed = new vscode.EventEmitter<void>();
  const labChanged = new vscode.EventEmitter<string>();
  const switching = new vscode.EventEmitter<void>();
  const { client, model, travel, connections } = createViewContext(
    session,
    (path) => labChanged.fire(path),
    (trial) => backgroundTrials.run('tryLiveConnections', silenceLiveTrial(trial), timers),
  );
  const active = new ActiveSwarm({
    session,
    model,
    travel,
    log,
    willSwitch: () => switching.fire(),
    remember: (place) => rememberConnection(context.workspaceState, place),
    mayJump: (host) => mayJumpThrough(context.globalState, host),
  });
  void resumeConnection(context.workspaceState, active);
  setIsReal(() => active.real !== undefined);
  setObjectNamer((text) => nameObjects(model, text));

  const checkpointSoon = batched(
    () => session.checkpoint().catch((error) => log.warn(String(error))),
    CHECKPOINT_DELAY,
  );
  const stop = model.onDidChange((change) => {
    const { file } = active;
    updateContextKeys(model, active, session);
    // Don't save the clock's speed and pause state while mirroring another window: this clock is paused and follows
    // that window's journal.
    const isOwn = file === undefined && !session.guest && !session.isInLesson;
    if (model.clock && !model.clock.present && isOwn && model.state === 'running') rememberPace(context, model.clock);
    if (!change.clock || change.services.size + change.nodes.size + change.networks.size > 0) changed.fire();
    checkpointSoon();
  });
  context.subscriptions.push(
    log,
    changed,
    labChanged,
    switching,
    connections,
    { dispose: () => backgroundTrials.close() },
    { dispose: stop },
    { dispose: checkpointSoon.cancel },
  );
  const replaceSimulation = async (replaced: Promise<void>): Promise<void> => {
    await replaced.finally(() => changeLastLesson(workspaceState, { isShown: session.isInLesson }));
    labChanged.fire('/lab/reset'); // Fire the same event as when a program resets the swarm.
  };
  const leaveLesson = () => replaceSimulation(active.leaveLesson());
  const open = () => active.isOpen && active.real === undefined && !session.isInLesson;
  context.subscriptions.push(vscode.workspace.onDidChangeConfiguration(offerStartOver(open)));
  return {
    context,
    log,
    session,
    client,
    get engines() {
      return session.engines;
    },
    model,
    travel,
    connections,
    onDidChange: changed.event,
    onDidChangeLab: labChanged.event,
    onWillSwitch: switching.event,
    start: (again) => active.start(again),
    async startOver(profile) {
      await active.showSimulation();
      const act = () => replaceSimulation(active.startOver(profile));
      // Don't open a saved swarm only to name it. It may be the one that doesn't open.
      if (model.state === 'running') return travel.histories.replace(t('Start Over'), act);
      await act();
      return undefined;
    },
    async loadSwarm(journal, name) {
      await active.showSimulation();
      if (session.isInLesson) await leaveLesson();
      return travel.load(journal, name);
    },
    enterLesson: (fresh) => replaceSimulation(active.enterLesson(fresh)),
    leaveLesson,
    openAgain: (undo) => active.openAgain(undo),
    get real() {
      return active.real;
    },
    get realLabel() {
      return active.realLabel;
    },
    get realHost() {
      return active.realHost;
    },
    get copyOf() {
      const { real, file } = active;
      return copiedFrom.name({ context, model, real, file });
    },
    get file() {
      return active.file;
    },
    showFile: (file) => active.showFile(file),
    connect: (place, readOnly) => active.connect(place, readOnly),
    get readOnly() {
      return active.readOnly;
    },
    setReadOnly: (readOnly) => active.setReadOnly(readOnly),
    withOwnConnection: (act) => active.withOwnConnection(act),
    disconnect: () => active.disconnect(),
    reconnect: () => active.reconnect(),
  };
}

/**
 * The context keys already sent to the editor. Unchanged keys aren't sent again, because each message slows the
 * editor's rendering.
 */
const sentKeys = new Map<string, unknown>();

function updateContextKeys(
  model: ClusterModel,
  { real, file, readOnly }: ActiveSwarm,
  { guest, isInLesson }: Session,
): void {
  const { clock, state } = model;
  const keys = {
    'swarmscope.state': state,
    'swarmscope.web': !hasMachine,
    'swarmscope.swarm': model.swarm,
    'swarmscope.oldEra': model.era !== '1.12',
    'swarmscope.real': real !== undefined,
    'swarmscope.file': file !== undefined,
    'swarmscope.guest': guest && file === undefined,
    'swarmscope.lesson': isInLesson,
    'swarmscope.readOnly': readOnly,
    ...contentKeys(model),
    'swarmscope.time': !clock ? 'none' : clock.present ? 'past' : clock.paused ? 'paused' : 'running',
  };
  for (const [key, value] of Object.entries(keys)) {
    if (sentKeys.get(key) === value) continue;
    sentKeys.set(key, value);
    void vscode.commands.executeCommand('setContext', key, value);
  }
}

/** Returns a listener that offers to start over when a changed setting needs a new cluster. */
function offerStartOver(open: () => boolean): (event: vscode.ConfigurationChangeEvent) => void {
  return async (event) => {
    if (!open() || !needNewCluster.some((name) => event.affectsConfiguration(name))) return;
    const button = t('Start Over');
    const text = t('This setting applies only to a new simulated swarm. Choose Start Over to create one.');
    if ((await notify('information', text, button)) === button) {
      await vscode.commands.executeCommand('swarmscope.startOver');
    }
  };
}
