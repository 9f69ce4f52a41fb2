import { marked } from 'marked';
import { nodeTimers } from '../../engine/listeners/host-timers';
import type { Lesson } from '../../stack/lesson/lesson';
import { lessonJournal } from '../../stack/lesson/lesson-cluster';
import { LessonProgress } from '../../stack/lesson/lesson-progress';
import { readLesson } from '../../stack/lesson/read-lesson';
import type { Shown } from '../../views/shown';
import type { FromWorker, LessonPage } from '../protocol';

const html = (markdown: string): string => marked.parse(markdown, { async: false });

/** Runs the site's lessons, one at a time. */
export class Lessons {
  readonly #shown: Shown;
  readonly #say: (message: FromWorker) => void;
  readonly #texts: ReadonlyMap<string, string>;
  #progress: LessonProgress | undefined;
  /** True if the current swarm belongs to a lesson, or is about to. */
  isOpen = false;
  /** The history branch that holds the user's own swarm during a lesson. */
  #own: string | undefined;

  /** `texts` maps a lesson's ID to its Markdown. */
  constructor(shown: Shown, texts: Readonly<Record<string, string>>, say: (message: FromWorker) => void) {
    this.#shown = shown;
    this.#say = say;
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
    const { client, model } = this.#shown;
    const start = Date.parse(model.now()) * 1_000;
    const { branch } = await client.lab.loadJournal(lessonJournal(lesson, start), { keep: this.#own === undefined });
    this.#own ??= branch;
    this.#say({ kind: 'lesson', lesson: pageOf(id, lesson) });
    const progress = new LessonProgress(lesson, { client, host: nodeTimers, changed: () => this.#tell(progress) });
    this.#progress = progress;
    this.#tell(progress);
  }

  /** Ends the lesson, and restores the user's own swarm. */
  async end(): Promise<void> {
    this.#progress?.stop();
    this.#progress = undefined;
    this.#say({ kind: 'lesson' });
    const own = this.#own;
    this.#own = undefined;
    if (own !== undefined) await this.#shown.travel.returnTo(own);
    this.isOpen = false;
  }

  #tell(progress: LessonProgress): void {
    if (progress !== this.#progress) return;
    const { done, offersHint: hint, missing = '' } = progress;
    this.#say({ kind: 'progress', done, hint, missing });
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
