/* Tells of a program's work where `DEBUG` names that part of it. */
module.exports = (name) => {
  const wanted = (process.env.DEBUG ?? '').split(/[ ,]+/).filter(Boolean);
  const enabled = wanted.some((one) => new RegExp(`^${one.replaceAll('*', '.*')}$`).test(name));
  return Object.assign((...words) => enabled && console.error(name, ...words), { enabled });
};
