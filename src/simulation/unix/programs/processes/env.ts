import { normalizePath } from '../../files/file-system';
import { readOptions } from '../../options';
import type { Process, Program } from '../../process';
import { call, derive } from '../../run-command';

/** Splits the value of `env -S` into arguments, handling quotes, backslashes, `${NAME}` and a trailing comment. */
function split(text: string, env: Process['env']): string[] {
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', _: ' ' };
  const plain = (part: string): string =>
    part.replace(/\\(.)|\$\{(\w+)\}/gs, (_, sign, name) => (name ? (env.get(name) ?? '') : (escapes[sign] ?? sign)));
  const words = [...text.matchAll(/#.*|\\_|((?:'[^']*'|"(?:\\.|[^"\\])*"|\\[^_]|[^\s\\])+)/gs)].flatMap(
    ([, word]) => word ?? [],
  );
  return words.map((word) =>
    word.replace(
      /'([^']*)'|"((?:\\.|[^"\\])*)"|(?:\\.|[^'"\\])+/gs,
      (all, single, double) => single ?? plain(double ?? all),
    ),
  );
}

/**
 * `env [-i0] [-u NAME] [-C FOLDER] [-S ARGS] [NAME=VALUE...] [COMMAND...]` runs a command with a changed environment,
 * or prints the environment.
 */
export const environment: Program = function* (process) {
  const fail = (why: string): number => {
    process.stderr(`env: ${why}\n`);
    return 125;
  };
  const read = (given: readonly string[]) =>
    readOptions(given, {
      flags: 'i0',
      values: 'uCS',
      long: { 'ignore-environment': 'i', null: '0', unset: 'u', chdir: 'C', 'split-string': 'S' },
      inOrder: true,
    });
  let given = process.argv.slice(1);
  // `-S` is replaced by the arguments in its value, which may themselves be options.
  const joined = read(given).value('S');
  const at = given.findIndex((word) => /^-(?:[i0]*S|-s)/.test(word));
  if (joined !== undefined) {
    const [, flags = '', attached] = /^(?:(-[i0]+)S|-S|--[\w-]+=?)(.*)/s.exec(given[at]!) ?? [];
    given = given.toSpliced(at, attached ? 1 : 2, ...(flags ? [flags] : []), ...split(joined, process.env));
  }
  const options = read(given);
  if (options.wrong !== undefined) return fail(options.wrong);
  const words = [...options.operands];
  const isEmpty = words[0] === '-' && words.shift() !== undefined;
  const env = new Map(isEmpty || options.has('i') ? [] : process.env);
  for (const name of options.values.get('u') ?? []) env.delete(name);
  while (words[0]?.includes('=') || words[0] === '--') {
    const word = words.shift()!;
    if (word !== '--') env.set(word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1));
  }
  const folder = options.value('C');
  const cwd = folder === undefined ? process.cwd : normalizePath(folder, process.cwd);
  if (folder !== undefined && words.length === 0) return fail('must specify command with --chdir (-C)');
  if (folder !== undefined && (folder === '' || !process.fs.isFolder(cwd)))
    return fail(`cannot change directory to '${folder}': No such file or directory`);
  if (words.length > 0) return yield* call(derive(process, { argv: words, env, cwd }), 'env');
  for (const [name, value] of env) process.stdout(`${name}=${value}${options.has('0') ? '\0' : '\n'}`);
  return 0;
};

export const printenv: Program = ({ argv, env, stdout }) => {
  if (argv.length < 2) {
    for (const [name, value] of env) stdout(`${name}=${value}\n`);
    return 0;
  }
  let status = 0;
  for (const name of argv.slice(1)) {
    const value = env.get(name);
    if (value === undefined) status = 1;
    else stdout(`${value}\n`);
  }
  return status;
};
