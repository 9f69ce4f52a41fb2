import type { Source } from '../pipe';
import type { Run } from '../run-command';
import { Buffer } from './buffer';
import type { Choices } from './choices';
import { commonStart, listed } from './choices';
import type { EditorScreen } from './drawing';
import { Drawing } from './drawing';
import type { History } from './history';
import type { Key } from './keys';
import { nextKey } from './keys';

/** The answer at a prompt: a line with its end, the end of the input, or Ctrl-C. */
export type Typed = { readonly line: string } | 'end' | 'interrupted';

/** Reads commands at a terminal. */
export interface CommandReader {
  /** Shows the prompt and waits for a command: a line, or several when the first is not whole. */
  line(prompt: string, isContinued?: boolean): Run<Typed>;
  /** Its prompts begin on a line of their own, whatever was written before. */
  readonly ownLine?: boolean;
  readonly history?: History;
}

/** What the editor works on and asks. */
export interface EditorOptions extends EditorScreen {
  readonly source: Source;
  readonly history: History;
  /** More lines must follow: an open quote, a loop without its end, a backslash. */
  incomplete?(text: string): boolean;
  /** Whether Ctrl-D in an empty last line ends this text, as it does with a here-document. */
  endsByKey?(text: string): boolean;
  /** Gives the choices for the word before the cursor. Without this, Tab is a character like others. */
  complete?(text: string, at: number): Run<Choices | undefined>;
  /** Keys are given as they are typed, or by lines again. */
  raw(on: boolean): void;
  /** Whether the cursor is at the start of a line. */
  atLineStart?(): boolean;
  /** What else a terminal is told: around the prompt, and of the command that will run. */
  readonly marks?: { before(): string; after(): string; run(command: string): string };
}

/** Characters of a line in a container. */
const longest = 4_096;

/**
 * Reads commands at a terminal as people know it from bash: history, search, words, what was cut, and several lines that
 * are edited as one text.
 */
export class Editor {
  readonly #buffer = new Buffer();
  readonly #options: EditorOptions;
  readonly #drawing: Drawing;
  /** What arrow keys lead through; what was changed there stays until the command is run. */
  #lines: string[] = [];
  #turn = 0;
  /** Words that `Alt-.` takes one after the other. */
  #lastWord: { readonly turn: number; readonly start: number } | undefined;
  /** What was listed last: a second Tab does not list it again. */
  #listed = '';
  /** It stands at a prompt. */
  reading = false;

  constructor(options: EditorOptions) {
    this.#options = options;
    this.#drawing = new Drawing(options);
  }

  /** The screen has another size. */
  resized(): void {
    if (this.reading) this.#draw();
  }

  /** Waits for a text behind a prompt, which the caller may have shown. After Ctrl-C and Ctrl-D, the caller ends the line. */
  *line(prompt: string, isShown = false): Run<Typed> {
    const { history, isPlain, marks, source, write } = this.#options;
    this.#options.raw(true);
    this.reading = true;
    // Only its last line is drawn again.
    const last = prompt.lastIndexOf('\n') + 1;
    this.#drawing.prompt = prompt.slice(last);
    this.#drawing.restart(this.#drawing.prompt);
    this.#buffer.reset();
    this.#lines = [...history.entries, ''];
    this.#turn = this.#lines.length - 1;
    if (this.#options.atLineStart?.() === false) write('\r\n');
    if (!isPlain) write('\x1b[?2004h');
    if (!isShown) write(`${marks?.before() ?? ''}${prompt.replaceAll('\n', '\r\n')}${marks?.after() ?? ''}`);
    try {
      for (;;) {
        const key = yield* nextKey(source);
        const typed = key === undefined ? 'end' : yield* this.#pressed(key);
        if (typed === undefined) continue;
        if (typeof typed === 'object' && marks) write(marks.run(typed.line.trimEnd()));
        return typed;
      }
    } finally {
      if (!isPlain) write('\x1b[?2004l');
      this.reading = false;
      this.#options.raw(false);
    }
  }

  *#pressed(key: Key): Run<Typed | undefined> {
    const press = 'press' in key ? key.press : '';
    if (press !== 'tab') this.#listed = '';
    if (press !== 'last word') this.#lastWord = undefined;
    if ('text' in key) this.#insert(key.text);
    else if ('pasted' in key) this.#insert(clean(key.pasted));
    switch (press) {
      case '':
        return undefined;
      case 'enter':
        return this.#enter();
      case 'interrupt':
        this.#drawing.leave(this.#buffer.text, this.#buffer.at, '^C');
        return 'interrupted';
      case 'tab':
        if (this.#options.complete) yield* this.#completed();
        else this.#insert('\t');
        return undefined;
      case 'search':
        return yield* this.#search();
      case 'end of input':
        if (this.#buffer.text === '') return 'end';
        if (this.#buffer.lineStart === this.#buffer.text.length && this.#options.endsByKey?.(this.#buffer.text)) {
          this.#drawing.leave(this.#buffer.text, this.#buffer.at);
          return { line: this.#buffer.text };
        }
        this.#edit('delete');
        return undefined;
      default:
        this.#edit(press);
        return undefined;
    }
  }

  #enter(): Typed | undefined {
    const { text, at } = this.#buffer;
    if (this.#options.incomplete?.(text)) {
      this.#buffer.move(text.length);
      this.#insert('\n');
      return undefined;
    }
    this.#drawing.leave(text, at);
    return { line: `${text}\n` };
  }

  #edit(press: string): void {
    const buffer = this.#buffer;
    const { lineEnd, at, text } = buffer;
    // What gives false could not be done.
    const deeds: Readonly<Record<string, () => unknown>> = {
      left: () => buffer.move(buffer.left),
      right: () => buffer.move(buffer.right),
      home: () => buffer.move(buffer.lineStart),
      end: () => buffer.move(lineEnd),
      'word left': () => buffer.move(buffer.wordLeft()),
      'word right': () => buffer.move(buffer.wordRight),
      backspace: () => buffer.remove(buffer.left),
      delete: () => buffer.remove(buffer.right),
      'cut to start': () => buffer.remove(buffer.lineStart, true),
      'cut to end': () => buffer.remove(lineEnd === buffer.at ? buffer.right : lineEnd, true),
      'cut word': () => buffer.remove(buffer.wordLeft(), true),
      'cut blank word': () => buffer.remove(buffer.wordLeft(true), true),
      'cut next word': () => buffer.remove(buffer.wordRight, true),
      'put back': () => buffer.paste(),
      undo: () => buffer.undo(),
      swap: () => buffer.swap(),
      'new line': () => buffer.insert('\n'),
      'last word': () => this.#takeLastWord(),
      up: () => buffer.vertical(-1) || this.#recall(this.#turn - 1),
      down: () => buffer.vertical(1) || this.#recall(this.#turn + 1),
      clear: () => {
        this.#options.write('\x1b[H\x1b[2J\x1b[3J');
        this.#drawing.restart();
      },
    };
    if (deeds[press]?.() === false) this.#options.write('\x07');
    else if (press === 'backspace' && at === text.length) this.#drawing.shortened(buffer.text);
    else this.#draw();
  }

  #draw(): void {
    this.#drawing.draw(this.#buffer.text, this.#buffer.at);
  }

  #insert(text: string): void {
    const buffer = this.#buffer;
    if (this.#options.isPlain && buffer.text.length + text.length > longest) return;
    const atEnd = buffer.at === buffer.text.length;
    buffer.insert(text);
    if (atEnd) this.#drawing.appended(buffer.text, text);
    else this.#draw();
  }

  /** The last word of the last command; again: of the one before. */
  #takeLastWord(): boolean {
    const turn = (this.#lastWord?.turn ?? this.#lines.length - 1) - 1;
    const word = /\S+$/.exec(this.#lines[turn]?.trimEnd() ?? '')?.[0];
    if (word === undefined) return false;
    if (this.#lastWord) this.#buffer.remove(this.#lastWord.start);
    const start = this.#buffer.at;
    this.#buffer.insert(word);
    this.#lastWord = { turn, start };
    return true;
  }

  #recall(turn: number): boolean {
    const text = this.#lines[turn];
    if (text === undefined) return false;
    this.#lines[this.#turn] = this.#buffer.text;
    this.#turn = turn;
    this.#buffer.reset(text);
    return true;
  }

  /** Ctrl-R: looks for a command of before that has what is typed in it. Other keys go on with what was found. */
  *#search(): Run<Typed | undefined> {
    const { history, source, write } = this.#options;
    const { text, at } = this.#buffer;
    const { prompt } = this.#drawing;
    let query = '';
    let found: number | undefined;
    for (;;) {
      const match = found === undefined ? '' : history.entries[found]!;
      const failed = query !== '' && found === undefined ? 'failed ' : '';
      this.#drawing.prompt = `(${failed}reverse-i-search)'${query}': `;
      this.#buffer.reset(match);
      this.#buffer.move(Math.max(0, match.lastIndexOf(query)));
      this.#draw();
      const key = yield* nextKey(source);
      if (key === undefined) return 'end';
      const press = 'press' in key ? key.press : '';
      if ('text' in key) {
        query += key.text;
        found = history.search(query, found === undefined ? undefined : found + 1);
      } else if (press === 'backspace') {
        query = [...query].slice(0, -1).join('');
        found = query === '' ? undefined : history.search(query);
      } else if (press === 'search') {
        const older = history.search(query, found);
        if (older === undefined) write('\x07');
        else found = older;
      } else {
        const cancelled = press === 'cancel' || press === 'interrupt';
        if (cancelled || found === undefined) {
          this.#buffer.reset(text);
          this.#buffer.move(at);
        }
        this.#drawing.prompt = prompt;
        this.#draw();
        return cancelled ? undefined : yield* this.#pressed(key);
      }
    }
  }

  /** Tab: fills in what is certain, and lists the choices when nothing is. */
  *#completed(): Run<void> {
    const { text, at } = this.#buffer;
    const result = yield* this.#options.complete!(text, at);
    const [only, ...others] = result?.choices ?? [];
    if (!result || !only) {
      if (result) this.#options.write('\x07');
      return;
    }
    const word = text.slice(result.from, at);
    const common = commonStart(result.choices);
    // A choice may write the word otherwise, with quotes for one.
    const better =
      others.length === 0 ? only.text + (only.open ? '' : ' ') : common.length > word.length ? common : word;
    if (better !== word && !result.onlyListed) {
      const before = text.slice(0, result.from) + better;
      this.#buffer.set(before + text.slice(at), before.length);
      if (at === text.length && before.startsWith(text)) this.#drawing.appended(before, before.slice(at));
      else this.#draw();
      return;
    }
    if (this.#listed === `${at}:${text}`) return;
    this.#listed = `${at}:${text}`;
    const { columns, rows } = this.#options.size();
    this.#drawing.below(listed(result.choices, columns, rows), text, at);
  }
}

/** Pasted text without what would steer the terminal, and without the end of its last line. */
function clean(text: string): string {
  return text
    .replace(/\r\n?/g, '\n')
    .replace(/\n+$/, '')
    .replace(/[^\P{Cc}\n\t]/gu, '');
}
