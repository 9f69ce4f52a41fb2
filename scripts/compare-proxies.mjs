// Generates configurations of real proxies, and compares the routes in each `swarmscope plan` with real requests.
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { exitOnSignals } from '../test/host/host.mjs';
import { missingForRealSwarm, provideEngine } from '../test/real/lib/engine.mjs';
import { loadProxyImages } from '../test/real/lib/proxy-images.mjs';
import { RealSwarm } from '../test/real/lib/swarm.mjs';
import { compareAll, describeResult, isDecided, isWrong } from '../test/real/proxies/compare.mjs';
import { drawConfiguration } from '../test/real/proxies/configuration.mjs';
import { root } from './lib.mjs';

const usage = `Usage: node scripts/compare-proxies.mjs [--seed 1] [--count 60] [--only N,N]

It starts a swarm of its own, and needs a built program. test/real/README.md says what the machine needs.`;

const text = (value) => ({ type: 'string', default: value });
const { seed, count, only } = parseArgs({ options: { seed: text('1'), count: text('60'), only: text('') } }).values;
const numbers = only ? only.split(',').map(Number) : Array.from({ length: Number(count) }, (_, at) => at + 1);
if (
  numbers.length === 0 ||
  !numbers.every((number) => Number.isInteger(number) && number > 0) ||
  missingForRealSwarm().length > 0
) {
  console.error(usage);
  process.exit(2);
}

exitOnSignals();
provideEngine();
const swarm = await RealSwarm.start();
await loadProxyImages(swarm);

const kept = path.join(root, 'out', `proxies-${seed}`);
const configurations = numbers.map((number) => drawConfiguration(seed, number));
const results = await compareAll(swarm, configurations, (result) => {
  console.log(describeResult(result));
  fs.cpSync(path.join(swarm.folder, result.stack), path.join(kept, result.stack), { recursive: true });
});

const wrong = results.filter(isWrong);
const falsely = (answer) => wrong.filter(({ planned }) => planned.result === answer).length;
const broken = results.filter(({ real }) => real.result === 'fails');
console.log(
  `Seed ${seed}: ${broken.length} of ${results.length} configurations really failed. Their files are in ${kept}`,
);
console.log(
  `The plan decided ${results.filter(isDecided).length}, with ${falsely('works')} false "works" and ${falsely('fails')} false "fails".`,
);
process.exit(wrong.length === 0 ? 0 : 1);
