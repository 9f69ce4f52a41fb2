import { marked } from 'marked';
import { EngineClient } from '../../client/engine-client';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { Lesson, LessonCluster } from '../../trials/exercises/lesson/lesson';
import { LessonProgress } from '../../trials/exercises/lesson/lesson-progress';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import { setUpLesson } from '../../trials/exercises/lesson/set-up';
import { solveStep } from '../../trials/exercises/lesson/solution';
import { writeMystery } from '../../views/course/mystery';
import { mysteryNumberIn } from '../../views/course/mystery-name';
import { addFinished, findLessonAfter, outlineCourse } from '../../views/course/outline';
import type { Session } from '../../views/session';
import type { ViewContext } from '../../views/view-context';
import type { FromWorker, KeptLesson, KeptTab, LessonPage } from '../protocol';

const html = (markdown: string): string => marked.parse(markdown, { async: false });

export interface LessonsOptions {
  readonly session: Session;
  readonly context: ViewContext;
  /** Maps a lesson's ID to its Markdown. */
  readonly texts: Readonly<Record<string, string>>;
  readonly kept: KeptTab;
  runUnseen(commands: string): Promise<void>;
  post(message: FromWorker): void;
  /** Called when the views and terminals have another swarm. */
  switched(): void;
}

interface RunningLesson {
  readonly id: string;
  /** It stays with the lesson's simulation and its present, whatever the views show. */
  readonly client: EngineClient;
  readonly progress: LessonProgress;
}

/** Runs the site's lessons, one at a time. Each has a simulation of its own, which is kept until the lesson is finished. */
export class Lessons {
  readonly #options: LessonsOptions;
  readonly #texts: ReadonlyMap<string, string>;
  /** The lessons as the user has left them, with the latest last. */
  readonly #left: Map<string, KeptLesson>;
  #finished: readonly string[];
  #running: RunningLesson | undefined;
  /** The swarm of the lesson that was started last. */
  cluster: LessonCluster | undefined;

  constructor(options: LessonsOptions) {
    const { leftLessons = [], lesson, finished = [] } = options.kept;
    this.#options = options;
    this.#texts = new Map(Object.entries(options.texts));
    this.#left = new Map([...leftLessons, ...(lesson ? [lesson] : [])].map((kept) => [kept.id, kept]));
    this.#finished = finished;
  }

  /** The running lesson, and its number of completed steps. */
  get state(): Omit<KeptLesson, 'journal'> | undefined {
    return this.#running && { id: this.#running.id, done: this.#running.progress.done };
  }

  get standing(): Pick<KeptTab, 'leftLessons' | 'finished'> {
    return { leftLessons: [...this.#left.values()], finished: this.#finished };
  }

  postCourse(): void {
    const running = this.#running;
    const titled = [...this.#texts].map(([name, text]) => ({ name, title: /^# (.+)$/m.exec(text)?.[1] ?? name }));
    // The list needs an entry for the mystery on the screen, also once it is solved.
    const isOpen = running && (!running.progress.isOver || running.progress.lesson.isMystery);
    const begun = [...this.#left.keys(), ...(isOpen ? [running.id] : [])];
    const course = outlineCourse(titled, { finished: this.#finished, begun });

    const id = running?.progress.lesson.isMystery ? undefined : running?.id;
    this.#options.post({ kind: 'course', course, following: findLessonAfter(id ?? '', course.chapters) });
  }

  /** Continues a lesson where the user has left it, or else starts it on a new swarm. */
  async start(id: string, isAnew = false): Promise<void> {
    const { session, context, post, runUnseen } = this.#options;
    const number = mysteryNumberIn(id);
    const text = number === undefined ? this.#texts.get(id) : writeMystery(number);
    if (text === undefined) return;

    await this.#putAside();
    const { lesson } = readLesson(text);
    const kept = isAnew ? undefined : this.#left.get(id);
    const openClient = async () => new EngineClient((await session.simulation()).transportFor());
    this.cluster = lesson.cluster;
    await this.#switchSimulation(async () => {
      context.model.faults.holdsBack = lesson.isMystery && !kept?.done;
      session.enterLesson();
      await session.startOver();
      const client = await openClient();
      await (kept ? client.lab.loadJournal(kept.journal) : setUpLesson(lesson, client, runUnseen));
    });

    const client = await openClient();
    post({ kind: 'lesson', lesson: pageOf(id, lesson) });
    const progress: LessonProgress = new LessonProgress(lesson, {
      client,
      host: nodeTimers,
      done: kept?.done ?? 0,
      changed: () => this.#onProgress(progress),
    });
    this.#running = { id, client, progress };
    this.#left.delete(id);
    this.postCourse();
    this.#onProgress(progress);
  }

  /** Leaves the lesson, if one runs, and shows the user's own swarm. */
  async leave(): Promise<void> {
    const { session, context, post } = this.#options;
    if (!session.isInLesson) return;

    await this.#putAside();
    await this.#switchSimulation(async () => {
      await session.leaveLesson();
      context.model.faults.holdsBack = false;
    });
    post({ kind: 'lesson' });
    this.postCourse();
  }

  /** Returns the commands that complete the running lesson's next step. */
  async solveNextStep(): Promise<string | undefined> {
    if (!this.#running) return undefined;

    const { client, progress } = this.#running;
    const step = progress.lesson.steps[progress.done];
    return step && solveStep(step, client);
  }

  /** Stops the running lesson, and keeps its swarm unless it is finished. */
  async #putAside(): Promise<void> {
    if (!this.#running) return;

    const { id, progress } = this.#running;
    // This client also finds a node that has power.
    const journal = await this.#options.session.client(undefined, { present: true }).lab.journal();
    progress.stop();
    this.#running = undefined;
    if (!progress.isOver) this.#left.set(id, { id, done: progress.done, journal });
  }

  async #switchSimulation(replace: () => Promise<void>): Promise<void> {
    const { model, travel } = this.#options.context;
    model.opening();
    travel.forget();
    await replace();
    await model.start();
    this.#options.switched();
  }

  #onProgress(progress: LessonProgress): void {
    if (progress !== this.#running?.progress) return;

    if (progress.isOver) {
      this.#finished = addFinished(this.#finished, this.#running.id);
      this.#options.context.model.faults.holdsBack = false;
      this.postCourse();
    }
    const { done, offersHint: hint, missing = '' } = progress;
    this.#options.post({ kind: 'progress', done, hint, missing });
  }
}

function pageOf(id: string, { title, introduction, isMystery, steps }: Lesson): LessonPage {
  return {
    id,
    title,
    introduction: html(introduction),
    isMystery,
    steps: steps.map(({ title, text, hints, explanation = '' }) => ({
      title,
      text: html(text),
      hints: hints.map(html),
      explanation: html(explanation),
    })),
  };
}
