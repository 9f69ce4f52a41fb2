// Reads a script together with the scripts, Makefiles and stack files that it refers to.
import fs from 'node:fs';
import path from 'node:path';
import { disk, shownPath } from '../../../client/user-files/node/disk';
import { glob } from '../../../simulation/unix/shell/expansion/glob';
import { withoutPrompts } from '../pages/prompts';
import { defaultNodeNamesIn } from './named-nodes';
import {
  customFolderMount,
  localFileMount,
  normalizedCommands,
  withPlainPrograms,
  workerOnlyConstraint,
} from './script-text';
import { isServerName } from './side-servers';

/** Returns the text of a regular file under 1 MB, or undefined for anything else. */
export function readSmallFile(file: string): string | undefined {
  try {
    const facts = fs.statSync(file);
    return facts.isFile() && facts.size < 1_000_000 ? fs.readFileSync(file, 'utf8') : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the commands of a Makefile target, after those of its prerequisites. */
function recipeOf(makefile: string, target: string, seen: Set<string>): string {
  // Include the Makefile in the key, because Makefiles in different folders may have targets with the same name.
  const key = `${target}:${makefile}`;
  const rule = new RegExp(`^${target} *:(?!=)(.*)((?:\\n(?:\\t.*|$))*)`, 'm');
  const [, needs = '', recipe = ''] = (!seen.has(key) && rule.exec(makefile)) || [];
  seen.add(key);
  const before = needs.match(/[\w-]+/g)?.map((need) => recipeOf(makefile, need, seen)) ?? [];
  return [...before, normalizedCommands(recipe.replace(/^\t[@-]*/gm, '  '))].join('\n');
}

/** Returns the commands that a `make` line runs: those of the given targets, or of the Makefile's first target. */
function recipesOf(line: string, folder: string, seen: Set<string>): string | undefined {
  const given = /(?:^|;|&&)\s*(?:sudo )?(?:make|\$[({]MAKE[)}])((?: +[\w=./-]+)*)(?!\S*[\w=])/.exec(line)?.[1];
  if (given === undefined) return undefined;
  const inner = path.resolve(folder, / -C *(\S+)/.exec(given)?.[1] ?? '.');
  const names = / -f *(\S+)/.exec(given)?.slice(1) ?? ['Makefile', 'makefile'];
  const text = names.map((name) => readSmallFile(path.resolve(inner, name))).find(Boolean) ?? '';
  const words = given.replace(/ -[Cf] *\S+/g, '');
  const makefile = text.replaceAll('\r\n', '\n');
  const targets = words.match(/(?<= )[a-z][\w-]*(?!\S)/gi) ?? /^\w[\w-]*(?= *:(?!=))/m.exec(makefile) ?? [];
  return targets.map((target) => recipeOf(makefile, target, seen)).join('\n');
}

/** Splits a stack file into the text of each service. */
function servicesOf(stack: string): readonly string[] {
  const [, indent] = /^services:\s*\n([ \t]+)\S/m.exec(stack) ?? [];
  return indent ? stack.split(new RegExp(`^${indent}(?=\\S)`, 'm')) : [stack];
}

/** Matches a placement constraint that a manager may not meet, such as one on labels or hostnames. */
const onOthers = /\b(?:node|engine)\.(?!role ?== ?manager|platform)[\w.-]+ ?[=!]=/;

/**
 * Returns a line to append to the script: the stack file's constraint that needs workers, or its mount of files that
 * only one machine has. Returns '' if it has neither.
 */
function needsOf(stack: string): string {
  const unplaced = servicesOf(stack)
    .filter((service) => !/constraints|<<:|deploy: \*/.test(service))
    .join('\n')
    .replace(/\bvolumes: *\[(.*?)\]/g, (_, items: string) => `,${items}`.replace(/, */g, '\n- '));
  const [words] =
    (onOthers.test(stack)
      ? workerOnlyConstraint.exec(stack)
      : (localFileMount.exec(unplaced) ?? customFolderMount.exec(unplaced))) ?? [];
  return words ? `\n${words}` : '';
}

/**
 * Returns a `sources-of=` line for each image that has `build` in a stack file. `docker stack deploy` doesn't build
 * these images.
 */
const sourcesOf = (stack: string): string =>
  servicesOf(stack.replace(/#.*/g, ''))
    .slice(1)
    .flatMap(
      (service) => (/^\s+build:/m.test(service) && /^\s+image: *["']?([\w.-]+)(?![\w./$-])/m.exec(service)?.[1]) || [],
    )
    .map((image) => `\nsources-of=${image}`)
    .join('');

/** Returns the `image: registry` line of a stack file, or '' if it has none. */
const registryOf = (stack: string): string => stack.match(/\n[ \t]+image: *["']?registry\b.*/)?.[0] ?? '';

/** Returns a `keeps=` line for each default node name, such as `swarm-2`, that a stack file uses. */
const nodesOf = (stack: string): string =>
  defaultNodeNamesIn(stack.replace(/#.*/g, ''))
    .map((name) => `\nkeeps=${name}`)
    .join('');

/**
 * Returns a `pins=` line for each hostname in a stack file's constraints that sounds like a server outside the swarm.
 */
const pinsOf = (stack: string): string =>
  (stack.replace(/#.*/g, '').match(/(?<=\bnode\.hostname ?[=!]= ?)[\w.${}-]+/g) ?? [])
    .filter(isServerName)
    .map((name) => `\npins=${name}`)
    .join('');

/** Returns the names, without tags, of the images that have `build` in a script's stack files. */
export const imagesWithBuild = (script: string): readonly string[] => script.match(/(?<=^ *sources-of=).+/gm) ?? [];

/** Expands a loop such as `for step in steps/*.sh` into one line for each matching file. */
const withListed = (script: string, folder: string): string =>
  script.replace(
    /\bfor \w+ in (?:\$\(ls )?(?:"?\$\{?\w+\}?"?\/)?([\w./-]*"?\/?[*[][\w*[\]?.-]*\.sh)\b/g,
    (_, pattern: string) => (glob(disk, pattern.replace('"', ''), shownPath(folder)) ?? []).join('\n'),
  );

/** Matches a command that names scripts without running them, such as `chmod` or `test`. */
const onlyNames = /\bchmod\b|^\s*(?:(?:if|!|sudo) +)*(?:\[\[?|grep|ls|rm|shellcheck|test) [^|]*$/;

/** Matches a line that calls a script only conditionally, or inside a function. */
const mayNotCall = /^\s|\b(?:docker|then) |(?:\|\||\] *&&|[){] ).*sh\b/;

/** Matches a called script that has no file extension, as in `./deploy` or `bash bin/setup`. */
const withoutEnding =
  /(?<=(?:^|\||&&)\s*(?:\w+=\S* |sudo |time )*(?:(?:ba)?sh |source |\. |(?=\.\/)))[\w./-]*\w(?=\s|;|$)/;

/** Returns the subfolders of `folders` that a script combines with a variable, as in `$ROOT/scripts` and `steps/$1`. */
function foldersIn(script: string, folders: readonly string[]): readonly string[] {
  const names = new Set(script.match(/(?<=[\w})"]\/)[\w-]+(?="?$)|(?<![\w-])[\w-]+(?=\/"?\$)/gm));
  const places = [...new Set(folders)].flatMap((folder) => [...names].map((name) => path.join(folder, name)));
  return places.filter((place) => !folders.includes(place) && fs.existsSync(`${place}/`));
}

/**
 * Inlines the scripts that a script calls, recursively, each indented after the first line that calls it, and adds what
 * its stack files need. A variable at the start of a path is assumed to be a folder that the script starts in, is
 * stored in, or enters.
 */
function withCalled(script: string, given: readonly string[], seen = new Set<string>()): string {
  const folders = [...given, ...foldersIn(script, given)];
  // Start a new line after each call of a script, `make` or `chmod`, so that the next call is found too.
  const calls = normalizedCommands(script).replace(
    /((?:\.(?:ba)?sh|\bmake|\bchmod)\b(?:[^\n;&|"']| \| )*)(?:;|&&)(?=.*(?:\.(?:ba)?sh|\bmake)\b)/g,
    '$1\n',
  );
  return withListed(calls, folders[0]!).replace(/^.{1,500}$/gm, (line) => {
    const plain = line.replace(/\$\w+/g, '');
    const entered = /\bcd ([\w./-]+)/.exec(plain)?.[1];
    if (entered) folders.unshift(path.resolve(folders[0]!, entered));
    const made = recipesOf(line, folders[0]!, seen);
    const stack = /[\w./-]+\.ya?ml\b/.exec(plain)?.[0];
    const stacks = stack ? folders.map((folder) => readSmallFile(path.join(folder, stack)) ?? '') : [];
    const told =
      line +
      needsOf(stacks.join('\n').replace(/#.*/g, '')) +
      (line.includes('stack deploy')
        ? stacks.map((text) => sourcesOf(text) + registryOf(text) + nodesOf(text) + pinsOf(text)).join('')
        : '') +
      (made ? `\n${withCalled(made, folders, seen)}` : '');
    const names = onlyNames.test(line)
      ? []
      : (plain.replace(/--exclude[ =]\S+/g, '').match(/[\w./-]+\.(?:ba)?sh\b/g) ?? withoutEnding.exec(line) ?? []);
    // If the line runs a script, also inline the scripts that it passes as arguments.
    const called = (/^\s*(?:sudo |(?:ba)?sh )*\S+sh"? /.test(line) ? names : names.slice(0, 1))
      .map((name) => calledText(name, folders, seen))
      .join('');
    // Treat the `swarm init` of a script that is called unconditionally as the caller's own.
    return told + (mayNotCall.test(line) ? called : called.replace(/^ {2}(?=\S.*\bswarm init\b)/m, ''));
  });
}

/** Returns the indented text of a called script, or '' if it has already been inlined. */
function calledText(name: string, folders: readonly string[], seen: Set<string>): string {
  for (const file of folders.map((folder) => path.join(folder, name))) {
    if (seen.has(file)) break;
    const text = readSmallFile(file);
    if (text && !/^#!(?!.*sh\b)|\0/.test(text))
      return `\n${withCalled(text, [...folders, path.dirname(file)], seen.add(file)).replace(/^/gm, '  ')}`;
  }
  return '';
}

/**
 * Returns the commands that the shell will run, as far as they can be read from files. A `-c` command line only counts
 * if it just calls scripts.
 */
export function readScriptWithCalls([, file = '', line = '']: readonly string[], cwd: string, piped?: string): string {
  if (file === '-c') return /\bdocker\b(?![\w-]*\.sh)/.test(line) ? '' : withCalled(line.replace(/;|&&/g, '\n'), [cwd]);
  const own = path.resolve(cwd, file);
  const text = withoutPrompts(piped ?? readSmallFile(own) ?? '');
  return withPlainPrograms(withCalled(text, [cwd, path.dirname(own)], new Set([own])));
}

/** Returns the text of a file that was copied from a tutorial, or '' for a real script, which starts with `#!`. */
export const readTutorialText = ([, file = '']: readonly string[], cwd: string, piped?: string): string =>
  (piped ?? readSmallFile(path.resolve(cwd, file)) ?? '').replace(/^\ufeff?#!.*|\r(?=\n)/gs, '');

/** Returns the home folders, such as `/home/ubuntu`, that a script uses but doesn't create. */
export const homesIn = (script: string): readonly string[] =>
  (script.match(/(?<![\w.:/-])\/home\/[a-z][\w-]*(?![\w$.-])/g) ?? []).filter(
    (home) => !new RegExp(`\\bmkdir +${home}/?(?:\\s|$)`).test(script),
  );
