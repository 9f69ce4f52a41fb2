// Reads a script with the scripts, Makefiles and stack files that it names.
import fs from 'node:fs';
import path from 'node:path';
import { disk, shownPath } from '../../../client/user-files/node/disk';
import { glob } from '../../../simulation/unix/shell/expansion/glob';
import { withoutPrompts } from '../pages/prompts';
import { keptIn } from './named-nodes';
import { commandsOf, onWorkers, ownFile, ownFolder, withPlainPrograms } from './script-text';
import { isServerName } from './side-servers';

/** The text of a small plain file; undefined for all else. */
export function textAt(file: string): string | undefined {
  try {
    const facts = fs.statSync(file);
    return facts.isFile() && facts.size < 1_000_000 ? fs.readFileSync(file, 'utf8') : undefined;
  } catch {
    return undefined;
  }
}

/** The commands of a target in a Makefile, behind those of the targets that it needs. */
function recipeOf(makefile: string, target: string, seen: Set<string>): string {
  // Makefiles of several folders may have a target of one name.
  const key = `${target}:${makefile}`;
  const rule = new RegExp(`^${target} *:(?!=)(.*)((?:\\n(?:\\t.*|$))*)`, 'm');
  const [, needs = '', recipe = ''] = (!seen.has(key) && rule.exec(makefile)) || [];
  seen.add(key);
  const before = needs.match(/[\w-]+/g)?.map((need) => recipeOf(makefile, need, seen)) ?? [];
  return [...before, commandsOf(recipe.replace(/^\t[@-]*/gm, '  '))].join('\n');
}

/** The commands that a line with `make` runs: those of its targets, or of the first one of the Makefile. */
function recipesOf(line: string, folder: string, seen: Set<string>): string | undefined {
  const given = /(?:^|;|&&)\s*(?:sudo )?(?:make|\$[({]MAKE[)}])((?: +[\w=./-]+)*)(?!\S*[\w=])/.exec(line)?.[1];
  if (given === undefined) return undefined;
  const inner = path.resolve(folder, / -C *(\S+)/.exec(given)?.[1] ?? '.');
  const names = / -f *(\S+)/.exec(given)?.slice(1) ?? ['Makefile', 'makefile'];
  const text = names.map((name) => textAt(path.resolve(inner, name))).find(Boolean) ?? '';
  const words = given.replace(/ -[Cf] *\S+/g, '');
  const makefile = text.replaceAll('\r\n', '\n');
  const targets = words.match(/(?<= )[a-z][\w-]*(?!\S)/gi) ?? /^\w[\w-]*(?= *:(?!=))/m.exec(makefile) ?? [];
  return targets.map((target) => recipeOf(makefile, target, seen)).join('\n');
}

/** The services of a stack file, each as its text. */
function servicesOf(stack: string): readonly string[] {
  const [, indent] = /^services:\s*\n([ \t]+)\S/m.exec(stack) ?? [];
  return indent ? stack.split(new RegExp(`^${indent}(?=\\S)`, 'm')) : [stack];
}

/** A constraint that a manager doesn't meet by its role. */
const onOthers = /\b(?:node|engine)\.(?!role ?== ?manager|platform)[\w.-]+ ?[=!]=/;

/** A new line with the words by which a stack file needs workers, or else the files of one machine; nothing where it needs neither. */
function needsOf(stack: string): string {
  const unplaced = servicesOf(stack)
    .filter((service) => !/constraints|<<:|deploy: \*/.test(service))
    .join('\n')
    .replace(/\bvolumes: *\[(.*?)\]/g, (_, items: string) => `,${items}`.replace(/, */g, '\n- '));
  const [words] =
    (onOthers.test(stack) ? onWorkers.exec(stack) : (ownFile.exec(unplaced) ?? ownFolder.exec(unplaced))) ?? [];
  return words ? `\n${words}` : '';
}

/** A new line for each image whose sources a stack file names. `docker stack deploy` doesn't build it. */
const sourcesOf = (stack: string): string =>
  servicesOf(stack.replace(/#.*/g, ''))
    .slice(1)
    .flatMap(
      (service) => (/^\s+build:/m.test(service) && /^\s+image: *["']?([\w.-]+)(?![\w./$-])/m.exec(service)?.[1]) || [],
    )
    .map((image) => `\nsources-of=${image}`)
    .join('');

/** A new line with the image of a stack file's registry. */
const registryOf = (stack: string): string => stack.match(/\n[ \t]+image: *["']?registry\b.*/)?.[0] ?? '';

/** A new line for each of the simulation's own nodes that a stack file names. */
const nodesOf = (stack: string): string =>
  keptIn(stack.replace(/#.*/g, ''))
    .map((name) => `\nkeeps=${name}`)
    .join('');

/** A new line for each name in a stack file's constraints that sounds like a server beside the swarm. */
const pinsOf = (stack: string): string =>
  (stack.replace(/#.*/g, '').match(/(?<=\bnode\.hostname ?[=!]= ?)[\w.${}-]+/g) ?? [])
    .filter(isServerName)
    .map((name) => `\npins=${name}`)
    .join('');

/** The names, without tags, of those images in a script with its called ones. */
export const withSourcesIn = (script: string): readonly string[] => script.match(/(?<=^ *sources-of=).+/gm) ?? [];

/** A script with a line for each file that a loop such as `for step in steps/*.sh` calls. */
const withListed = (script: string, folder: string): string =>
  script.replace(
    /\bfor \w+ in (?:\$\(ls )?(?:"?\$\{?\w+\}?"?\/)?([\w./-]*"?\/?[*[][\w*[\]?.-]*\.sh)\b/g,
    (_, pattern: string) => (glob(disk, pattern.replace('"', ''), shownPath(folder)) ?? []).join('\n'),
  );

/** A command that doesn't run the scripts that it names. */
const onlyNames = /\bchmod\b|^\s*(?:(?:if|!|sudo) +)*(?:\[\[?|grep|ls|rm|shellcheck|test) [^|]*$/;

/** A line that calls a script only under a condition, or in a function. */
const mayNotCall = /^\s|\b(?:docker|then) |(?:\|\||\] *&&|[){] ).*sh\b/;

/** A script without an ending that a command begins with, as `./deploy` or `bash bin/setup`. */
const withoutEnding =
  /(?<=(?:^|\||&&)\s*(?:\w+=\S* |sudo |time )*(?:(?:ba)?sh |source |\. |(?=\.\/)))[\w./-]*\w(?=\s|;|$)/;

/** The folders right below `folders` that a script joins with a variable: `$ROOT/scripts` and `steps/$1`. */
function foldersIn(script: string, folders: readonly string[]): readonly string[] {
  const names = new Set(script.match(/(?<=[\w})"]\/)[\w-]+(?="?$)|(?<![\w-])[\w-]+(?=\/"?\$)/gm));
  const places = [...new Set(folders)].flatMap((folder) => [...names].map((name) => path.join(folder, name)));
  return places.filter((place) => !folders.includes(place) && fs.existsSync(`${place}/`));
}

/**
 * A script with those that it and they call, each indented behind the first line that calls it, and with the needs
 * of its stack files. Variables before a path are taken for one of `folders`: those that the script begins in, is in, or enters.
 */
function withCalled(script: string, given: readonly string[], seen = new Set<string>()): string {
  const folders = [...given, ...foldersIn(script, given)];
  // Each call of a script, of `make` or of `chmod` ends its line, so that the next one is found, too.
  const calls = commandsOf(script).replace(
    /((?:\.(?:ba)?sh|\bmake|\bchmod)\b(?:[^\n;&|"']| \| )*)(?:;|&&)(?=.*(?:\.(?:ba)?sh|\bmake)\b)/g,
    '$1\n',
  );
  return withListed(calls, folders[0]!).replace(/^.{1,500}$/gm, (line) => {
    const plain = line.replace(/\$\w+/g, '');
    const entered = /\bcd ([\w./-]+)/.exec(plain)?.[1];
    if (entered) folders.unshift(path.resolve(folders[0]!, entered));
    const made = recipesOf(line, folders[0]!, seen);
    const stack = /[\w./-]+\.ya?ml\b/.exec(plain)?.[0];
    const stacks = stack ? folders.map((folder) => textAt(path.join(folder, stack)) ?? '') : [];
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
    // A script may get another one as its argument.
    const called = (/^\s*(?:sudo |(?:ba)?sh )*\S+sh"? /.test(line) ? names : names.slice(0, 1))
      .map((name) => calledText(name, folders, seen))
      .join('');
    // The `swarm init` of a script that is called in any case counts as the caller's own.
    return told + (mayNotCall.test(line) ? called : called.replace(/^ {2}(?=\S.*\bswarm init\b)/m, ''));
  });
}

/** The indented text of a script that is called for the first time. */
function calledText(name: string, folders: readonly string[], seen: Set<string>): string {
  for (const file of folders.map((folder) => path.join(folder, name))) {
    if (seen.has(file)) break;
    const text = textAt(file);
    if (text && !/^#!(?!.*sh\b)|\0/.test(text))
      return `\n${withCalled(text, [...folders, path.dirname(file)], seen.add(file)).replace(/^/gm, '  ')}`;
  }
  return '';
}

/** The commands that a shell is to run, as far as files tell them. Commands of `-c` count only where they just call scripts. */
export function scriptOf([, file = '', line = '']: readonly string[], cwd: string, piped?: string): string {
  if (file === '-c') return /\bdocker\b(?![\w-]*\.sh)/.test(line) ? '' : withCalled(line.replace(/;|&&/g, '\n'), [cwd]);
  const own = path.resolve(cwd, file);
  const text = withoutPrompts(piped ?? textAt(own) ?? '');
  return withPlainPrograms(withCalled(text, [cwd, path.dirname(own)], new Set([own])));
}

/** The text of a file whose commands were copied from a page; nothing for a script, which begins with `#!`. */
export const pageOf = ([, file = '']: readonly string[], cwd: string, piped?: string): string =>
  (piped ?? textAt(path.resolve(cwd, file)) ?? '').replace(/^\ufeff?#!.*|\r(?=\n)/gs, '');

/** The home folders that a script names, as `/home/ubuntu`, and doesn't make itself. */
export const homesIn = (script: string): readonly string[] =>
  (script.match(/(?<![\w.:/-])\/home\/[a-z][\w-]*(?![\w$.-])/g) ?? []).filter(
    (home) => !new RegExp(`\\bmkdir +${home}/?(?:\\s|$)`).test(script),
  );
