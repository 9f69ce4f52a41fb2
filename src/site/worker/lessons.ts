import { marked } from 'marked';
import { EngineClient } from '../../client/engine-client';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { Lesson, LessonCluster } from '../../trials/exercises/lesson/lesson';
import { LessonProgress } from '../../trials/exercises/lesson/lesson-progress';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import type { LessonGroup } from '../../views/model/lesson-groups';
import { groupLessons } from '../../views/model/lesson-groups';
import type { Session } from '../../views/session';
import type { ViewContext } from '../../views/view-context';
import type { FromWorker, KeptLesson, LessonPage } from '../protocol';

const html = (markdown: string): string => marked.parse(markdown, { async: false });

export interface LessonsOptions {
  readonly session: Session;
  readonly context: ViewContext;
  /** Maps a lesson's ID to its Markdown. */
  readonly texts: Readonly<Record<string, string>>;
  post(message: FromWorker): void;
  /** Called when the views and terminals have another swarm. */
  switched(): void;
}

/** Runs the site's lessons, one at a time. Each has a simulation of its own, beside the user's. */
export class Lessons {
  readonly #options: LessonsOptions;
  readonly #texts: ReadonlyMap<string, string>;
  #running: { readonly id: string; readonly progress: LessonProgress } | undefined;
  /** The swarm of the lesson that was started last. */
  cluster: LessonCluster | undefined;

  constructor(options: LessonsOptions) {
    this.#options = options;
    this.#texts = new Map(Object.entries(options.texts));
  }

  /** The running lesson, and its number of completed steps. */
  get state(): Omit<KeptLesson, 'journal'> | undefined {
    return this.#running && { id: this.#running.id, done: this.#running.progress.done };
  }

  get list(): readonly LessonGroup[] {
    const titled = [...this.#texts].map(([name, text]) => ({ name, title: /^# (.+)$/m.exec(text)?.[1] ?? name }));
    return Object.values(groupLessons(titled));
  }

  /** Starts a lesson on a new swarm, or goes on with the one that the tab has kept. */
  async start(id: string, kept?: KeptLesson): Promise<void> {
    const { session, post } = this.#options;
    const text = this.#texts.get(id);
    if (text === undefined) return;

    const { lesson } = readLesson(text);
    // The client stays with the lesson's simulation and its present, whatever the views show.
    const openClient = async () => new EngineClient((await session.simulation()).transportFor());
    this.cluster = lesson.cluster;
    await this.#switchSimulation(async () => {
      session.enterLesson();
      await session.startOver();
      if (kept) await (await openClient()).lab.loadJournal(kept.journal);
    });

    post({ kind: 'lesson', lesson: pageOf(id, lesson) });
    const progress: LessonProgress = new LessonProgress(lesson, {
      client: await openClient(),
      host: nodeTimers,
      done: kept?.done ?? 0,
      changed: () => this.#postProgress(progress),
    });
    this.#running = { id, progress };
    this.#postProgress(progress);
  }

  /** Ends the lesson, if one runs, and shows the user's own swarm. */
  async end(): Promise<void> {
    const { session, post } = this.#options;
    if (!session.isInLesson) return;

    post({ kind: 'lesson' });
    await this.#switchSimulation(() => session.leaveLesson());
  }

  async #switchSimulation(replace: () => Promise<void>): Promise<void> {
    const { model, travel } = this.#options.context;
    this.#running?.progress.stop();
    this.#running = undefined;

    model.opening();
    travel.forget();
    await replace();
    await model.start();
    this.#options.switched();
  }

  #postProgress(progress: LessonProgress): void {
    if (progress !== this.#running?.progress) return;
    const { done, offersHint: hint, missing = '' } = progress;
    this.#options.post({ kind: 'progress', done, hint, missing });
  }
}

function pageOf(id: string, { title, introduction, steps }: Lesson): LessonPage {
  return {
    id,
    title,
    introduction: html(introduction),
    steps: steps.map(({ title, text, commands, hint }) => ({
      title,
      text: html(text),
      commands,
      ...(hint !== undefined && { hint: html(hint) }),
    })),
  };
}
