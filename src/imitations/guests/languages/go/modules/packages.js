/* Packages of Go's standard library, and third-party packages that small servers use. */
const fs = require('./fs');
const { basename, dirname, extname, join } = require('./path');
const machine = require('./os');
const { Sprint, Sprintf, Sprintln } = require('./_go/fmt');
const time = require('./_go/time');
const ran = require('./_command');
const http = require('./_go/http');
const { Channel } = require('./_go/values');

const tried = (work) => {
  try {
    return [work(), null];
  } catch (error) {
    return [null, error];
  }
};
const stamp = () => time.Now().Format('2006/01/02 15:04:05 ');
const output = (stream) => ({ Write: (text) => void process[stream].write(text) });
const exit = (code) => process.exit(code);

const print =
  (format) =>
  async (...given) =>
    void process.stderr.write(`${stamp()}${(await format(...given)).replace(/\n?$/, '\n')}`);
const fatal =
  (format) =>
  async (...given) => {
    await print(format)(...given);
    exit(1);
  };
const log = {
  Println: print(Sprintln),
  Printf: print(Sprintf),
  Print: print(Sprint),
  Fatal: fatal(Sprint),
  Fatalf: fatal(Sprintf),
  Fatalln: fatal(Sprintln),
  Panic: fatal(Sprint),
  SetFlags() {},
  SetPrefix() {},
  SetOutput() {},
};

const trimmed = (text, signs, sides) => {
  const kept = [...text].map((sign) => !signs.includes(sign));
  const [from, to] = [sides < 1 ? kept.indexOf(true) : 0, sides > -1 ? kept.lastIndexOf(true) + 1 : undefined];
  return from < 0 ? '' : [...text].slice(from, to).join('');
};

const strings = {
  Trim: (text, signs) => trimmed(text, signs, 0),
  TrimLeft: (text, signs) => trimmed(text, signs, -1),
  TrimRight: (text, signs) => trimmed(text, signs, 1),
  EqualFold: (a, b) => a.toLowerCase() === b.toLowerCase(),
  LastIndex: (text, part) => text.lastIndexOf(part),
  SplitN(text, by, count) {
    const parts = text.split(by);
    return count < 0 || parts.length <= count ? parts : [...parts.splice(0, count - 1), parts.join(by)];
  },
  ToUpper: (text) => text.toUpperCase(),
  ToLower: (text) => text.toLowerCase(),
  TrimSpace: (text) => text.trim(),
  Contains: (text, part) => text.includes(part),
  HasPrefix: (text, part) => text.startsWith(part),
  HasSuffix: (text, part) => text.endsWith(part),
  TrimPrefix: (text, part) => (text.startsWith(part) ? text.slice(part.length) : text),
  TrimSuffix: (text, part) => (part && text.endsWith(part) ? text.slice(0, -part.length) : text),
  Split: (text, by) => text.split(by),
  Join: (list, by) => list.join(by),
  Repeat: (text, count) => text.repeat(count),
  ReplaceAll: (text, from, to) => text.replaceAll(from, to),
  Fields: (text) => text.split(/\s+/).filter(Boolean),
  Replace: (text, from, to, count) => (count < 0 ? text.replaceAll(from, to) : text.replace(from, to)),
  Count: (text, part) => text.split(part).length - 1,
  Index: (text, part) => text.indexOf(part),
  Title: (text) => text.replace(/\b\w/g, (sign) => sign.toUpperCase()),
  NewReader: (text) => ({ Read: () => text }),
  Builder: class {
    text = '';
    WriteString = (more) => {
      this.text += more;
    };
    Write = this.WriteString;
    String = () => this.text;
    Bytes = this.String;
    Read = this.String;
  },
};

class Mutex {
  Lock() {}
  Unlock() {}
  RLock() {}
  RUnlock() {}
}

class WaitGroup {
  #count = 0;
  #waiting = [];
  Add = (more) => {
    this.#count += more;
  };
  Done = () => {
    if (--this.#count === 0) for (const done of this.#waiting.splice(0)) done();
  };
  Wait = () => (this.#count === 0 ? undefined : new Promise((done) => this.#waiting.push(done)));
}

const number = (text, isWhole) => {
  const value = Number(text);
  const isWrong = text === '' || Number.isNaN(value) || (isWhole && !Number.isInteger(value));
  return isWrong
    ? [0, new Error(`strconv.${isWhole ? 'Atoi' : 'ParseFloat'}: parsing "${text}": invalid syntax`)]
    : [value, null];
};
const read = async (from) => [await from.Read(), null];
const missing = 'no such file or directory';
const readFile = (path) =>
  fs.existsSync(path) ? tried(() => fs.readFileSync(path, 'utf8')) : ['', new Error(`open ${path}: ${missing}`)];

class Counter {
  value = 0;
  Add = (more) => this.Store(this.value + more);
  Load = () => this.value;
  Store = (value) => {
    this.value = value;
    return value;
  };
}
const atomic = Object.fromEntries(
  ['Int32', 'Int64', 'Uint32', 'Uint64'].flatMap((type) => [
    [type, Counter],
    [`Add${type}`, (place, more) => place.set(place.get() + more) ?? place.get()],
    [`Load${type}`, (place) => place.get()],
    [`Store${type}`, (place, value) => place.set(value)],
  ]),
);
const signal = (name, text) => ({ name, String: () => text });
const [SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGTERM] = [
  signal('SIGHUP', 'hangup'),
  signal('SIGINT', 'interrupt'),
  signal('SIGQUIT', 'quit'),
  signal('SIGKILL', 'killed'),
  signal('SIGTERM', 'terminated'),
];
const hear = (wanted, work) => {
  for (const one of wanted.length > 0 ? wanted : [SIGHUP, SIGINT, SIGQUIT, SIGTERM])
    process.on(one.name, () => work(one));
};
const signals = {
  Notify: (channel, ...wanted) => hear(wanted, (one) => channel.send(one)),
  NotifyContext(_context, ...wanted) {
    const done = new Channel();
    hear(wanted, () => done.close());
    return [{ Done: () => done }, () => {}];
  },
};

/** Implements `sort.Slice`. `isLess` compares two indexes and is asynchronous. */
async function Slice(list, isLess) {
  for (let next = 1; next < list.length; next++)
    for (let at = next; at > 0 && (await isLess(at, at - 1)); at--) list.splice(at - 1, 2, list[at], list[at - 1]);
}

function Command(...argv) {
  const output = (pick) => () => {
    const told = ran(argv);
    return [pick(told), told.status === 0 ? null : new Error(`exit status ${told.status}`)];
  };
  return { Output: output(({ out }) => out), CombinedOutput: output(({ out, err }) => out + err) };
}

const NewBuffer = (text) => Object.assign(new strings.Builder(), { text: String(text ?? '') });

async function Copy(to, from) {
  const text = await from.Read();
  await to.Write(text);
  return [text.length, null];
}

const paths = { Join: join, Base: basename, Dir: dirname, Ext: extname };

const packages = {
  fmt: require('./_go/fmt'),
  'encoding/json': require('./_go/json'),
  'net/http': http,
  flag: require('./_go/flag'),
  log,
  time,
  strings,
  os: {
    Args: process.argv.slice(1),
    Stdout: output('stdout'),
    Stderr: output('stderr'),
    Interrupt: SIGINT,
    Kill: SIGKILL,
    Exit: exit,
    Hostname: () => [machine.hostname(), null],
    Getenv: (name) => process.env[name] ?? '',
    LookupEnv: (name) => [process.env[name] ?? '', name in process.env],
    Setenv: (name, value) => {
      process.env[name] = value;
    },
    Environ: () => Object.entries(process.env).map((pair) => pair.join('=')),
    Getpid: () => 1,
    ReadFile: readFile,
    Stat: (path) =>
      fs.existsSync(path)
        ? [{ IsDir: () => fs.statSync(path).isDirectory() }, null]
        : [null, new Error(`stat ${path}: ${missing}`)],
    IsNotExist: (error) => error?.message.endsWith(missing) ?? false,
  },
  path: paths,
  'path/filepath': paths,
  'os/signal': signals,
  syscall: { SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGTERM },
  io: { Copy, Discard: { Write() {} }, ReadAll: read, WriteString: (to, text) => to.Write(text) },
  'io/ioutil': { ReadAll: read, ReadFile: readFile },
  strconv: {
    Itoa: String,
    Atoi: (text) => number(text, true),
    ParseFloat: (text) => number(text),
    ParseInt: (text) => number(text, true),
    ParseBool: (text) => [
      /^(?:1|t|true)$/i.test(text),
      /^(?:[01tf]|true|false)$/i.test(text) ? null : new Error(`strconv.ParseBool: parsing "${text}": invalid syntax`),
    ],
    FormatBool: String,
    FormatInt: String,
    Quote: JSON.stringify,
  },
  errors: { New: (text) => new Error(text), Is: (a, b) => a === b },
  runtime: {
    GOOS: 'linux',
    GOARCH: 'amd64',
    Version: () => `go${process.env.GOLANG_VERSION ?? '1.24.3'}`,
    NumCPU: () => machine.cpus().length,
    NumGoroutine: () => 2,
  },
  'math/rand': {
    Intn: (most) => Math.floor(Math.random() * most),
    Int: () => Math.floor(Math.random() * 2 ** 53),
    Float64: Math.random,
    Seed() {},
  },
  math: {
    Sqrt: Math.sqrt,
    Pow: Math.pow,
    Floor: Math.floor,
    Ceil: Math.ceil,
    Abs: Math.abs,
    Max: Math.max,
    Min: Math.min,
    Pi: Math.PI,
    Round: Math.round,
    Trunc: Math.trunc,
    Sin: Math.sin,
    Cos: Math.cos,
    Exp: Math.exp,
    Log: Math.log,
    E: Math.E,
    MaxInt: 2 ** 63,
    MaxInt32: 2 ** 31 - 1,
    MaxInt64: 2 ** 63,
    MaxFloat64: Number.MAX_VALUE,
  },
  sync: { Mutex, RWMutex: Mutex, WaitGroup },
  'sync/atomic': {
    ...atomic,
    Bool: class extends Counter {
      value = false;
    },
  },
  sort: { Strings: (list) => void list.sort(), Ints: (list) => void list.sort((a, b) => a - b), Slice },
  bytes: { Buffer: strings.Builder, NewBuffer, NewBufferString: NewBuffer, NewReader: strings.NewReader },
  context: {
    Background: () => ({}),
    TODO: () => ({}),
    WithTimeout: (context) => [context, () => {}],
    WithCancel: (context) => [context, () => {}],
    WithValue(context, key, value) {
      const fits = (other) =>
        other === key || (key.constructor.fields?.length === 0 && other.constructor === key.constructor);
      return { ...context, Value: (other) => (fits(other) ? value : (context.Value?.(other) ?? null)) };
    },
  },
  net: require('./_go/net'),
  'os/exec': { Command },
  'net/http/httputil': { DumpRequest: (request, withBody) => [request.dump(withBody), null] },
  ...require('./_go/template'),
  ...require('./_go/frameworks'),
  ...require('./_go/databases'),
};

module.exports = { packages };
