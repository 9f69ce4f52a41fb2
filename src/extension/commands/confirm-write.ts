// The way of every change that a user makes: it is prepared once, forecast, confirmed, and then sent as it was shown.
import * as vscode from 'vscode';
import type { EngineClient } from '../../client/engine-client';
import type { AppliedChange, SentStep } from '../../deploy/writes/apply';
import { applyChange } from '../../deploy/writes/apply';
import type { Conflict } from '../../deploy/writes/conflicts';
import { conflictsOf, haveSpecsChanged } from '../../deploy/writes/conflicts';
import { followVersions } from '../../deploy/writes/follow-versions';
import { revertSteps } from '../../deploy/writes/revert';
import type { Write } from '../../trials/run/prepared/prepare';
import { prepareChange } from '../../trials/run/prepared/prepare';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { canUndo } from '../timeline/undo';
import { reportingConnections } from '../ui/broken-connections';
import { confirm } from '../ui/buttons';
import { notify } from '../ui/notify';
import { showChangePage } from './change-page';
import { conflictLines, knownObjects, throwUnlessComplete } from './change-texts';
import { findDataRisk } from './data-risk';
import type { Forecasted, Prepare, Proposal } from './forecast-change';
import { forecastChange, requestsProposal } from './forecast-change';
import type { ForecastFacts } from './forecast-text';
import { forecastText, isDangerous } from './forecast-text';

export interface Confirmation {
  readonly question: string;
  readonly button?: string;
  /** A warning shown with the forecast. The simulation asks about such a change only if it can't be undone. */
  readonly warning?: string;
  /** A harm that the user wouldn't expect. It replaces the warning, and the simulation always asks about it. */
  readonly risk?: string | undefined;
  /** True if the warning says that content is deleted, which a copy of the swarm can't show. */
  readonly deletesData?: boolean;
  /** True if a program called the command. No confirmation is shown then. */
  readonly isProgram?: boolean;
}

/** The change that a user asks for. */
export interface Intent<T, R> extends Confirmation {
  /** Computes the change. It runs again only if the user wants a new forecast after a conflict. */
  readonly prepare: Prepare<T>;
  /** Runs after the sending, also if that stopped halfway. After *Show Details*, the command has returned by then. */
  readonly done: (applied: AppliedChange<T>) => R | Promise<R>;
}

/** Returns the result of `done`, or undefined if the user cancels or goes to the details. */
export function runChange<T, R>(app: App, client: EngineClient, intent: Intent<T, R>): Promise<R | undefined> {
  return new ChangeRun(app, client, intent).start(intent.prepare);
}

/** Goes on with a change that was prepared earlier, as for a plan's page. */
export function resumeChange<T, R>(app: App, client: EngineClient, intent: Intent<T, R>, proposal: Proposal<T>) {
  return new ChangeRun(app, client, intent).resume(proposal);
}

export const pause = () => new Promise((done) => setTimeout(done, 500));

class ChangeRun<T, R> {
  readonly #button: string;
  readonly #swarm: string | undefined;

  constructor(
    private readonly app: App,
    private readonly client: EngineClient,
    private readonly intent: Intent<T, R>,
  ) {
    this.#button = intent.button ?? t('Continue');
    this.#swarm = app.real;
  }

  async start(prepare: Prepare<T>): Promise<R | undefined> {
    const swarm = this.#swarm;
    if (swarm !== undefined) {
      const forecasted = await forecastChange(this.app, this.client, async (signal) =>
        unlessEmpty(await prepare(signal)),
      );
      return forecasted && this.#confirm(swarm, forecasted);
    }

    const proposal = unlessEmpty(await prepare());
    if (!proposal) return undefined;

    const risks = [this.intent.risk, await findDataRisk(this.app, this.client, proposal)].filter(Boolean).join('\n\n');
    const warning = risks || this.#warningOf(proposal);
    const asks = risks !== '' || (warning !== undefined && !canUndo(this.app));
    if (asks && !(await confirm(this.intent.question, this.#button, warning))) return undefined;
    return this.#send(proposal);
  }

  #warningOf(proposal: Proposal<T>): string | undefined {
    return this.intent.risk ?? proposal.warning ?? this.intent.warning;
  }

  async resume(proposal: Proposal<T>): Promise<R | undefined> {
    const conflicts = await conflictsOf(this.client, proposal.change);
    return conflicts.length > 0 ? this.#offerAgain(conflicts) : this.start(async () => proposal);
  }

  async #confirm(swarm: string, { proposal, cluster, changes, forecast }: Forecasted<T>): Promise<R | undefined> {
    const { deletesData } = this.intent;
    const facts = { swarm, changes, forecast, warning: this.#warningOf(proposal), deletesData, notes: proposal.notes };

    const isConfirmed = await confirmForecast(this.app, this.intent, facts, async () => {
      // A page may stay open for hours, and its forecast also rests on the specs that the change doesn't touch.
      const isOutdated = cluster && (await haveSpecsChanged(this.client, cluster));
      return isOutdated ? this.resume(proposal) : this.#send(proposal);
    });
    return isConfirmed ? this.#send(proposal) : undefined;
  }

  #send(proposal: Proposal<T>): Promise<R | undefined> {
    return reportingConnections(this.app, (changed) => this.#apply(proposal, changed));
  }

  async #apply({ change, send }: Proposal<T>, changed: string[]): Promise<R | undefined> {
    const applied = await (send?.() ?? applyChange(this.client, change, { pause }));
    const { sent, failed, conflicts } = applied;
    if (conflicts.length > 0 && sent.length + failed.length === 0) return this.#offerAgain(conflicts);

    changed.push(...sent.filter(({ kind }) => kind === 'services').map(({ id }) => id));
    for (const id of changed) this.app.model.touch(id);
    return this.intent.done(applied);
  }

  async #offerAgain(conflicts: readonly Conflict[]): Promise<R | undefined> {
    const reasons = conflictLines(conflicts, knownObjects(this.app));
    return (await wantsNewForecast(this.app, reasons)) ? this.start(this.intent.prepare) : undefined;
  }
}

/** Asks about a change to a real swarm. If the user goes to its page instead, the button there calls `applyLater`. */
export async function confirmForecast(
  app: App,
  confirmation: Confirmation,
  facts: ForecastFacts,
  applyLater: () => Promise<unknown>,
): Promise<boolean> {
  const { question, button = t('Continue'), risk } = confirmation;
  const details = t('Show Details');
  // Enter presses the first button.
  const buttons = risk || isDangerous(facts) ? [details, button] : [button, details];
  const detail = forecastText(facts);

  const chosen = await vscode.window.showWarningMessage(question, { modal: true, detail }, ...buttons);
  if (chosen === details) showChangePage(app, confirmation, facts, applyLater);
  return chosen === button;
}

export const tellNothingToSend = (): void =>
  void notify('information', t('Nothing was sent, because the swarm already has the requested state.'));

function unlessEmpty<T>(proposal: Proposal<T> | undefined): Proposal<T> | undefined {
  if (proposal?.change.steps.length !== 0) return proposal;
  tellNothingToSend();
  return undefined;
}

const maxConflictLines = 10;

/** Says what has changed since a change was prepared, and asks whether to prepare it again. */
export function wantsNewForecast({ real }: App, changed: readonly string[]): Promise<boolean> {
  const rest = changed.length - maxConflictLines;
  const list = (rest > 1 ? [...changed.slice(0, maxConflictLines), t('… and {0} more', rest)] : changed).join('\n');
  if (real === undefined)
    return confirm(t('Nothing was sent, because the swarm has changed in the meantime:'), t('Try Again'), list);

  const question = t('Nothing was sent to {0}, because the swarm has changed in the meantime:', real);
  const offer = t('Choose Forecast Again to test your change against the swarm’s current state.');
  return confirm(question, t('Forecast Again'), `${list}\n\n${offer}`);
}

export type AfterWrite<T> = (result: T, sent: readonly SentStep[]) => unknown;

/**
 * Sends the requests of `write`, and returns its result unless the user cancels. The steps that follow a change belong
 * in `after`, which also runs if the user applies the change later, on its page.
 */
export async function sendWrite<T>(
  app: App,
  client: EngineClient,
  confirmation: Confirmation,
  write: Write<T>,
  after?: AfterWrite<T>,
): Promise<T | undefined> {
  if (confirmation.isProgram) {
    const result = await write(followVersions(client));
    await after?.(result, []);
    return result;
  }

  return runChange<T, T>(app, client, {
    ...confirmation,
    prepare: async () => requestsProposal(await prepareChange(client, write)),
    async done(applied) {
      throwUnlessComplete(app, applied);
      await after?.(applied.result, applied.sent);
      return applied.result;
    },
  });
}

/** Reverts what a change has sent to a real swarm, with a confirmation like any other change. `after` gets the changed services' IDs. */
export function revertWrite(
  app: App,
  client: EngineClient,
  sent: readonly SentStep[],
  after?: AfterWrite<string[]>,
): Promise<unknown> {
  const confirmation = { question: t('Roll back the change?'), button: t('Roll Back') };
  return sendWrite(app, client, confirmation, (to) => revertSteps(to, sent), after);
}
