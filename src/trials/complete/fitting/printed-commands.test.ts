// Pastes the commands that a plan prints into a real shell.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';
import { assumedLines } from './assumption';
import { completeStack } from './complete-stack';
import { fittingCluster } from './fitting-cluster';

const { cwd } = scriptFolder();

async function linesFor(stack: object): Promise<string> {
  const folder = `${cwd}/My Stacks`;
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(`${folder}/stack.yml`, JSON.stringify(stack));

  const from = { folder, env: {}, read: (path: string) => fs.promises.readFile(path) };
  const fills = { fillsGaps: true, fillsAll: true, readsDotEnv: false };
  const { assumptions, loaded } = await completeStack([`${folder}/stack.yml`], from, fills);
  return assumedLines([...assumptions, ...fittingCluster(loaded.config).assumptions]).join('\n');
}

it.skipIf(process.platform === 'win32')('a pasted command touches only what it names (needs sh)', async () => {
  const constraints = ['node.hostname == $$(touch stray)', 'node.id == a\ntouch stray'];
  const script = await linesFor({
    services: {
      web: { image: 'nginx', configs: ['c'], networks: ['n'], deploy: { placement: { constraints } } },
      files: { image: 'nginx', volumes: ['share:/data'] },
    },
    configs: { c: { file: "./it's 100%.conf" } },
    networks: { n: { external: true, name: 'a;touch stray' } },
    volumes: { share: { driver_opts: { type: 'nfs', o: 'addr=a\ntouch stray', device: ':/x' } } },
  });
  expect(script.match(/touch stray/g)?.length).toBeGreaterThan(3);

  const tools = 'docker() { :; }; ssh() { :; }; alias docker-machine=:\n';
  execFileSync('sh', ['-c', tools + script], { cwd, stdio: 'pipe' });
  expect(fs.readdirSync(cwd)).toEqual(['My Stacks']);
  expect(fs.readdirSync(`${cwd}/My Stacks`)).toEqual(["it's 100%.conf", 'stack.yml']);
});
