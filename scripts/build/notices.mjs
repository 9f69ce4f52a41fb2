// Collects the licences of the third-party code in the bundles, using the bundler's metafiles.
import fs from 'node:fs';
import path from 'node:path';

/** Returns the folder of the installed package that a bundle's input belongs to, or undefined for our own files. */
const folderOf = (input) =>
  /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/.][^/]*(?=\/)/.exec(input.replaceAll('\\', '/'))?.[0];

/**
 * Packages that ship with other packages already bundled in, which metafiles don't show. The notices list those inner
 * packages and their dependencies too.
 */
// minimatch is part of the older just-bash in format-1.cjs.gz, which is always shipped with the current just-bash.
const bundledBefore = { 'just-bash': ['re2js', 'file-type', 'minimatch'], '@dagrejs/dagre': ['@dagrejs/graphlib'] };

/** The copyright lines of packages that ship no licence text, copied from their repositories. */
const holders = {
  '@micropython/micropython-webassembly-pyscript': 'MicroPython: Copyright (c) 2013-2025 Damien P. George',
  '@ruby/prism': 'Prism: Copyright 2022-present, Shopify Inc.',
};

const manifestOf = (folder) => JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8'));

/**
 * Returns the folder of a package's dependency, searching `node_modules` in the package and then in its parent folders.
 */
function dependency(folder, name) {
  for (let at = folder; ; at = path.dirname(at)) {
    const found = path.join(at, 'node_modules', name);
    if (fs.existsSync(path.join(found, 'package.json'))) return found;
    if (at === path.dirname(at)) return undefined;
  }
}

/** Returns a package's full licence text. Throws if the text is unknown. */
function licenceText(folder, manifest) {
  const names = fs.readdirSync(folder).sort();
  const read = (pattern) =>
    names.filter((name) => pattern.test(name)).map((name) => fs.readFileSync(path.join(folder, name), 'utf8').trim());
  const texts = [...read(/^(un)?licen[cs]e|^copying/i), ...read(/^notice/i)];
  if (texts.length > 0) return texts.join('\n\n');
  const author = typeof manifest.author === 'object' ? manifest.author.name : manifest.author;
  const holder = holders[manifest.name] ?? (author && `Copyright (c) ${author}`);
  if (manifest.license !== 'MIT' || !holder)
    throw new Error(`${manifest.name} brings no licence text: see scripts/build/notices.mjs`);
  // All MIT licences have the same terms, so they are copied from esbuild, which is always installed.
  const sample = fs.readFileSync(path.join(dependency(folder, 'esbuild'), 'LICENSE.md'), 'utf8');
  return `${holder}\n\n${sample.slice(sample.indexOf('Permission is hereby')).trim()}`;
}

/**
 * Returns the third-party notices: the name, version, licence and licence text of each bundled package, sorted by name.
 * `metafiles` come from esbuild runs in the folder `root`.
 */
export function notices(metafiles, root) {
  const found = new Set();
  for (const { outputs } of metafiles) {
    for (const { inputs } of Object.values(outputs)) {
      for (const [input, { bytesInOutput }] of Object.entries(inputs)) {
        const folder = bytesInOutput > 0 && folderOf(input);
        if (folder) found.add(path.resolve(root, folder));
      }
    }
  }
  const addInner = (folder, names = []) => {
    for (const inside of names.flatMap((name) => dependency(folder, name) ?? [])) {
      found.add(inside);
      addInner(inside, Object.keys(manifestOf(inside).dependencies ?? {}));
    }
  };
  for (const folder of [...found]) addInner(folder, bundledBefore[manifestOf(folder).name]);
  const sections = new Map();
  for (const folder of found) {
    const manifest = manifestOf(folder);
    const title = `${manifest.name} ${manifest.version} (${manifest.license ?? 'see below'})`;
    sections.set(title, `${'-'.repeat(80)}\n${title}\n${'-'.repeat(80)}\n\n${licenceText(folder, manifest)}\n`);
  }
  const titles = [...sections.keys()].sort();
  return `This package contains software of others:\n\n${titles.map((title) => `- ${title}`).join('\n')}\n\n${titles
    .map((title) => sections.get(title))
    .join('\n')}`;
}
