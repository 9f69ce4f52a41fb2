/* The functions and classes that a translated Java program calls at run time. */
const { existsSync, readFileSync } = require('./fs');
const { hostname } = require('./os');
const { join } = require('./path');
const { pad } = require('./_calendar');
const {
  JavaObject,
  Throwable,
  Atomic,
  StringBuilder,
  shown,
  equal,
  format,
  isList,
  ofTexts,
  ofLists,
  ofSets,
  ofMaps,
  optional,
  mapOf,
  collectors,
  randomUUID,
} = require('./_java/values');
const spring = require('./_java/spring');
const jdkServer = require('./_java/jdk-server');
const spark = require('./_java/spark');

const types = new Map();
const waiting = new Map();
const add = (all) => Object.entries(all).forEach(([name, one]) => void types.set(name, one));
const thrown = (name, Base = Throwable) => Object.defineProperty(class extends Base {}, 'name', { value: name });

const print = (stream) => ({
  println: (value = '') => void process[stream].write(`${shown(value)}\n`),
  print: (value) => void process[stream].write(shown(value)),
  printf: (...given) => void process[stream].write(format(...given)),
});
const stamp = () => new Date().toISOString();
const logger = (own) => {
  const parts = own.split('.');
  for (let at = 0; at < parts.length - 1 && parts.join('.').length > 39; at++) parts[at] = parts[at][0];
  const name = parts.join('.').padEnd(40);
  const say =
    (level) =>
    (text, ...values) => {
      const filled = values.reduce((all, one) => all.replace('{}', () => shown(one)), shown(text));
      process.stdout.write(`${stamp()} ${level.padStart(5)} 1 --- [           main] ${name} : ${filled}\n`);
    };
  return {
    info: say('INFO'),
    warn: say('WARN'),
    error: say('ERROR'),
    debug() {},
    trace() {},
    isDebugEnabled: () => false,
  };
};
const address = {
  getHostName: () => hostname(),
  getHostAddress: () => ask('addresses', hostname())[0] ?? '127.0.0.1',
  toString: () => `${hostname()}/${address.getHostAddress()}`,
};

/** Returns the current time as an object that Java code can print and format. */
const moment = (form) => {
  const at = new Date();
  const text = form(at);
  return {
    toString: () => text,
    toJSON: () => text,
    format: ({ pattern }) =>
      pattern.replace(
        /yyyy|MM|dd|HH|mm|ss/g,
        (part) =>
          ({
            yyyy: at.getUTCFullYear(),
            MM: pad(at.getUTCMonth() + 1),
            dd: pad(at.getUTCDate()),
            HH: pad(at.getUTCHours()),
            mm: pad(at.getUTCMinutes()),
            ss: pad(at.getUTCSeconds()),
          })[part],
      ),
  };
};

const parsed = (text) => {
  if (Number.isNaN(Number(text)) || String(text).trim() === '')
    throw new (java.type('NumberFormatException'))(`For input string: "${text}"`);
  return Number(text);
};
const numbers = {
  parseInt: parsed,
  parseLong: parsed,
  parseDouble: parsed,
  valueOf: parsed,
  toString: String,
  MAX_VALUE: 2147483647,
  compare: (a, b) => a - b,
  sum: (a, b) => a + b,
};
const fileText = (path) => {
  if (!existsSync(path)) throw new (thrown('java.nio.file.NoSuchFileException', java.type('IOException')))(path);
  return readFileSync(path);
};
const Exception = thrown('Exception');
const RuntimeException = thrown('RuntimeException', Exception);

const java = {
  none: Symbol('none'),
  Object: JavaObject,
  type(name) {
    const make = waiting.get(name);
    waiting.delete(name);
    make?.();
    const own = types.get(name);
    if (own === undefined) {
      ask('lacks', name);
      throw new Error(`${name} isn't simulated`);
    }
    return own;
  },
  /** Registers a class, which is initialised on its first use. */
  define: (name, make) => void waiting.set(name, make),
  begin(own, name, notes, interfaces, place) {
    Object.defineProperty(own, 'name', { value: name });
    types.set(name, Object.assign(own, { notes, interfaces, fullName: place ? `${place}.${name}` : name }));
  },
  interface: (name) =>
    void types.set(
      name,
      Object.defineProperty(Object.assign(class {}, { isInterface: true }), 'name', { value: name }),
    ),
  enum(name, names) {
    const values = names.map((one, at) =>
      Object.assign(new JavaObject(), { name: () => one, toString: () => one, toJSON: () => one, ordinal: () => at }),
    );
    types.set(
      name,
      Object.assign(Object.fromEntries(names.map((one, at) => [one, values[at]])), {
        values: () => values,
        valueOf: (one) => values[names.indexOf(one)],
      }),
    );
  },
  field(target, name) {
    if (`$${name}` in Object(target)) return target[`$${name}`];
    return target[name] ?? java.type(`the field ${name}`);
  },
  call(target, name, given) {
    if (target === null || target === undefined)
      throw new (java.type('NullPointerException'))(`Cannot invoke "${name}()" because value is null`);
    const library =
      typeof target === 'string' ? ofTexts : isList(target) ? ofLists : target instanceof Map ? ofMaps : {};
    if (Object.hasOwn(library, name)) return library[name](target, ...given);
    if (target instanceof Set)
      return Object.hasOwn(ofSets, name) ? ofSets[name](target, ...given) : java.call([...target], name, given);
    if (name === 'equals') return equal(target, given[0]);
    if (name === 'toString' && given.length === 0) return shown(target);
    if (name === 'getClass')
      return {
        getSimpleName: () => target.constructor.name,
        getName: () => target.constructor.fullName,
        fullName: target.constructor.fullName,
      };
    if (typeof target === 'function' && typeof target[name] !== 'function') return target(...given);
    if (typeof target[name] === 'function') return target[name](...given);
    ask('lacks', `${name}()`);
    throw new Error(`${name}() isn't simulated`);
  },
  /** Creates an instance. List and map types are factory functions, not classes. */
  make: (type, given) => (type.prototype ? new type(...given) : type(...given)),
  reference: (target, name) =>
    name === 'new'
      ? (...given) => java.make(target, given)
      : (first, ...rest) =>
          typeof target === 'string' || isList(target) || target instanceof Map || target instanceof Set
            ? java.call(target, name, [first, ...rest])
            : typeof target[name] === 'function'
              ? target[name](first, ...rest)
              : java.call(first, name, rest),
  each: (value) => (value instanceof Map ? ofMaps.entrySet(value) : value),
  cast: (type, value) =>
    /^(?:int|long|short)$/.test(type) ? Math.trunc(typeof value === 'string' ? value.charCodeAt(0) : value) : value,
  sum: (a, b) => (typeof a === 'number' && typeof b === 'number' ? a + b : shown(a) + shown(b)),
  divided(a, b) {
    const isWhole = Number.isInteger(a) && Number.isInteger(b);
    if (isWhole && b === 0) throw new (java.type('ArithmeticException'))('/ by zero');
    return isWhole ? Math.trunc(a / b) : a / b;
  },
  isOf(value, name) {
    const kinds = { String: 'string', Integer: 'number', Long: 'number', Double: 'number', Boolean: 'boolean' };
    const own = types.get(name);
    return kinds[name] ? typeof value === kinds[name] : typeof own === 'function' && value instanceof own;
  },
  /** Rethrows errors of the interpreter, which a Java program must not catch. */
  check(error) {
    if (!(error instanceof Throwable)) throw error;
  },
};

add({
  Object: JavaObject,
  Throwable,
  Exception,
  RuntimeException,
  StringBuilder,
  ...Object.fromEntries(
    [
      'IllegalArgumentException',
      'IllegalStateException',
      'NullPointerException',
      'ArithmeticException',
      'NumberFormatException',
    ].map((name) => [name, thrown(name, RuntimeException)]),
  ),
  ...Object.fromEntries(
    ['IOException', 'InterruptedException', 'UnknownHostException', 'SQLException'].map((name) => [
      name,
      thrown(name, Exception),
    ]),
  ),
  AtomicInteger: Atomic,
  AtomicLong: Atomic,
  ...Object.fromEntries(
    ['ArrayList', 'LinkedList', 'CopyOnWriteArrayList'].map((name) => [
      name,
      (given) => (isList(given) ? [...given] : []),
    ]),
  ),
  ...Object.fromEntries(
    ['HashMap', 'LinkedHashMap', 'TreeMap', 'ConcurrentHashMap'].map((name) => [
      name,
      (given) => new Map(given instanceof Map ? given : []),
    ]),
  ),
  ...Object.fromEntries(
    ['HashSet', 'LinkedHashSet', 'TreeSet'].map((name) => [
      name,
      (given) => new Set(typeof given === 'object' ? given : []),
    ]),
  ),
  List: { of: (...all) => all, copyOf: (all) => [...all] },
  Arrays: { asList: (...all) => all, stream: (all) => [...all], toString: shown },
  Set: { of: (...all) => new Set(all) },
  Collections: { emptyList: () => [], singletonMap: mapOf, singletonList: (one) => [one], emptyMap: () => new Map() },
  Map: { of: mapOf, ofEntries: (...all) => new Map(all), entry: (...pair) => pair },
  Optional: { of: optional, empty: optional, ofNullable: optional },
  Collectors: collectors,
  // Byte arrays are represented as strings.
  String: Object.assign((text = '') => (isList(text) ? text.join('') : text), {
    format,
    valueOf: shown,
    join: (by, ...all) => all.flat().map(shown).join(by),
  }),
  StandardCharsets: { UTF_8: 'UTF-8' },
  Paths: { get: join },
  Path: { of: join },
  Files: {
    exists: (path) => existsSync(path),
    readAllBytes: fileText,
    readString: fileText,
    readAllLines: (path) =>
      fileText(path)
        .match(/.*\n|.+/g)
        ?.map((line) => line.replace('\n', '')) ?? [],
  },
  Integer: numbers,
  Long: numbers,
  Double: numbers,
  Boolean: { TRUE: true, FALSE: false, parseBoolean: (text) => /^true$/i.test(text) },
  Math,
  Objects: { equals: equal, requireNonNull: (one) => one, toString: shown },
  System: {
    out: print('stdout'),
    err: print('stderr'),
    getenv: (name) => (name === undefined ? new Map(Object.entries(process.env)) : (process.env[name] ?? null)),
    currentTimeMillis: () => Date.now(),
    nanoTime: () => Date.now() * 1e6,
    exit: (code) => process.exit(code),
    getProperty: (name, usual = null) =>
      name.startsWith('java.')
        ? java.type(name)
        : ({ 'os.name': 'Linux', 'os.arch': 'amd64', ...java.options }[name] ?? usual),
    lineSeparator: () => '\n',
  },
  InetAddress: { getLocalHost: () => address },
  UUID: { randomUUID: () => randomUUID() },
  Random: class {
    nextInt = (...given) => {
      const [to, from = 0] = given.length > 0 ? given.reverse() : [2 ** 31, -(2 ** 31)];
      return from + Math.floor(Math.random() * (to - from));
    };
    nextBoolean = () => Math.random() < 0.5;
    ints = (count, from, to) =>
      to === undefined ? java.type('endless streams') : Array.from({ length: count }, () => this.nextInt(from, to));
  },
  Thread: { sleep: (time) => void ask('sleep', time / 1000) },
  TimeUnit: { SECONDS: { sleep: (time) => void ask('sleep', time) } },
  Runtime: { getRuntime: () => ({ availableProcessors: () => ask('machine').cpus }) },
  LocalDateTime: { now: () => moment((at) => at.toISOString().slice(0, 23)) },
  LocalDate: { now: () => moment((at) => at.toISOString().slice(0, 10)) },
  Instant: { now: () => moment((at) => at.toISOString()) },
  Date: () => ({
    ...moment((at) => at.toUTCString().replace(/, (\d+) (\w+) (\d+) (\S+) GMT/, ' $2 $1 $4 UTC $3')),
    toJSON: moment((at) => at.toISOString().replace('Z', '+00:00')).toJSON,
  }),
  DateTimeFormatter: { ofPattern: (pattern) => ({ pattern }) },
  LoggerFactory: { getLogger: (type) => logger(type.fullName ?? type) },
  ...spring(java, types),
  ...jdkServer,
  ...spark,
});

module.exports = ({ texts, settings, options = {}, main: name }) => {
  Object.assign(java, { settings, options });
  for (const text of texts) new Function('_java', text)(java);
  for (const one of waiting.keys()) java.type(one);
  const main =
    types.get(name) ?? [...types.values()].find((one) => typeof one === 'function' && Object.hasOwn(one, 'main'));
  if (!main) throw new Error('there is no main');
  main.main(process.argv.slice(2));
};
