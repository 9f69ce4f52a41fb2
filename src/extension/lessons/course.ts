import * as vscode from 'vscode';
import { EngineClient } from '../../client/engine-client';
import type { Transport } from '../../client/transport';
import type { Lesson } from '../../stack/lesson/lesson';
import { lessonJournal } from '../../stack/lesson/lesson-cluster';
import { LessonProgress } from '../../stack/lesson/lesson-progress';
import type { App } from '../app';
import { timers } from '../cluster/simulation';

const KEY = 'swarmscope.lesson';

/** What is remembered of the lesson on hand: it goes on after a restart of the editor. */
interface Remembered {
  readonly uri: string;
  readonly done: number;
  /** The history that the lesson's swarm took the place of. */
  readonly branch?: string | undefined;
}

/** The lesson that somebody follows. There is one simulated swarm, so there is one lesson at a time. */
export class Course implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  #progress: LessonProgress | undefined;

  constructor(
    private readonly app: App,
    /** Called when the last step is ticked. */
    private readonly finished: (lesson: Lesson, branch: string | undefined) => void,
  ) {}

  get #remembered(): Remembered | undefined {
    return this.app.context.workspaceState.get<Remembered>(KEY);
  }

  /** The progress of the lesson in a notebook; undefined while another one is on hand, or none. */
  progressOf(uri: vscode.Uri): LessonProgress | undefined {
    return this.#remembered?.uri === uri.toString() ? this.#progress : undefined;
  }

  /** Begins a lesson on a new swarm. The swarm before is kept among the histories. */
  async begin(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    const { app } = this;
    this.#progress?.stop();
    await app.start(true);
    if (app.travel.moment !== undefined) await app.travel.present();
    const before = this.#remembered?.branch;
    const { branch } = await app.client.lab.loadJournal(lessonJournal(lesson, Date.now() * 1_000), { keep: true });
    await app.model.anew();
    if (app.model.clock?.paused) await vscode.commands.executeCommand('swarmscope.resumeTime');
    // Whoever goes from lesson to lesson wants their own swarm back, not that of the lesson before.
    await this.#remember({ uri: uri.toString(), done: 0, branch: before ?? branch });
    this.#follow(lesson, 0);
  }

  /** Goes on with a lesson whose notebook is opened again. */
  async resume(uri: vscode.Uri, lesson: Lesson): Promise<void> {
    if (this.#remembered?.uri !== uri.toString()) return;
    await this.app.start();
    // It may have begun anew meanwhile.
    if (!this.#progress && this.#remembered) this.#follow(lesson, this.#remembered.done);
  }

  /** The swarm of the lesson is gone: another one took its place. */
  async end(): Promise<void> {
    this.#progress?.stop();
    this.#progress = undefined;
    await this.#remember(undefined);
    this.#changed.fire();
  }

  /** The notebook of the lesson on hand. */
  get uri(): string | undefined {
    return this.#remembered?.uri;
  }

  /** Ends the lesson and brings the user's swarm back; false if none was kept. The lesson's swarm stays among the histories. */
  async leave(): Promise<boolean> {
    const { app } = this;
    const branch = this.#remembered?.branch;
    await this.end();
    if (branch === undefined) return false;
    if (app.real === undefined && app.file === undefined) await app.travel.returnTo(branch);
    else await new EngineClient(simulationOf(app)).lab.returnTo(branch);
    return true;
  }

  #follow(lesson: Lesson, done: number): void {
    const client = new EngineClient(simulationOf(this.app));
    const progress = new LessonProgress(lesson, { client, host: timers, done, changed: () => this.#tell(progress) });
    this.#progress = progress;
    this.#changed.fire();
  }

  #tell(progress: LessonProgress): void {
    const remembered = this.#remembered;
    if (this.#progress !== progress || !remembered) return;
    const isNew = remembered.done < progress.done;
    if (isNew) void this.#remember({ ...remembered, done: progress.done });
    this.#changed.fire();
    if (isNew && progress.isOver) this.finished(progress.lesson, remembered.branch);
  }

  async #remember(remembered: Remembered | undefined): Promise<void> {
    await this.app.context.workspaceState.update(KEY, remembered);
  }

  dispose(): void {
    this.#progress?.stop();
    this.#changed.dispose();
  }
}

/** The simulation as it is now, also while a real swarm or an earlier moment is on show. */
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
