// Carries out a confirmed deployment or rollback on a real swarm, with progress and Cancel.
import { once } from 'es-toolkit/function';
import type * as vscode from 'vscode';
import { messageOf } from '../../../api/errors';
import type { EndedRelease, Session, WaitOutcome, WaitRequest } from '../../../deploy/deploy';
import { deployRelease } from '../../../deploy/deploy';
import type { Release } from '../../../deploy/release';
import type { Message } from '../../../formats/message';
import type { Judgement } from '../../../problems/judgement';
import type { SwarmSettings } from '../../../stack/project/types';
import type { AppliedChange } from '../../../trials/run/prepared/apply';
import { describeStep } from '../../../trials/run/prepared/apply';
import { conflictsOf } from '../../../trials/run/prepared/conflicts';
import type { PreparedChange } from '../../../trials/run/prepared/prepare';
import { editorText } from '../../../views/model/editor-text';
import { t } from '../../../views/model/l10n';
import { joinDescription } from '../../../views/model/rows/rows';
import type { App } from '../../app';
import { timers } from '../../cluster/simulation';
import { isComplete } from '../../commands/change-texts';
import { openWorkspace } from '../../doctor/silences';
import { lendTransport } from '../../thread/lent-transport';
import { trials } from '../../thread/trials';
import { takeConnectionsBefore } from '../../ui/broken-connections';
import { showError } from '../../ui/errors';
import { notifyProgress } from '../../ui/notify';
import type { AwaitedRelease, WaitProgress } from './model/await-release';

/** A change of a real swarm's stack, with its release. */
export interface ReleaseChange<T = unknown> extends PreparedChange<T> {
  readonly session: Session;
  readonly release: Release;
  readonly settings: SwarmSettings;
}

export interface Sending {
  readonly title: string;
  /** The judgements of its plan. */
  readonly planned?: readonly Judgement[] | undefined;
  /** If true, it waits only for what a later service needs, as `--detach` does. */
  readonly detaches?: boolean;
  /** Runs after the last write, if there was one. */
  readonly onSent?: (applied: AppliedChange) => unknown;
}

export interface SentRelease extends EndedRelease {
  /** The result of the last wait, or the reason why it broke off. */
  readonly awaited: AwaitedRelease | string | undefined;
  /** True if the editor has left the swarm or sent the stack again, so that this result is no news. */
  readonly isSuperseded: boolean;
}

let runCount = 0;
/** The number of the last run that has written to each stack. */
const lastWriters = new Map<string, number>();
const listeners = new Set<(stack: string) => void>();

/** Calls the listener whenever the editor has recorded a release or its result. */
export function onDidRecord(listener: (stack: string) => void): vscode.Disposable {
  listeners.add(listener);
  return { dispose: () => listeners.delete(listener) };
}

/** Returns after the wait. Throws only before the first write to a service. */
export async function sendRelease(app: App, change: ReleaseChange, sending: Sending): Promise<SentRelease> {
  const { session, release, settings } = change;
  const { stack } = release.history;
  const tellListeners = () => {
    for (const listener of listeners) listener(stack);
  };
  const run = ++runCount;
  const left = new AbortController();
  const switching = app.onWillSwitch(() => left.abort());
  let awaited: SentRelease['awaited'];

  const ended = await notifyProgress({ title: sending.title, cancellable: true }, (progress, cancel) => {
    const signal = AbortSignal.any([cancel, left.signal]);
    const report = (message: string) => progress.report({ message });
    const wait = makeWait(change, sending, signal, report);

    return deployRelease({ ...session, alwaysWaits: Boolean(settings.url?.length) }, release, change, {
      signal,
      onRecorded: tellListeners,
      onStep(step) {
        app.log.info(describeStep(step));
        report(describeStep(step));
      },
      async onSent(applied) {
        if (applied.sent.length > 0) lastWriters.set(stack, run);
        for (const warning of applied.sent.flatMap(({ warnings }) => warnings)) app.log.warn(warning);
        app.model.touchAll();
        tellListeners();
        await sending.onSent?.(applied);
      },
      async wait(request): Promise<WaitOutcome> {
        if (sending.detaches && !request.only) return 'abandoned';

        awaited = await wait(request).catch(messageOf);
        if (signal.aborted) return 'abandoned';
        return typeof awaited === 'string' ? 'unchecked' : awaited.outcome;
      },
    });
  }).finally(() => {
    switching.dispose();
    tellListeners();
  });

  const isSentAgain = (lastWriters.get(stack) ?? 0) > run;
  return { ...ended, awaited, isSuperseded: left.signal.aborted || isSentAgain };
}

function describeProgress(progress: WaitProgress | Message): string {
  if ('text' in progress) return editorText(progress);

  const { ready, total, worst } = progress;
  return joinDescription(
    t('{0} of {1} services are ready', ready, total),
    worst && t('{0}: {1}', worst.name, editorText(worst.state)),
  );
}

function makeWait(change: ReleaseChange, { planned }: Sending, signal: AbortSignal, report: (text: string) => void) {
  const { session, release, settings } = change;
  const { stack } = release.history;
  const openProject = once(() => openWorkspace(signal, stack));

  return async ({ before, only, earlierJobs, isOverwritten }: WaitRequest): Promise<AwaitedRelease> => {
    const workspace = await openProject();
    const over = new AbortController();
    const life = AbortSignal.any([signal, over.signal]);

    const waiting = trials.run(
      'awaitRelease',
      {
        transport: lendTransport(session.client.transport, life),
        stack,
        before,
        only,
        earlierJobs,
        planned,
        urls: [...new Set(settings.url)],
        host: timers,
        signal: life,
        onProgress: (progress) => report(describeProgress(progress)),
        onServices: (services) => isOverwritten(services) && over.abort(),
      },
      workspace?.opened,
      workspace?.request,
    );
    return waiting.finally(() => over.abort());
  };
}

/**
 * Returns as soon as the change is sent, because a user's command doesn't last for the wait. `report` gets the result,
 * unless the caller has to say why nothing was sent.
 */
export async function startRelease<T>(
  app: App,
  change: ReleaseChange<T>,
  sending: Sending,
  report: (sent: SentRelease) => unknown,
): Promise<AppliedChange<T>> {
  const nothingSent = { result: change.result, sent: [], failed: [], unsent: [], conflicts: [] };
  // The dialog may have been open for long, and an outdated change doesn't even need a record.
  const conflicts = await conflictsOf(change.session.client, change);
  if (conflicts.length > 0) return { ...nothingSent, unsent: change.steps, conflicts };

  // The wait judges the connections itself.
  takeConnectionsBefore(app);
  return new Promise((resolve, reject) => {
    let fail: (error: unknown) => unknown = reject;
    function returnWith(applied: AppliedChange = nothingSent): void {
      fail = (error) => showError(app.log, error);
      resolve({ ...(applied as AppliedChange<T>), result: change.result });
    }

    async function onSent(applied: AppliedChange) {
      if (applied.sent.length > 0) await sending.onSent?.(applied);
      if (isComplete(applied)) returnWith(applied);
    }

    sendRelease(app, change, { ...sending, onSent })
      .then((sent) => {
        const isLeftToCaller = sent.outcome === 'stopped' && sent.applied?.sent.length === 0;
        returnWith(sent.applied);
        return isLeftToCaller || sent.isSuperseded ? undefined : report(sent);
      })
      .catch((error: unknown) => fail(error));
  });
}
