// Checks dist/ThirdPartyNotices.txt against the files of a development build, independently of the package list that
// the notices are generated from.
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { files, root } from '../scripts/lib.mjs';

const read = (file) => fs.readFileSync(path.join(root, file));
const built = files('dist', (file) => !file.startsWith('dist/site/'));

/** Compressed bundles have no source maps, so each package in them is detected by a string from its code. */
const traces = {
  'just-bash': 'ArithmeticExpression',
  re2js: 'RE2JS',
  'quickjs-emscripten-core': 'QuickJSUseAfterFree',
  '@jitl/quickjs-wasmfile-release-sync': 'QTS_NewRuntime',
  '@micropython/micropython-webassembly-pyscript': 'loadMicroPython',
  '@ruby/prism': 'pm_serialize_parse',
  '@lezer/python': 'FormatReplacement',
  minimatch: 'nobrace',
  'file-type': 'EndOfStreamError',
  turndown: 'headingStyle',
  sucrase: 'disableESTransforms',
  handlebars: 'Handlebars',
};

const mapped = built
  .filter((file) => file.endsWith('.js.map'))
  .flatMap((file) => JSON.parse(read(file)).sources)
  .flatMap((source) => /.*node_modules\/((?:@[^/]+\/)?[^/.][^/]*)\//.exec(source)?.[1] ?? []);
const packed = built.filter((file) => /^dist\/[^/]+\.gz$/.test(file)).map((file) => gunzipSync(read(file)));

const [, ...sections] = String(read('dist/ThirdPartyNotices.txt')).split(/^-{80}\n(?=\S+ \d.*\n-{80})/m);
const licensed = sections.filter((text) => /permission|redistribution/i.test(text)).map((text) => text.split(' ')[0]);
const problems = [
  ...(mapped.length === 0 ? ['dist has no source maps: run "npm run build"'] : []),
  ...Object.entries(traces)
    .filter(([, trace]) => !packed.some((bytes) => bytes.includes(trace)))
    .map(([name]) => `${name} is in no packed file`),
  ...[...new Set([...mapped, ...Object.keys(traces)])]
    .filter((name) => !licensed.includes(name))
    .map((name) => `${name} is shipped without the text of its licence`),
];
for (const problem of problems) console.log(problem);
console.log(problems.length > 0 ? '0 passed, 1 failed' : '1 passed, 0 failed');
process.exitCode = problems.length > 0 ? 1 : 0;
