// Gives a run of `deploy` the editor's thread, its dialog and its progress.
import { isEqual } from 'es-toolkit/predicate';
import * as vscode from 'vscode';
import type { EngineClient } from '../../../client/engine-client';
import type { Ending, Phase, Ports, Progress, Proposal, RunEvent, Session, WaitRequest } from '../../../deploy/run';
import type { Surface } from '../../../deploy/session';
import { describeStep, isWhollySent } from '../../../deploy/writes/apply';
import { conflictsOf, haveSpecsChanged } from '../../../deploy/writes/conflicts';
import type { JudgedPlan } from '../../../trials/plan/plan';
import type { PreparedChange } from '../../../trials/run/prepared/prepare';
import { editorText } from '../../../views/model/editor-text';
import { t } from '../../../views/model/l10n';
import { joinDescription } from '../../../views/model/rows/rows';
import type { App } from '../../app';
import { loginsFor } from '../../cluster/logins';
import { timers } from '../../cluster/simulation';
import { conflictLines, knownObjects } from '../../commands/change-texts';
import type { Confirmation } from '../../commands/confirm-write';
import { confirmForecast, wantsNewForecast } from '../../commands/confirm-write';
import { forecastOrReason, forecastProgress } from '../../commands/forecast-change';
import type { ForecastFacts } from '../../commands/forecast-text';
import { openWorkspace } from '../../doctor/silences';
import { lendTransport } from '../../thread/lent-transport';
import { trials } from '../../thread/trials';
import { showError } from '../../ui/errors';
import { notifyProgress } from '../../ui/notify';

/** What the editor asks about a deployment or a rollback. */
export interface Dialog<Own extends Proposal = Proposal> extends Confirmation {
  /** Returns undefined if there is nothing to ask about. */
  describe(proposal: Own, change: PreparedChange): Pick<ForecastFacts, 'changes' | 'notes' | 'warning'> | undefined;
  /** Starts the run again, for the button on the change's page. It asks no question about the `agreed` change. */
  again(agreed: Own | undefined): Promise<unknown>;
  readonly agreed?: Own | undefined;
}

/** A large stack's records take long to unpack and to compare. */
export const unpack: Session['unpack'] = (...inputs) => trials.run('unpackHistory', ...inputs);

/** The last run that has written to each stack. */
const lastWriters = new Map<string, EditorSurface>();
const listeners = new Set<(stack: string) => void>();

/** Calls the listener whenever the editor has recorded a release or its result. */
export function onDidRecord(listener: (stack: string) => void): vscode.Disposable {
  listeners.add(listener);
  return { dispose: () => listeners.delete(listener) };
}

export class EditorSurface implements Surface {
  readonly unpack = unpack;
  readonly #left = new AbortController();
  readonly #sent = Promise.withResolvers<Ending['applied']>();
  #shown: vscode.Progress<{ message?: string }> | undefined;
  /** The reason why the last change has no forecast. */
  #noForecast = '';

  /** A program's run has no dialog. */
  constructor(
    private readonly app: App,
    readonly client: EngineClient,
    private readonly stack: string,
    private readonly dialog?: Dialog,
  ) {}

  /** Returns as soon as all is sent, because a user's command doesn't last for the wait. `end` gets the result, unless it is no news. */
  follow(running: Promise<Ending | undefined>, end: (ending: Ending) => unknown): Promise<Ending['applied']> {
    const switching = this.app.onWillSwitch(() => this.#left.abort());
    const ended = running
      .finally(() => switching.dispose())
      .then((ending) => {
        const isSentAgain = ending?.outcome === 'replaced' && (lastWriters.get(this.stack) ?? this) !== this;
        if (ending && !isSentAgain && !this.#left.signal.aborted) end(ending);
        return undefined;
      });

    void this.#sent.promise.then(() => ended.catch((error: unknown) => showError(this.app.log, error)));
    return Promise.race([this.#sent.promise, ended]);
  }

  readonly readLogins: Session['readLogins'] = (images, { consent, withRegistryAuth }) =>
    loginsFor(this.app, this.client, images, { isProgram: consent === 'given', withRegistryAuth });

  readonly planRollback: Session['planRollback'] = (release, facts, signal) => {
    const copy = { signal, host: timers, translations: vscode.l10n.bundle };
    return this.forecast(() => trials.run('planRollback', release, facts, copy), signal);
  };

  /** Returns undefined if the trial fails or the user cancels it. The dialog then says why. */
  async forecast(tryOnCopy: () => Promise<JudgedPlan>, signal: AbortSignal): Promise<JudgedPlan | undefined> {
    const result = await forecastOrReason(tryOnCopy, signal);
    if (typeof result !== 'string') return result;

    this.#noForecast = result;
    return undefined;
  }

  readonly show = (value: { message?: string }): void => this.#shown?.report(value);

  readonly wait = async ({ urls, goesOn, signal, ...request }: WaitRequest) => {
    const workspace = await openWorkspace(signal, this.stack);
    const over = new AbortController();
    const life = AbortSignal.any([signal, over.signal]);

    const wait: Parameters<typeof trials.run<'awaitRelease'>>[1] = {
      ...request,
      transport: lendTransport(this.client.transport, life),
      urls: urls.map(String),
      host: timers,
      signal: life,
      onProgress: (parts) => this.show({ message: joinDescription(...parts.map((part) => editorText(part))) }),
      // The other thread doesn't wait for the answer.
      goesOn: (...poll) => goesOn(...poll) || Boolean(over.abort()),
    };
    return trials.run('awaitRelease', wait, workspace?.opened, workspace?.request).finally(() => over.abort());
  };

  readonly confirm: Ports['confirm'] = async (question) => {
    const { app, client, dialog } = this;
    if ('outdated' in question) {
      const { reason, found } = question.outdated;
      // A program hasn't asked for another client's change to be replaced.
      if (!dialog) return Promise.reject(question.outdated);
      return wantsNewForecast(
        app,
        found.conflicts ? conflictLines(found.conflicts, knownObjects(app)) : [editorText(reason)],
      );
    }

    const [proposal] = question.proposals;
    if (!dialog || !proposal || this.#left.signal.aborted) return false;

    const change = await proposal.prepare();
    if (dialog.agreed && isEqual(dialog.agreed.release.state, proposal.release.state)) return true;

    const facts = dialog.describe(proposal, change);
    if (!facts) return false;

    const forecast = proposal.plan ?? this.#noForecast;
    return confirmForecast(app, dialog, { ...facts, forecast, swarm: app.real ?? '' }, async () => {
      // A page may stay open for hours, and its forecast also rests on the specs that the change doesn't touch.
      const isOutdated = await haveSpecsChanged(client, proposal.release.history.cluster);
      return isOutdated ? resumeLater(app, client, change, () => dialog.again(undefined)) : dialog.again(proposal);
    });
  };

  readonly progress = <Result>({ step, isRollback }: Phase, work: (progress: Progress) => Promise<Result>) => {
    const title = isRollback ? t('Rolling back the stack {0}', this.stack) : t('Deploying the stack {0}', this.stack);
    const isAsked = step === 'plan' && this.dialog !== undefined && lastWriters.get(this.stack) !== this;
    const options = isAsked
      ? forecastProgress(this.app)
      : { title, cancellable: true, delay: step === 'plan' ? 500 : 0 };

    return notifyProgress(options, (shown, cancel) => {
      this.#shown = shown;
      return work({ signal: AbortSignal.any([cancel, this.#left.signal]), tell: (event) => this.#tell(event) });
    });
  };

  #tell(event: RunEvent): void {
    const { log, model } = this.app;
    if (event.kind === 'waiting') this.show({ message: editorText(event.reason) });
    if (event.kind === 'trial') log.info(editorText(event.text));
    if (event.kind === 'trial') this.show({ message: editorText(event.text) });
    if (event.kind === 'step') log.info(describeStep(event.step));
    if (event.kind === 'step') this.show({ message: describeStep(event.step) });
    if (event.kind === 'owned' || event.kind === 'sent') this.report();
    if (event.kind !== 'sent') return;

    for (const warning of event.applied.sent.flatMap(({ warnings }) => warnings)) log.warn(warning);
    model.touchAll();
    if (event.applied.sent.length > 0) lastWriters.set(this.stack, this);
    if (isWhollySent(event.applied)) this.#sent.resolve(event.applied);
  }

  readonly report = (): void => {
    for (const listener of listeners) listener(this.stack);
  };
}

/** Goes on with a change that a page has shown. If the swarm no longer fits it, the user decides first. */
export async function resumeLater<Result>(
  app: App,
  client: EngineClient,
  change: PreparedChange,
  start: () => Promise<Result>,
) {
  const reasons = conflictLines(await conflictsOf(client, change), knownObjects(app));
  return reasons.length === 0 || (await wantsNewForecast(app, reasons)) ? start() : undefined;
}
