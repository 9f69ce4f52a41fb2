// Chooses the files of the extension's package, and rewrites its pages so that none has a dead link.
import fs from 'node:fs';
import path from 'node:path';
import { Minimatch } from 'minimatch';
import { files, root } from '../lib.mjs';
import { forOtherPages, replaceLinks, repository, shippedManifest, webLink } from './shipped.mjs';

/** The file names under which the Marketplace expects the documents. */
const documents = { 'README.md': 'readme.md', 'CHANGELOG.md': 'changelog.md', LICENSE: 'LICENSE.txt' };
const packagedName = (file) => documents[file] ?? file;
const frontPage = 'docs/README.md';

/** Matches the parts of the README that concern only a checkout, such as the commands that build it. */
const checkoutPart = /^<!-- checkout -->$[\s\S]*?^<!-- \/checkout -->$/gm;
const listOfPages = /^## Documentation$[\s\S]*/m;
const firstSection = /^(?=## )/m;
const manualHint =
  'To read the manual with its pictures and tutorials, press F1 and run **Swarmscope: Open the Manual**. The gear menu of the installed extension has the same command. The manual needs no network.';

/**
 * Returns a function that says whether a .vscodeignore lets a file into the package. As in vsce, a line with `!` wins
 * over every other line, wherever it stands.
 */
export function packageFilter(ignoreText) {
  const lines = ignoreText.split(/\r?\n/).filter((line) => line && !line.startsWith('#'));
  const rules = lines.map((line) => new Minimatch(line, { dot: true, flipNegate: true }));

  return (file) => {
    const matching = rules.filter((rule) => rule.match(file));
    return matching.length === 0 || matching.some(({ negate }) => negate);
  };
}

/** Returns the README as the extension's details page, which starts with the features. */
export function detailsPage(readme, address) {
  let page = readme.replace(checkoutPart, '').replace(firstSection, `${manualHint}\n\n`);
  if (!address) page = page.replace(listOfPages, `## Documentation\n\n${manualHint}\n`);

  return forOtherPages(page, 'README.md', address);
}

/** Rewrites a page of the manual. Links to `packaged` files stay relative, so that they work without a network. */
export function manualPage(text, file, packaged, address) {
  return replaceLinks(text, file, (link) => {
    // The Markdown preview can't open a folder, so a link to one leads to its README.
    const target = [link.target, path.posix.join(link.target, 'README.md')].find((name) => packaged.includes(name));
    if (!target) return webLink(link, address);

    const relative = target === file ? '' : path.posix.relative(path.posix.dirname(file), packagedName(target));
    return `${link.mark}[${link.words}](${relative}${link.anchor})`;
  });
}

/** Starts a page with a link to the manual's front page, because the Markdown preview has no button to go back. */
function withWayBack(text, file) {
  if (file === frontPage) return text;
  return `[← Manual](${path.posix.relative(path.posix.dirname(file), frontPage)})\n\n${text}`;
}

function packagedPaths() {
  const ignoreText = fs.readFileSync(path.join(root, '.vscodeignore'), 'utf8');

  // The first line ignores everything, so only the folders that a `!` line names need to be searched.
  return fs
    .readdirSync(root)
    .flatMap((name) => (ignoreText.includes(`!${name}/`) ? files(name) : name))
    .filter(packageFilter(ignoreText))
    .filter((file) => fs.statSync(path.join(root, file)).isFile())
    .sort();
}

function contentOf(file, packaged) {
  if (file === 'package.json') return shippedManifest();

  const bytes = fs.readFileSync(path.join(root, file));
  if (file === 'README.md') return detailsPage(String(bytes), repository);
  if (file === 'CHANGELOG.md') return forOtherPages(String(bytes), file, repository);
  if (!file.endsWith('.md') || file.endsWith('.swarmbook.md')) return bytes;
  return withWayBack(manualPage(String(bytes), file, packaged, repository), file);
}

/** Returns the contents of the extension's files, by their paths in the package. */
export function extensionFiles() {
  const packaged = packagedPaths();
  return new Map(packaged.map((file) => [packagedName(file), contentOf(file, packaged)]));
}
