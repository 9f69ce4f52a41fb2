// Writes the releases that have each of nginx's directives and variables. It reads the source of every release since 1.7.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { root } from './lib.mjs';

const [clone] = process.argv.slice(2);
if (!clone) {
  console.error('Usage: node scripts/nginx-names.mjs FOLDER\n\nFOLDER is a clone of nginx/nginx with its tags.');
  process.exit(2);
}

const git = (...args) => execFileSync('git', ['-C', clone, ...args], { encoding: 'utf8', maxBuffer: 2 ** 28 });

const releaseTag = /^release-(1\.(?:[7-9]|\d\d)\.\d+)$/gm;
const sourceFile = /^\d+ blob (\w+)\t.+\.c$/gm;
const directive = /\{ ngx_string\("(\w+)"\),\s+NGX_\w+_CONF\b/g;
const variableList = /ngx_http_\w*variable_t +\w+\[\] = \{[\s\S]*?\n\};/g;
const listedVariable = /^ {4}\{ ngx_string\("(\w+)"\)/gm;
const singleVariable = /ngx_str_t +(\w+) =\s+ngx_string\("(\w+)"\)/g;
const disabledCode = /^#if 0\n[\s\S]*?^#endif/gm;

const parsed = new Map();

function namesInFile(blob) {
  if (parsed.has(blob)) return parsed.get(blob);

  const text = git('cat-file', 'blob', blob).replace(disabledCode, '');
  const listed = [...(text.match(variableList) ?? []).join('\n').matchAll(listedVariable)].map(([, name]) => name);
  const single = [...text.matchAll(singleVariable)]
    .filter(([, constant]) => text.includes(`ngx_http_add_variable(cf, &${constant},`))
    .map(([, , name]) => name);
  const directives = [...text.matchAll(directive)].map(([, name]) => name);
  parsed.set(blob, { directives, variables: [...listed, ...single] });
  return parsed.get(blob);
}

const releases = [...git('tag', '--sort=version:refname').matchAll(releaseTag)].map(([tag, version]) => {
  const files = [...git('ls-tree', '-r', tag, 'src').matchAll(sourceFile)].map(([, blob]) => namesInFile(blob));
  const namesOf = (kind) => new Set(files.flatMap((file) => file[kind]));
  return { version, directives: namesOf('directives'), variables: namesOf('variables') };
});

/** Groups the names by their spans, such as `1.25.1-` or `-1.25.1`. */
function bySpans(kind) {
  const groups = {};
  for (const name of [...new Set(releases.flatMap((release) => [...release[kind]]))].sort()) {
    const has = (at) => releases[at]?.[kind].has(name) ?? false;
    const changes = releases.flatMap(({ version }, at) => (has(at) === has(at - 1) ? [] : [at === 0 ? '' : version]));
    // Earlier releases had the variables that start with a prefix, such as `http_`, without listing them.
    const spans = name.endsWith('_') && changes[0] === '1.11.10' ? ['-'] : spansOf(changes);
    groups[spans.join(' ')] = [groups[spans.join(' ')] ?? [], name].flat().join(' ');
  }
  return groups;
}

const spansOf = (changes) => changes.flatMap((from, at) => (at % 2 === 0 ? `${from}-${changes[at + 1] ?? ''}` : []));

const { '-': _always, ...directives } = bySpans('directives');
const file = path.join(root, 'src/formats/proxies/nginx/releases.json');
fs.writeFileSync(file, `${JSON.stringify({ directives, variables: bySpans('variables') }, undefined, 2)}\n`);
console.log(`${file} has the names of ${releases.length} releases.`);
