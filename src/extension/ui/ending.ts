// Ends a command that has changed the swarm. The text comes from a look at the swarm, and not from the request.
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import type { SentStep } from '../../deploy/writes/apply';
import { isSameValue, repeatEdit } from '../../trials/run/prepared/edits';
import { readObject } from '../../trials/run/prepared/objects';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { takeBackButton } from '../timeline/undo';
import type { Button } from './buttons';
import { notifyWithButtons } from './buttons';
import type { Severity } from './notify';

/** In milliseconds. */
const lookInterval = 200;

/** Asks the swarm whether a statement is true. */
export type Look = (client: EngineClient) => Promise<boolean>;

export interface Ending {
  readonly text: string;
  readonly isTrue: Look;
  /** The warning for a swarm that doesn't show the change. Without one, a later change has replaced it, which is no news. */
  readonly otherwise?: string;
  /** How long the swarm may take to show the change, in milliseconds. */
  readonly patience?: number;
  readonly severity?: Severity;
  /** By default, the only button is the one that takes the change back. */
  readonly buttons?: readonly (Button | false | undefined)[];
}

/** Shows a command's last notification, if the swarm confirms it. */
export function endCommand(app: App, ending: Ending): void {
  const { text, isTrue, otherwise, patience = 0, severity = 'information', buttons = [takeBackButton(app)] } = ending;
  const client = app.session.clientForCommand(undefined, { present: true });
  const life = watchHistory(app);
  const show = (level: Severity, message: string | undefined) => {
    if (message !== undefined && !life.signal.aborted) notifyWithButtons(app.log, level, message, buttons);
  };

  void lookUntil(Date.now() + patience, () => isTrue(client), life.signal)
    .then(
      (holds) => (holds ? show(severity, text) : show('warning', otherwise)),
      (error: unknown) => show('warning', t('The change was sent, but its result is unknown: {0}', messageOf(error))),
    )
    .finally(() => life.abort());
}

async function lookUntil(end: number, look: () => Promise<boolean>, signal: AbortSignal): Promise<boolean> {
  for (;;) {
    if (await look()) return true;
    if (Date.now() >= end || signal.aborted) return false;
    await new Promise((done) => setTimeout(done, lookInterval));
  }
}

/**
 * Returns a controller that aborts when the editor leaves the present swarm or its history, as *Undo* does. An ID may
 * mean another object after that. The caller aborts it when it is done.
 */
export function watchHistory({ model, travel }: App): AbortController {
  const life = new AbortController();
  const underWay = travel.changing;
  const stops = [
    model.onDidChange(() => model.state !== 'running' && life.abort()),
    travel.onDidChange(() => travel.changing && travel.changing !== underWay && life.abort()),
  ];

  life.signal.addEventListener('abort', () => {
    for (const stop of stops) stop();
  });
  return life;
}

/** Returns the look that finds each of these steps in the swarm. Later changes of other settings don't count. */
export const showsSteps =
  (sent: readonly SentStep[]): Look =>
  async (client) => {
    const shown = await Promise.all(sent.map((step) => showsStep(client, step)));
    return shown.every(Boolean);
  };

async function showsStep(client: EngineClient, { action, kind, id, name, before, after }: SentStep): Promise<boolean> {
  const now = await readObject(client, kind, id);
  if (action === 'remove') return now === undefined;
  if (!now || (name !== '' && now.name !== name)) return false;

  return action === 'create' || isSameValue(repeatEdit(before?.spec, after ?? now.spec, now.spec), now.spec);
}
