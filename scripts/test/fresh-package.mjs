import fs from 'node:fs';
import path from 'node:path';
import { files, node, root } from '../lib.mjs';

const changedAt = (file) => fs.statSync(path.join(root, file), { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** Packages the extension, unless the package is newer than all its sources. Returns false if that fails. */
export async function provideFreshPackage() {
  const folders = ['src', 'l10n', 'media', 'syntaxes', 'examples', 'docs', 'scripts/build', 'scripts/release'];
  const atTop = fs.readdirSync(root, { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? entry.name : []));
  const sources = [...atTop, ...folders.flatMap((folder) => files(folder, (file) => !file.endsWith('.test.ts')))];

  const packagedAt = changedAt('out/swarmscope.vsix');
  if (sources.every((file) => changedAt(file) <= packagedAt)) return true;
  return (await node(['scripts/release/package.mjs'])).code === 0;
}
