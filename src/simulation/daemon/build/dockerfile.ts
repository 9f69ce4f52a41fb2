import { DaemonError } from '../../../api/errors';
import { isStringArray } from '../../../formats/collections';
import { tryParseJson } from '../../../formats/json';
import { expandWord, parsePairs } from '../images/words';

/** An inline file in a Dockerfile, introduced by `<<EOF`. */
export interface Heredoc {
  readonly name: string;
  readonly text: string;
  /** True if the delimiter is unquoted, so variables in the text are expanded. */
  readonly expands: boolean;
}

export interface Instruction {
  /** The instruction's first line, counted from 1. */
  readonly line: number;
  /** The keyword in upper case. */
  readonly name: string;
  /** The flags in their written order. `--from=build` becomes `['from', 'build']`. */
  readonly flags: readonly (readonly [string, string])[];
  readonly text: string;
  readonly documents: readonly Heredoc[];
}

const known = new Set(
  'ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR'.split(
    ' ',
  ),
);
const withDocuments = new Set(['ADD', 'COPY', 'RUN']);
/** Instructions whose leading flags belong to Docker, not to a command. */
const withFlags = new Set(['ADD', 'COPY', 'FROM', 'RUN']);

/**
 * Matches the start of a heredoc, such as `<<-"EOF"`. It also consumes quoted strings, so that no heredoc starts inside
 * one.
 */
const documentStart = /\\.|'[^']*'|"(?:[^"\\]|\\.)*"|(?<![<\d])<<(-?)\s*(["']?)([A-Za-z_][\w.-]*)\2/g;

export function parseError(line: number, why: string): DaemonError {
  return new DaemonError('invalid', `dockerfile parse error on line ${line}: ${why}`);
}

/** Parses one instruction of a Dockerfile. Throws 400 if it is invalid. */
export function readInstruction(text: string, line: number, documents: readonly Heredoc[] = []): Instruction {
  const [, word = '', rest = ''] = /^\s*(\S+)\s*(.*?)\s*$/s.exec(text) ?? [];
  const name = word.toUpperCase();
  if (!known.has(name)) throw parseError(line, `unknown instruction: ${word}`);
  const flags: [string, string][] = [];
  let left = rest;
  while (withFlags.has(name)) {
    const [all, flag = '', value = ''] = /^--([a-z][\w-]*)(?:=(\S*))?\s*/.exec(left) ?? [];
    if (all === undefined) break;
    flags.push([flag, value]);
    left = left.slice(all.length);
  }
  if (/^(?:ENV|LABEL)$/.test(name) && /^[^\s=]+$/.test(left)) throw parseError(line, `${name} must have two arguments`);
  if (left === '' && documents.length === 0) throw parseError(line, `${name} requires at least one argument`);
  return { line, name, flags, text: left, documents };
}

/** Parses a Dockerfile into its instructions. Throws 400 with the number of the invalid line. */
export function readDockerfile(text: string): readonly Instruction[] {
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  const backquote = /^#\s*escape\s*=\s*`\s*$/im.test(parserDirectives(lines));
  const continues = backquote ? /`[ \t]*$/ : /\\[ \t]*$/;
  const instructions: Instruction[] = [];
  for (let at = 0; at < lines.length; at++) {
    if (/^\s*(#|$)/.test(lines[at]!)) continue;
    const first = at + 1;
    let whole = lines[at]!;
    while (continues.test(whole) && at + 1 < lines.length) {
      whole = whole.replace(continues, '');
      // Comments and empty lines may appear between continuation lines.
      do at++;
      while (/^\s*(#|$)/.test(lines[at] ?? '-') && at + 1 < lines.length);
      if (!/^\s*(#|$)/.test(lines[at]!)) whole += lines[at]!;
    }
    whole = whole.replace(continues, '');
    const documents: Heredoc[] = [];
    if (withDocuments.has(/^\s*(\S*)/.exec(whole)![1]!.toUpperCase())) {
      for (const [, dash, quote, name] of whole.matchAll(documentStart)) {
        if (name === undefined) continue;
        const content: string[] = [];
        const lineOf = (line: string) => (dash ? line.replace(/^\t+/, '') : line);
        for (at++; at < lines.length && lineOf(lines[at]!) !== name; at++) content.push(lineOf(lines[at]!));
        if (at >= lines.length) throw parseError(first, `unterminated heredoc`);
        documents.push({ name, text: content.map((line) => `${line}\n`).join(''), expands: quote === '' });
      }
    }
    instructions.push(readInstruction(whole, first, documents));
  }
  if (instructions.length === 0) throw new DaemonError('invalid', 'dockerfile parse error: file with no instructions');
  const early = instructions.find(({ name }) => name !== 'ARG');
  if (early?.name !== 'FROM') throw new DaemonError('invalid', 'no build stage in current context');
  return instructions;
}

/** Returns the parser directives: the `# key=value` comments at the top of a Dockerfile. */
export function parserDirectives(lines: readonly string[]): string {
  const end = lines.findIndex((line) => !/^#\s*\w+\s*=/.test(line));
  return lines.slice(0, end < 0 ? undefined : end).join('\n');
}

/** Parses the JSON form of an instruction. Returns undefined for the shell form. */
export function execForm(text: string): readonly string[] | undefined {
  if (!text.startsWith('[')) return undefined;
  const list = tryParseJson(text);
  return isStringArray(list) ? list : undefined;
}

const quoted = (word: string) => `"${word.replace(/["$\\]/g, '\\$&')}"`;

/**
 * Expands the variables in an instruction. Since values may contain spaces, the result quotes ENV and LABEL pairs and
 * writes paths as a JSON array.
 */
export function expandedText({ name, text, line }: Instruction, variables: ReadonlyMap<string, string>): string {
  if (['ADD', 'COPY', 'VOLUME'].includes(name)) {
    // Outside the JSON form, the paths of ADD, COPY and VOLUME are split at spaces, even inside quotes.
    const paths = execForm(text) ?? text.replace(/(<<-?)\s+/g, '$1').split(/\s+/);
    return JSON.stringify(paths.map((path) => expandWord(path, variables)));
  }
  if (['EXPOSE', 'STOPSIGNAL', 'USER', 'WORKDIR'].includes(name)) return expandWord(text, variables);
  if (name !== 'ENV' && name !== 'LABEL') return text;
  try {
    return parsePairs(text, variables)
      .map((pair) => pair.map(quoted).join('='))
      .join(' ');
  } catch (error) {
    throw parseError(line, (error as Error).message);
  }
}

/**
 * Returns the instructions up to the end of the target stage (a name or number), or all without a target. Throws 400
 * for an unknown stage.
 */
export function upToTarget(target: string, all: readonly Instruction[], oldWords = false): readonly Instruction[] {
  if (target === '') return all;
  const starts = all.flatMap(({ name, text }, index) => (name === 'FROM' ? [{ index, text }] : []));
  const wanted = starts.findIndex(
    ({ text }, number) => text.split(/\s+/)[2]?.toLowerCase() === target.toLowerCase() || String(number) === target,
  );
  if (wanted < 0)
    throw new DaemonError(
      'invalid',
      oldWords
        ? `failed to reach build target ${target} in Dockerfile`
        : `target stage ${JSON.stringify(target)} could not be found`,
    );
  return all.slice(0, starts[wanted + 1]?.index);
}

/**
 * Returns the indexes of the last stage and the stages that it depends on. `variables` are the ARGs before the first
 * FROM.
 */
export function neededStages(
  instructions: readonly Instruction[],
  variables: ReadonlyMap<string, string>,
): ReadonlySet<number> {
  const stages: { readonly name: string; readonly needs: string[] }[] = [];
  for (const { name, text, flags } of instructions) {
    if (name === 'FROM') {
      const [base = '', , own = ''] = expandWord(text, variables).toLowerCase().split(/\s+/);
      stages.push({ name: own, needs: [base] });
    }
    for (const [flag, value] of flags) {
      const from = flag === 'from' ? value : /(?:^|,)from=([^,]*)/.exec(value)?.[1];
      if (from !== undefined) stages.at(-1)?.needs.push(from.toLowerCase());
    }
  }
  const needed = new Set([stages.length - 1]);
  // Iterating over a Set also visits the entries added meanwhile.
  for (const number of needed) {
    for (const need of stages[number]?.needs ?? []) {
      const found = stages.findIndex(({ name }, index) => index < number && (name === need || String(index) === need));
      if (found >= 0) needed.add(found);
    }
  }
  return needed;
}

export function instructionError({ line, name }: Instruction, why: string): DaemonError {
  return new DaemonError('invalid', `Dockerfile line ${line}: ${name}: ${why}`);
}
