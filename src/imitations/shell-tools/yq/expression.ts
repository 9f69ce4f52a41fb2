// Translates yq expressions into jq.
import { parse } from 'yaml';
import type { Filter } from '../../../simulation/unix/jq/syntax';

/** jq definitions of the yq functions that jq lacks or defines differently. */
export const yqDefinitions = `def tag: if type == "number" then (if . == floor then "!!int" else "!!float" end)
    else {object: "!!map", array: "!!seq", string: "!!str", boolean: "!!bool", "null": "!!null"}[type] end;
  def _has(key): try has(key) catch false; def has(key): _has(key);
  def _entries: values | to_entries; def to_entries: _entries;
  def unique: reduce .[] as $one ([]; if any(.[]; . == $one) then . else . + [$one] end);
  def upcase: ascii_upcase; def downcase: ascii_downcase;
  def filter(f): map(select(f)); def with(p; f): p |= f;
  def _csv: map(tostring | if test("[\\",\\n]") then [.] | @csv else . end) | join(",");
  def _key(p): path(p) | last // error("key isn't simulated here");
  def _holder: select(type | . == "object" or . == "array" or . == "null");
  def _plus($a; $b): if $b == null or ($a | type) == ($b | type) then $a + $b elif ($a | type) == "array" then $a + [$b]
    elif [$a, $b | _holder] == [] then "\\($a)\\($b)" else $a + $b end;
  def _add(p; $b): p |= _plus(.; $b);`;

const called = (name: string, ...words: Filter[]): Filter => ({ type: 'call', name, words });
const stepsOf = (filter: Filter): Filter[] =>
  filter.type === 'pipe' ? [filter.left, filter.right].flatMap(stepsOf) : [filter];
const piped = (steps: readonly Filter[]): Filter => steps.reduce((left, right) => ({ type: 'pipe', left, right }));

/**
 * Rewrites a jq filter to follow yq's rules: a scalar has no members, `+` accepts mixed types, and `key` returns a
 * value's key.
 */
export function withYqRules(filter: Filter): Filter {
  if (filter.type === 'literal') return filter;
  if (filter.type === 'define') return { ...filter, body: withYqRules(filter.body) };
  if (filter.type === 'pipe') {
    const steps = stepsOf(filter).map(withYqRules);
    const at = steps.findIndex((step) => step.type === 'call' && step.name === 'key');
    return piped(at > 0 ? [called('_key', piped(steps.slice(0, at))), ...steps.slice(at + 1)] : steps);
  }
  const inner = (part: unknown): unknown =>
    Array.isArray(part) ? part.map(inner) : typeof part === 'object' && part ? withYqRules(part as Filter) : part;
  const own = Object.fromEntries(Object.entries(filter).map(([name, part]) => [name, inner(part)])) as Filter;
  if (own.type === 'index') return { ...own, of: piped([own.of, called('_holder')]) };
  if (own.type === 'format' && own.name === '@csv') return called('_csv');
  if (own.type === 'binary' && own.operator === '+') return called('_plus', own.left, own.right);
  return own.type === 'assign' && own.operator === '+=' ? called('_add', own.left, own.right) : own;
}

const testOf = (pattern: string): string =>
  `test(${JSON.stringify(`^${pattern.replace(/[^\w*\x80-\uffff]/g, '\\$&').replaceAll('*', '.*')}$`)})`;

const text = /"(?:\\.|[^"\\])*"/.source;
const path = /(?:\.[\w-]+)/.source;

/** Matches string literals, and the yq syntax that jq lacks or reads differently. */
const foreign = new RegExp(
  [
    `(?<map>${path}*)\\.(?:"(?<keys>[^"\\\\]*\\*[^"\\\\]*)"|\\*)`,
    `(?<=^|[(|] *|(?:and|or) )(?<left>${path}+|\\.|documentIndex) *(?<sign>[=!])= *"(?<right>[^"\\\\]*)"(?! *\\+)`,
    `\\bsub\\((?<old>${text}) *[,;](?! *"[^"]*\\$)`,
    text,
    '\\b(?<isText>str)?env\\((?<name>\\w+)\\)',
    '\\.(?<dashed>\\w+(?:-\\w+)+)',
    '(?<=[a-z\\]])\\.(?<index>\\d+)\\b',
    '(?<![\\w.$])(?:keys|type)\\b(?!:)',
    '(?<!^|[\\s|(,=/:])\\[\\](?!\\?)',
  ].join('|'),
  'g',
);

/**
 * Translates a yq expression to jq. In yq, keys keep their order and may contain dashes or `*`, compared strings are
 * glob patterns, and a missing list is empty.
 */
export function yqToJq(expression: string, env: ReadonlyMap<string, string>): string {
  return (
    expression
      .replace(/\beval\(strenv\((\w+)\)\)/g, (_, name) => `(${env.get(name) ?? '.'})`)
      // In yq, `//` applies its default to each array element separately.
      .replace(/^([\w.-]+\[\])(?=\.[\w.-]+ *\/\/)/, '$1 | ')
      .replace(foreign, (all, ...rest) => {
        const { map, keys = '*', left, sign, right, old, isText, name, dashed, index } = rest.at(-1);
        if (map !== undefined)
          return `(${yqToJq(map, env) || '.'} | .[(values | keys_unsorted[] | select(${testOf(keys)})) // "${keys}"])`;
        if (left)
          return `(${yqToJq(left, env)} | ((scalars | values | tostring | ${testOf(right)}) // false) ${sign}= true)`;
        if (old) return `gsub(${old};`;
        if (dashed || index) return dashed ? `."${dashed}"` : `[${index}]`;
        // Scripts written for the Python yq compare `type` with jq's type names.
        if (all === 'type') return /"(?:array|number|object|string)"/.test(expression) ? all : 'tag';
        if (!name) return { keys: 'keys_unsorted', '[]': '[]?' }[all] ?? all;
        const value = env.get(name) ?? '';
        if (!isText && value === '') throw new Error(`value for env variable '${name}' not provided in env()`);
        return JSON.stringify(isText ? value : parse(value));
      })
  );
}

/** Returns true if every step of a yq expression modifies the document. */
export function isEdit(expression: string): boolean {
  let outer = expression.replace(new RegExp(text, 'g'), '');
  for (let depth = 0; depth < 20; depth++) outer = outer.replace(/\([^()]*\)/g, '');
  return outer.split(/\|(?!=)/).every((step) => /(?<![=!<>])=(?!=)|^\s*(?:del|with|\.)\s*$/.test(step));
}

/** Maps the numbers in an expression and its variables to their source text, so that `1.20` keeps its zero. */
export function numbersIn(expression: string, env: ReadonlyMap<string, string>): ReadonlyMap<unknown, string> {
  const filled = expression
    .replace(new RegExp(text, 'g'), '')
    .replace(/\benv\((\w+)\)/g, (_, name) => env.get(name) ?? '');
  return new Map(filled.match(/(?<![\w.])\d+(?:\.\d+)?\b/g)?.map((word) => [Number(word), word]));
}
