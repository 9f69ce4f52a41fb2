import type { LessonGroup } from '../../views/model/lesson-groups';
import { element, make, say } from '../../views/webview/dom';
import type { LessonPage } from '../protocol';

export interface LessonOptions {
  readonly run: (command: string) => void;
  readonly start: (id: string) => void;
  readonly end: () => void;
}

/** The lesson beside the terminal. Its next step is expanded, and the reader can open the completed ones. */
export class LessonPane {
  readonly #options: LessonOptions;
  readonly #pane = element('lesson');
  readonly #steps = element('steps');
  readonly #choice = element<HTMLSelectElement>('lessons');
  readonly #next = element<HTMLButtonElement>('next');
  #lesson: LessonPage | undefined;
  #done = -1;
  #offeredHint: HTMLElement | undefined;

  constructor(options: LessonOptions) {
    this.#options = options;
    this.#choice.addEventListener('change', () => {
      if (this.#choice.value) options.start(this.#choice.value);
      else options.end();
    });
    element('leave').addEventListener('click', () => options.end());
    this.#next.addEventListener('click', () => options.start(this.#following ?? ''));
  }

  list(groups: readonly LessonGroup[]): void {
    this.#choice.replaceChildren(new Option(say('noLesson'), ''));
    for (const { heading, lessons } of groups) {
      const group = make('optgroup');
      group.label = heading;
      group.append(...lessons.map(({ name, label }) => new Option(label, name)));
      this.#choice.append(group);
    }
  }

  /** Shows a lesson from its beginning, or hides the pane. */
  show(lesson: LessonPage | undefined): void {
    this.#lesson = lesson;
    this.#done = -1;
    this.#pane.hidden = lesson === undefined;
    document.body.classList.toggle('learning', lesson !== undefined);
    this.#choice.value = lesson?.id ?? '';
    if (!lesson) return;
    element('lesson-title').textContent = lesson.title;
    this.#fill(element('introduction'), lesson.introduction);
    this.#pane.scrollTop = 0;
  }

  progress(done: number, hint: boolean, missing: string): void {
    const { steps } = this.#lesson ?? {};
    if (!steps) return;
    if (done !== this.#done) {
      this.#done = done;
      this.#steps.replaceChildren(...steps.map((_, index) => this.#step(index)));
      this.#steps.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
      const isOver = done === steps.length;
      const ticked = done > 0 ? say('ticked', done) : '';
      element('lesson-end').textContent = isOver ? say('lessonDone') : ticked;
      this.#next.hidden = !isOver || this.#following === undefined;
    }
    const place = this.#steps.querySelector<HTMLElement>('[aria-current] .missing');
    if (place) place.textContent = missing;
    const help = this.#steps.querySelector<HTMLDetailsElement>('[aria-current] details');
    if (!help || !hint || help === this.#offeredHint) return;

    // The hint opens once, so that the reader can close it again.
    this.#offeredHint = help;
    help.open = true;
    help.scrollIntoView({ block: 'nearest' });
  }

  get #following(): string | undefined {
    return this.#choice.options[this.#choice.selectedIndex + 1]?.value;
  }

  #step(index: number): HTMLElement {
    const { title, text, hint, commands } = this.#lesson!.steps[index]!;
    const body = make('div');
    this.#fill(body, text);

    if (index < this.#done) {
      const item = make('li', 'done');
      const folded = make('details');
      // A step's text explains the output of its commands, which the reader sees only when the step is done.
      folded.open = index === this.#done - 1;
      folded.append(make('summary', '', title), body);
      item.append(folded);
      return item;
    }

    const item = make('li');
    item.append(make('h3', '', title));
    if (index > this.#done) return item;

    item.setAttribute('aria-current', 'step');
    item.append(body, make('p', 'missing'));
    if (hint !== undefined) {
      const help = make('details');
      const tip = make('div');
      this.#fill(tip, hint);
      help.append(make('summary', '', say('hint')), tip);
      item.append(help);
    }
    const all = make('button', '', say('doIt'));
    all.type = 'button';
    all.addEventListener('click', () => this.#options.run(commands));
    item.append(all);
    return item;
  }

  /** Inserts a lesson's HTML, which is trusted, and adds a Run button to each shell block. */
  #fill(place: HTMLElement, html: string): void {
    place.innerHTML = html;
    for (const code of place.querySelectorAll<HTMLElement>('pre > code')) {
      code.parentElement!.tabIndex = 0;
      if (!/language-(?:sh|bash|shell)\b/.test(code.className)) continue;
      const button = make('button', 'run', say('run'));
      button.type = 'button';
      button.addEventListener('click', () => this.#options.run(code.textContent?.trim() ?? ''));
      code.parentElement!.after(button);
    }
  }
}
