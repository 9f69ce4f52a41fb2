/* Converts ES modules (`import` and `export`) to CommonJS. */
const names = (list, before) =>
  list
    .split(',')
    .map((one) => one.trim().split(/\s+as\s+/))
    .filter(([name]) => name)
    .map(([name, other = name]) => before(name, other));

const forms = [
  // Matches `import 'a'`, `import a, { b as c } from 'd'` and `import * as a from 'b'`.
  [
    /^[ \t]*import\s*(?:([\w$]+)\s*,?\s*)?(?:\{([^}]*)\}|\*\s*as\s+([\w$]+))?\s*(?:from\s*)?(['"][^'"\n]+['"])(?:\s*(?:with|assert)\s*\{[^}]*\})?/gm,
    (_, usual, list = '', whole, from) => {
      const taken = names(list, (name, other) => `${name}: ${other}`);
      if (usual) taken.push(`default: ${usual}`);
      return `${taken.length > 0 ? `const { ${taken.join(', ')} } = ` : whole ? `const ${whole} = ` : ''}_import(${from})`;
    },
  ],
  [/^[ \t]*export\s*\*\s*from\s*(['"][^'"\n]+['"])/gm, (_, from) => `Object.assign(exports, _import(${from}))`],
  [
    /^[ \t]*export\s*\{([^}]*)\}\s*from\s*(['"][^'"\n]+['"])/gm,
    (_, list, from) => names(list, (name, other) => `exports.${other} = _import(${from}).${name}`).join('; '),
  ],
];

/** Returns the CommonJS version of a module, or undefined if it uses neither `import` nor `export`. */
module.exports = (text) => {
  if (!/^[ \t]*(?:import\b(?!\s*[(.])|export\b)/m.test(text)) return undefined;
  const last = [];
  const keep = (name, other = name) => last.push(`exports.${other} = ${name}`);
  const whole = forms
    .reduce((before, [form, work]) => before.replace(form, work), text)
    .replace(/^[ \t]*export\s*\{([^}]*)\}/gm, (_, list) => {
      names(list, keep);
      return '';
    })
    .replace(
      /^[ \t]*export\s+(default\s+)?((?:async\s+)?(?:function\b\s*\*?|class\b|const\b|let\b|var\b))\s*([\w$]+)/gm,
      (_, usual, kind, name) => {
        keep(name, usual ? 'default' : name);
        return `${kind} ${name}`;
      },
    )
    .replace(/^[ \t]*export\s+default\b/gm, 'exports.default =')
    .replace(/\bimport\.meta\.url\b/g, '("file://" + __filename)')
    .replace(/\bimport\.meta\.(dir|file)name\b/g, '__$1name')
    .replace(/\bimport\s*\(/g, '(async (name) => _import(name))(');
  return (
    'Object.defineProperty(exports, "__esModule", { value: true });' +
    'const _import = (name) => { const all = require(name); return all?.__esModule ? all : Object.assign(Object.create(all ?? null), { default: all }); };' +
    `${whole}\n;${last.join('; ')}`
  );
};
