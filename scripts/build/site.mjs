// Builds the site in dist/site: static files for any web server, which run a simulated swarm in a browser tab.
//   npm run site [-- --serve] [-- --port N]
// --serve serves the site on a loopback address until Ctrl-C.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import esbuild from 'esbuild';
import { root } from '../lib.mjs';
import { behaviourMark } from './behaviour.mjs';
import { justBash } from './just-bash.mjs';
import { notices } from './notices.mjs';
import { withoutNode } from './web-bundle.mjs';

const folder = path.join(root, 'dist/site');

const common = {
  absWorkingDir: root,
  bundle: true,
  // Identifiers aren't minified, as in the released packages, because errors from another bundle are recognized by
  // class name.
  minifyWhitespace: true,
  minifySyntax: true,
  metafile: true,
  logLevel: 'warning',
  platform: 'browser',
  format: 'iife',
  // These are the first versions with `RegExp.escape`.
  target: ['chrome136', 'firefox134', 'safari18.2'],
  outdir: folder,
};

/** Builds the site. Returns its files with their compressed sizes. */
export async function buildSite() {
  fs.rmSync(folder, { recursive: true, force: true });
  fs.mkdirSync(folder, { recursive: true });
  const { version } = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'));
  const write = (name, text) => fs.writeFileSync(path.join(folder, name), text);
  const [pages, worker, library] = await Promise.all([
    esbuild.build({
      ...common,
      entryPoints: ['main', 'topology', 'dns', 'timeline'].map((name) => `src/site/page/${name}.ts`),
      tsconfig: 'tsconfig.webview.json',
    }),
    esbuild.build({
      ...common,
      entryPoints: { worker: 'src/site/worker/main.ts' },
      ...withoutNode,
      define: {
        'process.env.NODE_ENV': '"production"',
        SWARMSCOPE_BEHAVIOUR: JSON.stringify(await behaviourMark()),
        SWARMSCOPE_VERSION: JSON.stringify(version),
      },
    }),
    justBash(),
    writePictures(),
  ]);
  write('just-bash.js', `self.shellLibrary = ${library.shell};\n`);
  write('interpreters.js', `self.interpreters = ${library.interpreters};\n`);
  // The first release's simulation is loaded only to open files that early releases saved.
  const former = gunzipSync(fs.readFileSync(path.join(root, 'src/simulation/engine/listeners/former/format-1.cjs.gz')));
  write('format-1.js', `self.formerProgram = function (module, exports, require) {${former}\n};\n`);
  write('content.json', JSON.stringify({ lessons: lessons(), files: homeFiles() }));
  const strings = JSON.parse(fs.readFileSync(path.join(root, 'l10n/bundle.l10n.zh-cn.json'), 'utf8'));
  write('zh-cn.json', JSON.stringify({ strings, lessons: lessons('zh-cn') }));
  fs.copyFileSync(path.join(root, 'src/site/page/index.html'), path.join(folder, 'index.html'));
  fs.copyFileSync(path.join(root, 'media/icon.svg'), path.join(folder, 'icon.svg'));
  write('ThirdPartyNotices.txt', notices([pages.metafile, worker.metafile, library.metafile], root));
  const names = fs.readdirSync(folder).sort();
  const mark = createHash('sha256');
  for (const name of names) mark.update(fs.readFileSync(path.join(folder, name)));
  await esbuild.build({
    ...common,
    entryPoints: ['src/site/page/offline.ts'],
    tsconfig: 'tsconfig.webview.json',
    define: {
      SITE_FILES: JSON.stringify([
        './',
        ...names.filter((name) => !['ThirdPartyNotices.txt', 'format-1.js'].includes(name)),
      ]),
      SITE_MARK: JSON.stringify(mark.digest('hex').slice(0, 16)),
    },
  });
  return fs.readdirSync(folder).map((name) => ({
    name,
    bytes: gzipSync(fs.readFileSync(path.join(folder, name)), { level: 9 }).length,
  }));
}

/** Writes the HTML pages of the topology, DNS and timeline views, with the same markup as in the editor. */
async function writePictures() {
  const made = await esbuild.build({
    absWorkingDir: root,
    stdin: {
      contents: `export { topologyHtml as topology } from './src/views/topology/html';
        export { dnsHtml as dns } from './src/views/dns/html';
        export { timelineHtml as timeline } from './src/views/timeline/html';`,
      resolveDir: root,
    },
    bundle: true,
    format: 'esm',
    write: false,
  });
  const html = await import(
    `data:text/javascript;base64,${Buffer.from(made.outputFiles[0].contents).toString('base64')}`
  );
  for (const name of ['topology', 'dns', 'timeline']) {
    const page = html[name]({ script: `${name}.js`, style: `${name}.css`, cspSource: "'self'" });
    fs.writeFileSync(path.join(folder, `${name}.html`), page);
  }
}

const examples = path.join(root, 'examples');
const readExample = (name) => fs.readFileSync(path.join(examples, name), 'utf8');

/** Returns a language's lessons by ID. `01-first-service.swarmbook.md` is the English lesson `first-service`. */
function lessons(language = '') {
  const name = new RegExp(`^\\d+-([\\w-]+)${language.replace(/^(?=.)/, '\\.')}\\.swarmbook\\.md$`);
  return Object.fromEntries(
    fs
      .readdirSync(path.join(examples, 'lessons'))
      .sort()
      .flatMap((file) => {
        const id = name.exec(file)?.[1];
        return id === undefined ? [] : [[id, readExample(`lessons/${file}`)]];
      }),
  );
}

/** Returns the files for the terminals' home folder: the example stacks, and the files that they refer to. */
function homeFiles() {
  const below = fs.readdirSync(path.join(examples, 'scenarios'), { recursive: true }).sort();
  const wanted = below.filter((file) => file.endsWith('-stack.yml') || /^secrets[\\/]/.test(file));
  return Object.fromEntries([
    ['examples/demo.yml', readExample('talk/stack.yml')],
    ...wanted.map((file) => [
      `examples/${file.replace('-stack', '').replaceAll('\\', '/')}`,
      readExample(`scenarios/${file}`),
    ]),
  ]);
}

const types = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
};

/** Serves the site on a loopback port, or on any free port if `port` is 0. Resolves to the server. */
export function serveSite(port = 0) {
  const files = new Map(
    fs
      .readdirSync(folder)
      .map((name) => [
        `/${name}`,
        { type: types[path.extname(name)], packed: gzipSync(fs.readFileSync(path.join(folder, name))) },
      ]),
  );
  files.set('/', files.get('/index.html'));
  const server = http.createServer(({ url = '/', headers }, response) => {
    const file = files.get(url.replace(/\?.*/, ''));
    if (!file) {
      response.writeHead(404).end('not found');
      return;
    }
    const unpacks = /\bgzip\b/.test(headers['accept-encoding'] ?? '');
    response.writeHead(200, { 'content-type': file.type, ...(unpacks && { 'content-encoding': 'gzip' }) });
    response.end(unpacks ? file.packed : gunzipSync(file.packed));
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}

if (process.argv[1] === import.meta.filename) {
  const { values: options } = parseArgs({
    options: { serve: { type: 'boolean', default: false }, port: { type: 'string', default: '8913' } },
  });
  const files = await buildSite();
  for (const { name, bytes } of files)
    console.log(`${name.padEnd(24)} ${(bytes / 1024).toFixed(1).padStart(8)} KB compressed`);
  console.log(
    `dist/site: ${files.length} files, ${(files.reduce((sum, { bytes }) => sum + bytes, 0) / 1024 ** 2).toFixed(2)} MB compressed`,
  );
  if (options.serve) {
    const server = await serveSite(Number(options.port));
    console.log(`The site is at http://127.0.0.1:${server.address().port}/ until you press Ctrl-C.`);
  }
}
