import * as vscode from 'vscode';
import { EngineClient } from '../../client/engine-client';
import type { Lesson } from '../../trials/exercises/lesson/lesson';
import { LessonProgress } from '../../trials/exercises/lesson/lesson-progress';
import type { App } from '../app';
import type { SavedLesson } from '../cluster/saved-lesson';
import { changeLastLesson, readLastLesson, saveLastLesson } from '../cluster/saved-lesson';
import { timers } from '../cluster/simulation';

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

  constructor(
    private readonly app: App,
    /** Called when the last step is completed. */
    private readonly finished: (lesson: Lesson) => void,
  ) {
    this.#listener = app.onDidChangeLab((path) => {
      if (replacingPaths.test(path)) this.#follow().catch((error: unknown) => app.log.warn(String(error)));
    });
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

  /** Returns true if the swarm of a notebook's lesson is still there. */
  canContinue(uri: vscode.Uri): boolean {
    return this.#saved?.uri === uri.toString();
  }

  /** Starts a lesson on a new swarm. */
  async begin(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    const { app } = this;
    this.#stop();
    this.#lesson = lesson;
    const saved = { uri: uri.toString(), cluster: lesson.cluster, isShown: false, done: {} };
    await saveLastLesson(app.context.workspaceState, saved);
    await app.enterLesson(true);

    // The swarms of earlier lessons are no part of this one's history.
    const { lab } = app.client;
    for (const { id } of await lab.branches()) await lab.removeBranch(id);
  }

  /** Returns to the swarm of the lesson that was left. */
  async continue(lesson: Lesson): Promise<void> {
    this.#lesson = lesson;
    await this.app.enterLesson(false);
  }

  /** Follows the current lesson again when its notebook is reopened. */
  async resume(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    if (this.uri !== uri.toString() || this.#lesson) return;

    this.#lesson = lesson;
    await this.app.start();
    await this.#follow();
  }

  /** Brings the user's swarm back. Returns false if no lesson runs. */
  async leave(): Promise<boolean> {
    if (!this.app.session.isInLesson) return false;

    this.#stop();
    await this.app.leaveLesson();
    return true;
  }

  async #follow(): Promise<void> {
    const { session } = this.app;
    const lesson = this.#lesson;
    this.#stop();
    const attempt = this.#attempt;
    if (!session.isInLesson || !lesson) return;

    // The client stays with this simulation, so that no check reaches the user's own.
    const client = new EngineClient((await session.simulation()).transportFor());
    const { start } = await client.lab.timeline({ limit: 0 });
    if (attempt !== this.#attempt) return;

    const progress: LessonProgress = new LessonProgress(lesson, {
      client,
      host: timers,
      done: this.#saved?.done[start] ?? 0,
      changed: () => this.#onProgress(progress, start),
    });
    this.#progress = progress;
    this.#changed.fire();

    if (this.#swarm !== undefined && this.#swarm !== start) this.#replaced.fire();
    this.#swarm = start;
  }

  #onProgress(progress: LessonProgress, swarm: string): void {
    const { done = {} } = this.#saved ?? {};
    if (this.#progress !== progress) return;

    const isNew = (done[swarm] ?? 0) < progress.done;
    if (isNew) void changeLastLesson(this.app.context.workspaceState, { done: { ...done, [swarm]: progress.done } });
    this.#changed.fire();
    if (isNew && progress.isOver) this.finished(progress.lesson);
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
