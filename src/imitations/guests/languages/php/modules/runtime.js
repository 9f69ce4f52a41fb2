/* The runtime functions that a translated PHP page calls as `_php`. Each request gets its own state. */
const {
  PhpArray,
  array,
  list,
  copy,
  bool,
  text,
  number,
  identical,
  compared,
  same,
  calculate,
  keyOf,
} = require('./_php/values');
const { resolve } = require('./path');
const library = require('./_php/functions');
const classes = require('./_php/classes');

const version = process.env.PHP_VERSION ?? '8.4.7';

/** The functions for output and warnings. With `isPlain`, warnings have no HTML. */
const outputFunctions = (php, isPlain) => ({
  on(file, line, value) {
    php.place.file = file;
    php.place.line = line;
    return value;
  },
  echo: (...all) => {
    php.out += all.map(text).join('');
    return 1;
  },
  value(value) {
    if (php.shows) php.echo(value);
    php.shows = false;
  },
  /** Returns true if the page has turned off the display of errors of this level. */
  hides: (level) => php.displays === false || (php.level & level) === 0,
  warn(what, line) {
    if (php.isSilent || php.hides(2)) return;
    const words = [`Warning`, `:  ${what} in `, php.file, ' on line ', String(line)];
    php.echo(
      isPlain
        ? `\n${words.join('')}\n`
        : `<br />\n<b>${words[0]}</b>${words[1]}<b>${words[2]}</b>${words[3]}<b>${words[4]}</b><br />\n`,
    );
  },
  silent(work) {
    const before = php.isSilent;
    php.isSilent = true;
    try {
      return work();
    } finally {
      php.isSilent = before;
    }
  },
});

/** The functions that read and write variables and array elements. */
const variableFunctions = (php) => ({
  read($, name, line) {
    if (name === 'GLOBALS') return array(Object.entries(php.globals));
    const value = name in $ ? $[name] : php.superglobals[name];
    if (value === undefined) php.warn(`Undefined variable $${name}`, line);
    return value ?? null;
  },
  quiet: ($, name) => $[name] ?? php.superglobals[name] ?? null,
  item(from, key, line) {
    if (typeof from === 'string') return from.at(number(key)) ?? '';
    if (!(from instanceof PhpArray)) return from?.offsetGet ? from.offsetGet(key) : null;
    if (!from.has(keyOf(key)))
      php.warn(`Undefined array key ${typeof keyOf(key) === 'number' ? keyOf(key) : `"${key}"`}`, line);
    return from.get(keyOf(key)) ?? null;
  },
  at: (from, key) =>
    typeof from === 'string'
      ? (from[number(key)] ?? null)
      : from instanceof PhpArray
        ? (from.get(keyOf(key)) ?? null)
        : null,
  held(place, name) {
    const own = name in place ? place : name in php.superglobals ? php.superglobals : place;
    own[name] ??= array([]);
    return own[name];
  },
  within(outer, key) {
    const at = key === undefined ? outer.next : key;
    if (outer.get(keyOf(at)) === undefined) outer.put(at, array([]));
    return outer.get(keyOf(at));
  },
  put(into, key, value) {
    if (key === undefined) into.push(value);
    else into.put(key, value);
    return value;
  },
  remove: (from, key) => from.delete(keyOf(key)),
  each: (value) =>
    value instanceof PhpArray
      ? [...value]
      : value?.rows
        ? value.rows().map((row, at) => [at, row])
        : Object.entries(value ?? {}),
  link($, name, other) {
    Object.defineProperty($, name, {
      configurable: true,
      enumerable: true,
      get: () => other[name] ?? null,
      set: (value) => {
        other[name] = value;
      },
    });
  },
});

/** The functions for operators, casts and constants. */
const expressionFunctions = (php) => ({
  array,
  list,
  copy,
  bool,
  text,
  number,
  identical,
  compared,
  same,
  values: (value) => [...value.values()],
  calculated(operator, a, b) {
    if (operator === '+' && a instanceof PhpArray) return array([...b, ...a]);
    if (/[/%]/.test(operator) && number(b) === 0)
      throw php.make('DivisionByZeroError', [operator === '/' ? 'Division by zero' : 'Modulo by zero']);
    return calculate[operator](number(a), number(b));
  },
  cast: (type, value) => {
    const kinds = {
      int: () => Math.trunc(number(value)),
      integer: () => Math.trunc(number(value)),
      float: () => number(value),
      string: () => text(value),
      bool: () => bool(value),
    };
    if (type === 'array') return value instanceof PhpArray ? value : list(value === null ? [] : [value]);
    return type === 'object' ? Object.fromEntries(php.each(value)) : kinds[type]();
  },
  constant(name, file = php.file) {
    const known = {
      PHP_EOL: '\n',
      PHP_VERSION: version,
      PHP_OS: 'Linux',
      __DIR__: file.replace(/\/[^/]*$/, ''),
      __FILE__: file,
      M_PI: Math.PI,
      PHP_INT_MAX: Number.MAX_SAFE_INTEGER,
      DIRECTORY_SEPARATOR: '/',
    };
    const value = php.constants[name] ?? known[name] ?? library.constants[name];
    // An unknown name such as `PHP_FOO` may be a real constant of PHP or an extension, so it is reported as
    // unsimulated.
    if (value === undefined && /^(?:[A-Z]+_[A-Z\d_]+|STD\w+)$/.test(name)) {
      ask('lacks', name);
      throw new Error(`${name} isn't simulated`);
    }
    if (value === undefined) throw php.make('Error', [`Undefined constant "${name}"`]);
    return value;
  },
});

/** The functions that call PHP functions and methods, and include files. */
const callFunctions = (php) => ({
  missing(name) {
    throw php.make('ArgumentCountError', [`Too few arguments: $${name}`]);
  },
  call(name, values, $) {
    const work = php.functions[name];
    if (typeof work !== 'function') {
      // An unknown function may come from a package that isn't simulated.
      ask('lacks', `${name}()`);
      throw new Error(`${name}() isn't simulated`);
    }
    return work.apply({ php, $ }, values) ?? null;
  },
  run: (work, values) => (typeof work === 'string' ? php.call(work.toLowerCase(), values) : (work(...values) ?? null)),
  method(target, name, values, isQuiet) {
    if (target === null && isQuiet) return null;
    if (target === null) throw php.make('Error', [`Call to a member function ${name}() on null`]);
    const work =
      target[name] ??
      Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(target))).find(
        ([one]) => one.toLowerCase() === name.toLowerCase(),
      )?.[1].value;
    if (work) return work.apply(target, values) ?? null;
    if (target.__call) return target.__call(name, list(values));
    throw php.make('Error', [`Call to undefined method ${target.constructor.name}::${name}()`]);
  },
  parent: (self, name, values) => Object.getPrototypeOf(Object.getPrototypeOf(self))[name]?.apply(self, values),
  include(kind, name, $) {
    const paths = [resolve(php.place.file, '..', text(name)), resolve(php.folder, text(name))];
    const path = paths.find((one) => ask('exists', one)) ?? paths[0];
    if (kind.includes('once') && php.included.has(path)) return true;
    php.included.add(path);
    const code = ask('php', path);
    if (code === false) {
      // Two cases aren't simulated: a bare file name, which PHP also looks up in `include_path`, and a hidden fatal
      // error, whose response depends on further settings.
      if (!/^\.{0,2}\//.test(text(name)) || (kind.startsWith('require') && php.hides(1))) ask('lacks', path);
      php.warn(`${kind}(${text(name)}): Failed to open stream: No such file or directory`, php.place.line);
      if (kind.startsWith('require'))
        throw php.make('Error', [`Failed opening required '${text(name)}' (include_path='.:/usr/local/lib/php')`]);
      return false;
    }
    const before = php.file;
    php.file = path;
    const result = new Function('_php', '$', '_file', code)(php, $, path);
    php.file = before;
    return result ?? 1;
  },
});

/** The functions for classes, objects and exceptions. */
const classFunctions = (php) => ({
  define(name, one) {
    Object.defineProperty(one, 'name', { value: name });
    php.classes.set(name.toLowerCase(), one);
    return one;
  },
  class(name, $) {
    if (/^(?:self|static)$/i.test(name)) return typeof $.this === 'function' ? $.this : $.this?.constructor;
    const own = php.classes.get(name.replace(/^.*\\/, '').toLowerCase());
    if (!own) {
      ask('lacks', name);
      throw new Error(`class ${name} isn't simulated`);
    }
    return own;
  },
  make(name, values, $) {
    const made = new (php.class(name, $))();
    made.__construct?.(...values);
    return made;
  },
  throw(error) {
    throw error;
  },
  unmatched: () => php.throw(php.make('UnhandledMatchError', ['Unhandled match case'])),
  isOf: (value, name) => {
    const type = php.classes.get(name.replace(/^.*\\/, '').toLowerCase());
    return type !== undefined && value instanceof type;
  },
  /** Rethrows errors of the interpreter, which a PHP page must not catch. */
  caught(error) {
    if (!(error instanceof php.classes.get('throwable'))) throw error;
    return error;
  },
});

function superglobalsOf(server, { get = {}, post = {}, cookies = {} }) {
  const pairs = (values) => array(Object.entries(values));
  return {
    _SERVER: pairs({ ...process.env, ...server, REQUEST_TIME: Math.floor(Date.now() / 1000) }),
    _ENV: pairs(process.env),
    _GET: pairs(get),
    _POST: pairs(post),
    _REQUEST: pairs({ ...get, ...post }),
    _COOKIE: pairs(cookies),
    _SESSION: undefined,
    _FILES: array([]),
  };
}

/** Creates the state and functions for one request. `server` has the variables of `$_SERVER`; a script has none. */
function start(server, given) {
  const php = {
    out: '',
    shows: false,
    headers: { 'content-type': 'text/html; charset=UTF-8' },
    spellings: [],
    status: 200,
    globals: {},
    constants: {},
    included: new Set(),
    functions: Object.create(library),
    classes: new Map(Object.entries(classes(() => php)).map(([name, one]) => [name.toLowerCase(), one])),
    file: '',
    place: { file: '', line: 1 },
    level: 32767,
    superglobals: superglobalsOf(server, given),
  };
  return Object.assign(
    php,
    outputFunctions(php, server === undefined),
    variableFunctions(php),
    expressionFunctions(php),
    callFunctions(php),
    classFunctions(php),
  );
}

module.exports = { start, version };
