import type { Token } from 'marked';
import { lexer } from 'marked';
import { defaultProfile, profileNames } from '../../../api';
import { closestSpelling } from '../../../formats/spelling';
import { eras } from '../../../simulation/network/eras/era';
import { DocumentReader } from '../../../stack/yaml/reader';
import { mapping, oneOf, optional, wholeNumber } from '../../../stack/yaml/shapes';
import { SourceDocument } from '../../../stack/yaml/source';
import { expectationsSchema, placeExpectations } from '../scenario/read-expectations';
import type { Expectation } from '../scenario/scenario';
import type { Lesson, LessonCluster, LessonProblem, LessonStep } from './lesson';

export interface ParsedLesson {
  readonly lesson: Lesson;
  /** The errors in file order. A lesson with errors isn't started. */
  readonly problems: readonly LessonProblem[];
}

/** The directives that a lesson can have in HTML comments, which rendered Markdown hides. */
const headNotes = ['cluster', 'setup', 'mystery'] as const;
const notes = [...headNotes, 'expect', 'hint', 'do', 'explanation'] as const;
type Note = (typeof notes)[number];

const defaultCluster: LessonCluster = { nodes: 3, managers: 1, profile: defaultProfile, seed: 1 };

/** A lesson's parsed text between two headings. */
interface Section {
  readonly title: string;
  readonly line: number;
  text: string;
  shell: string[];
  readonly hints: string[];
  readonly notes: Partial<Record<Note, string>>;
  expectations: readonly Expectation[];
}

/** Parses a lesson. Never throws: errors are returned with their positions. */
export function readLesson(source: string): ParsedLesson {
  const reader = new LessonReader(source.replace(/\r\n?/g, '\n'));
  return { lesson: reader.lesson, problems: reader.problems.sort((a, b) => a.line - b.line || a.column - b.column) };
}

class LessonReader {
  readonly problems: LessonProblem[] = [];
  readonly lesson: Lesson;
  #cluster = defaultCluster;

  constructor(private readonly source: string) {
    const head = newSection('', 1);
    const sections: Section[] = [];
    let title: string | undefined;
    let offset = 0;
    for (const token of lexer(source)) {
      const start = offset;
      offset += token.raw.length;
      const section = sections.at(-1) ?? head;
      if (token.type === 'heading' && token.depth === 1 && title === undefined) title = token.text as string;
      else if (token.type === 'heading' && token.depth === 2)
        sections.push(newSection(token.text as string, this.#line(start)));
      else if (!this.#readNote(token, start, section, section === head)) {
        section.text += token.raw;
        if (token.type === 'code' && isShell(token)) section.shell.push(token.text as string);
      }
    }
    if (title === undefined) this.#problem(1, 'the lesson has no title: begin with "# Title"');
    if (sections.length === 0) this.#problem(1, 'the lesson has no steps: each begins with "## Title"');
    this.lesson = {
      title: title ?? '',
      introduction: head.text.trim(),
      cluster: this.#cluster,
      ...(head.notes.setup && { setup: head.notes.setup }),
      isMystery: head.notes.mystery !== undefined,
      steps: sections.map((section) => this.#step(section)),
    };
  }

  #step({
    title,
    line,
    text,
    shell,
    hints,
    notes: { do: answer, expect, explanation },
    expectations,
  }: Section): LessonStep {
    const commands = (answer ?? shell.join('\n')).trim();
    if (expect === undefined) this.#problem(line, 'the step has no expectation: add a comment "<!-- expect"');
    if (commands === '')
      this.#problem(line, 'nothing says how to do the step: add a block of "sh", or a comment "<!-- do"');
    return { title, line, text: text.trim(), commands, hints, ...(explanation && { explanation }), expectations };
  }

  /** Reads a directive such as `<!-- hint ... -->`. Returns false if the token is ordinary text. */
  #readNote(token: Token, start: number, section: Section, isHead: boolean): boolean {
    const [, opening, word, body] = (token.type === 'html' && /^(\s*<!--\s*)(\w+)(.*?)-->\s*$/s.exec(token.raw)) || [];
    const line = this.#line(start);
    if (word === undefined || body === undefined) {
      if (/^\s*<!--(?!.*-->)/s.test(token.raw)) this.#problem(line, 'the comment has no end: add "-->"');
      return false;
    }
    const note = notes.find((known) => known === word);
    if (!note) {
      // Other comments are ignored, unless their first word stands alone and resembles a directive.
      const meant = /^\s*\n/.test(body) ? closestSpelling(word, notes) : undefined;
      if (meant) this.#problem(line, `"${word}" is not known here. Did you mean "${meant}"?`);
      return true;
    }
    if (isHead !== headNotes.some((known) => known === note))
      this.#problem(line, isHead ? `"${note}" belongs to a step` : `"${note}" belongs in front of the first step`);
    else if (note === 'hint') section.hints.push(body.trim());
    else if (section.notes[note] !== undefined) this.#problem(line, `"${note}" is here twice`);
    section.notes[note] = body.trim();
    const place = start + opening!.length + word.length;
    if (note === 'cluster') this.#cluster = this.#yaml(place, body, readCluster) ?? defaultCluster;
    if (note === 'expect') section.expectations = this.#yaml(place, body, readExpectations) ?? [];
    return true;
  }

  /** Parses a part of the file as YAML, and keeps its positions in the file. */
  #yaml<T>(start: number, body: string, read: (reader: DocumentReader) => T): T | undefined {
    const document = new SourceDocument(this.source.slice(0, start).replace(/[^\n]/g, ' ') + body);
    const reader = new DocumentReader(document);
    const value = document.problems.length > 0 ? undefined : read(reader);

    const mistakes = reader.problems.map(({ place, message }) => ({ ...place, message }));
    for (const { start, message } of [...document.problems, ...mistakes])
      this.problems.push({ ...document.position(start), message });
    return value;
  }

  #line(offset: number): number {
    return this.source.slice(0, offset).split('\n').length;
  }

  #problem(line: number, message: string): void {
    this.problems.push({ line, column: 1, message });
  }
}

const newSection = (title: string, line: number): Section => ({
  title,
  line,
  text: '',
  shell: [],
  hints: [],
  notes: {},
  expectations: [],
});

const isShell = (token: Token): boolean => 'lang' in token && /^(sh|bash|shell)\b/.test(String(token.lang));

const readExpectations = (reader: DocumentReader): Expectation[] =>
  placeExpectations(reader.read(expectationsSchema) ?? [], [], reader);

const clusterSchema = mapping({
  nodes: optional(wholeNumber(1, 100)),
  managers: optional(wholeNumber(1)),
  profile: optional(oneOf(profileNames)),
  era: optional(oneOf(eras)),
  seed: optional(wholeNumber()),
  pathMtu: optional(wholeNumber(576)),
});

function readCluster(reader: DocumentReader): LessonCluster {
  const given = Object.entries(reader.read(clusterSchema) ?? {}).filter(([, value]) => value !== undefined);
  const cluster = { ...defaultCluster, ...Object.fromEntries(given) };

  if (cluster.managers > cluster.nodes)
    reader.refuse(['managers'], `must be a whole number from 1 to ${cluster.nodes}`);
  return cluster;
}
