import * as vscode from 'vscode';
import type { LabClock } from '../../api';
import { parseDuration } from '../../formats/duration';
import { formatDateTime } from '../../views/model/age';
import { checkDuration } from '../../views/model/forms/checks';
import { t } from '../../views/model/l10n';
import { speeds, speedText } from '../../views/model/status';
import { setPace, stepTime } from '../../views/timeline/pace';
import type { App } from '../app';
import { hasMachine } from '../cluster/reach';
import { statusActions } from '../status-bar';
import { showError } from '../ui/errors';
import { notify } from '../ui/notify';
import { quickInput } from '../wizard/quick-input';
import { runWizard } from '../wizard/wizard';
import type { Command, CommandInput } from './command';

/** Steps the clock, and notifies the user if the swarm is idle. */
async function step(app: App, milliseconds: number | undefined): Promise<LabClock> {
  const before = app.model.clock;
  const clock = await stepTime(app, milliseconds);
  if (app.travel.moment === undefined && milliseconds === undefined && before?.paused && before.now === clock.now) {
    void notify('information', t('The swarm is idle. Nothing will happen until you change something.'));
  }
  return clock;
}

function speedOf({ travel, model }: App): number {
  return travel.moment === undefined ? (model.clock?.speed ?? 1) : travel.speed;
}

async function askSpeed(app: App): Promise<LabClock | undefined> {
  const now = speedOf(app);
  const picked = await vscode.window.showQuickPick(
    speeds.map((speed) => ({ label: speedText(speed), description: speed === now ? t('now') : '', speed })),
    { placeHolder: t('Speed of simulated time') },
  );
  return picked && setPace(app, { speed: picked.speed, paused: false });
}

async function askStep(app: App): Promise<LabClock | undefined> {
  return runWizard(quickInput, {
    title: t('Advance Simulated Time'),
    questions: [
      {
        kind: 'input',
        title: '',
        prompt: t('Duration, such as 5s or 1m30s'),
        value: (text) => text,
        check: (text) => (text === '' ? t('Enter a duration.') : checkDuration(t('Enter a duration.'))(text)),
        write: (text) => text,
      },
    ],
    state: '5s',
    finish: async (text) => step(app, parseDuration(text) / 1e6),
  });
}

async function timeActions(app: App): Promise<void> {
  const { clock } = app.model;
  if (!clock) {
    void notify('information', t('You can control the time of a simulated swarm only.'));
    return;
  }
  const run = (command: string) => async () => vscode.commands.executeCommand(`swarmscope.${command}`);
  const separator = { label: '', kind: vscode.QuickPickItemKind.Separator, run: async () => undefined };
  const stands = clock.present ? !app.travel.playing : clock.paused;
  const actions: (vscode.QuickPickItem & { run: () => Promise<unknown> })[] = [
    ...statusActions(),
    ...(app.session.guest
      ? [{ label: `$(lock) ${t('Take control of the swarm from the other window')}`, run: run('takeOver') }, separator]
      : []),
    ...(clock.present
      ? [
          { label: `$(debug-continue) ${t('Back to now')}`, run: run('backToNow') },
          {
            label: `$(repo-forked) ${t('Continue the simulation from this moment')}`,
            description: t('you can still return to the later events from the timeline'),
            run: run('continueFromHere'),
          },
          separator,
        ]
      : []),
    stands
      ? { label: `$(play) ${t('Resume')}`, run: () => setPace(app, { paused: false }) }
      : { label: `$(debug-pause) ${t('Pause')}`, run: () => setPace(app, { paused: true }) },
    { label: `$(debug-step-over) ${t('Advance time to the next event')}`, run: () => step(app, undefined) },
    { label: `$(debug-step-over) ${t('Advance time by a duration…')}`, run: () => askStep(app) },
    { label: `$(dashboard) ${t('Speed…')}`, description: speedText(speedOf(app)), run: () => askSpeed(app) },
    { label: `$(history) ${t('Timeline')}`, run: run('showTimeline') },
    { label: `$(history) ${t('History of a service, node or task…')}`, run: run('showHistory') },
    ...(app.readOnly
      ? []
      : [{ label: `$(trash) ${t('Remove old histories of the swarm…')}`, run: run('removeHistories') }]),
    separator,
    ...(hasMachine
      ? [
          {
            label: `$(terminal) ${t('Use your installed docker command with this swarm…')}`,
            run: run('terminalActions'),
          },
          { label: `$(plug) ${t('Connect to a real swarm…')}`, run: run('connectReal') },
        ]
      : []),
    { label: `$(export) ${t('Share this swarm…')}`, run: run('exportCluster') },
    { label: `$(settings-gear) ${t('Settings')}`, run: run('openSettings') },
    { label: `$(debug-restart) ${t('Start over…')}`, run: run('startOver') },
  ];
  const picked = await vscode.window.showQuickPick(actions, {
    title: t('Simulated time: {0}', formatDateTime(app.model.now())),
  });
  try {
    await picked?.run();
  } catch (error) {
    await showError(app.log, error);
  }
}

/** Returns a numeric field of a program's call, or undefined if it is missing. */
function number(input: CommandInput, ...names: string[]): number | undefined {
  const text = input.text(...names);
  if (text === undefined) return undefined;
  const value = text === 'max' ? 0 : Number(text);
  if (!Number.isFinite(value) || value < 0) throw new Error(`"${names[0]}" must be a number that is not negative`);
  return value;
}

export const timeCommands: readonly Command[] = [
  { id: 'pauseTime', run: (app) => setPace(app, { paused: true }) },
  { id: 'resumeTime', run: (app) => setPace(app, { paused: false }) },
  {
    id: 'stepTime',
    run: (app, input) => step(app, number(input, 'milliseconds')),
  },
  {
    id: 'setSpeed',
    async run(app, input) {
      if (!input.form) return askSpeed(app);
      const speed = number(input, 'speed', 'id');
      if (speed === undefined) throw new Error('"speed" is missing: simulated seconds per second, or "max"');
      return setPace(app, { speed });
    },
  },
  { id: 'timeActions', run: timeActions },
  {
    id: 'openSettings',
    opens: false,
    run: async (app) =>
      vscode.commands.executeCommand('workbench.action.openSettings', `@ext:${app.context.extension.id}`),
  },
];
