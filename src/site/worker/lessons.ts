import { marked } from 'marked';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { Lesson } from '../../trials/exercises/lesson/lesson';
import { lessonJournal } from '../../trials/exercises/lesson/lesson-cluster';
import { LessonProgress } from '../../trials/exercises/lesson/lesson-progress';
import { readLesson } from '../../trials/exercises/lesson/read-lesson';
import type { ViewContext } from '../../views/view-context';
import type { FromWorker, LessonPage } from '../protocol';

const html = (markdown: string): string => marked.parse(markdown, { async: false });

/** Runs the site's lessons, one at a time. */
export class Lessons {
  readonly #context: ViewContext;
  readonly #post: (message: FromWorker) => void;
  readonly #texts: ReadonlyMap<string, string>;
  #progress: LessonProgress | undefined;
  /** True if the current swarm belongs to a lesson, or is about to. */
  isOpen = false;
  /** The history branch that holds the user's own swarm during a lesson. */
  #userBranch: string | undefined;

  /** `texts` maps a lesson's ID to its Markdown. */
  constructor(context: ViewContext, texts: Readonly<Record<string, string>>, post: (message: FromWorker) => void) {
    this.#context = context;
    this.#post = post;
    this.#texts = new Map(Object.entries(texts));
  }

  get list(): readonly { readonly id: string; readonly title: string }[] {
    return [...this.#texts].map(([id, text]) => ({ id, title: /^# (.+)$/m.exec(text)?.[1] ?? id }));
  }

  /** Starts a lesson on a swarm of its own. */
  async start(id: string): Promise<void> {
    const text = this.#texts.get(id);
    if (text === undefined) return;
    const { lesson } = readLesson(text);
    this.#progress?.stop();
    this.isOpen = true;
    const { client, model } = this.#context;
    const start = Date.parse(model.now()) * 1_000;
    const { branch } = await client.lab.loadJournal(lessonJournal(lesson, start), {
      keep: this.#userBranch === undefined,
    });
    this.#userBranch ??= branch;
    this.#post({ kind: 'lesson', lesson: pageOf(id, lesson) });
    const progress = new LessonProgress(lesson, {
      client,
      host: nodeTimers,
      changed: () => this.#postProgress(progress),
    });
    this.#progress = progress;
    this.#postProgress(progress);
  }

  /** Ends the lesson, and restores the user's own swarm. */
  async end(): Promise<void> {
    this.#progress?.stop();
    this.#progress = undefined;
    this.#post({ kind: 'lesson' });
    const own = this.#userBranch;
    this.#userBranch = undefined;
    if (own !== undefined) await this.#context.travel.returnTo(own);
    this.isOpen = false;
  }

  #postProgress(progress: LessonProgress): void {
    if (progress !== this.#progress) return;
    const { done, offersHint: hint, missing = '' } = progress;
    this.#post({ kind: 'progress', done, hint, missing });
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
