/* Makes a function that calls its last argument with an error, or with `told` of the result of `work`. */
module.exports =
  (work, told = (value) => [value]) =>
  (...values) => {
    const done = values.pop();
    new Promise((resolve) => resolve(work(...values))).then(
      (value) => done(null, ...told(value)),
      (error) => done(error),
    );
  };
