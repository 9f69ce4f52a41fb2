import { withPlainFields } from './f-strings';
import { pythonTokens } from './tokens';

/** Splits code at its top-level commas, stopping at the first unmatched closing bracket. */
function partsOf(text: string): readonly string[] {
  const parts = [''];
  let depth = 0;
  for (const [token] of text.matchAll(pythonTokens)) {
    if (/^[)\]}]$/.test(token) && depth-- === 0) break;
    if (/^[([{]$/.test(token)) depth++;
    if (token === ',' && depth === 0) parts.push('');
    else if (!token.startsWith('#')) parts[parts.length - 1] += token;
  }
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

/** Splits code into statements, each on one line and without comments. */
function linesOf(text: string): readonly string[] {
  let depth = 0;
  const plain = text.replace(pythonTokens, (token) => {
    depth += Number(/^[([{]$/.test(token)) - Number(/^[)\]}]$/.test(token));
    if (token.startsWith('#')) return '';
    return depth > 0 || /^["']/.test(token) ? token.replaceAll('\n', ' ') : token;
  });
  return plain.split('\n');
}

/** Rewrites dictionary unpacking such as `{**a, 'b': 1}`, which MicroPython can't parse. Line numbers don't change. */
function withoutSpreading(text: string): string {
  if (!/[{,]\s*\*\*/.test(text)) return text;
  const parts = text.match(pythonTokens) ?? [];
  const open: { readonly at: number; isSpread?: boolean; spreads?: true }[] = [];
  let before = '';
  for (const [at, token] of parts.entries()) {
    const inner = open.at(-1);
    if (/^[([{]$/.test(token)) open.push({ at });
    else if (inner && /^[,)\]}]$/.test(token)) {
      if (inner.isSpread) parts[at] = token === ',' ? '), {' : '), {}';
      inner.isSpread = false;
      if (token !== ',' && open.pop()?.spreads) [parts[inner.at], parts[at]] = ['_merged({', `${parts[at]})`];
    } else if (inner && parts[inner.at] === '{' && /^[{,]$/.test(before) && token === '*' && parts[at + 1] === '*') {
      [parts[at], parts[at + 1]] = ['}, (', ''];
      inner.isSpread = inner.spreads = true;
    }
    if (!/^[\s#]/.test(token)) before = token;
  }
  return parts.join('');
}

/** Matches the tokens after which a bracket starts a value, rather than a call or an index. */
const beforeValue = /^(?:[^\w)\]}"']|and|or|not|in|is|if|elif|else|return|yield|from|assert|while|)$/;
const collections: Readonly<Record<string, string>> = { '[': 'list', '(': 'tuple', '{': 'set' };

/**
 * Rewrites unpacking in lists, tuples and sets, such as `[a, *b]`, which MicroPython can't parse. Leaves assignment
 * targets alone.
 */
function withoutStars(text: string): string {
  if (!/[[({,]\s*\*[^*]/.test(text)) return text;
  const parts = text.match(pythonTokens) ?? [];
  const open: { readonly at: number; isValue: boolean; readonly changes: [at: number, text: string][] }[] = [];
  let before = '';
  for (const [at, token] of parts.entries()) {
    const inner = open.at(-1);
    const isSpread = inner !== undefined && inner.changes.length % 2 === 1;
    if (/^[([{]$/.test(token)) open.push({ at, isValue: beforeValue.test(before), changes: [] });
    else if (inner && token === 'lambda' && inner.changes.length === 0) inner.isValue = false;
    else if (token === '*' && parts[at + 1] !== '*' && /^[[({,]$/.test(before)) inner?.changes.push([at, '], (']);
    else if (token === ',' && isSpread) inner.changes.push([at, '), [']);
    else if (/^[)\]}]$/.test(token) && open.pop()?.isValue && inner?.changes.length) {
      if (!/^\s*(?:=(?!=)|in\b)/.test(parts.slice(at + 1, at + 4).join(''))) {
        const gap = /\w$/.test(parts[inner.at - 1] ?? '') ? ' ' : '';
        parts[inner.at] = `${gap}_joined_${collections[parts[inner.at]!]}([`;
        for (const [place, change] of inner.changes) parts[place] = change;
        parts[at] = isSpread ? '))' : '])';
      }
    }
    if (open.length === 0 && token.includes('\n')) before = '';
    else if (!/^[\s#]/.test(token)) before = token;
  }
  return parts.join('');
}

/** Converts `name: type = value` to the tuple that `_typed` records. The default value is evaluated lazily. */
function field(text: string): string {
  const marked = /^(\w+)\s*:\s*(?:\w+\.)?Annotated\[(.*?)\](?:\s*=\s*([^\]]*|\[\]))?$/s.exec(text);
  if (marked) {
    const [type = '', ...marks] = partsOf(marked[2]!);
    return `("${marked[1]}", ${JSON.stringify(type)}, lambda: _marked([${marks.join(', ')}], ${marked[3] ?? '...'}))`;
  }
  const [, name = '', type = '', value] =
    /^(\w+)\s*(?::\s*((?:[^=(]|\((?:[^()]|\([^()]*\))*\))*?))?\s*(?:=\s*(.*))?$/s.exec(text) ?? [];
  return `(${JSON.stringify(name)}, ${JSON.stringify(type)}, ${value === undefined ? 'None' : `lambda: ${value}`})`;
}

const typed = (indent: string, fields: readonly string[]): string =>
  `${indent}@_typed([${fields.map((one) => `${field(one).replace(/\s*\n\s*/g, ' ')}, `).join('')}])\n`;

/** Adds `@_typed` decorators that record the annotations of functions and classes, which MicroPython discards. */
function telling(given: string): string {
  const functions = /^([ \t]*)(?:async[ \t]+)?def[ \t]+\w+[ \t]*\(/gm;
  const classes = /^([ \t]*)class[ \t]+\w+.*:[ \t]*(?:#.*)?\n((?:\1[ \t]+.*\n|[ \t]*\n)*)/gm;
  const text = given
    .replace(/(?<=\bHTTPException)(?=\()/g, '.of')
    .replace(
      /^(\w+) *= *((?:\w+\.)?Annotated\[\s*)((?:[^,[\]\n]|\[[^\]\n]*\]+)+)/gm,
      (_, name: string, start: string, type: string) =>
        `${name} = _aliases["${name}"] = ${start}${JSON.stringify(type)}`,
    );
  return text
    .replace(functions, (start, indent: string, at: number) => {
      const names = partsOf(text.slice(at + start.length)).filter((part) => /^\w/.test(part) && part !== 'self');
      const result = /^.*?\)[ \t]*(?:->([^:\n]+))?:(?:[ \t]*(?:#[^\n]*)?\n| \w)/s.exec(text.slice(at))?.[1];
      return `${typed(indent, result ? [...names, `return: ${result.trim()}`] : names)}${start}`;
    })
    .replace(classes, (whole, indent: string, body: string) => {
      const inner = /^[ \t]*(?=\S)/.exec(body)?.[0] ?? '';
      const fields = linesOf(body).filter(
        (line) => line.startsWith(inner) && /^\w+\s*:/.test(line.slice(inner.length)),
      );
      // Also decorates an empty subclass, as a model may inherit all its fields.
      return fields.length === 0 && !/^[^\n]*\(.*\n\s*pass\b/.test(whole)
        ? whole
        : `${typed(
            indent,
            fields.map((line) => line.trim()),
          )}${whole}`;
    });
}

/** Maps a line number in the rewritten program to the line in the original. */
export function originalLineNumber(given: string, line: number): number {
  const before = preparedPython(given).split('\n', line);
  return line - before.filter((one) => /^\s*@_typed\(/.test(one)).length;
}

/** Rewrites a `match` on literal values as `if`, because MicroPython has no `match`. */
function withoutMatch(text: string): string {
  let isFirst = false;
  const line = /^([ \t]+)case (.+?)(?: if (.+))?:([ \t]*(?:#.*)?)$|^([ \t]*)match (.+):([ \t]*(?:#.*)?)$/gm;
  return text.replace(line, (whole, indent, pattern, guard, rest, outer, subject, comment) => {
    if (subject !== undefined) {
      isFirst = true;
      return `${outer}if [_match := (${subject})]:${comment}`;
    }
    const values = /^(?:(?:"[^"]*"|'[^']*'|-?[\d.]+|None|True|False|[\w.]+\.\w+)(?: \| |$))+$/.test(pattern)
      ? `_match in (${pattern.replaceAll(' | ', ', ')},)`
      : pattern === '_' && 'True';
    if (values === false) return whole;
    const word = isFirst ? 'if' : 'elif';
    isFirst = false;
    return `${indent}${word} ${values}${guard === undefined ? '' : ` and (${guard})`}:${rest}`;
  });
}

/** Makes loops count their iterations, so that an endless loop can be stopped. */
const counting = (text: string): string =>
  text
    // Skips `{% for %}` loops, which belong to a template in a string.
    .replace(/((?<!\{%-? *)\bfor\b[^\n:%]*?\bin )(range\((?:[^()\n]|\([^()\n]*\))*\))/g, '$1_turns_of($2)')
    .replace(/^([ \t]*while\b)(.*):([ \t]*(?:#.*)?)$/gm, '$1 _turn() and ($2):$3')
    .replace(/^([ \t]*while )(?!_turn)([^:'"\n]*): ([^#\n].*)$/gm, '$1_turn() and ($2): $3');

/** Rewrites a Python program so that MicroPython can run it. */
export function preparedPython(given: string): string {
  const plain = given
    .replace(/^from __future__ import .*$/gm, 'pass')
    // Wraps `dict.keys()` in `set()` next to set operators, which MicroPython's key views don't support.
    .replace(
      /(?<=[\w)\]}] ?(?:[<>]=|[-&|]) ?)[\w.]+\.keys\(\)|(?<![\w.)\]])\w[\w.]*\.keys\(\)(?= ?(?:[<>]=|[-&|]))/g,
      'set($&)',
    )
    // Records `Mapped[...]` annotations, from which SQLAlchemy reads a model's column types.
    .replace(
      /^([ \t]+)(\w+) *: *(?:\w+\.)*Mapped\[([^=#\n]*)\]/gm,
      (line, indent, name, type) => `${indent}_mapped_${name} = ${JSON.stringify(type)}; ${line.trim()}`,
    )
    // Passes the number of targets in `a, b = f()` to a stand-in, so that it yields that many values.
    .replace(
      /^[ \t]*(\w+(?:, *\w+)+) = (?=(?!(?:await|lambda|not|yield)\b)[\w.]+\()/gm,
      (start, names: string) => `${start}_Unpacked(${names.split(',').length}) | `,
    )
    // Turns integer literals before a comparison into floats, because MicroPython can't compare an integer on the left
    // with a `Decimal`.
    .replace(
      /(?<=\b(?:and|assert|if|not|or|return) \(?)\d{1,9}(?= [<>]=? )/g,
      given.includes('Decimal') ? '$&.0' : '$&',
    )
    .replace(/(?<=\bmap\()dict(?=,)/g, '_dict_of')
    // Drops assignments to a function's `__name__`, which MicroPython doesn't allow.
    .replace(/^([ \t]+)\w+\.__name__ = .*$/gm, '$1pass')
    // Replaces `list[...]`, which MicroPython rejects as a value. Also makes `Enum` the first base class, as
    // MicroPython otherwise doesn't find an enum's methods.
    .replace(/(?<=\bresponse_model ?= ?)list\[/g, '__import__("typing").List[')
    .replace(/(?<=^[ \t]*class \w+\()(str|int), *((?:enum\.)?Enum)(?=\))/gm, '$2, $1');
  const text = withPlainFields(withoutSpreading(withoutStars(plain)));
  return counting(
    withoutMatch(/\b(?:fastapi|pydantic|pydantic_settings|dataclasses|NamedTuple)\b/.test(text) ? telling(text) : text),
  );
}
