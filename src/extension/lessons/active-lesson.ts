import { isEqual } from 'es-toolkit/predicate';
import * as vscode from 'vscode';
import { EngineClient } from '../../client/engine-client';
import type { Lesson } from '../../trials/exercises/lesson/lesson';
import { LessonProgress } from '../../trials/exercises/lesson/lesson-progress';
import { setUpLesson } from '../../trials/exercises/lesson/set-up';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { SavedLesson } from '../cluster/saved-lesson';
import { changeLastLesson, readLastLesson, saveLastLesson } from '../cluster/saved-lesson';
import { timers } from '../cluster/simulation';
import { notifyProgress } from '../ui/notify';
import { openLessonShell } from './shell';

/** The paths after which the simulation may be another one. */
const replacingPaths = /^\/lab\/(reset|journal|branches\/.*\/return)/;

/** The lesson in progress. A window has one simulation for lessons, so only one runs at a time. */
export class ActiveLesson implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #replaced = new vscode.EventEmitter<void>();
  /** Fires when the lesson has another swarm than before, as after *Start Over*. */
  readonly onDidReplaceSwarm = this.#replaced.event;
  readonly #listener: vscode.Disposable;
  #lesson: Lesson | undefined;
  #progress: LessonProgress | undefined;
  /** The start time of the swarm that was followed last. */
  #swarm: string | undefined;
  /** Counts the attempts to follow the lesson, of which only the last one goes on. */
  #attempt = 0;
  /** Resolves when the lesson's swarm is set up and followed. */
  #following: Promise<void> = Promise.resolve();

  constructor(
    private readonly app: App,
    /** Called when the last step is completed. */
    private readonly finished: (lesson: Lesson, uri: string) => void,
  ) {
    this.#listener = app.onDidChangeLab((path) => {
      if (replacingPaths.test(path)) this.#followAnew();
    });
    this.#holdBackMystery();
  }

  get #saved(): SavedLesson | undefined {
    return readLastLesson(this.app.context.workspaceState);
  }

  /** The notebook whose swarm the window shows. */
  get uri(): string | undefined {
    return this.app.session.isInLesson ? this.#saved?.uri : undefined;
  }

  /** Returns the progress of a notebook's lesson, or undefined if that isn't the current lesson. */
  progressOf(uri: vscode.Uri): LessonProgress | undefined {
    return this.uri === uri.toString() ? this.#progress : undefined;
  }

  /** The lesson whose swarm the next new lesson would delete before its end. */
  get unfinished(): SavedLesson | undefined {
    return this.#saved?.isFinished ? undefined : this.#saved;
  }

  /** Returns true if a notebook's lesson is unfinished, and its swarm is still the one that the text asks for. */
  canContinue(uri: vscode.Uri, { cluster }: Lesson): boolean {
    return this.unfinished?.uri === uri.toString() && isEqual(this.unfinished.cluster, cluster);
  }

  whenReady(): Promise<void> {
    return this.#following;
  }

  /** Starts a lesson on a new swarm. */
  async begin(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    const { app } = this;
    this.#stop();
    this.#lesson = lesson;
    const { title, cluster, isMystery } = lesson;
    const saved = { uri: uri.toString(), title, cluster, isMystery, isShown: false, done: {} };
    await saveLastLesson(app.context.workspaceState, saved);
    await app.enterLesson(true);

    // The swarms of earlier lessons are no part of this one's history.
    const { lab } = app.client;
    for (const { id } of await lab.branches()) await lab.removeBranch(id);
    await this.#following;
  }

  /** Returns to the swarm of the unfinished lesson. */
  async continue(lesson: Lesson): Promise<void> {
    this.#lesson = lesson;
    if (this.app.session.isInLesson && this.app.file === undefined) {
      await this.app.start();
      await this.#following;
      this.#followAnew();
    } else await this.app.enterLesson(false);

    await this.#following;
  }

  /** Follows the current lesson again when its notebook is reopened. */
  async resume(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    if (this.uri !== uri.toString() || this.#lesson) return;

    this.#lesson = lesson;
    await this.app.start();
    this.#followAnew();
    await this.#following;
  }

  /** Brings the user's swarm back. Returns false if no lesson runs. */
  async leave(): Promise<boolean> {
    if (!this.app.session.isInLesson) return false;

    this.#stop();
    await this.app.leaveLesson();
    return true;
  }

  #followAnew(): void {
    this.#following = this.#follow().catch((error: unknown) => this.app.log.warn(String(error)));
  }

  #holdBackMystery(): void {
    const { model, session } = this.app;
    model.faults.holdsBack = session.isInLesson && this.unfinished?.isMystery === true;
  }

  async #follow(): Promise<void> {
    const { session, context } = this.app;
    const lesson = this.#lesson;
    this.#stop();
    this.#holdBackMystery();
    const attempt = this.#attempt;
    if (!session.isInLesson || !lesson) return;

    // The client stays with this simulation, so that no check reaches the user's own.
    const client = new EngineClient((await session.simulation()).transportFor());
    const { start } = await client.lab.timeline({ limit: 0 });
    if (attempt !== this.#attempt) return;

    const known = this.#saved?.done[start];
    const done = known ?? 0;
    await changeLastLesson(context.workspaceState, { isFinished: done >= lesson.steps.length });
    if (attempt !== this.#attempt) return;

    this.#holdBackMystery();
    if (known === undefined && lesson.setup !== undefined) await this.#setUp(lesson, client, start, attempt);
    if (attempt !== this.#attempt) return;

    const progress: LessonProgress = new LessonProgress(lesson, {
      client,
      host: timers,
      done,
      changed: () => this.#onProgress(progress, start),
    });
    this.#progress = progress;
    this.#changed.fire();

    if (this.#swarm !== undefined && this.#swarm !== start) this.#replaced.fire();
    this.#swarm = start;
  }

  async #setUp(lesson: Lesson, client: EngineClient, swarm: string, attempt: number): Promise<void> {
    const { app } = this;
    const checkRunning = (): void => {
      if (attempt !== this.#attempt) throw new Error('the lesson has another swarm now');
    };
    await notifyProgress({ title: t('Preparing the lesson') }, async () => {
      const shell = await openLessonShell(app, checkRunning);
      await setUpLesson(lesson, client, (commands) => shell.run(commands, () => {})).finally(() => shell.close());
    });
    checkRunning();

    app.model.touchAll();
    await changeLastLesson(app.context.workspaceState, { done: { ...this.#saved?.done, [swarm]: 0 } });
  }

  #onProgress(progress: LessonProgress, swarm: string): void {
    const { done = {}, uri = '' } = this.#saved ?? {};
    if (this.#progress !== progress) return;

    const isNew = (done[swarm] ?? 0) < progress.done;
    const change = { done: { ...done, [swarm]: progress.done }, isFinished: progress.isOver };
    if (isNew) void changeLastLesson(this.app.context.workspaceState, change);
    this.#changed.fire();
    if (!isNew || !progress.isOver) return;

    this.app.model.faults.holdsBack = false;
    this.finished(progress.lesson, uri);
  }

  #stop(): void {
    this.#attempt++;
    this.#progress?.stop();
    this.#progress = undefined;
    this.#changed.fire();
  }

  dispose(): void {
    this.#stop();
    this.#listener.dispose();
    this.#changed.dispose();
    this.#replaced.dispose();
  }
}
