import type { Document } from 'yaml';
import { messageOf } from '../../../api/errors';
import { second } from '../../../simulation/runtime';
import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { jsonText, parseJson } from '../../../simulation/unix/jq/json';
import { Jq } from '../../../simulation/unix/jq/run';
import { parseJq } from '../../../simulation/unix/jq/syntax';
import { readOptions } from '../../../simulation/unix/options';
import { readFileOrStdin } from '../../../simulation/unix/programs/given';
import { documentsOf, updateYamlValues, yamlOf } from './documents';
import { isEdit, numbersIn, withYqRules, yqDefinitions, yqToJq } from './expression';

/** Runs a jq filter and returns its results, or the error that stopped it. */
function jq({ env, sim, stderr }: Process, filter: string, input: unknown): unknown[] | Error {
  const world = { next: () => undefined, say: stderr, now: sim.now / second, file: undefined, line: () => 0 };
  try {
    const program = new Jq(
      withYqRules(parseJq(`${yqDefinitions}\n${filter}`)),
      new Map([['ENV', new Map(env)]]),
      world,
    );
    return Array.from(program.values(parseJson(JSON.stringify(input))), (value) => JSON.parse(jsonText(value)));
  } catch (error) {
    return new Error(`${messageOf(error)} (jq works out the simulation's expressions)`);
  }
}

/** A result of a yq expression, with its path in the document if it has one. */
type Result = readonly [value: unknown, path: readonly unknown[] | undefined];

/** Evaluates a yq expression on a document, and modifies the document if the expression is an edit. */
function resultsOf(
  process: Process,
  expression: string,
  document: Document,
  index: number,
  isInPlace: boolean,
): readonly Result[] {
  const [filter, old] = [
    `def documentIndex: ${index}; def di: ${index}; ${yqToJq(expression, process.env)}`,
    document.toJS(),
  ];
  const values = jq(process, filter, old);
  if (values instanceof Error) throw values;
  if (values.length === 1 && (isInPlace || isEdit(expression))) {
    updateYamlValues(document, [], old, values[0]);
    return [[values[0], []]];
  }
  // Look up the results' paths, to keep their formatting. Strings need none, as they are always printed without quotes.
  const paths = values.some((value) => typeof value !== 'string') ? jq(process, `path(${filter})`, old) : [];
  const fits = Array.isArray(paths) && paths.length === values.length;
  return values.map((value, at) => [value, fits ? (paths[at] as unknown[]) : undefined]);
}

/** Matches the expression steps that strip comments or expand aliases. */
const plainly = /\.\.\. *comments *= *""(?= *\|)|\bexplode\(\.\)(?= *\|)/g;

/** Implements `yq` for the expressions that can be translated to jq. */
export const yq: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'ienrjPMNVyY',
    values: 'opI',
    long: {
      inplace: 'i',
      'null-input': 'n',
      'exit-status': 'e',
      'output-format': 'o',
      'input-format': 'p',
      tojson: 'j',
      prettyPrint: 'P',
      'no-doc': 'N',
      'no-colors': 'M',
      indent: 'I',
      version: 'V',
      'yaml-output': 'y',
      'yaml-roundtrip': 'Y',
      'in-place': 'i',
    },
  });
  if (options.wrong !== undefined) throw new Error(options.wrong);
  if (options.has('V')) {
    process.stdout('yq (https://github.com/mikefarah/yq/) version v4.45.1\n');
    return 0;
  }
  const words = options.operands.slice(/^(?:e|eval)$/.test(options.operands[0] ?? '') ? 1 : 0);
  const [first = '.'] = words;
  const isFile =
    /^[\w/][\w./-]*\.(?:ya?ml|json)$/.test(first) ||
    process.fs.stat(normalizePath(first, process.cwd))?.kind === 'file';
  const [written = '.', ...files] = isFile ? ['.', ...words] : words;
  const input = options.value('p')?.replace('=', '') ?? (files[0]?.endsWith('.json') ? 'json' : 'yaml');
  // Debian's `yq` is a different program, written in Python, which needs `-y` or `-Y` to print YAML.
  const isOfPython = options.has('y') || options.has('Y');
  const format =
    options.value('o')?.replace('=', '') ??
    (options.has('j') || (files[0]?.endsWith('.json') && !isOfPython && !options.values.has('p')) ? 'json' : 'yaml');
  if (/^(?:ea|eval-all)$/.test(written)) throw new Error(`${written} isn't simulated`);
  const other = [input, format].find((name) => !/^[jy]/.test(name));
  if (other !== undefined) throw new Error(`the format ${other} isn't simulated: yaml and json are`);
  const expression = written.replace(plainly, '.');
  if (options.has('i') && expression !== written) throw new Error("-i with explode or comments isn't simulated");
  const isPlain =
    isOfPython || input.startsWith('j') || expression !== written || (options.has('P') && !options.has('i'));
  const indent = Number(options.value('I')?.replace('=', '') ?? 2);
  const isJson = format.startsWith('j');
  let [output, isTrue] = ['', false];
  for (const file of files.length > 0 ? files : ['-']) {
    const text = options.has('n') ? '' : yield* readFileOrStdin(process, file);
    if (text === undefined) return 1;
    for (const [index, document] of documentsOf(text, file, numbersIn(expression, process.env)).entries()) {
      const results = resultsOf(process, expression, document, index, options.has('i'));
      const shown = ([value, path]: Result): string =>
        isJson && !(options.has('r') && typeof value === 'string')
          ? `${JSON.stringify(value, undefined, indent)}\n`
          : yamlOf(document, value, isPlain && typeof value === 'object' ? undefined : path, indent || 2);
      const own = results.map(shown).join('');
      if (output && own && !isJson && !options.has('N') && !own.startsWith('---')) output += '---\n';
      output += index > 0 && !output ? own.replace(/^---\n/, '') : own;
      isTrue ||= results.some(([value]) => value !== null && value !== false);
      if (options.has('i') && results.length !== 1)
        throw new Error('-i is simulated for expressions that give the whole document');
    }
  }
  const fails = options.has('e') && !isTrue;
  if (!options.has('i') || files.length === 0) process.stdout(output);
  else if (!fails) process.fs.write(normalizePath(files[0]!, process.cwd), output);
  if (fails) process.stderr('Error: no matches found\n');
  return Number(fails);
};
