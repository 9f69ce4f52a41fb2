/**
 * A form of several questions, one at a time, with a way back; what was typed is kept. Free of VS Code: the questions are
 * data, the asking is a `WizardUi`.
 */

import type { DockerCommand } from '../forms/docker-command';

export interface PickItem {
  readonly label: string;
  readonly value: string;
  readonly description?: string;
  readonly detail?: string;
  readonly icon?: string;
  /** Items of one group stand together below its name. */
  readonly group?: string;
  /** In a list that follows a text: takes the place of the prompt while Enter would take this item. */
  readonly hint?: string;
  /** The item differs from the typed text, so Enter takes it only after the list has shown it. */
  readonly isFix?: boolean;
}

interface Question<S> {
  readonly title: string;
  readonly prompt: string | ((state: S) => string);
  /** Left out of the way when false. */
  readonly when?: (state: S) => boolean;
  /** Words of a refusal that this question's answer caused: the wizard goes back to it. */
  readonly blame?: RegExp;
}

interface InputQuestion<S> extends Question<S> {
  readonly kind: 'input';
  /** Shows dots until the user asks for the text, and keeps blanks at its ends. */
  readonly password?: boolean;
  readonly placeholder?: string;
  readonly value: (state: S) => string;
  /** What is wrong with the text, asked at every key. */
  readonly check: (text: string, state: S) => string | undefined;
  readonly correct?: Correct;
  readonly write: (text: string, state: S) => S;
}

/** The text that the user most likely means, which Enter takes in place of the typed one. */
type Correct = (text: string) => { readonly text: string; readonly why: string } | undefined;

interface PickQuestion<S> extends Question<S> {
  readonly kind: 'pick';
  readonly many?: boolean;
  readonly items: (state: S) => readonly PickItem[] | Promise<readonly PickItem[]>;
  /** Values that are picked at the beginning. */
  readonly value: (state: S) => readonly string[];
  readonly check?: (values: readonly string[], state: S) => string | undefined;
  readonly write: (values: readonly string[], state: S) => S;
}

/** A list that follows what is typed above it. */
export interface TypeQuestion<S> extends Question<S> {
  readonly kind: 'type';
  readonly placeholder: string;
  /** What stands there at the beginning. */
  readonly value: (state: S) => string;
  /** Rejects with the reason why the text has no items. */
  readonly items: (text: string, state: S) => readonly PickItem[] | Promise<readonly PickItem[]>;
  readonly check: (text: string, picked: string) => string | undefined;
  readonly write: (text: string, picked: string, state: S) => S;
}

/** A list to choose actions from, again and again, until one ends it: "more settings … create". */
export interface MenuQuestion<S> extends Question<S> {
  readonly kind: 'menu';
  readonly items: (state: S) => readonly PickItem[];
  /** The item that a refusal is about. */
  readonly blamed?: (refusal: string) => string | undefined;
  /** Questions that an item leads to; none: the menu is done. */
  readonly choose: (value: string, state: S) => readonly WizardQuestion<S>[];
}

export type WizardQuestion<S> = InputQuestion<S> | PickQuestion<S> | TypeQuestion<S> | MenuQuestion<S>;

/** What a question looks like when it is asked. */
export interface Asking {
  readonly title: string;
  readonly prompt: string;
  readonly step: number;
  readonly steps: number;
  readonly canGoBack: boolean;
  /** What the engine said about the answers, until the answer changes. */
  readonly refusal?: string;
}

interface WithCommand<T> {
  /** The form's command if this were the answer. */
  readonly command?: ((answer: T | undefined) => DockerCommand) | undefined;
}

export interface InputAsking extends Asking, WithCommand<string> {
  readonly password?: boolean;
  readonly placeholder?: string;
  readonly value: string;
  readonly check: (text: string) => string | undefined;
  readonly correct?: Correct;
}

export interface PickAsking extends Asking, WithCommand<readonly string[]> {
  readonly items: readonly PickItem[];
  readonly picked: readonly string[];
  readonly many: boolean;
  readonly check: (values: readonly string[]) => string | undefined;
}

export interface TypeAsking extends Asking, WithCommand<Typed> {
  readonly placeholder: string;
  readonly value: string;
  readonly items: (text: string) => readonly PickItem[] | Promise<readonly PickItem[]>;
  readonly check: (text: string, picked: string) => string | undefined;
}

/** A text, and the value that was picked for it. */
export interface Typed {
  readonly text: string;
  readonly picked: string;
}

/** An answer, or the way that was chosen instead; `draft` is what stood there when going back. */
export type Answer<T> =
  | { readonly go: 'on'; readonly value: T }
  | { readonly go: 'back'; readonly draft?: T }
  | { readonly go: 'away' };

export interface WizardUi {
  input(asking: InputAsking): Promise<Answer<string>>;
  pick(asking: PickAsking): Promise<Answer<readonly string[]>>;
  type(asking: TypeAsking): Promise<Answer<Typed>>;
  /** Runs the work of the last answer while the user waits. */
  busy<T>(title: string, work: () => Promise<T>): Promise<T>;
}

export interface WizardOptions<S, R> {
  readonly title: string;
  readonly questions: readonly WizardQuestion<S>[];
  readonly state: S;
  /** The docker command that does the same as the form. */
  readonly command?: (state: S) => DockerCommand;
  /** What the answers are for. What it throws is shown, and the wizard stays open with all that was typed. */
  readonly finish: (state: S) => Promise<R>;
}

/** Asks all questions and finishes; undefined when the user went away. */
export async function runWizard<S, R>(ui: WizardUi, options: WizardOptions<S, R>): Promise<R | undefined> {
  const { questions } = options;
  let state = options.state;
  let at = next(questions, state, -1);
  let refusal: string | undefined;
  const drafts = new Map<number, string>();
  for (;;) {
    if (at >= questions.length) {
      try {
        return await ui.busy(options.title, () => options.finish(state));
      } catch (error) {
        refusal = error instanceof Error ? error.message : String(error);
        at = blamed(questions, state, refusal);
        continue;
      }
    }
    const question = questions[at] as WizardQuestion<S>;
    const back = previous(questions, state, at);
    const asked: Asking = {
      ...position(options.title, questions, state, at),
      canGoBack: back >= 0,
      ...(refusal && { refusal }),
    };
    const answer = await ask(ui, question, asked, state, drafts.get(at), options.command);
    refusal = undefined;
    if (answer.go === 'away') return undefined;
    if (answer.go === 'back') {
      if (typeof answer.draft === 'string') drafts.set(at, answer.draft);
      if (back >= 0) at = back;
      continue;
    }
    drafts.delete(at);
    state = answer.state;
    if (answer.done) at = next(questions, state, at);
  }
}

type Outcome<S> =
  | { readonly go: 'on'; readonly state: S; readonly done: boolean }
  | { readonly go: 'back'; readonly draft?: unknown }
  | { readonly go: 'away' };

async function ask<S>(
  ui: WizardUi,
  question: WizardQuestion<S>,
  asking: Asking,
  state: S,
  draft: string | undefined,
  command: WizardOptions<S, unknown>['command'],
): Promise<Outcome<S>> {
  const commandAfter = <T>(write: (answer: T) => S) =>
    command && ((answer: T | undefined) => command(answer === undefined ? state : write(answer)));
  if (question.kind === 'input') {
    const answer = await ui.input({
      ...asking,
      ...(question.placeholder !== undefined && { placeholder: question.placeholder }),
      value: draft ?? question.value(state),
      check: (text) => question.check(text, state),
      ...(question.correct && { correct: question.correct }),
      ...(question.password && { password: true }),
      command: commandAfter((text: string) => question.write(text, state)),
    });
    return answer.go === 'on' ? { go: 'on', state: question.write(answer.value, state), done: true } : answer;
  }
  if (question.kind === 'pick') {
    const answer = await ui.pick({
      ...asking,
      items: await question.items(state),
      picked: question.value(state),
      many: question.many ?? false,
      command: commandAfter((values: readonly string[]) => question.write(values, state)),
      check: (values) => question.check?.(values, state),
    });
    return answer.go === 'on' ? { go: 'on', state: question.write(answer.value, state), done: true } : answer;
  }
  if (question.kind === 'type') {
    const answer = await ui.type({
      ...asking,
      placeholder: question.placeholder,
      value: draft ?? question.value(state),
      items: (text) => question.items(text, state),
      check: question.check,
      command: commandAfter(({ text, picked }: Typed) => question.write(text, picked, state)),
    });
    if (answer.go === 'back') return { go: 'back', draft: answer.draft?.text };
    if (answer.go === 'away') return answer;
    const { text, picked } = answer.value;
    return { go: 'on', state: question.write(text, picked, state), done: true };
  }
  const blamed = asking.refusal === undefined ? undefined : question.blamed?.(asking.refusal);
  const answer = await ui.pick({
    ...asking,
    items: question.items(state),
    picked: blamed === undefined ? [] : [blamed],
    many: false,
    command: commandAfter(() => state),
    check: () => undefined,
  });
  if (answer.go !== 'on') return answer;
  const below = question.choose(answer.value[0] ?? '', state);
  if (below.length === 0) return { go: 'on', state, done: true };
  return { go: 'on', state: await askBelow(ui, below, asking, state, command), done: false };
}

/** The questions of a menu's item; going back or away from the first returns to the menu. */
async function askBelow<S>(
  ui: WizardUi,
  questions: readonly WizardQuestion<S>[],
  menu: Asking,
  state: S,
  command: WizardOptions<S, unknown>['command'],
): Promise<S> {
  let changed = state;
  for (const question of questions) {
    const asking = {
      ...menu,
      prompt: textOf(question.prompt, changed),
      title: `${menu.title}: ${question.title}`,
      canGoBack: true,
    };
    const { refusal: _settled, ...clean } = asking;
    for (let done = false; !done; ) {
      const answer = await ask(ui, question, clean, changed, undefined, command);
      // A list keeps the entries that were changed in it.
      if (answer.go !== 'on') return question.kind === 'menu' ? changed : state;
      ({ state: changed, done } = answer);
    }
  }
  return changed;
}

function position<S>(title: string, questions: readonly WizardQuestion<S>[], state: S, at: number) {
  const asked = questions.map((question) => question.when?.(state) !== false);
  const question = questions[at] as WizardQuestion<S>;
  return {
    title: question.title && question.title !== title ? `${title}: ${question.title}` : title,
    prompt: textOf(question.prompt, state),
    step: asked.slice(0, at + 1).filter(Boolean).length,
    steps: asked.filter(Boolean).length,
  };
}

function textOf<S>(text: string | ((state: S) => string), state: S): string {
  return typeof text === 'string' ? text : text(state);
}

function next<S>(questions: readonly WizardQuestion<S>[], state: S, from: number): number {
  let at = from + 1;
  while (at < questions.length && questions[at]?.when?.(state) === false) at++;
  return at;
}

function previous<S>(questions: readonly WizardQuestion<S>[], state: S, from: number): number {
  let at = from - 1;
  while (at >= 0 && questions[at]?.when?.(state) === false) at--;
  return at;
}

/** The question whose answer a refusal is about; the last one when that is not known. */
function blamed<S>(questions: readonly WizardQuestion<S>[], state: S, refusal: string): number {
  const guilty = questions.findIndex(
    (question) => question.when?.(state) !== false && question.blame?.test(refusal) === true,
  );
  return guilty >= 0 ? guilty : previous(questions, state, questions.length);
}
