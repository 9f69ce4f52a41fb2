import * as vscode from 'vscode';
import type { Service } from '../../api';
import { EngineApiError, isRefusal } from '../../client/transport';
import type { SentStep } from '../../deploy/writes/apply';
import { hasSpec } from '../../observation/slots';
import { isSameValue } from '../../trials/run/prepared/edits';
import type { Followed, FollowResult } from '../../views/model/follow';
import { followServices } from '../../views/model/follow';
import { t } from '../../views/model/l10n';
import { fingerprintOf, offersRollback, rollbackLabel } from '../../views/model/rollback';
import type { App } from '../app';
import { takeBackButton } from '../timeline/undo';
import { brokenSince, connectionButtons, takeConnectionsBefore } from './broken-connections';
import type { Button } from './buttons';
import type { Look } from './ending';
import { endCommand, showsSteps, watchHistory } from './ending';
import { showError } from './errors';

/**
 * The time to wait for an unhealthy service to recover, in milliseconds of the cluster's clock. It is shorter for a
 * user than for a program, because the user can keep watching the service's row.
 */
const sickTimeouts = { person: 10_000, program: 120_000 };

/**
 * Waits until the services have converged, for a program's call. Rejects with the reason if they can't, or if the swarm
 * rolls their update back.
 */
export async function converge(app: App, ids: readonly string[], { isRollback }: ProgressOptions = {}): Promise<void> {
  const client = app.session.clientForCommand();
  const follow = () => followServices(client, app.model, ids, { sickTimeout: sickTimeouts.program });
  let ending = await follow();
  // Keep waiting, because a job may take hours.
  while (ending.outcome === 'unknown') ending = await follow();
  if (ending.outcome === 'removed') throw new EngineApiError(404, `service ${ids.join(', ')} not found`);
  if (ending.outcome === 'failed' || (ending.outcome === 'rolled back' && !isRollback)) throw new Error(ending.text);
}

export interface ProgressOptions {
  /** The message for a complete change. Without one, its success causes no notification. */
  readonly done?: string | undefined;
  /** The steps that `done` speaks of. It is shown only while the swarm has them. */
  readonly sent?: readonly SentStep[];
  /** Takes the change back on a real swarm. */
  readonly revert?: (() => Promise<unknown>) | undefined;
  /** True if the user requested the rollback, so that it doesn't count as a failure. */
  readonly isRollback?: boolean;
  /** Called as soon as all tasks run, in place of the success message. */
  readonly ready?: (() => void) | undefined;
}

const activeChanges = new Set<{ readonly ids: readonly string[]; readonly abort: AbortController; text: string }>();
let showInView = (_text: string): void => {};

/** Sets the callback that shows progress text in the Services view. */
export function onProgress(show: (text: string) => void): void {
  showInView = show;
}

export function showConvergence(app: App, id: string, title: string): void {
  showProgress(app, [id], title);
}

/** Shows a change's progress in the Services view and the status bar. Only its outcome may cause a notification. */
export function showProgress(app: App, ids: readonly string[], title: string, options: ProgressOptions = {}): void {
  // A new change to the same services supersedes the earlier one.
  for (const other of activeChanges) if (other.ids.every((id) => ids.includes(id))) other.abort.abort();
  const own = { ids, abort: watchHistory(app), text: title };
  const { signal } = own.abort;
  const show = () => showInView([...activeChanges].map(({ text }) => text).join('; '));
  activeChanges.add(own);
  const before = takeConnectionsBefore(app);
  const takeBack = takeBackButton(app, options.revert);
  const client = app.session.clientForCommand();

  const ended = vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title }, async (progress) => {
    const report = (message: string) => {
      if (own.text === `${title}: ${message}`) return;
      own.text = `${title}: ${message}`;
      progress.report({ message });
      show();
    };
    const follow = (untilRunning: boolean) =>
      followServices(client, app.model, ids, { sickTimeout: sickTimeouts.person, untilRunning, signal, report });

    let ending = await follow(options.ready !== undefined);
    if (options.ready && ending.outcome === 'ready' && !signal.aborted) {
      options.ready();
      // Most failures of a connection count only once its services have settled.
      ending = await follow(false);
    }
    // The connections of a service that doesn't run are no news.
    if (signal.aborted || !isComplete(ending, options.isRollback)) return { ...ending, broken: '' };

    report(t('testing the connections'));
    const broken = await brokenSince(app, before, ids);
    if (ending.outcome !== 'ready' || app.model.clock?.present) return { ...ending, broken };

    const { harmAfterChange } = await import('../doctor/after-change');
    return { ...ending, broken: `${broken} ${await harmAfterChange(app, ids, signal)}`.trim() };
  });
  Promise.resolve(vscode.window.withProgress({ location: { viewId: 'swarmscope.services' } }, () => ended))
    .then((ending) => signal.aborted || reportOutcome(app, ids, ending, options, takeBack))
    .catch((error: unknown) => {
      // Ignore the error if the service was removed or the editor switched swarms.
      if (!signal.aborted && !(isRefusal(error) && error.status === 404)) void showError(app.log, error);
    })
    .finally(() => {
      own.abort.abort();
      activeChanges.delete(own);
      show();
    });
}

const isComplete = ({ outcome }: Pick<FollowResult, 'outcome'>, isRollback = false): boolean =>
  outcome === 'ready' || (outcome === 'rolled back' && isRollback);

/** Returns the look that finds these services with the same specs. */
const showsSpecs =
  (services: readonly Service[]): Look =>
  async (client) => {
    if (services.length === 0) return true;

    const now = await client.services.list({ filters: { id: services.map(({ ID }) => ID) } });
    const specs = new Map(now.map(({ ID, Spec }) => [ID, Spec]));
    return services.every(({ ID, Spec }) => isSameValue(specs.get(ID), Spec));
  };

function reportOutcome(
  app: App,
  ids: readonly string[],
  { outcome, text = '', service, seen, broken }: Followed & { readonly broken: string },
  { done, sent = [], isRollback, ready }: ProgressOptions,
  takeBack: Button | undefined,
): void {
  if (isComplete({ outcome }, isRollback)) {
    const isUnchanged = showsSpecs(seen);
    const isDone: Look = async (client) =>
      seen.length === new Set(ids).size && (await isUnchanged(client)) && showsSteps(sent)(client);

    if (broken)
      endCommand(app, { severity: 'warning', text: broken, isTrue: isUnchanged, buttons: connectionButtons(takeBack) });
    else if (done && !ready) endCommand(app, { text: done, isTrue: isDone, buttons: [takeBack] });
    return;
  }
  if (!service) return;

  // Docker's own rollback is the way back from a single update, also on a real swarm.
  const rollsBack = done === undefined && outcome === 'failed' && offersRollback(service);
  endCommand(app, {
    severity: 'warning',
    text,
    isTrue: showsSpecs([service]),
    buttons: [...repairButtons(app, service), rollsBack ? rollbackButton(service) : takeBack],
  });
}

function serviceButton({ ID, Spec }: Service, label: string, command: string, target?: string): Button {
  const argument = { webview: 'progress', row: { type: 'service', id: ID, name: Spec.Name }, target };
  return { label, run: () => vscode.commands.executeCommand(`swarmscope.${command}`, argument) };
}

const rollbackButton = (service: Service): Button =>
  serviceButton(service, rollbackLabel(service), 'rollbackService', fingerprintOf(service.PreviousSpec));

/** Returns false if no task has had a container. After a paused update, only the new tasks' logs say why. */
export function logsButton({ model }: App, service: Service): Button | false {
  const isPaused = service.UpdateStatus?.State === 'paused';
  const hasLogs = model.objects
    .tasksOfService(service.ID)
    .some(
      (task) => task.Status.ContainerStatus?.ContainerID && (!isPaused || hasSpec(task, service.Spec.TaskTemplate)),
    );
  return hasLogs && serviceButton(service, t('Show Logs'), 'showLogs');
}

function repairButtons(app: App, service: Service): (Button | false)[] {
  const meant = app.model.health.of(service.ID)?.suggestedImage;

  return [
    logsButton(app, service),
    meant
      ? serviceButton(service, t('Use {0}…', meant), 'updateImage', meant)
      : serviceButton(service, t('Update Service…'), 'updateService'),
  ];
}
