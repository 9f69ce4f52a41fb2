import * as vscode from 'vscode';
import { EngineClient } from '../../client/engine-client';
import type { Transport } from '../../client/transport';
import type { Lesson } from '../../trials/exercises/lesson/lesson';
import { lessonJournal } from '../../trials/exercises/lesson/lesson-cluster';
import { LessonProgress } from '../../trials/exercises/lesson/lesson-progress';
import type { App } from '../app';
import { timers } from '../cluster/simulation';

const KEY = 'swarmscope.lesson';

/** The saved state of the current lesson, which resumes after the editor restarts. */
interface SavedLesson {
  readonly uri: string;
  readonly done: number;
  /** The history branch that holds the user's own swarm while the lesson runs. */
  readonly branch?: string | undefined;
}

/** The lesson in progress. There is one simulated swarm, so only one lesson runs at a time. */
export class ActiveLesson implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  #progress: LessonProgress | undefined;

  constructor(
    private readonly app: App,
    /** Called when the last step is completed. */
    private readonly finished: (lesson: Lesson, branch: string | undefined) => void,
  ) {}

  get #saved(): SavedLesson | undefined {
    return this.app.context.workspaceState.get<SavedLesson>(KEY);
  }

  /** Returns the progress of a notebook's lesson, or undefined if that isn't the current lesson. */
  progressOf(uri: vscode.Uri): LessonProgress | undefined {
    return this.#saved?.uri === uri.toString() ? this.#progress : undefined;
  }

  /** Starts a lesson on a new swarm. The previous swarm is kept as a history branch. */
  async begin(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    const { app } = this;
    this.#progress?.stop();
    await app.start(true);
    if (app.travel.moment !== undefined) await app.travel.present();
    const before = this.#saved?.branch;
    const { branch } = await app.client.lab.loadJournal(lessonJournal(lesson, Date.now() * 1_000), { keep: true });
    await app.model.reload();
    if (app.model.clock?.paused) await vscode.commands.executeCommand('swarmscope.resumeTime');
    // Keep the branch saved by an earlier lesson, so that after several lessons in a row the user returns to their own
    // swarm.
    await this.#save({ uri: uri.toString(), done: 0, branch: before ?? branch });
    this.#follow(lesson, 0);
  }

  /** Resumes the current lesson when its notebook is reopened. */
  async resume(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    if (this.#saved?.uri !== uri.toString()) return;
    await this.app.start();
    // The lesson may have been restarted during the wait.
    if (!this.#progress && this.#saved) this.#follow(lesson, this.#saved.done);
  }

  /** Ends the lesson without restoring the user's swarm. */
  async end(): Promise<void> {
    this.#progress?.stop();
    this.#progress = undefined;
    await this.#save(undefined);
    this.#changed.fire();
  }

  get uri(): string | undefined {
    return this.#saved?.uri;
  }

  /**
   * Ends the lesson and restores the user's swarm; returns false if none was saved. The lesson's swarm is kept as a
   * history branch.
   */
  async leave(): Promise<boolean> {
    const { app } = this;
    const branch = this.#saved?.branch;
    await this.end();
    if (branch === undefined) return false;
    if (app.real === undefined && app.file === undefined) await app.travel.returnTo(branch);
    else await new EngineClient(simulationOf(app)).lab.returnTo(branch);
    return true;
  }

  #follow(lesson: Lesson, done: number): void {
    const client = new EngineClient(simulationOf(this.app));
    const progress = new LessonProgress(lesson, {
      client,
      host: timers,
      done,
      changed: () => this.#onProgress(progress),
    });
    this.#progress = progress;
    this.#changed.fire();
  }

  #onProgress(progress: LessonProgress): void {
    const saved = this.#saved;
    if (this.#progress !== progress || !saved) return;
    const isNew = saved.done < progress.done;
    if (isNew) void this.#save({ ...saved, done: progress.done });
    this.#changed.fire();
    if (isNew && progress.isOver) this.finished(progress.lesson, saved.branch);
  }

  async #save(saved: SavedLesson | undefined): Promise<void> {
    await this.app.context.workspaceState.update(KEY, saved);
  }

  dispose(): void {
    this.#progress?.stop();
    this.#changed.dispose();
  }
}

/** Returns a transport to the simulation's present, even while the editor shows a real swarm or the past. */
function simulationOf({ session }: App): Transport {
  const now = async (): Promise<Transport> => (await session.simulation()).transportFor();
  return {
    label: 'simulation',
    request: async (request) => (await now()).request(request),
    open: async (request) => (await now()).open(request),
    hijack: async (request) => (await now()).hijack(request),
    close: () => {},
  };
}
