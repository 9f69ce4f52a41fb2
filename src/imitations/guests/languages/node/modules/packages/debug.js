/* The `debug` package: logs a message if the `DEBUG` variable matches its namespace. */
module.exports = (name) => {
  const wanted = (process.env.DEBUG ?? '').split(/[ ,]+/).filter(Boolean);
  const enabled = wanted.some((one) => new RegExp(`^${one.replaceAll('*', '.*')}$`).test(name));
  return Object.assign((...words) => enabled && console.error(name, ...words), { enabled });
};
