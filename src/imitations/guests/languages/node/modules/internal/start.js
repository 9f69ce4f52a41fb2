// Sets up Node's globals and runs a program. `host` is its only access to the simulation, and `source` reads the
// built-in modules.
(host, source, compile) => {
  let response;
  /** The time up to which timers may run ahead of the simulation's clock. */
  let until = Date.now() + 1000;
  const ask = (kind, value = null) => {
    const before = [response, until];
    const told = JSON.parse(host(kind, JSON.stringify(value)));
    // Restores the outer request's state, because the server may just have answered a request to itself.
    if (kind === 'http') [response, until] = before;
    return told;
  };
  const program = ask('program');
  const known = new Map();
  const timers = [];
  const ticks = [];
  let count = 0;
  const began = Date.now();
  const signals = { SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGUSR1: 10, SIGUSR2: 12, SIGTERM: 15 };
  const signalName = (number) => Object.keys(signals).find((name) => signals[name] === number);

  const folderOf = (file) => file.replace(/\/[^/]*$/, '') || '/';
  function joined(folder, name) {
    const parts = [];
    for (const part of (name.startsWith('/') ? name : `${folder}/${name}`).split('/')) {
      if (part === '..') parts.pop();
      else if (part !== '' && part !== '.') parts.push(part);
    }
    return `/${parts.join('/')}`;
  }
  const fault = (name) => {
    if (!/^[./]/.test(name)) ask('lacks', name);
    return Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
  };

  /** Resolves a relative or absolute module name, and returns the file's path and source. */
  function found(folder, name) {
    const path = joined(folder, name);
    const { main = 'index.js' } = JSON.parse(ask('read', `${path}/package.json`) ?? '{}');
    const plain = [path, `${path}.js`, `${path}.cjs`, `${path}.json`, joined(path, main), `${path}/index.js`];
    const typed = program.isTyped ? [`${path.replace(/\.js$/, '')}.ts`, `${path}/index.ts`] : [];
    for (const file of [...plain, ...typed]) {
      const text = ask('read', file);
      if (text === null) continue;
      if (!program.isTyped || !file.endsWith('.ts') || known.has(file)) return [file, text];
      const code = ask('without types', text);
      if (code === null) throw fault('typescript');
      return [file, code];
    }
    throw fault(name);
  }

  /** Returns true if a source text uses `await` and is valid when top-level `await` is allowed. */
  function mayWait(file, text) {
    try {
      return /\bawait\b/.test(text) && Boolean(compile(file, `async () => {${text}\n}`));
    } catch {
      return false;
    }
  }

  /** Compiles a module's source to a function. An ES module may use top-level `await`. */
  function compiled(file, text) {
    const plain = requireIn('node')('./_esm')(text);
    try {
      if (/\b(?:async|then|connect)\b/.test(text))
        return compile(file, requireIn('node')('./_outermost')(plain ?? text));
    } catch {
      // A rewritten line only looked like a call, so the original source is compiled instead.
    }
    try {
      return compile(file, plain ?? text);
    } catch (error) {
      // The syntax error is certain only in plain CommonJS. Real Node may read other files as ES modules or TypeScript.
      const isSure =
        plain === undefined &&
        /\.c?js$/.test(file) &&
        !/\b(?:export|import|using|TypeScript)\b/.test(text) &&
        !mayWait(file, text);
      if (plain === undefined || !/\bawait\b/.test(plain))
        throw Object.assign(new SyntaxError(error.message.replace(/^SyntaxError: /, '')), { isSure, stack: '' });
      const later = '.catch((error) => setTimeout(() => { throw error; }))';
      return compile(file, `return (async () => {${plain}\n})()${later};`);
    }
  }

  function run(file, text) {
    if (known.has(file)) return known.get(file).exports;
    const module = { exports: {}, id: file === program.file ? '.' : file, filename: file };
    known.set(file, module);
    if (file.endsWith('.json')) module.exports = JSON.parse(text);
    else {
      const folder = folderOf(file);
      const require = requireIn(folder);
      require.main = known.get(program.file);
      const work = compiled(file, text.replace(/^#!.*/, ''));
      work.call(module.exports, module.exports, require, module, file, folder);
    }
    return module.exports;
  }

  const requireIn = (folder) => (given) => {
    if (/^[./]/.test(given) && folder !== 'node') return run(...found(folder, given));
    const name = given.replace(/^(?:node:|\.\/)/, '');
    const standIn = program.standsIn && folder !== 'node' && requireIn('node')('./_stand-in');
    if (!known.has(name)) {
      const text = source(`${name}.js`);
      if (text === '' && standIn) return standIn(name);
      if (text === '') throw fault(given);
      const module = { exports: {} };
      known.set(name, module);
      compile(`node:${name}`, text)(module.exports, requireIn('node'), module, name, '/', ask);
    }
    const { exports } = known.get(name);
    return standIn ? standIn.completed(exports, name) : exports;
  };

  const later = (work, delay, values, every) => {
    const timer = { id: ++count, at: Date.now() + Math.max(1, delay || 0), work, values, every };
    timers.push(timer);
    const weak = (isWeak) => () => Object.assign(timer, { isWeak });
    return Object.assign(timer, { unref: weak(true), ref: weak(false), [Symbol.toPrimitive]: () => timer.id });
  };
  const stop = (timer) => {
    const at = timers.findIndex((one) => one === timer || one.id === timer);
    if (at >= 0) timers.splice(at, 1);
  };
  const require = requireIn('node');
  const { format, inspect } = require('node:util');
  const write = (stream) => (text) => ask('print', [stream, String(text)]) ?? true;
  const say =
    (stream) =>
    (...values) =>
      write(stream)(`${format(...values)}\n`);

  /** Runs the `process.nextTick` callbacks, which come before promise callbacks. */
  const tick = () => {
    while (ticks.length > 0) ticks.shift()();
  };
  const input = {
    setEncoding: () => input,
    on(name, work) {
      const text = ask('read', '/dev/stdin') ?? '';
      if (name === 'data' && text) setTimeout(() => work(text));
      if (name === 'end') setTimeout(work, 1);
      return input;
    },
  };

  Object.assign(globalThis, {
    require: requireIn(program.folder),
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
    process: Object.assign(new (require('node:events'))(), {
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
    }),
  });

  const soonest = () => timers.reduce((one, other) => (one && one.at <= other.at ? one : other), undefined);

  const errors = () => require('./_errors');

  /**
   * Runs `work`, and ends the server on an uncaught error of its own. Rethrows other errors, which the simulation may
   * have caused.
   */
  function guarded(work) {
    try {
      return work();
    } catch (error) {
      if (!errors().isOwn(error)) throw error;
      return uncaught(error);
    }
  }

  function uncaught(error) {
    if (!program.standsIn) throw error;
    if (process.emit('uncaughtException', error)) return;
    ask('fails', `${errors().stackOf(error)}\n\nNode.js ${program.version}\n`);
    throw error;
  }

  /** Handles an unhandled rejection, which ends the program in Node 15 and later. */
  function broken(error) {
    if (!errors().isReal(error) || process.emit('unhandledRejection', error)) return;
    if (Number.parseInt(program.version.slice(1), 10) >= 15) uncaught(error);
  }
  Object.defineProperty(globalThis, '_outermost', {
    set: (result) => result instanceof Promise && result.catch((error) => setTimeout(broken, 0, error)),
  });

  const failed = (error) =>
    setTimeout(() => {
      throw error;
    });

  return {
    run() {
      if (program.php) return;
      if (program.go) {
        requireIn('node')('./_go/run')(program.go).catch(failed);
        return;
      }
      if (program.shown) return requireIn('node')('./_file-server')(program);
      if (program.java) return requireIn('node')('./_java/run')(program.java);
      require('./_locale');
      Object.defineProperty(globalThis, 'crypto', { configurable: true, get: () => require('node:crypto') });
      for (const path of program.envFiles) require('dotenv').config({ path });
      for (const name of program.preloads) guarded(() => requireIn(program.cwd)(name));
      if (program.code === undefined) {
        const [file, text] = found('/', program.file);
        program.file = file;
        guarded(() => run(file, text));
        tick();
        return;
      }
      // Inline code can use Node's built-in modules without requiring them.
      for (const name of ['events', 'fs', 'http', 'os', 'path', 'util'])
        Object.defineProperty(globalThis, name, { configurable: true, get: () => require(name) });
      // biome-ignore lint/security/noGlobalEval: the interpreter reaches nothing but the simulation.
      const value = globalThis.eval(program.code);
      // QuickJS doesn't report unhandled rejections. Inline code usually ends with its promise, as a health check with
      // `fetch` does.
      if (value instanceof Promise) value.catch(failed);
      if (program.shows) write(1)(`${typeof value === 'string' ? value : inspect(value)}\n`);
    },
    answer() {
      until = Date.now() + 30000;
      if (program.php) {
        const { file, sapi, ...given } = ask('request');
        ask('answer', requireIn('node')('./_php/run')(file, sapi, given.path === undefined ? undefined : given));
        return;
      }
      response = guarded(() => require('node:http').answer());
      tick();
    },
    /** Resumes the program, so that due timers can run, and delivers a signal if one is given. */
    goOn(signal) {
      until = Date.now();
      // Timers that poll for Redis messages run at once, as a message may have arrived.
      for (const timer of timers) if (timer.isEager) timer.at = until;
      if (signal) guarded(() => process.emit(signalName(signal), signalName(signal), signal));
    },
    /** Ends a program that has nothing left to do. */
    end: () => process.exit(),
    hears: (signal) => process.listenerCount(signalName(signal)) > 0,
    /** Returns the milliseconds until the next timer, or null if no timer keeps the program running. */
    due: () =>
      timers.some(({ isWeak }) => !isWeak || require('node:http').isServing())
        ? Math.max(1, soonest().at - Date.now())
        : null,
    /** Runs the next timer. Returns false if the response is complete, or if no timer is due soon. */
    next() {
      const timer = soonest();
      if (response?.headersSent) {
        response = undefined;
        until = Date.now() + 1;
      }
      if (!timer || timer.at > until) return false;
      if (timer.at > Date.now()) ask('sleep', (timer.at - Date.now()) / 1000);
      if (timer.every) timer.at += timer.every;
      else stop(timer);
      guarded(() => timer.work(...timer.values));
      return true;
    },
  };
};
