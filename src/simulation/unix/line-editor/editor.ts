import type { Source } from '../pipe';
import type { Run } from '../run-command';
import { Buffer } from './buffer';
import type { Choices } from './choices';
import { choiceListLines, commonStart } from './choices';
import type { EditorScreen } from './drawing';
import { Drawing } from './drawing';
import type { History } from './history';
import type { Key } from './keys';
import { nextKey } from './keys';

/** The result of a prompt: a line including its newline, the end of input, or Ctrl-C. */
export type Typed = { readonly line: string } | 'end' | 'interrupted';

/** Reads commands at a terminal. */
export interface CommandReader {
  /** Shows the prompt and waits for a command, which spans several lines if the first is incomplete. */
  line(prompt: string, isContinued?: boolean): Run<Typed>;
  /** True if prompts always start on a new line, whatever was printed before. */
  readonly ownLine?: boolean;
  readonly history?: History;
}

/** The line editor's input, history and callbacks. */
export interface EditorOptions extends EditorScreen {
  readonly source: Source;
  readonly history: History;
  /** Returns true if more lines must follow, as after an open quote, an unfinished loop or a backslash. */
  incomplete?(text: string): boolean;
  /** Returns true if Ctrl-D on an empty last line ends this text, as it does for a here-document. */
  endsByKey?(text: string): boolean;
  /** Returns the completions for the word before the cursor. Without this callback, Tab inserts a tab. */
  complete?(text: string, at: number): Run<Choices | undefined>;
  /** Switches between raw mode, where keys arrive as typed, and line mode. */
  raw(on: boolean): void;
  /** Returns true if the cursor is at the start of a line. */
  atLineStart?(): boolean;
  /** Extra sequences to send to the terminal before and after the prompt, and before a command runs. */
  readonly marks?: { before(): string; after(): string; run(command: string): string };
}

/** The maximum length of a command line in a container, in characters. */
const longest = 4_096;

/** A line editor like bash's, with history, search, word movement, cut and paste, and multi-line editing. */
export class Editor {
  readonly #buffer = new Buffer();
  readonly #options: EditorOptions;
  readonly #drawing: Drawing;
  /** The history entries that the arrow keys step through. Edits to them last until a command is run. */
  #lines: string[] = [];
  #turn = 0;
  /** The history index and line position of the word that `Alt-.` inserted last. */
  #lastWord: { readonly turn: number; readonly start: number } | undefined;
  /** Identifies the last listing of completions, so that a second Tab doesn't repeat it. */
  #listed = '';
  /** True while the editor waits at a prompt. */
  reading = false;

  constructor(options: EditorOptions) {
    this.#options = options;
    this.#drawing = new Drawing(options);
  }

  /** Redraws the line after the screen was resized. */
  resized(): void {
    if (this.reading) this.#draw();
  }

  /**
   * Reads a command at a prompt, which the caller has already printed if `isShown`. After Ctrl-C or Ctrl-D, the caller
   * prints the newline.
   */
  *line(prompt: string, isShown = false): Run<Typed> {
    const { history, isPlain, marks, source, write } = this.#options;
    this.#options.raw(true);
    this.reading = true;
    // Only the prompt's last line is ever redrawn.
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
    // An action returns false if it wasn't possible.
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

  /** Inserts the last word of the previous command. Each repeat goes one command further back. */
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

  /**
   * Handles Ctrl-R: searches the history for the typed text. Any other key ends the search and applies to the match.
   */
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

  /** Handles Tab: completes as far as the choices agree, or lists them if nothing can be added. */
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
    // The completion replaces the whole typed word, because it may spell the word differently, for example with quotes.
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
    this.#drawing.below(choiceListLines(result.choices, columns, rows), text, at);
  }
}

/** Removes control characters and trailing newlines from pasted text. */
function clean(text: string): string {
  return text
    .replace(/\r\n?/g, '\n')
    .replace(/\n+$/, '')
    .replace(/[^\P{Cc}\n\t]/gu, '');
}
