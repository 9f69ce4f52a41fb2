/* The `dotenv` package: loads environment variables from a file. */
const { existsSync, readFileSync } = require('node:fs');

const parse = (text) =>
  Object.fromEntries(
    [...String(text).matchAll(/^\s*(?:export\s+)?([\w.-]+)\s*=\s*("[^"]*"|'[^']*'|[^#\n]*)/gm)].map(
      ([, name, value]) => [name, value.trim().replace(/^(["'])(.*)\1$/s, '$2')],
    ),
  );

module.exports = {
  parse,
  config({ path = '.env' } = {}) {
    if (!existsSync(path)) return { parsed: {}, error: new Error(`ENOENT: no such file or directory, open '${path}'`) };
    const parsed = parse(readFileSync(path));
    for (const [name, value] of Object.entries(parsed)) process.env[name] ??= value;
    return { parsed };
  },
};
