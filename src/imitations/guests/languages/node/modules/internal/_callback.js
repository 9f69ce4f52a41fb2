/*
 * Wraps `work` in a function that takes a Node-style callback. `told` turns the result into the callback's arguments.
 */
module.exports =
  (work, told = (value) => [value]) =>
  (...values) => {
    const done = values.pop();
    new Promise((resolve) => resolve(work(...values))).then(
      (value) => done(null, ...told(value)),
      (error) => done(error),
    );
  };
