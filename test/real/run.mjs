// Runs every test/real/*.real.mjs on its own real swarm. README.md in this folder says how to write one.
//   node test/real/run.mjs [PART OF A FILE NAME...]   runs the tests with the existing build and package
//   node test/real/run.mjs --build [PART...]          builds the package first
//   node test/real/run.mjs --keep [PART...]           leaves a swarm running until Ctrl-C: a new one, or the last test's
//   node test/real/run.mjs --exec COMMAND...          runs a command with DOCKER_HOST set to a new swarm
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { node, run } from '../../scripts/lib.mjs';
import { provideEditor } from '../../scripts/test/needs.mjs';
import { exitOnSignals } from '../host/host.mjs';
import '../own-environment.mjs';
import { runWalk } from '../ui/run-walk.mjs';
import { Workbench } from '../ui/workbench.mjs';
import { missingForRealSwarm, provideEngine } from './lib/engine.mjs';
import { RealSwarm } from './lib/swarm.mjs';

const args = process.argv.slice(2);
const command = args.includes('--exec') ? args.splice(args.indexOf('--exec')).slice(1) : undefined;
const keeps = args.includes('--keep');
const chosen = args.filter((arg) => !['--keep', '--build'].includes(arg));

function stop(message) {
  console.error(message);
  process.exit(2);
}

const missing = missingForRealSwarm();
if (missing.length > 0) stop(`The tests on a real swarm need ${missing.join(', ')}. See test/real/README.md.`);
const files = fs
  .readdirSync(import.meta.dirname)
  .filter((file) => file.endsWith('.real.mjs'))
  .filter((file) => (chosen.length === 0 ? !keeps && !command : chosen.some((part) => file.includes(part))));
if (chosen.length > 0 && files.length === 0) stop(`No file in test/real matches ${chosen.join(' ')}.`);

exitOnSignals();
provideEngine();
if (args.includes('--build') && (await node(['scripts/release/package.mjs'], { quiet: true })).code !== 0)
  stop('The package could not be made. Run npm run package to see why.');

const total = { passed: 0, failed: 0 };
let swarm;
for (const file of files) {
  const test = await import(pathToFileURL(path.join(import.meta.dirname, file)));
  const lacking = test.options && (await provideEditor());
  if (lacking) stop(lacking);
  swarm?.remove();
  swarm = test.needsSwarm === false ? undefined : await RealSwarm.start();
  const { passed, failed } = await runWalk({
    name: `real-${file.replace(/\.real\.mjs$/, '')}`,
    default: (workbench, step) => test.default(swarm, step, workbench),
    options: typeof test.options === 'function' ? test.options(swarm) : test.options,
    Place: test.options ? Workbench : { open() {} },
  });
  total.passed += passed;
  total.failed += failed;
}
if (files.length > 0) console.log(`\n${total.passed} passed, ${total.failed} failed`);

if (command) {
  swarm ??= await RealSwarm.start();
  process.exit((await run(command[0], command.slice(1), { env: swarm.processOptions.env })).code);
}
if (!keeps) process.exit(total.failed > 0 || total.passed === 0 ? 1 : 0);
swarm ??= await RealSwarm.start();
console.log(`The swarm runs until Ctrl-C (process ${process.pid}).`);
console.log(`  export DOCKER_HOST=${swarm.host} PATH=${swarm.bin}:$PATH`);
for (const { name, host, pid } of swarm.nodes) console.log(`  ${name}: ${host}; nsenter --all --target ${pid} sh`);
