/**
 * A form that asks several questions one at a time, and keeps the input when the user goes back. It doesn't depend on
 * VS Code: the questions are data, and a `WizardUi` shows them.
 */

import type { DockerCommand } from '../forms/docker-command';

export interface PickItem {
  readonly label: string;
  readonly value: string;
  readonly description?: string;
  readonly detail?: string;
  readonly icon?: string;
  /** The heading under which the item is grouped. */
  readonly group?: string;
  /** In a list that updates as the user types, this text replaces the prompt while the item is active. */
  readonly hint?: string;
  /** True if the item is a correction of the typed text. Enter accepts it only after the list has shown it. */
  readonly isFix?: boolean;
}

interface Question<S> {
  readonly title: string;
  readonly prompt: string | ((state: S) => string);
  /** The question is skipped if this returns false. */
  readonly when?: (state: S) => boolean;
  /**
   * Matches the engine errors that this question's answer can cause. After such an error, the wizard returns to this
   * question.
   */
  readonly blame?: RegExp;
}

interface InputQuestion<S> extends Question<S> {
  readonly kind: 'input';
  /** True if the text is masked until the user reveals it, and isn't trimmed. */
  readonly password?: boolean | ((state: S) => boolean);
  readonly placeholder?: string;
  readonly value: (state: S) => string;
  /** Returns the text's error, if any. Called on every keystroke. */
  readonly check: (text: string, state: S) => string | undefined;
  readonly correct?: Corrector;
  readonly write: (text: string, state: S) => S;
}

/** Returns the text that the user probably means, which Enter accepts in place of the typed text. */
type Corrector = (text: string) => { readonly text: string; readonly why: string } | undefined;

interface PickQuestion<S> extends Question<S> {
  readonly kind: 'pick';
  readonly many?: boolean;
  /** True if Enter takes the highlighted or only item while none of many is ticked. */
  readonly takesHighlighted?: boolean;
  /** The label of a row that submits the typed text. The values are then `[typedValue, text]`. */
  readonly typed?: string;
  readonly items: (state: S) => readonly PickItem[] | Promise<readonly PickItem[]>;
  readonly value: (state: S) => readonly string[];
  readonly check?: (values: readonly string[], state: S) => string | undefined;
  readonly write: (values: readonly string[], state: S) => S;
}

/** A question whose list updates as the user types. */
export interface TypeQuestion<S> extends Question<S> {
  readonly kind: 'type';
  readonly placeholder: string;
  readonly value: (state: S) => string;
  /** Returns the items for a text, or rejects with the reason why there are none. */
  readonly items: (text: string, state: S) => readonly PickItem[] | Promise<readonly PickItem[]>;
  readonly check: (text: string, picked: string) => string | undefined;
  readonly write: (text: string, picked: string, state: S) => S;
}

/** A menu that is shown again after each action, until an item finishes it. */
export interface MenuQuestion<S> extends Question<S> {
  readonly kind: 'menu';
  readonly items: (state: S) => readonly PickItem[];
  /** Returns the value of the menu item that an engine error is about. */
  readonly blamed?: (refusal: string) => string | undefined;
  /** Returns the questions that an item opens. An empty list finishes the menu. */
  readonly choose: (value: string, state: S) => readonly WizardQuestion<S>[];
  /**
   * Returns the question that handles typed text if no menu item matches it. The menu shows the question's title as an
   * extra row.
   */
  readonly typed?: (state: S) => Pick<InputQuestion<S>, 'title' | 'check' | 'write'>;
}

export type WizardQuestion<S> = InputQuestion<S> | PickQuestion<S> | TypeQuestion<S> | MenuQuestion<S>;

/** A question as the `WizardUi` receives it. */
export interface UiRequest {
  readonly title: string;
  readonly prompt: string;
  readonly step: number;
  readonly steps: number;
  readonly canGoBack: boolean;
  /** The engine's error for the previous answers, shown until the answer changes. */
  readonly refusal?: string;
}

interface WithCommand<T> {
  /** Returns the form's `docker` command for a candidate answer. */
  readonly command?: ((answer: T | undefined) => DockerCommand) | undefined;
}

export interface InputRequest extends UiRequest, WithCommand<string> {
  readonly password?: boolean;
  readonly placeholder?: string;
  readonly value: string;
  readonly check: (text: string) => string | undefined;
  readonly correct?: Corrector;
}

export interface PickRequest extends UiRequest, WithCommand<readonly string[]> {
  readonly items: readonly PickItem[];
  readonly picked: readonly string[];
  readonly many: boolean;
  readonly takesHighlighted?: boolean | undefined;
  /** The label of a row that submits the typed text. The answer is then `[typedValue, text]`. */
  readonly typed?: string | undefined;
  readonly check: (values: readonly string[]) => string | undefined;
}

export const typedValue = 'typed';

export interface TypeRequest extends UiRequest, WithCommand<TypedChoice> {
  readonly placeholder: string;
  readonly value: string;
  readonly items: (text: string) => readonly PickItem[] | Promise<readonly PickItem[]>;
  readonly check: (text: string, picked: string) => string | undefined;
}

export interface TypedChoice {
  readonly text: string;
  readonly picked: string;
}

/** The user's answer, or a move back or out of the wizard. `draft` is the unfinished input when going back. */
export type Answer<T> =
  { readonly go: 'on'; readonly value: T } | { readonly go: 'back'; readonly draft?: T } | { readonly go: 'away' };

export interface WizardUi {
  input(request: InputRequest): Promise<Answer<string>>;
  pick(request: PickRequest): Promise<Answer<readonly string[]>>;
  type(request: TypeRequest): Promise<Answer<TypedChoice>>;
  /** Shows a busy indicator while the wizard's final work runs. */
  busy<T>(title: string, work: () => Promise<T>): Promise<T>;
}

export interface WizardOptions<S, R> {
  readonly title: string;
  readonly questions: readonly WizardQuestion<S>[];
  readonly state: S;
  readonly command?: (state: S) => DockerCommand;
  /** Acts on the answers. If it throws, the wizard shows the error and stays open with all input. */
  readonly finish: (state: S) => Promise<R>;
}

/** Asks all questions and returns the result of `finish`, or undefined if the user cancels. */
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
    const asked: UiRequest = {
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
  request: UiRequest,
  state: S,
  draft: string | undefined,
  command: WizardOptions<S, unknown>['command'],
): Promise<Outcome<S>> {
  const commandAfter = <T>(write: (answer: T) => S) =>
    command && ((answer: T | undefined) => command(answer === undefined ? state : write(answer)));
  if (question.kind === 'input') {
    const isPassword = typeof question.password === 'function' ? question.password(state) : question.password;
    const answer = await ui.input({
      ...request,
      ...(question.placeholder !== undefined && { placeholder: question.placeholder }),
      value: draft ?? question.value(state),
      check: (text) => question.check(text, state),
      ...(question.correct && { correct: question.correct }),
      ...(isPassword && { password: true }),
      command: commandAfter((text: string) => question.write(text, state)),
    });
    return answer.go === 'on' ? { go: 'on', state: question.write(answer.value, state), done: true } : answer;
  }
  if (question.kind === 'pick') {
    const answer = await ui.pick({
      ...request,
      items: await question.items(state),
      picked: question.value(state),
      many: question.many ?? false,
      takesHighlighted: question.takesHighlighted,
      typed: question.typed,
      command: commandAfter((values: readonly string[]) => question.write(values, state)),
      check: (values) => question.check?.(values, state),
    });
    return answer.go === 'on' ? { go: 'on', state: question.write(answer.value, state), done: true } : answer;
  }
  if (question.kind === 'type') {
    const answer = await ui.type({
      ...request,
      placeholder: question.placeholder,
      value: draft ?? question.value(state),
      items: (text) => question.items(text, state),
      check: question.check,
      command: commandAfter(({ text, picked }: TypedChoice) => question.write(text, picked, state)),
    });
    if (answer.go === 'back') return { go: 'back', draft: answer.draft?.text };
    if (answer.go === 'away') return answer;
    const { text, picked } = answer.value;
    return { go: 'on', state: question.write(text, picked, state), done: true };
  }
  const blamed = request.refusal === undefined ? undefined : question.blamed?.(request.refusal);
  const typed = question.typed?.(state);
  const answer = await ui.pick({
    ...request,
    typed: typed?.title,
    items: question.items(state),
    picked: blamed === undefined ? [] : [blamed],
    many: false,
    command: commandAfter(() => state),
    check: ([value, text = '']) => (value === typedValue ? typed?.check(text, state) : undefined),
  });
  if (answer.go !== 'on') return answer;
  const [value = '', text = ''] = answer.value;
  if (typed && value === typedValue) return { go: 'on', state: typed.write(text, state), done: false };
  const below = question.choose(value, state);
  if (below.length === 0) return { go: 'on', state, done: true };
  return { go: 'on', state: await askSubmenu(ui, below, request, state, command), done: false };
}

/** Asks the questions of a menu's item. Going back or cancelling returns to the menu. */
async function askSubmenu<S>(
  ui: WizardUi,
  questions: readonly WizardQuestion<S>[],
  menu: UiRequest,
  state: S,
  command: WizardOptions<S, unknown>['command'],
): Promise<S> {
  let changed = state;
  for (const question of questions) {
    const request = {
      ...menu,
      prompt: textOf(question.prompt, changed),
      title: `${menu.title}: ${question.title}`,
      canGoBack: true,
    };
    const { refusal: _settled, ...clean } = request;
    for (let done = false; !done;) {
      const answer = await ask(ui, question, clean, changed, undefined, command);
      // A submenu keeps its edits even if the user leaves it; other questions discard theirs.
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

/** Returns the index of the question that an error is about, or the last question's if that is unknown. */
function blamed<S>(questions: readonly WizardQuestion<S>[], state: S, refusal: string): number {
  const index = questions.findIndex(
    (question) => question.when?.(state) !== false && question.blame?.test(refusal) === true,
  );
  return index >= 0 ? index : previous(questions, state, questions.length);
}
