// Reads the `docker build` commands of a script or a Makefile. Nothing is run.
import { splitWords } from '../../simulation/daemon/images/words';
import type { WrittenBuild } from './build';
import { anyText, argumentsIn } from './build';

export type Variables = ReadonlyMap<string, string>;

const lineContinuation = /[\\`]\r?\n/g;
/** Captures the name and the default of `${A:-b}`, or the name of `$(A)` or `$A`. Other substitutions have neither. */
const variable = /\$\{(\w+)(?::?[-=]([^{}]{0,200}))?\}|\$\((\w+)\)|\$(\w+)|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)/g;
const assignment =
  /^\s*(?:(?:export|local|readonly)\s+)?(\w+)(?:=("[^"]*"|'[^']*'|[^\s;]*)\s*(?:[;#].*)?|\s*[:?]?=\s*(.*))$/;
const loop = /^\s*for (\w+) in ([\w\s./-]+?)\s*(?:;.*)?$/;
const endOfLoop = /(?:^|;)\s*done\b/;
const endOfCommand = /&&|\|\||[;|]| #| \d?>/;
const quote = /["']/g;
const buildCommand =
  /(?:^|[\s@(])(?:docker|podman|\*)(?: +--?[\w-]+(?:[ =]\S+)?){0,3}? +(?:image +|buildx +|builder +)?(build|tag) +(.*)/;
const changeOfFolder = /(?:^|[\s@(])(?:cd|pushd) +(\S+)/;
const switches = /^(?:-[qD]|--(?:push|load|pull|quiet|rm|no-cache|force-rm|compress|squash|debug|check))$/;
const maxValueLength = 500;
const maxLineLength = 5_000;
const maxRounds = 30;

/** Replaces variables by their values, also within defaults, and all others by `anyText`. */
export function expandVariables(text: string, variables: Variables): string {
  const replacement = (_: string, braced?: string, fallback?: string, inMake?: string, plain?: string) =>
    variables.get(braced ?? inMake ?? plain ?? '') ?? fallback ?? anyText;

  return text.replace(variable, replacement).replace(variable, replacement);
}

function buildOf(words: readonly string[], folder: string | undefined): WrittenBuild | undefined {
  const options: [name: string, value: string][] = [];
  const others: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    const [name = '', value] = word.split(/=(.*)/s);
    if (!word.startsWith('-') || word === '-') others.push(word);
    else if (!switches.test(name)) options.push([name, value ?? words[++at] ?? '']);
  }

  const valuesOf = (...names: string[]) => options.flatMap(([name, value]) => (names.includes(name) ? value : []));
  // A variable may hold more options.
  const context = others.findLast((word) => word !== anyText) ?? others[0];
  if (context === undefined) return undefined;

  return {
    names: valuesOf('-t', '--tag'),
    context,
    dockerfile: valuesOf('-f', '--file').at(-1),
    target: valuesOf('--target').at(-1),
    args: argumentsIn(valuesOf('--build-arg')),
    folder,
  };
}

/** Writes a loop over plain words out, as one assignment and one copy of its body for each word. */
function withoutLoops(lines: readonly string[]): string[] {
  const result: string[] = [];
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? '';
    const [, name, list = ''] = loop.exec(line) ?? [];
    const length = name ? lines.slice(at, at + 100).findIndex((later) => endOfLoop.test(later)) + 1 : 0;
    if (length === 0) {
      result.push(line);
      continue;
    }

    const body = lines.slice(at, at + length);
    for (const word of list.split(/\s+/).slice(0, maxRounds)) result.push(`${name}=${word}`, ...body);
    at += length - 1;
  }
  return result;
}

const withoutTag = (name: string): string => name.replace(/:latest$/, '');

/** Returns the builds of a script, with the names that `docker tag` adds. */
export function buildCommandsIn(script: string, given: Variables = new Map()): WrittenBuild[] {
  const variables = new Map(given);
  const builds: WrittenBuild[] = [];
  let folder: string | undefined;

  function readCommand(command: string): void {
    const [, to] = changeOfFolder.exec(command) ?? [];
    if (to !== undefined) folder = changedFolder(folder, to.replace(quote, ''));

    const [, kind, rest = ''] = buildCommand.exec(command) ?? [];
    const words = splitWords(rest.replace(/\)\s*$/, '')).map((word) => word.replace(quote, ''));
    const [from = '', name] = words;
    const tagged = builds.findLast(({ names }) => names.map(withoutTag).includes(withoutTag(from)));
    const build = kind === 'build' ? buildOf(words, folder) : kind && name && tagged && { ...tagged, names: [name] };
    if (build) builds.push(build);
  }

  const lines = script.replace(lineContinuation, ' ').split(/\r?\n/);
  for (const written of withoutLoops(lines.filter((line) => line.length < maxLineLength && !/^\s*#/.test(line)))) {
    const line = expandVariables(written, variables);
    const [, name, ofShell, ofMake] = assignment.exec(line) ?? [];
    if (name !== undefined && !buildCommand.test(line)) {
      variables.set(name, (ofShell ?? ofMake ?? '').replace(quote, '').trim().slice(0, maxValueLength) || anyText);
      continue;
    }

    // A subshell or a line of a Makefile changes the folder only for itself.
    const before = folder;
    for (const command of line.split(endOfCommand)) readCommand(command);
    if (/^\t|\(\s*cd /.test(written)) folder = before;
  }
  return builds;
}

function changedFolder(from: string | undefined, to: string): string | undefined {
  if (to === '-') return undefined;
  return from === undefined || to.startsWith(anyText) ? to : `${from}/${to}`;
}
