/*
 * The `winston` package, version 3, with console and file transports. Unsupported formats and transports write nothing.
 */
const fs = require('./fs');
const { dirname, join } = require('./path');
const util = require('./util');
const { stackOf } = require('./_errors');
const { completed } = require('./_stand-in');

const [LEVEL, MESSAGE, SPLAT] = ['level', 'message', 'splat'].map((name) => Symbol.for(name));
const npm = { error: 0, warn: 1, info: 2, http: 3, verbose: 4, debug: 5, silly: 6 };
const colors = { error: 31, warn: 33, info: 32, http: 32, verbose: 36, debug: 34, silly: 35 };
const marks = /%[scdjifoO]/g;

/** Serialises a value to JSON with sorted keys. */
function sorted(value, space) {
  const around = [];
  function ordered(_, one) {
    if (typeof one === 'bigint') return String(one);
    if (typeof one !== 'object' || one === null) return one;
    while (around.length > 0 && around.at(-1).copy !== this) around.pop();
    if (around.some(({ own }) => own === one)) return '[Circular]';
    const copy = Array.isArray(one)
      ? one
      : Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1)));
    around.push({ own: one, copy });
    return copy;
  }
  return JSON.stringify(value, ordered, space);
}

class Format {
  constructor(transform, options) {
    Object.assign(this, { transform, options });
  }
}
const format =
  (transform) =>
  (options = {}) =>
    new Format(transform, options);
const applied = (info, one) => info && one instanceof Format && one.transform(info, one.options);
const adding = (work) => format((info, options) => Object.assign(info, work(info, options)));
const writing = (work) => adding((info, options) => ({ [MESSAGE]: work(info, options) }));

function stamp(form) {
  const now = new Date().toISOString();
  const [YYYY, MM, DD, HH, mm, ss, SSS] = now.split(/\D/);
  if (typeof form === 'function') return form();
  const parts = {
    YYYY,
    YY: YYYY.slice(2),
    MM,
    DD,
    HH,
    mm,
    ss,
    SSS,
    m: Number(mm),
    s: Number(ss),
    Z: '+00:00',
    ZZ: '+0000',
  };
  return form?.replace(/([a-z])\1*/gi, (part) => parts[part] ?? part) ?? now;
}

Object.assign(format, {
  combine: (...all) => new Format((info) => all.reduce(applied, info)),
  json: writing((info, { space }) => sorted(info, space)),
  printf: writing((info, work) => work(info)),
  simple: writing(({ level, message, splat: _, ...rest }) =>
    `${level}: ${message} ${sorted(rest)}`.replace(/ \{\}$/, ''),
  ),
  timestamp: adding((_, options) => ({ timestamp: stamp(options.format) })),
  label: adding(({ message }, { label, message: isFront }) =>
    isFront ? { message: `[${label}] ${message}` } : { label },
  ),
  colorize: adding((info, { all, message, level = all || !message }) => {
    const painted = (text) =>
      `\x1b[${colors[info[LEVEL]] ?? 39}m${typeof text === 'string' ? text : util.inspect(text)}\x1b[39m`;
    return {
      ...(level && { level: painted(info.level) }),
      ...((all || message) && { message: painted(info.message) }),
      ...(all && info[MESSAGE] && { [MESSAGE]: painted(info[MESSAGE]) }),
    };
  }),
  errors: format((info, { stack }) => {
    const error = [info, info.message].find((one) => one instanceof Error);
    return error ? { ...info, ...error, message: error.message, ...(stack && { stack: stackOf(error) }) } : info;
  }),
  splat: adding(({ message, [SPLAT]: values = [] }) => {
    const count = String(message).match(marks)?.length ?? 0;
    return Object.assign(
      {},
      ...values.slice(count),
      count > 0 && { message: util.format(message, ...values.slice(0, count)) },
    );
  }),
});

class Console {
  constructor(options) {
    Object.assign(this, options);
  }

  write(line, level) {
    process[this.stderrLevels?.includes(level) ? 'stderr' : 'stdout'].write(line);
  }
}

class File extends Console {
  constructor(options) {
    super(options);
    this.path = join(options.dirname, options.filename ?? 'winston.log');
    if (!fs.existsSync(dirname(this.path))) fs.mkdirSync(dirname(this.path), { recursive: true });
    this.write('');
  }

  write(line) {
    try {
      fs.appendFileSync(this.path, line);
    } catch {
      // The program keeps running if its log file can't be written.
    }
  }
}

/** Builds a log entry from the arguments of a logging call. */
function entry(level, usual, ...given) {
  const [message = '', ...values] = given;
  const [more] = values;
  const own = { level, [LEVEL]: level };
  if (values.length === 0) return Object.assign(message?.message ? message : { message }, own, usual);
  const info = { ...usual, ...own, message, [SPLAT]: values };
  if (typeof more !== 'object' || more === null || String(message).match(marks)) return info;
  const stack = more instanceof Error ? stackOf(more) : more.stack;
  return {
    ...info,
    ...more,
    ...own,
    message: more.message ? `${message} ${more.message}` : message,
    ...(stack && { stack }),
  };
}

function createLogger({ levels = npm, format: form = format.json(), transports = [], ...options } = {}) {
  const all = [transports].flat();
  const passes = (level, most = logger.level) => levels[level] <= levels[most];
  const loggerOf = (added) => {
    const log = (level, ...given) => {
      if (typeof level === 'object') return log(level.level, level);
      const made = entry(level, logger.defaultMeta, ...given);
      const info = !logger.silent && applied(Object.assign(made, { ...added, ...made }), form);
      for (const one of info ? all : []) {
        if (!(one instanceof Console) || one.silent || !passes(level, one.level)) continue;
        const last = one.format ? applied({ ...info }, one.format) : info;
        if (last) one.write(`${last[MESSAGE]}\n`, level);
      }
      return logger;
    };
    const methods = Object.keys(levels).map((level) => [level, (...given) => log(level, ...given)]);
    return { ...Object.fromEntries(methods), log, child: (more) => loggerOf({ ...added, ...more }) };
  };
  const usual = { level: 'info', silent: false, defaultMeta: null, levels, transports: all, isLevelEnabled: passes };
  const add = (one) => all.push(one) && logger;
  const logger = completed({ ...usual, ...options, ...loggerOf({}), add, on: () => logger }, 'winston.createLogger()');
  return logger;
}

module.exports = {
  createLogger,
  format: completed(format, 'winston.format'),
  transports: completed({ Console, File }, 'winston.transports'),
};
