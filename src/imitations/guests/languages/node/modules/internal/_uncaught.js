/* Handles a program's uncaught errors and unhandled rejections. */
const errors = () => require('./_errors');

/** Installs the handler for rejected top-level promises, and returns `guarded`, which catches a program's errors. */
module.exports = (program) => {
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

  return { guarded };
};
