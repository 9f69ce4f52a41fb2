// Builds a release's files reproducibly in out/release: the program as an npm package and as an executable for this
// platform, the extension as a .vsix, the list of the packages in them, checksums, and release notes from the changelog.
//   npm run release
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { node, npm, root } from '../lib.mjs';
import { buildExecutable, canBuildExecutable, executableName } from './executable.mjs';
import { manifest, repository } from './shipped.mjs';

const { name, version } = manifest;
const folder = path.join(root, 'out/release');

async function need(promise) {
  const { code } = await promise;
  if (code !== 0) process.exit(code);
}

/** Returns the changelog's section for this version. */
function notes() {
  const sections = fs.readFileSync(path.join(root, 'CHANGELOG.md'), 'utf8').split(/^## /m);
  const own = sections.find((section) => section.split(/\s/, 1)[0] === version);
  if (own) return `${own.slice(own.indexOf('\n')).trim()}\n`;
  console.error(`CHANGELOG.md has no section "## ${version}". Write it, or change "version" in package.json.`);
  return process.exit(1);
}

/** Returns the packages in the latest build, which its notices list first. */
function listPackages(title) {
  const [, list] = fs.readFileSync(path.join(root, 'dist/ThirdPartyNotices.txt'), 'utf8').split('\n\n');
  return `${title}\n\n${list}\n`;
}

fs.rmSync(folder, { recursive: true, force: true });
fs.mkdirSync(folder, { recursive: true });
fs.writeFileSync(path.join(folder, 'notes.md'), notes());

await need(node(['scripts/release/package.mjs']));
fs.copyFileSync(path.join(root, 'out/swarmscope.vsix'), path.join(folder, `${name}-${version}.vsix`));
const inExtension = listPackages('The extension contains at most these packages:');

await need(npm(['pack', '--silent', '--pack-destination', folder]));
const inCommand = listPackages(
  `The command contains these packages, and its executable also Node.js ${process.version}:`,
);
fs.writeFileSync(path.join(folder, 'packages.txt'), `${inCommand}\n${inExtension}`);

const made = [`${name}-${version}.tgz`, `${name}-${version}.vsix`, 'packages.txt'];
if (canBuildExecutable) {
  await buildExecutable(path.join(folder, executableName));
  made.push(executableName);
} else {
  console.log("This Node can't make the executable. For that, use a build from nodejs.org.");
}

const sums = made.map((file) => {
  const sum = createHash('sha256')
    .update(fs.readFileSync(path.join(folder, file)))
    .digest('hex');
  return `${sum}  ${file}\n`;
});
fs.writeFileSync(path.join(folder, 'SHA256SUMS'), sums.join(''));
console.log(`\nout/release has ${name} ${version}:\n${sums.join('')}notes.md`);
if (!repository) {
  console.log(
    '\n"repository.url" in package.json is empty: pages outside the repository have no links. Fill it in before you publish.',
  );
}
