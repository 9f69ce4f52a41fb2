// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files write their variables so
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { chaos } from './chaos';
import { check } from './check';
import { diff } from './diff';
import { plan } from './plan';
import { test } from './test';
import { catchOutput } from './testing/testbed';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'variables-'));
function write(name: string, text: string): string {
  fs.writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
}
const stack = write('shop.yml', 'services: {web: {image: "nginx:${SHOP_TAG:?}"}}');
const variables = write('prod.env', '\uFEFFSHOP_TAG=1.27\r\n');
const cluster = write('cluster.yml', 'nodes: [{hostname: a, role: manager}]');
const scenario = write('shop.swarmtest.yml', 'stacks: {shop: shop.yml}\ntests: {runs: {steps: [{deploy: shop}]}}');

let output = '';
beforeEach(() => {
  output = '';
  const note = (text: string) => {
    output += text;
  };
  catchOutput(note, note);
});
afterAll(() => fs.rmSync(folder, { recursive: true }));

it.each([
  ['check', check, [stack], 0],
  ['plan', plan, [stack], 0],
  ['chaos', chaos, ['--for', '0s', stack], 0],
  ['diff', diff, ['--cluster', cluster, stack], 1],
  ['test', test, [scenario], 0],
])('%s reads the file of --variables, and names a missing one', async (_, command, args, status) => {
  expect(await command(['--variables', variables, ...args]), output).toBe(status);
  expect(output).not.toMatch(/SHOP_TAG is missing|"SHOP_TAG"|--env-file/);
  expect(await command(['--variables', 'missing.env', ...args])).toBe(2);
  expect(output).toContain('open missing.env: no such file');
  await command(args);
  expect(output).toContain('SHOP_TAG');
});

it('--env-file still works, and names --variables once', async () => {
  expect(await plan(['--env-file', variables, stack])).toBe(0);
  expect(output.match(/use --variables instead/g)).toHaveLength(1);
});
