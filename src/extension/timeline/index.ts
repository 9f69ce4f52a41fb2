import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { ObjectType } from '../../views/model/rows/rows';
import { clockTime } from '../../views/model/status';
import { eventCauseText, eventText } from '../../views/timeline/model/texts';
import type { App } from '../app';
import type { Command } from '../commands/command';
import { commandTarget, registerAll } from '../commands/command';
import { anyTarget } from '../commands/inspect';
import { notifyWithButtons } from '../ui/buttons';
import { notify } from '../ui/notify';
import { removeHistories } from './histories';
import { TimelinePanel } from './panel';
import { showTravelProgress } from './travel-progress';
import { redo, undo, undoButton } from './undo';

export function registerTimeline(app: App): void {
  const panel = new TimelinePanel(app);
  app.context.subscriptions.push(
    showTravelProgress(app),
    vscode.window.registerWebviewViewProvider(TimelinePanel.viewType, panel, {
      webviewOptions: { retainContextWhenHidden: false },
    }),
  );
  registerAll(app, commands(panel));
}

function commands(panel: TimelinePanel): readonly Command[] {
  return [
    { id: 'showTimeline', run: () => panel.open() },
    {
      id: 'backToNow',
      run: (app) => app.travel.present(),
    },
    {
      id: 'goToMoment',
      async run(app, input) {
        const moment = input.text('moment', 'at', 'id');
        if (input.form && moment === undefined) throw new Error('"moment" is missing: a time in the swarm’s history');
        if (moment !== undefined) return app.travel.goTo(moment);
        return panel.open();
      },
    },
    { id: 'undo', run: (app) => undo(app) },
    { id: 'redo', run: (app) => redo(app) },
    { id: 'continueFromHere', run: continueHere },
    { id: 'removeHistories', run: removeHistories },
    { id: 'showHistory', run: (app, input) => showHistory(app, panel, input) },
  ];
}

/** Starts a new history from the displayed moment. The old history is kept. */
async function continueHere(app: App): Promise<unknown> {
  const { moment } = app.travel;
  if (moment === undefined) {
    void notify('information', t('You are viewing the present. Choose an earlier moment in the timeline first.'));
    return undefined;
  }
  const clock = await app.travel.continueHere();
  const text = t(
    'The simulation continues from {0}. You can still return to the later events from the timeline.',
    clockTime(moment),
  );
  const left = (await app.client.lab.branches()).at(-1);
  const back = left && { ...undoButton(app, { replaced: left.id }), label: t('Return to the Previous History') };
  notifyWithButtons(app.log, 'information', text, [back]);
  return clock;
}

/** Lets the user pick one of an object's events, then opens the timeline filtered to that object. */
async function showHistory(app: App, panel: TimelinePanel, input: Parameters<Command['run']>[1]): Promise<unknown> {
  const type = (input.text('type') ?? 'task') as ObjectType;
  const object = await (input.form
    ? commandTarget(app, type, input)
    : anyTarget(app, input, ['service', 'node', 'task']));
  if (!object) return undefined;
  const { events } = await app.client.lab.timeline({ of: object.id, limit: 100, detail: object.type === 'task' });
  if (input.form) return events;
  const all = { label: `$(list-flat) ${t('Show all events in the timeline')}`, moment: '' };
  const picked = await vscode.window.showQuickPick(
    [
      ...[...events].reverse().map((event) => ({
        label: eventText(event),
        description: clockTime(event.at),
        detail: eventCauseText(event),
        moment: event.moment,
      })),
      all,
    ],
    { placeHolder: t('Choose an event in the history of {0}', object.name), matchOnDescription: true },
  );
  if (picked?.moment) await app.travel.goTo(picked.moment);
  if (picked) await panel.open({ id: object.id, name: object.name });
  return undefined;
}
