// The licences of what others wrote and the package contains, from what the bundler says went into the bundles.
import fs from 'node:fs';
import path from 'node:path';

/** Folder of the installed package that an input of a bundle belongs to; undefined for our own files. */
const folderOf = (input) =>
  /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/.][^/]*(?=\/)/.exec(input.replaceAll('\\', '/'))?.[0];

/** Packages whose own files contain others already, so that the bundler cannot see those. Their dependencies count, too. */
// minimatch is in the earlier just-bash of format-1.cjs.gz, which is shipped wherever the present one is.
const bundledBefore = { 'just-bash': ['re2js', 'file-type', 'minimatch'] };

/** The copyright lines of packages that bring no licence text, as their repositories have them. */
const holders = {
  '@micropython/micropython-webassembly-pyscript': 'MicroPython: Copyright (c) 2013-2025 Damien P. George',
  '@ruby/prism': 'Prism: Copyright 2022-present, Shopify Inc.',
};

const manifestOf = (folder) => JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8'));

/** Where a dependency of an installed package lies: in the package, or in a folder around it. */
function dependency(folder, name) {
  for (let at = folder; ; at = path.dirname(at)) {
    const found = path.join(at, 'node_modules', name);
    if (fs.existsSync(path.join(found, 'package.json'))) return found;
    if (at === path.dirname(at)) return undefined;
  }
}

/** The licence of a package in full. Throws where it is unknown. */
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
  // The terms are the same in every MIT licence, and the bundler is always installed.
  const sample = fs.readFileSync(path.join(dependency(folder, 'esbuild'), 'LICENSE.md'), 'utf8');
  return `${holder}\n\n${sample.slice(sample.indexOf('Permission is hereby')).trim()}`;
}

/**
 * One text with name, version, licence and licence text of every package in the bundles, sorted by name. `metafiles` are
 * esbuild's, made in the folder `root`.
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
