import { delay } from 'es-toolkit/promise';
import type { LabClock } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { readMoment, writeMoment } from '../../simulation/engine/past/moment';
import { parseTimestamp } from '../../simulation/runtime';
import { t } from '../model/l10n';
import { clockTime } from '../model/status';
import type { Session } from '../session';
import type { Undone, UndoTarget } from './histories';
import { Histories } from './histories';

/** The wall milliseconds between two frames during playback of the past. */
const frameInterval = 250;
/** The playback speed for "as fast as possible". It is limited so that the user can still see the changes. */
const maxPlaybackSpeed = 600;

/**
 * The time to wait for a past moment's full state, in wall-clock milliseconds. After that, the views show only the
 * object lists, and the rest loads in the background.
 */
const loadTimeout = 1_000;

interface TimeTravelOptions {
  /** The session. Time travel sets its `moment` and `listsOnly` fields. */
  readonly session: Pick<Session, 'moment' | 'listsOnly'>;
  /** A client that always queries the present. */
  readonly client: EngineClient;
  /** Returns the names of the services that the views show. */
  services(): readonly string[];
  /** Lists everything again, or only nodes, services and tasks while `listsOnly` is set. */
  refresh(): Promise<void>;
  /** Reloads the views after a switch to another history. */
  restart(): Promise<void>;
}

/** Controls which moment of the simulation all views show: the present, or a read-only earlier moment. */
export class TimeTravel {
  readonly histories: Histories;
  readonly #options: TimeTravelOptions;
  readonly #listeners = new Set<() => void>();
  #speed = 1;
  #playing = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #wanted: string | undefined;
  #going: Promise<void> | undefined;
  /** Aborts the loading of the moment that was chosen last. */
  #loadAbort: AbortController | undefined;
  #following = false;
  #changing: Promise<void> | undefined;
  #limit: string | undefined;

  constructor(options: TimeTravelOptions) {
    this.#options = options;
    this.histories = new Histories(options.client.lab, options.services);
  }

  /** Returns the past moment that the views show, or undefined for the present. */
  get moment(): string | undefined {
    return this.#options.session.moment;
  }

  /** Returns true while a chosen moment is loading. */
  get going(): boolean {
    return this.#going !== undefined;
  }

  /** Returns true if the moment's nodes, services and tasks are shown, and the rest is still loading. */
  get following(): boolean {
    return this.#following;
  }

  /** Returns a promise for the pending switch to another history, if there is one. */
  get changing(): Promise<void> | undefined {
    return this.#changing;
  }

  /** Returns the reason why only the moment's nodes, services and tasks are shown. */
  get limit(): string | undefined {
    return this.#limit;
  }

  get playing(): boolean {
    return this.#playing;
  }

  /** Returns the playback speed in virtual seconds per second. 0 means as fast as possible. */
  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    this.#speed = speed;
    this.#notify();
  }

  onDidChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Shows a moment, or the present. A later call supersedes a pending one. For a large cluster, nodes, services and
   * tasks appear first.
   */
  async goTo(moment: string | undefined): Promise<void> {
    if (moment !== this.#wanted) this.#loadAbort?.abort();
    this.#wanted = moment;
    this.#going ??= this.#go().finally(() => {
      this.#going = undefined;
      this.#notify();
    });
    this.#notify();
    await this.#going;
  }

  /** Stops loading the past moment's full state, and keeps showing its object lists. */
  stopLoading(why: string): void {
    if (!this.#following) return;
    this.#loadAbort?.abort();
    this.#following = false;
    this.#limit = why;
    this.#notify();
  }

  async #go(): Promise<void> {
    const { session } = this.#options;
    let arrived = this.moment;
    while (this.#wanted !== arrived) {
      const moment = this.#wanted;
      const abort = new AbortController();
      this.#loadAbort = abort;
      this.#following = false;
      this.#limit = undefined;
      if (moment === undefined) {
        session.listsOnly = false;
        session.moment = undefined;
        await this.#options.refresh();
      } else {
        try {
          await this.#showLists(moment);
        } catch (error) {
          if (abort.signal.aborted) continue;
          this.#wanted = arrived;
          session.listsOnly = false;
          session.moment = arrived;
          throw error;
        }
        if (!abort.signal.aborted) await Promise.race([this.#loadFully(moment, abort.signal), delay(loadTimeout)]);
      }
      arrived = moment;
    }
  }

  /** Shows a past moment's object lists, which are available before its full state has loaded. */
  async #showLists(moment: string): Promise<void> {
    if (!readMoment(moment)) throw new Error(`${moment} isn't a valid RFC 3339 time`);
    this.#options.session.moment = moment;
    this.#options.session.listsOnly = true;
    await this.#options.refresh();
    this.#notify();
  }

  /** Replays the history up to a past moment, to get its full state. If that fails, the object lists stay visible. */
  async #loadFully(moment: string, signal: AbortSignal): Promise<void> {
    const { client, session } = this.#options;
    this.#following = true;
    try {
      await client.lab.clock({ at: moment, signal });
      if (signal.aborted) return;
      session.listsOnly = false;
      await this.#options.refresh();
    } catch (error) {
      if (!signal.aborted) this.#limit = error instanceof Error ? error.message : String(error);
    }
    if (signal.aborted) return;
    this.#following = false;
    this.#notify();
  }

  /** Returns to the present, which is unchanged. */
  async present(): Promise<void> {
    this.pause();
    await this.goTo(undefined);
  }

  /** Plays the history back from the displayed moment up to the present. */
  play(): void {
    if (this.moment === undefined) return;
    this.#playing = true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#playOn().catch(() => this.pause()), frameInterval);
    this.#notify();
  }

  async #playOn(): Promise<void> {
    const { moment } = this;
    if (moment === undefined || !this.#playing) return;
    const time = timeOf(moment) + frameInterval * 1_000 * (this.#speed || maxPlaybackSpeed);
    const { now } = await this.#options.client.lab.clock();
    if (time >= parseTimestamp(now)) return this.present();
    await this.goTo(writeMoment({ t: Math.round(time) }));
    if (this.#playing) this.play();
  }

  pause(): void {
    clearTimeout(this.#timer);
    if (!this.#playing) return;
    this.#playing = false;
    this.#notify();
  }

  /** Goes to the next or previous event, including intermediate steps. */
  async step(direction: 1 | -1): Promise<void> {
    this.pause();
    const { client } = this.#options;
    const here = this.moment ?? `${(await client.lab.clock()).now}/${Number.MAX_SAFE_INTEGER}`;
    const { events } = await client.lab.timeline({ around: here.split('/')[0]!, limit: 400 });
    const next =
      direction < 0
        ? events.findLast(({ moment }) => compare(moment, here) < 0)
        : events.find(({ moment }) => compare(moment, here) > 0);
    if (next) await this.goTo(next.moment);
    else if (direction > 0) await this.present();
  }

  /** Starts a new history at the displayed moment, and keeps the old history. Returns the new clock. */
  async continueHere(): Promise<LabClock | undefined> {
    const { moment } = this;
    if (moment === undefined) return undefined;

    const { lab } = this.#options.client;
    let clock: LabClock | undefined;
    const step = t('Continue from {0}', clockTime(moment));
    await this.#change(() => this.histories.replace(step, async () => (clock = await lab.fork(moment))));
    return clock;
  }

  /** Takes back a step with all later ones, or else the last step. Returns undefined if the history has no such step. */
  undo(target?: UndoTarget): Promise<Undone | undefined> {
    return this.#change(() => this.histories.undo(target));
  }

  /** Returns the name of the step that it has brought back, if any. */
  redo(branch?: string): Promise<string | undefined> {
    return this.#change(() => this.histories.redo(branch));
  }

  /** Switches back to a history that was left. */
  async returnTo(branch: string): Promise<void> {
    const { lab } = this.#options.client;
    await this.#change(() => this.histories.replace(t('Return to an old history'), () => lab.returnTo(branch)));
  }

  /** Continues with the swarm of a journal. Returns the branch that keeps the previous one. */
  load(journal: string, name: string): Promise<string | undefined> {
    const { lab } = this.#options.client;
    return this.#change(() =>
      this.histories.replace(t('Open {0}', name), () => lab.loadJournal(journal, { keep: true })),
    );
  }

  /** Switches to another history, and shows it. */
  async #change<T>(act: () => Promise<T>): Promise<T> {
    // An earlier call must have ended, or two calls of Undo would take back the same change.
    while (this.#changing) await this.#changing;
    this.pause();

    const changed = act().then(async (result) => {
      await this.#show();
      return result;
    });
    const end = changed.then(
      () => {},
      () => {},
    );
    this.#changing = end;
    this.#notify();
    await end;
    if (this.#changing === end) this.#changing = undefined;
    this.#notify();
    return changed;
  }

  async #show(): Promise<void> {
    this.#leave();
    await this.#options.restart();
    this.#notify();
  }

  /** Resets to the present, because another cluster is shown. */
  forget(): void {
    this.pause();
    this.#leave();
    this.#notify();
  }

  #leave(): void {
    this.#loadAbort?.abort();
    this.#wanted = undefined;
    this.#following = false;
    this.#limit = undefined;
    this.#options.session.listsOnly = false;
    this.#options.session.moment = undefined;
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

function timeOf(moment: string): number {
  return parseTimestamp(moment.split('/')[0]!);
}

/**
 * Compares two moments of the form `time/count`. A moment without a count of journal entries comes after all entries at
 * its time.
 */
function compare(a: string, b: string): number {
  const entries = (moment: string) => Number(moment.split('/')[1] ?? Number.MAX_SAFE_INTEGER);
  return timeOf(a) - timeOf(b) || entries(a) - entries(b);
}
