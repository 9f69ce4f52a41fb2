// Returns a stack on a real swarm to an earlier release: it plans, asks, sends and waits as a deployment does.
import * as vscode from 'vscode';
import { attempt, messageOf } from '../../../api/errors';
import type { EngineClient } from '../../../client/engine-client';
import { findLostBuilds } from '../../../deploy/builds';
import type { History } from '../../../deploy/history';
import type { Rollback } from '../../../deploy/rollback';
import { findTarget, makeRollback, needsLogins } from '../../../deploy/rollback';
import type { Judgement } from '../../../problems/judgement';
import { stops } from '../../../problems/judgement';
import { imageOf } from '../../../stack/change/specs';
import type { SwarmSettings } from '../../../stack/project/types';
import type { ReleaseRecord } from '../../../stack/releases/record';
import { isSound } from '../../../stack/releases/state';
import { compareStates, describeCommit, describeTime } from '../../../stack/releases/words';
import { editorText } from '../../../views/model/editor-text';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import { loginsFor } from '../../cluster/logins';
import { profileOf } from '../../cluster/profile';
import { timers } from '../../cluster/simulation';
import { throwUnlessSent } from '../../commands/change-texts';
import { runChange } from '../../commands/confirm-write';
import type { CopyOptions } from '../../commands/forecast-change';
import { trials } from '../../thread/trials';
import type { Button } from '../../ui/buttons';
import { confirm } from '../../ui/buttons';
import { notifyProgress } from '../../ui/notify';
import type { Headlines } from './ending';
import { describeEnding, endRelease } from './ending';
import { readRealStack } from './release';
import type { ReleaseChange, SentRelease } from './send';
import { sendRelease, startRelease } from './send';

/** Numbers start again after a stack is removed, so only the number and the time together name a release. */
export type ReleaseName = Pick<ReleaseRecord, 'number' | 'time'>;

export interface RollbackRequest {
  /** It is bound to the stack's swarm. */
  readonly client: EngineClient;
  readonly stack: string;
  readonly settings: SwarmSettings;
  /** The release to return to, or the one to take back, which must then still be the newest. */
  readonly goal: { readonly to: ReleaseName } | { readonly before: ReleaseName };
}

interface RollbackChange extends ReleaseChange {
  readonly release: Rollback;
}

const isSameRelease = (one: ReleaseName, other: ReleaseName): boolean =>
  one.number === other.number && one.time === other.time;

/** The user wants the state before this release, however well it has gone. Throws NoWayBack. */
function findReleaseBefore(history: History, own: ReleaseRecord): ReleaseRecord {
  const earlier = history.records.filter(({ number }) => number < own.number);
  return findTarget({ ...history, records: [...earlier, { ...own, result: 'failed' }] }, 'before-failure');
}

function findGoal(history: History, goal: RollbackRequest['goal']): ReleaseRecord {
  const { stack, records } = history;
  if ('to' in goal) {
    if (records.some((record) => isSameRelease(record, goal.to))) return findTarget(history, goal.to.number);
    throw new Error(t('The swarm no longer keeps release {0} of {1}.', goal.to.number, stack));
  }

  // A change by hand goes too, and the forecast shows that.
  const own = records.findLast(({ result }) => result !== 'found');
  if (own && isSameRelease(own, goal.before)) return findReleaseBefore(history, own);
  throw new Error(t('The stack {0} has changed since release {1}.', stack, goal.before.number));
}

/** Returns undefined if the user cancels the question about a login. */
async function prepareRollback(app: App, request: RollbackRequest, isProgram: boolean) {
  const { client, stack, settings, goal } = request;
  const { history, session } = await readRealStack(client, stack);
  const target = findGoal(history, goal);

  const images = target.services.map(({ TaskTemplate }) => imageOf(TaskTemplate));
  const withRegistryAuth = settings['with-registry-auth'] || (needsLogins(history, target) ? undefined : false);
  const loginOf = await loginsFor(app, client, images, { isProgram, withRegistryAuth });
  if (!loginOf) return undefined;

  const release = makeRollback(history, target, images.some(loginOf) ? loginOf : undefined);
  return { ...(await release.prepare(client)), session, release, settings } satisfies RollbackChange;
}

async function planRollback({ session, release, steps, result }: RollbackChange, copy: CopyOptions) {
  const problems = await findLostBuilds(session.client, release);
  const options = { ...copy, host: timers, translations: vscode.l10n.bundle };
  return trials.run('planReleaseRollback', release, { steps, result }, problems, options);
}

function headlinesOf({ history: { stack }, target: { number } }: Rollback): Headlines {
  const stopped = t('The rollback of {0} is unfinished.', stack);
  if (number === 0) {
    const well = t('The first deployment of {0} is rolled back.', stack);
    return { well, failed: stopped, stopped };
  }

  const failed = t('The stack {0} has the settings of release {1} again, but it isn’t well.', stack, number);
  return { well: t('The stack {0} is back at release {1}.', stack, number), failed, stopped };
}

function describeOrigin(record: ReleaseRecord): string {
  const details = [describeTime(record), record.sender ?? t('made by another tool'), describeCommit(record)];
  return t('Release {0}: {1}', record.number, details.filter(Boolean).join(', '));
}

const titleOf = (stack: string): string => t('Rolling back the stack {0}', stack);

/** Asks with a forecast, like any other change. On a read-only connection, it first offers to allow changes. */
export async function rollBack(app: App, request: RollbackRequest): Promise<void> {
  const { client, stack, goal } = request;
  if (app.readOnly) await vscode.commands.executeCommand('swarmscope.allowChanges');
  if (app.readOnly) return;

  const question =
    'to' in goal
      ? t('Roll back the stack {0} to release {1}?', stack, goal.to.number)
      : t('Roll back the deployment of {0}?', stack);
  const button = t('Roll Back');

  const send = (change: RollbackChange, planned?: readonly Judgement[]) =>
    startRelease(app, change, { title: titleOf(stack), planned }, (sent) =>
      endRelease(app, change, sent, headlinesOf(change.release)),
    );

  let leftovers: RollbackChange | undefined;
  await runChange(app, client, {
    question,
    button,
    async prepare() {
      const change = await prepareRollback(app, request, false);
      if (!change) return undefined;

      const { history, state, target } = change.release;
      const newest = history.records.at(-1);
      if (change.steps.length === 0 && newest && !isSound(newest)) {
        leftovers = change;
        return undefined;
      }

      return {
        change,
        send: (plan) => send(change, plan?.judgements),
        forecast: (copy) => planRollback(change, copy),
        changes: () =>
          compareStates(history.state, state).map(({ service, ...change }) => ({
            ...change,
            kind: 'services',
            name: service,
          })),
        notes: target.number > 0 ? [describeOrigin(target)] : [],
      };
    },
    done: (applied) => throwUnlessSent(app, applied),
  });

  // A release that has stopped before its first service leaves only unused objects, which need no forecast.
  if (leftovers && (await confirm(question, button, t('No service changes.')))) await send(leftovers);
}

/** Returns the button that leads to the state before a deployment, if the swarm keeps that state. */
export function rollBackButton(app: App, change: ReleaseChange, { record, outcome }: SentRelease): Button | undefined {
  const { session, release, settings } = change;
  const target = record && outcome !== 'replaced' && attempt(() => findReleaseBefore(release.history, record));
  if (!record || !target) return undefined;

  const request = { client: session.client, stack: record.stack, settings };
  return target.number === 0
    ? { label: t('Roll Back…'), run: () => rollBack(app, { ...request, goal: { before: record } }) }
    : {
        label: t('Roll Back to Release {0}…', target.number),
        run: () => rollBack(app, { ...request, goal: { to: target } }),
      };
}

/** A conflict means that another client is changing the stack. An unchecked result is no failure either. */
export const isRolledBackAtOnce = ({ settings }: ReleaseChange, { outcome, record, applied }: SentRelease): boolean =>
  settings['failure-action'] === 'rollback' &&
  record !== undefined &&
  (outcome === 'failed' || (outcome === 'stopped' && applied?.conflicts.length === 0 && applied.failed.length > 0));

/** Returns undefined if the user cancels. */
function planUnasked(app: App, request: RollbackRequest) {
  return notifyProgress({ title: titleOf(request.stack), cancellable: true }, async (_, signal) => {
    const change = await prepareRollback(app, request, true);
    if (!change) return undefined;

    const { cluster } = change.release.history;
    const copy = { cluster, profile: await profileOf(request.client), signal };
    const plan = await planRollback(change, copy).catch((error) =>
      signal.aborted ? undefined : Promise.reject(error),
    );
    return plan && !signal.aborted ? { change, planned: plan.judgements } : undefined;
  });
}

/** Takes a failed release back without a question, unless the plan of that finds harm. Returns what has happened. */
export async function rollBackUnasked(app: App, { session, settings }: ReleaseChange, record: ReleaseRecord) {
  const { stack } = record;
  const refuse = (why: string) => ({ isBack: false, text: t('It wasn’t rolled back: {0}', why) });

  try {
    const found = await planUnasked(app, { client: session.client, stack, settings, goal: { before: record } });
    if (!found) return refuse(t('Cancelled.'));

    const { change, planned } = found;
    const harm = planned.find(stops);
    if (harm) return refuse(editorText(harm.message));

    const sent = await sendRelease(app, change, { title: titleOf(stack), planned });
    const { text } = describeEnding(app, stack, sent, headlinesOf(change.release));
    return { isBack: sent.outcome === 'well' || sent.outcome === 'unchanged', text };
  } catch (error) {
    return refuse(messageOf(error));
  }
}
