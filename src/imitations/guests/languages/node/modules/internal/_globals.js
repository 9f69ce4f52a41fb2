/* Node's global variables: timers, `console`, `process` and others. */
const { format } = require('node:util');
const { ticks, later, stop, tick } = require('./_timers');

const write = (stream) => (text) => ask('print', [stream, String(text)]) ?? true;
const say =
  (stream) =>
  (...values) =>
    write(stream)(`${format(...values)}\n`);

const input = {
  setEncoding: () => input,
  on(name, work) {
    const text = ask('read', '/dev/stdin') ?? '';
    if (name === 'data' && text) setTimeout(() => work(text));
    if (name === 'end') setTimeout(work, 1);
    return input;
  },
};

const createProcess = (program, began) =>
  Object.assign(new (require('node:events'))(), {
    argv: ['/usr/local/bin/node', ...program.argv],
    env: program.env,
    pid: 1,
    platform: 'linux',
    arch: 'x64',
    title: 'node',
    version: program.version,
    versions: { node: program.version.slice(1) },
    cwd: () => program.cwd,
    exit: (code = process.exitCode ?? 0) => {
      const last = process.listeners('exit');
      process.removeAllListeners('exit');
      for (const work of last) work(code);
      ask('exit', Number(code));
      throw new Error('exit');
    },
    uptime: () => (Date.now() - began) / 1000,
    hrtime: Object.assign(
      ([seconds, nanos] = [0, 0]) => {
        const passed = Date.now() - seconds * 1000 - nanos / 1e6;
        return [Math.floor(passed / 1000), (passed % 1000) * 1e6];
      },
      { bigint: () => BigInt(Date.now()) * 1000000n },
    ),
    cpuUsage: () => ({ user: 120000, system: 30000 }),
    memoryUsage: () => ({ rss: 45000000, heapTotal: 6000000, heapUsed: 5000000, external: 1000000 }),
    nextTick(work, ...values) {
      ticks.push(() => work(...values));
      queueMicrotask(tick);
    },
    stdin: input,
    stdout: { write: write(1), isTTY: false },
    stderr: { write: write(2), isTTY: false },
  });

/** Defines the globals. `began` is the program's start time, and `programRequire` becomes the global `require`. */
function defineGlobals(program, began, programRequire) {
  Object.assign(globalThis, {
    require: programRequire,
    global: globalThis,
    setTimeout: (work, delay, ...values) => later(work, delay, values),
    setInterval: (work, delay, ...values) => later(work, delay, values, delay || 1),
    setImmediate: (work, ...values) => later(work, 0, values),
    clearTimeout: stop,
    clearInterval: stop,
    clearImmediate: stop,
    queueMicrotask: (work) => void Promise.resolve().then(work),
    console: {
      clear() {},
      dir: say(1),
      log: say(1),
      info: say(1),
      debug: say(1),
      error: say(2),
      warn: say(2),
      trace: say(2),
    },
    fetch: (url, options) =>
      require('node:http')
        .fetch(url, options)
        .catch((cause) => Promise.reject(cause.code ? new TypeError('fetch failed', { cause }) : cause)),
    // Responses arrive at once, so there is never a request to abort.
    AbortSignal: { timeout: () => ({ aborted: false }) },
    AbortController: class {
      signal = { aborted: false };
      abort() {
        this.signal.aborted = true;
      }
    },
    performance: { now: () => Date.now() - began },
    Buffer: require('node:buffer').Buffer,
    atob: (text) => Buffer.from(text, 'base64').toString('latin1'),
    btoa: (text) => Buffer.from(String(text), 'latin1').toString('base64'),
    URL: require('node:url').URL,
    URLSearchParams: require('node:url').URLSearchParams,
    process: createProcess(program, began),
  });
}

module.exports = { defineGlobals, write };
