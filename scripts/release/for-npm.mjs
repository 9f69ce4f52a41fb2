// Temporarily replaces the checkout's package.json and README.md with their versions for the npm package.
//   node scripts/release/for-npm.mjs          before packing
//   node scripts/release/for-npm.mjs --undo   after packing
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../lib.mjs';

/** The folder that holds the checkout's original files while npm packs. */
const own = path.join(root, 'out/own-files');

/** Restores the checkout's original files, even after an interrupted `npm pack`. */
function undo() {
  if (!fs.existsSync(own)) return;
  for (const file of fs.readdirSync(own)) fs.copyFileSync(path.join(own, file), path.join(root, file));
  fs.rmSync(own, { recursive: true });
}

undo();
if (!process.argv.includes('--undo')) {
  const { shippedManifest, shippedReadme } = await import('./shipped.mjs');
  const editor = ['main', 'browser', 'contributes', 'activationEvents', 'capabilities', 'categories', 'icon', 'l10n'];
  const shipped = { 'package.json': shippedManifest(...editor, 'publisher'), 'README.md': shippedReadme() };
  fs.mkdirSync(own, { recursive: true });
  for (const file of Object.keys(shipped)) fs.copyFileSync(path.join(root, file), path.join(own, file));
  for (const [file, text] of Object.entries(shipped)) fs.writeFileSync(path.join(root, file), text);
}
