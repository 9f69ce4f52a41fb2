// Generates the versions of package.json, README.md and CHANGELOG.md that the released packages contain.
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

/**
 * Rewrites a Markdown file for display outside the repository, so that relative links and images point to `address`.
 * Without an address, a link becomes its file name, and an image becomes the `.txt` file beside it. VS Code loads only
 * images from the web, not packaged images or `data:` URLs.
 */
export function forOtherPages(text, file, address) {
  return text.replace(/(!?)\[([^\]]*)\]\((?!\w+:)([^)\s#]*)(#[^)\s]*)?\)/g, (_, picture, words, target, part = '') => {
    if (address) return `${picture}[${words}](${address}/${picture ? 'raw' : 'blob'}/HEAD/${target || file}${part})`;
    if (!picture) return words.includes(target) ? words : `${words} (\`${target}\`)`;
    const drawing = path.join(root, target.replace(/\.\w+$/, '.txt'));
    return fs.existsSync(drawing) ? `\`\`\`text\n${fs.readFileSync(drawing, 'utf8')}\`\`\`` : '';
  });
}

const shippedPage = (file) => forOtherPages(fs.readFileSync(path.join(root, file), 'utf8'), file, repository);
export const shippedReadme = () => shippedPage('README.md');
export const shippedChangelog = () => shippedPage('CHANGELOG.md');
