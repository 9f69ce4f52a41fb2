// Generates the versions of package.json and the Markdown pages that the released packages contain.
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../lib.mjs';

export const manifest = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'));

/**
 * The repository's web address, which only `repository.url` in package.json defines. Undefined if that field is empty.
 */
export const repository = manifest.repository.url.replace(/^git\+/, '').replace(/\.git$/, '') || undefined;

/** Returns package.json without the fields for development, and without the fields named in `drop`. */
export function shippedManifest(...drop) {
  const left = ['scripts', 'devDependencies', 'overrides', ...(repository ? [] : ['repository']), ...drop];
  const links = repository && { homepage: `${repository}#readme`, bugs: { url: `${repository}/issues` } };
  const shipped = Object.entries({ ...links, ...manifest }).filter(([name]) => !left.includes(name));
  return `${JSON.stringify(Object.fromEntries(shipped), null, 2)}\n`;
}

const codeOrRelativeLink = /^```[\s\S]*?^```|`[^`\n]*`|(!?)\[([^\]]*)\]\((?!\w+:)([^)\s#]*)(#[^)\s]*)?\)/gm;

/** Replaces each relative link and picture of the page `file`. A link's `target` is a path in the repository. */
export function replaceLinks(text, file, replace) {
  return text.replace(codeOrRelativeLink, (whole, mark, words, relative, anchor = '') => {
    if (words === undefined) return whole;

    const target = relative ? path.posix.join(path.posix.dirname(file), relative) : file;
    return replace({ mark, words, target, anchor });
  });
}

/** Points a link or a picture to the repository at `address`. Without an address, only the words of a link remain. */
export function webLink({ mark, words, target, anchor }, address) {
  if (address) return `${mark}[${words}](${address}/${mark ? 'raw' : 'blob'}/HEAD/${target}${anchor})`;
  return mark ? '' : words;
}

/**
 * Rewrites a page for a registry or for the extension's details. VS Code allows only web addresses there: it neither
 * shows a packaged picture nor follows a link to a file or a command.
 */
export function forOtherPages(text, file, address) {
  return replaceLinks(text, file, (link) => webLink(link, address));
}

export const shippedReadme = () =>
  forOtherPages(fs.readFileSync(path.join(root, 'README.md'), 'utf8'), 'README.md', repository);
