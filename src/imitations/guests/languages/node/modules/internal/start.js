// Sets up Node's globals and runs a program. `host` is its only access to the simulation, and `source` reads the
// built-in modules.
(host, source, compile) => {
  let response;
  /** The time up to which timers may run ahead of the simulation's clock. */
  let until = Date.now() + 1000;
  const ask = (kind, value = null) => {
    const before = [response, until];
    const told = JSON.parse(host(kind, JSON.stringify(value)));
    // The program may have sent a request to its own server, so this restores the state of the request that it was
    // handling.
    if (kind === 'http') [response, until] = before;
    return told;
  };
  const program = ask('program');
  const began = Date.now();
  const signals = { SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGUSR1: 10, SIGUSR2: 12, SIGTERM: 15 };
  const signalName = (number) => Object.keys(signals).find((name) => signals[name] === number);

  const loader = {};
  compile('node:_loader', source('_loader.js'))({}, undefined, loader, '_loader', '/', ask);
  const { findFile, runFile, requireIn } = loader.exports(program, source, compile);
  const require = requireIn('node');
  const { inspect } = require('node:util');
  const { timers, stop, soonest, tick } = require('./_timers');
  const { defineGlobals, write } = require('./_globals');
  defineGlobals(program, began, requireIn(program.folder));
  const { guarded } = require('./_uncaught')(program);

  const failed = (error) =>
    setTimeout(() => {
      throw error;
    });

  return {
    run() {
      if (program.php) return;
      if (program.go) {
        require('./_go/run')(program.go).catch(failed);
        return;
      }
      if (program.shown) return require('./_file-server')(program);
      if (program.java) return require('./_java/run')(program.java);
      require('./_locale');
      Object.defineProperty(globalThis, 'crypto', { configurable: true, get: () => require('node:crypto') });
      for (const path of program.envFiles) require('dotenv').config({ path });
      for (const name of program.preloads) guarded(() => requireIn(program.cwd)(name));
      if (program.code === undefined) {
        const [file, text] = findFile('/', program.file);
        program.file = file;
        guarded(() => runFile(file, text));
        tick();
        return;
      }
      // Inline code can use Node's built-in modules without requiring them.
      for (const name of ['events', 'fs', 'http', 'os', 'path', 'util'])
        Object.defineProperty(globalThis, name, { configurable: true, get: () => require(name) });
      // biome-ignore lint/security/noGlobalEval: the interpreter reaches nothing but the simulation.
      const value = globalThis.eval(program.code);
      // QuickJS doesn't report unhandled rejections, so this catches them on the code's result. Inline code, such as a
      // `fetch` health check, usually evaluates to its promise.
      if (value instanceof Promise) value.catch(failed);
      if (program.shows) write(1)(`${typeof value === 'string' ? value : inspect(value)}\n`);
    },
    answer() {
      until = Date.now() + 30000;
      if (program.php) {
        const { file, sapi, ...given } = ask('request');
        ask('answer', require('./_php/run')(file, sapi, given.path === undefined ? undefined : given));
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
