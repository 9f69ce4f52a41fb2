// Puts package.json and README.md into the checkout as npm's package has them, while npm packs it.
//   node scripts/release/for-npm.mjs          before
//   node scripts/release/for-npm.mjs --undo   after
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../lib.mjs';

/** Where the checkout's own files are meanwhile. */
const own = path.join(root, 'out/own-files');

/** Also after a packing that was broken off. */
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
