import { anyMystery, drawMysteryNumber, mysteryName, mysteryNumberIn } from '../../views/course/mystery-name';
import type { CourseOutline } from '../../views/course/outline';
import { element, make, say } from '../../views/webview/dom';
import type { LessonPage } from '../protocol';

export interface LessonOptions {
  readonly run: (command: string) => void;
  readonly start: (id: string) => void;
  readonly end: () => void;
  readonly solve: () => void;
  readonly explain: () => void;
}

const marks = { new: '', begun: '… ', finished: '✓ ' };

/** The lesson beside the terminal. Its next step is expanded, and the reader can open the completed ones. */
export class LessonPane {
  readonly #options: LessonOptions;
  readonly #pane = element('lesson');
  readonly #steps = element('steps');
  readonly #choice = element<HTMLSelectElement>('lessons');
  readonly #next = element<HTMLButtonElement>('next');
  readonly #goOn = element<HTMLButtonElement>('go-on');
  #lesson: LessonPage | undefined;
  #done = -1;
  #offeredHint: HTMLElement | undefined;

  constructor(options: LessonOptions) {
    this.#options = options;
    this.#choice.addEventListener('change', () => {
      if (this.#choice.value) this.#start(this.#choice.value);
      else options.end();
    });
    element('leave').addEventListener('click', () => options.end());
    this.#next.addEventListener('click', () => this.#start(this.#next.value));
    this.#goOn.addEventListener('click', () => this.#start(this.#goOn.value));
  }

  list({ chapters, next }: CourseOutline, following: string): void {
    this.#choice.replaceChildren(new Option(say('noLesson'), ''));
    for (const { heading, lessons } of chapters) {
      const group = make('optgroup');
      group.label = heading;
      group.append(...lessons.map(({ name, label, state }) => new Option(marks[state] + label, name)));
      this.#choice.append(group);
    }
    this.#choice.value = this.#lesson?.id ?? '';

    const nameButton = (name: string) => say(name === anyMystery ? 'mystery' : 'nextLesson');
    this.#next.value = following;
    this.#next.textContent = nameButton(following);

    const listed = chapters.flatMap(({ lessons }) => lessons).find(({ name }) => name === next);
    this.#goOn.hidden = listed === undefined || this.#lesson !== undefined;
    if (!listed) return;

    this.#goOn.value = listed.name;
    this.#goOn.title = listed.label;
    this.#goOn.textContent = listed.state === 'begun' ? say('continueLesson') : nameButton(listed.name);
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
      if (done > 0)
        this.#steps.querySelector('[aria-current], li:last-child .explanation')?.scrollIntoView({ block: 'nearest' });
      const isOver = done === steps.length;
      const ticked = done > 0 ? say('ticked', done) : '';
      element('lesson-end').textContent = isOver ? say('lessonDone') : ticked;
      this.#next.hidden = !isOver;
    }
    const place = this.#steps.querySelector<HTMLElement>('[aria-current] .missing');
    if (place) place.textContent = missing;
    const help = this.#steps.querySelector<HTMLDetailsElement>('[aria-current] details');
    if (!help || !hint || this.#lesson?.isMystery || help === this.#offeredHint) return;

    // The hint opens once, so that the reader can close it again.
    this.#offeredHint = help;
    help.open = true;
    help.scrollIntoView({ block: 'nearest' });
  }

  #start(name: string): void {
    if (name === anyMystery) this.#askForMystery();
    else this.#options.start(name);
  }

  #askForMystery(): void {
    this.#choice.value = this.#lesson?.id ?? '';
    let typed: string | undefined = String(drawMysteryNumber());
    do typed = prompt(say('mysteryNumber'), typed)?.trim();
    while (typed !== undefined && mysteryNumberIn(mysteryName(typed)) === undefined);
    if (typed !== undefined) this.#options.start(mysteryName(typed));
  }

  #step(index: number): HTMLElement {
    const { title, text, hints, explanation } = this.#lesson!.steps[index]!;
    const body = make('div');
    this.#fill(body, text);

    if (index < this.#done) {
      const item = make('li', 'done');
      const folded = make('details');
      // A step's text explains the output of its commands, which the reader sees only when the step is done.
      folded.open = index === this.#done - 1 && explanation === '';
      folded.append(make('summary', '', title), body);
      item.append(folded);
      if (explanation !== '') this.#fill(item.appendChild(make('div', 'explanation')), explanation);
      return item;
    }

    const item = make('li');
    item.append(make('h3', '', title));
    if (index > this.#done) return item;

    item.setAttribute('aria-current', 'step');
    item.append(body, make('p', 'missing'));
    // Each hint contains the next one.
    let place: HTMLElement = item;
    for (const [position, hint] of hints.entries()) {
      const tip = make('div');
      this.#fill(tip, hint);
      place = place.appendChild(make('details'));
      place.append(make('summary', '', say(position === 0 ? 'hint' : 'nextHint')), tip);
    }

    item.append(makeButton(say('doIt'), this.#options.solve));
    if (this.#lesson?.isMystery) item.append(makeButton(say('explain'), this.#options.explain));
    return item;
  }

  /** Inserts a lesson's HTML, which is trusted, and adds a Run button to each shell block. */
  #fill(place: HTMLElement, html: string): void {
    place.innerHTML = html;
    for (const code of place.querySelectorAll<HTMLElement>('pre > code')) {
      code.parentElement!.tabIndex = 0;
      if (!/language-(?:sh|bash|shell)\b/.test(code.className)) continue;
      code.parentElement!.after(makeButton(say('run'), () => this.#options.run(code.textContent?.trim() ?? ''), 'run'));
    }
  }
}

function makeButton(label: string, pressed: () => void, className = ''): HTMLButtonElement {
  const button = make('button', className, label);
  button.type = 'button';
  button.addEventListener('click', pressed);
  return button;
}
