// Generates `contributes` and `capabilities` in package.json, and their English and Chinese texts, from
// src/extension/manifest.
//   node scripts/build/manifest.mjs [--check]      --check writes nothing, and fails if a file is out of date
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../lib.mjs';
import { importTypeScript } from './import-typescript.mjs';

const { manifest } = await importTypeScript('src/extension/manifest/manifest.ts');
const { contributes, capabilities, english, chinese } = manifest();

const read = (name) => fs.readFileSync(path.join(root, name), 'utf8');
const wanted = {
  'package.json': { ...JSON.parse(read('package.json')), contributes, capabilities },
  'package.nls.json': english,
  'package.nls.zh-cn.json': chinese,
};
for (const [name, content] of Object.entries(wanted)) {
  const text = `${JSON.stringify(content, null, 2)}\n`;
  if (read(name) === text) continue;
  if (process.argv.includes('--check')) {
    console.log(`${name} differs from src/extension/manifest: change it there, then call npm run manifest`);
    process.exitCode = 1;
  } else {
    fs.writeFileSync(path.join(root, name), text);
    console.log(`${name} written`);
  }
}
