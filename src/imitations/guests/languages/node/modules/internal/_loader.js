/* Implements `require`. `start.js` loads this file itself, so it can't require other modules at its top level. */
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

/** Creates a program's module loader. `source` reads a built-in module, and `compile` turns source into a function. */
module.exports = (program, source, compile) => {
  const known = new Map();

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
      // The rewritten source doesn't compile, because a line only looked like a call. Falls back to the original
      // source.
    }
    try {
      return compile(file, plain ?? text);
    } catch (error) {
      // Blames the program for a syntax error only in plain CommonJS. Real Node may accept other files as ES modules or
      // TypeScript.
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

  /** Runs one of the program's own files once, and returns its exports. */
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

  /** Returns the `require` for files in a folder. The folder `node` stands for the built-in modules. */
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

  return { findFile: found, runFile: run, requireIn };
};
