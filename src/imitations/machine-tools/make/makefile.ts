import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { Run } from '../../../simulation/unix/run-command';
import type { Origin } from './variables';
import { MakeError, stemOf, Variables } from './variables';
import { expandMakeWildcard, splitMakeWords } from './words';

/** One line of a recipe, with its position in the Makefile. */
export interface Command {
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

/** A target's prerequisites and recipe. */
export interface Rule {
  readonly needs: string[];
  /** Order-only prerequisites: they are built first, but a newer one doesn't make the target out of date. */
  readonly before: string[];
  recipe: Command[];
  /** The text that `%` matched, for a static pattern rule. */
  stem?: string;
  /** Target-specific variables, which apply only to this target and its prerequisites. */
  readonly own: {
    readonly name: string;
    readonly operator: string;
    readonly text: string;
    readonly isExported: boolean;
  }[];
}

const assignment = /^((?:(?:override|export|private)\s+)*)([^\s:#=+?!]+|\$[({][^)}]*[)}])\s*(::?:?=|[?+!]?=)\s*(.*)$/s;

/** Removes the comment from a line. */
const uncommented = (line: string): string => line.replace(/(^|[^\\])#.*$/s, '$1').replaceAll('\\#', '#');

/** A parsed Makefile: its variables and the rule for each target. */
export class Makefile {
  readonly variables: Variables;
  readonly rules = new Map<string, Rule>();
  /** The first target, which is the default goal. */
  first: string | undefined;
  /** The open conditionals. `holds` is true if the current branch applies, and `done` once any branch has. */
  readonly #conditions: { holds: boolean; done: boolean }[] = [];
  /**
   * The targets that the next recipe lines belong to. `#former` lists those targets that still have the recipe of an
   * earlier rule.
   */
  #open: readonly string[] = [];
  readonly #former = new Set<string>();

  constructor(private readonly process: Process) {
    const makefile = this;
    this.variables = new Variables(process, function* (text) {
      yield* makefile.#lines('Makefile', text);
    });
  }

  *read(path: string): Run<void> {
    const { fs, cwd } = this.process;
    const text = fs.read(normalizePath(path, cwd));
    if (text === undefined) throw new MakeError(`${path}: No such file or directory`);
    const known = yield* this.variables.value('MAKEFILE_LIST');
    this.variables.put('MAKEFILE_LIST', `${known} ${path}`.trimStart(), 'file');
    yield* this.#lines(path, text);
  }

  /** Returns a target's rule, creating it if necessary. */
  #rule(target: string): Rule {
    const rule = this.rules.get(target) ?? { needs: [], before: [], recipe: [], own: [] };
    this.rules.set(target, rule);
    return rule;
  }

  /** Adds a line to a target's recipe. The first line replaces an earlier rule's recipe, with a warning. */
  #add(target: string, command: Command): void {
    const rule = this.#rule(target);
    if (this.#former.delete(target)) {
      const tell = ({ file, line }: Command, what: string): void =>
        this.process.stderr(`${file}:${line}: warning: ${what} recipe for target '${target}'\n`);
      tell(command, 'overriding');
      tell(rule.recipe[0]!, 'ignoring old');
      rule.recipe = [];
    }
    rule.recipe.push(command);
  }

  *#lines(file: string, text: string): Run<void> {
    const lines = text.replaceAll('\r\n', '\n').split('\n');
    for (let at = 0; at < lines.length; at++) {
      const line = at + 1;
      let whole = lines[at]!;
      const isRecipe = whole.startsWith('\t') && this.#open.length > 0;
      while (/(?:^|[^\\])(?:\\\\)*\\$/.test(whole) && at + 1 < lines.length) {
        const next = lines[++at]!;
        whole = isRecipe
          ? `${whole}\n${next.replace(/^\t/, '')}`
          : `${whole.slice(0, -1).trimEnd()} ${next.trimStart()}`;
      }
      const holds = this.#conditions.every((one) => one.holds);
      if (isRecipe) {
        if (holds) for (const target of this.#open) this.#add(target, { text: whole.slice(1), file, line });
        continue;
      }
      this.variables.place = `${file}:${line}`;
      const plain = uncommented(whole).trim();
      if (plain === '' || (yield* this.#condition(plain)) || !holds) continue;
      const [, name, operator = '='] = /^define\s+(\S+)\s*([:?+]?=)?$/.exec(plain) ?? [];
      if (name === undefined) {
        yield* this.#statement(plain, whole, { file, line });
        continue;
      }
      const from = at + 1;
      while (++at < lines.length && !/^\s*endef\b/.test(lines[at]!));
      yield* this.variables.assign(name, operator, lines.slice(from, at).join('\n'), 'file');
    }
  }

  /** Handles a conditional such as `ifeq`, `else` or `endif`. Returns false for other lines. */
  *#condition(line: string): Run<boolean> {
    const [, word = '', rest = ''] = /^(ifeq|ifneq|ifdef|ifndef|else|endif)\b\s*(.*)$/s.exec(line) ?? [];
    if (word === '') return false;
    const open = this.#conditions.at(-1);
    if (word === 'endif' || word === 'else') {
      if (!open) throw new MakeError(`*** extraneous '${word}'.  Stop.`);
      if (word === 'endif') this.#conditions.pop();
      else {
        open.holds = !open.done && (rest === '' || (yield* this.#holds(rest)));
        open.done ||= open.holds;
      }
      return true;
    }
    const holds = this.#conditions.every((one) => one.holds) && (yield* this.#holds(line));
    this.#conditions.push({ holds, done: holds });
    return true;
  }

  *#holds(line: string): Run<boolean> {
    const [, word = '', rest = ''] = /^(\S+?)(?=[\s("'])\s*(.*)$/s.exec(line) ?? [];
    const { variables } = this;
    if (word.endsWith('def'))
      return ((variables.get(yield* variables.expand(rest))?.value ?? '') !== '') === (word === 'ifdef');
    const sides = rest.startsWith('(')
      ? /^\((.*?),((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)\)$/s.exec(rest)
      : /^(["'])(.*?)\1\s*["'](.*?)["']$/s.exec(rest)?.slice(1);
    if (!sides) throw new MakeError('*** invalid syntax in conditional.  Stop.');
    const [left, right] = [yield* variables.expand(sides[1]!.trim()), yield* variables.expand(sides[2]!.trim())];
    return (left === right) === (word === 'ifeq');
  }

  *#statement(line: string, raw: string, place: Omit<Command, 'text'>): Run<void> {
    const { variables } = this;
    const [, words = '', name, operator = '', value = ''] = assignment.exec(line) ?? [];
    if (name !== undefined) {
      const origin: Origin = words.includes('override') ? 'override' : 'file';
      const known = yield* variables.expand(name);
      // A value keeps its trailing spaces, even before a comment.
      const text = uncommented(raw);
      yield* variables.assign(known, operator, value && value + text.slice(text.trimEnd().length), origin);
      if (words.includes('export')) variables.exported.add(known);
      return;
    }
    const [, directive, rest = ''] = /^(-?include|sinclude|export|unexport|vpath)(?:\s+(.*))?$/s.exec(line) ?? [];
    if (directive?.endsWith('include')) {
      for (const path of splitMakeWords(yield* variables.expand(rest)))
        for (const file of expandMakeWildcard(this.process, path).length > 0
          ? expandMakeWildcard(this.process, path)
          : [path])
          if (directive === 'include' || this.process.fs.exists(normalizePath(file, this.process.cwd)))
            yield* this.read(file);
    } else if (directive === 'export')
      for (const one of rest === '' ? ['*'] : splitMakeWords(yield* variables.expand(rest)))
        variables.exported.add(one);
    else if (directive === undefined) yield* this.#ruleLine(line, raw, place);
  }

  *#ruleLine(line: string, raw: string, place: Omit<Command, 'text'>): Run<void> {
    const { variables } = this;
    const [, front, back = ''] = /^((?:\$[({][^)}]*[)}]|[^:$]|\$[^({])*)::?(?!=)(.*)$/s.exec(line) ?? [];
    if (front === undefined) {
      const text = yield* variables.expand(line);
      if (text.trim() === '') return;
      throw new MakeError('*** missing separator.  Stop.', variables.place);
    }
    const targets = splitMakeWords(yield* variables.expand(front));
    const rules = targets.map((target) => this.#rule(target));
    this.first ??= targets.find((target) => !/^\.[A-Z_]+$|%/.test(target));
    const [, words = '', name, operator = '', text = ''] = assignment.exec(back.trim()) ?? [];
    if (name !== undefined) {
      for (const rule of rules) rule.own.push({ name, operator, text, isExported: words.includes('export') });
      return;
    }
    // The text after a semicolon is a recipe line.
    const [, behind = back, command] = /^[^#;]*?:([^#;]*);(.*)$/s.exec(raw) ?? [];
    // Parses a static pattern rule such as `a.o b.o: %.o: %.c`.
    const [, pattern, needs = behind] = /^\s*([^\s:]*%[^\s:]*)\s*:(.*)$/s.exec(behind) ?? [];
    const [usual = '', before = ''] = (yield* variables.expand(needs)).split('|');
    for (const [at, rule] of rules.entries()) {
      if (pattern !== undefined) rule.stem = stemOf(pattern, targets[at]!) ?? '';
      const wanted = (words: string) => splitMakeWords(words).map((one) => one.replace('%', rule.stem ?? '%'));
      rule.needs.push(
        ...wanted(usual).flatMap((one) => (/[*?]/.test(one) ? expandMakeWildcard(this.process, one) : one)),
      );
      rule.before.push(...wanted(before));
    }
    this.#open = targets;
    this.#former.clear();
    if (!/^[^#]*?::/.test(raw))
      for (const [at, target] of targets.entries()) if (rules[at]!.recipe.length > 0) this.#former.add(target);
    if (command !== undefined) for (const target of targets) this.#add(target, { text: command.trim(), ...place });
  }
}
