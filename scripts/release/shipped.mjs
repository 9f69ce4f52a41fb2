// What the packages for users have in place of the checkout's own package.json and README.md.
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../lib.mjs';

export const manifest = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'));

/** The repository's page, from `repository.url` in package.json, the one place that names it; undefined while it is empty. */
export const repository = manifest.repository.url.replace(/^git\+/, '').replace(/\.git$/, '') || undefined;

/** package.json without what only the checkout needs, and without the fields named in `drop`. */
export function shippedManifest(...drop) {
  const left = ['scripts', 'devDependencies', 'overrides', ...(repository ? [] : ['repository']), ...drop];
  const links = repository && { homepage: `${repository}#readme`, bugs: { url: `${repository}/issues` } };
  const shipped = Object.entries({ ...links, ...manifest }).filter(([name]) => !left.includes(name));
  return `${JSON.stringify(Object.fromEntries(shipped), null, 2)}\n`;
}

/**
 * The Markdown of a file for pages outside the repository: links and pictures lead to its address. Without an address, links name
 * their files. VS Code loads only pictures from the web, not packaged ones or `data:`.
 * So the `.txt` file beside a picture then takes its place.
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
