/* The `pug` package: views without mixins, filters or `case`. */
const fs = require('./fs');
const { dirname, extname, resolve } = require('./path');

const entities = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const escaped = (value) => String(value ?? '').replace(/[&<>"]/g, (sign) => entities[sign]);
const empty = /^(?:area|base|br|col|embed|hr|img|input|link|meta|param|source|track|wbr)$/;
/** Patterns for quoted strings and bracketed groups, which may contain spaces and commas. */
const quoted = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`/.source;
const group = (inner) => `${quoted}|[([{](?:${inner}|[^()[\\]{}"'\`])*[)\\]}]`;
const piece = group(group(group(quoted)));
const tagForm = new RegExp(`^(\\w(?:[-:\\w]*\\w)?)?((?:[.#][\\w-]+|(?=\\()(?:${piece}))*)(.*)$`, 's');
const attributeForm = new RegExp(
  `[\\s,]*([\\w:@.-]+)(?:\\s*(!?=)\\s*((?:${piece}|\\s*[-+*/%?:|&=<>]+\\s*|[^\\s,])+))?[\\s,]*`,
  'gy',
);

function lacking(text) {
  ask('lacks', 'pug');
  // Throws a SyntaxError, because Express would treat a plain Error as the program's own.
  throw new SyntaxError(`this line of Pug isn't simulated: ${text}`);
}

/** Parses a view into a tree, in which each line holds the lines indented under it. */
function linesOf(path) {
  const open = [{ depth: -1, inner: [], raw: [] }];
  const source = fs.readFileSync(path, 'utf8').trimEnd();
  for (const line of source
    .replace(/^[ \t]*[\w.#-]+\([ \t]*\r?\n[\s\S]*?\n[ \t]*\)/gm, (all) => all.replace(/\s*\n\s*/g, ' '))
    .split(/\r?\n/)) {
    const depth = line.search(/\S/);
    while (depth >= 0 && open.at(-1).depth >= depth) open.pop();
    for (const { raw } of open) raw.push(line);
    if (depth < 0) continue;
    const own = { depth, path, text: line.slice(depth), inner: [], raw: [] };
    open.at(-1).inner.push(own);
    open.push(own);
  }
  return open[0].inner;
}

const put = (text) => `_out += ${JSON.stringify(text)};`;
const shown = (sign, code) => `_out += ${sign.startsWith('!') ? `(${code}) ?? ''` : `_escaped(${code})`};`;
const filled = (text) =>
  /#\[|\\[#!]\{/.test(text)
    ? lacking(text)
    : text
        .split(new RegExp(`([#!](?=\\{)(?:${piece}))`))
        .map((part, at) => (at % 2 ? shown(part, part.slice(2, -1)) : put(part)))
        .join('');

function attributes(all, isTerse) {
  const classes = all
    .filter(([name]) => name === 'class')
    .flatMap(([, value]) => value)
    .flatMap((one) => (one && typeof one === 'object' ? Object.keys(one).filter((key) => one[key]) : one || []));
  return [['class', classes.join(' ') || null], ...all.filter(([name]) => name !== 'class')]
    .filter(([name, value]) => (value ?? false) !== false && (value || name !== 'style'))
    .map(([name, value, isRaw]) => {
      if (value === true) return isTerse ? ` ${name}` : ` ${name}="${name}"`;
      return typeof value === 'object' ? lacking(name) : ` ${name}="${isRaw ? value : escaped(value)}"`;
    })
    .join('');
}

/** Compiles a view to JavaScript statements that append to `_out`. */
function compiled(path) {
  const blocks = new Map();
  let isTerse = false;
  const named = (line, name) => linesOf(resolve(dirname(line.path), extname(name) ? name : `${name}.pug`));

  function tag(line) {
    const [, given, marks, rest] = tagForm.exec(line.text);
    if (!given && !marks) return lacking(line.text);
    const name = given ?? 'div';
    const all = (marks.match(new RegExp(`[.#][\\w-]+|${piece}`, 'g')) ?? []).flatMap((mark) => {
      if (mark[0] !== '(') return `['${mark[0] === '.' ? 'class' : 'id'}', '${mark.slice(1)}']`;
      const list = mark.slice(1, -1).trim();
      if (list.replace(attributeForm, '') !== '') lacking(list);
      return [...list.matchAll(attributeForm)].map(
        ([, key, sign, code]) => `['${key}', ${code ?? true}, ${sign === '!='}]`,
      );
    });
    const start = `_out += '<${name}' + _attributes([${all}], ${isTerse});`;
    if (rest === '/' || empty.test(name)) return start + put(isTerse && rest !== '/' ? '>' : '/>');
    return start + put('>') + content(line, rest) + put(`</${name}>`);
  }

  function content(line, rest) {
    if (rest.trim() === '.') {
      const depth = line.inner[0]?.depth;
      return filled(line.raw.map((one) => one.slice(depth)).join('\n'));
    }
    if (rest.startsWith(': ')) return tag({ ...line, text: rest.slice(1).trim() });
    const [, sign, text] = /^(!?=| |$)(.*)/.exec(rest) ?? lacking(rest);
    return (sign.endsWith('=') ? shown(sign, text) : filled(text || sign)) + statements(line.inner);
  }

  function statement(line, before) {
    const { text, inner } = line;
    const [, word, rest] = /^([a-z]+(?![\w-])|\/\/-?|!?=|[-|<]|)\s?(.*)/.exec(text);
    const body = () => `{${statements(inner)}}`;
    switch (word) {
      case 'doctype':
        isTerse = true;
        return /^(?:html)?$/.test(rest.trim()) ? put('<!DOCTYPE html>') : lacking(text);
      case '//-':
        return '';
      case '//':
        return inner.length > 0 ? lacking(text) : put(`<!--${text.slice(2)}-->`);
      case '|':
      case '<':
        return inner.length > 0
          ? lacking(text)
          : (before?.text[0] === word ? put('\n') : '') + filled(word === '<' ? text : rest);
      case '=':
      case '!=':
        return shown(word, rest);
      case '-':
        return rest ? `${rest}\n${inner.length > 0 ? body() : ''}` : `${line.raw.join('\n')}\n`;
      case 'if':
      case 'unless':
        return `if (${word === 'if' ? '' : '!'}(${rest})) ${body()}`;
      case 'else':
        return `else ${rest.trim().replace(/^if\b(.*)/, 'if ($1)')} ${body()}`;
      case 'each':
      case 'for': {
        const [, value, key = '_key', list] = /^(\w+)(?:\s*,\s*(\w+))? +in +(.+)/.exec(rest) ?? lacking(text);
        return `if ((_list = _entries(${list})).length > 0) { for (const [${key}, ${value}] of _list) ${body()} }`;
      }
      case 'block':
        return /^[\w-]+$/.test(rest.trim()) ? statements(blocks.get(rest.trim()) ?? inner) : lacking(text);
      case 'include':
        return /^\.?[^\s:]*(?<!\.(?:css|html|js))$/.test(rest) ? statements(named(line, rest)) : lacking(text);
      default:
        return /^(?:append|case|extends?|mixin|prepend|while|yield)$/.test(word) ? lacking(text) : tag(line);
    }
  }
  const statements = (lines) => lines.map((line, at) => statement(line, lines[at - 1])).join('\n');

  let lines = linesOf(path);
  while (/^extends /.test(lines[0]?.text)) {
    for (const { text, inner } of lines.slice(1)) {
      const [, name] = /^block +([\w-]+)\s*$/.exec(text) ?? lacking(text);
      if (!blocks.has(name)) blocks.set(name, inner);
    }
    lines = named(lines[0], lines[0].text.slice(8).trim());
  }
  return statements(lines);
}

const entries = (list) => (Array.isArray(list) ? [...list.entries()] : Object.entries(list));

function renderFile(path, values = {}, done = (_, text) => text) {
  if (values.pretty) lacking('pretty');
  // In a view, an unknown variable evaluates to undefined instead of throwing.
  const scope = new Proxy(
    { locals: values, ...values },
    {
      has: (own, name) =>
        name in own || !(/^_(?:out|list|escaped|attributes|entries)$/.test(name) || name in globalThis),
    },
  );
  const code = `let _out = '', _list; with (_scope) {${compiled(path)}\n} return _out;`;
  return done(
    null,
    new Function('_scope', '_escaped', '_attributes', '_entries', code)(scope, escaped, attributes, entries),
  );
}

module.exports = { renderFile, __express: renderFile };
