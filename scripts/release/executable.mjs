// Puts the built program and a copy of the running Node into one file, with Node's own --build-sea.
//   node scripts/release/executable.mjs   writes out/release/swarmscope-VERSION-SYSTEM-PROCESSOR, and prints its path
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import esbuild from 'esbuild';
import { root } from '../lib.mjs';
import { manifest } from './shipped.mjs';

const system = { darwin: 'macos', win32: 'windows' }[process.platform] ?? process.platform;
export const executableName = `${manifest.name}-${manifest.version}-${system}-${process.arch}${system === 'windows' ? '.exe' : ''}`;

/** Some package managers build Node without the feature, or as a stub that loads a library. */
const { single_executable_application: hasFeature, node_shared: isStub } = process.config.variables;
export const canBuildExecutable = hasFeature && !isStub;

const read = (file) => fs.readFileSync(path.resolve(root, file), 'utf8');

/** Returns the licences of Node and of its libraries. Node's archives have them, and our copy serves an installation that doesn't. */
function readNodeLicences() {
  const beside = ['../LICENSE', '../../LICENSE'].map((name) => path.join(process.execPath, name)).filter(fs.existsSync);
  return beside.map(read).find((text) => text.startsWith('Node.js')) ?? read('scripts/release/node-licence.txt');
}

function collectLicences() {
  const ofNode = `This executable contains Node.js ${process.version}.\n\n${readNodeLicences()}`;
  return [read('LICENSE'), read('dist/ThirdPartyNotices.txt'), ofNode].join(`\n${'='.repeat(80)}\n\n`);
}

/** Writes the files that the executable holds into a folder, and returns their names. */
async function writeAssets(folder) {
  const isCode = (file) => !file.endsWith('.map');
  fs.cpSync(path.join(root, 'dist/program'), folder, { recursive: true, filter: isCode });
  fs.writeFileSync(path.join(folder, 'ThirdPartyNotices.txt'), collectLicences());
  await esbuild.build({
    absWorkingDir: root,
    entryPoints: ['src/program/executable-thread.ts'],
    outdir: folder,
    bundle: true,
    minify: true,
    platform: 'node',
  });
  return fs.readdirSync(folder).sort();
}

/** Makes the executable from the program in `dist`. */
export async function buildExecutable(file) {
  const work = fs.mkdtempSync(path.join(os.tmpdir(), 'swarmscope-executable-'));
  try {
    const assets = await writeAssets(work);
    fs.copyFileSync(path.join(root, 'dist/swarmscope.js'), path.join(work, 'swarmscope.js'));
    const settings = {
      // The paths are relative, so that the file doesn't depend on where it was built.
      main: 'swarmscope.js',
      // Node's `useVfs` could serve these as ordinary files, but it adds a third to the shortest start.
      assets: Object.fromEntries(assets.map((name) => [name, name])),
      output: file,
      disableExperimentalSEAWarning: true,
      // Node then takes neither NODE_OPTIONS nor an --env-file among the program's arguments.
      execArgvExtension: 'none',
      execArgv: ['--'],
    };
    fs.writeFileSync(path.join(work, 'settings.json'), JSON.stringify(settings));

    fs.mkdirSync(path.dirname(file), { recursive: true });
    execFileSync(process.execPath, ['--build-sea', 'settings.json'], { cwd: work });
    // macOS starts no program without a signature. This one names no signer.
    if (system === 'macos') execFileSync('codesign', ['--force', '--sign', '-', file]);
  } finally {
    fs.rmSync(work, { recursive: true, force: true });
  }
}

if (import.meta.main) {
  const file = path.join(root, 'out/release', executableName);
  await buildExecutable(file);
  console.log(file);
}
