// Fuzzes the parsers: `npm run fuzz [-- MINUTES]`. Runs for an hour by default.
import { bin, node } from '../lib.mjs';

const minutes = Number(process.argv[2] ?? 60);
if (!(minutes > 0)) {
  console.error('Give the minutes as a number: npm run fuzz -- 10');
  process.exit(1);
}
const { code } = await node([bin('vitest'), 'run', 'test/parsers.long.test.ts'], {
  env: { FUZZ_MINUTES: String(minutes) },
});
process.exitCode = code;
