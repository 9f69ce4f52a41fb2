/*
 * Runs a translated Go program. `texts` has the code of each package by its path, and `main` is the main package's
 * path.
 */
const { packages } = require('./_go/packages');
const values = require('./_go/values');

const AsyncFunction = (async () => {}).constructor;
const names = Object.keys(values).filter((name) => name.startsWith('_'));

/**
 * Returns a substitute for an unsimulated package. Logging and metrics packages get stand-ins, and any other package
 * throws when it is used.
 */
function lacking(path) {
  if (require('./_stand-in').watchers.test(path)) return require('./_stand-in')(path);
  const get = (_, name) => {
    if (name === 'then') return undefined;
    ask('lacks', path);
    throw new Error(`package ${path} isn't simulated`);
  };
  return new Proxy({}, { get });
}

module.exports = async ({ main, texts }) => {
  const made = new Map();
  const load = async (path) => {
    if (Object.hasOwn(packages, path)) return packages[path];
    if (texts[path] === undefined) return lacking(path);
    if (!made.has(path))
      made.set(path, new AsyncFunction('_package', ...names, texts[path])(load, ...names.map((name) => values[name])));
    return made.get(path);
  };
  await (await load(main)).main();
  process.exit(0);
};
