import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { exportCommand } from './export';

const Image = `redis:7@sha256:${'a'.repeat(64)}`;

async function exportWith(...options: string[]) {
  const folder = folderWith({});
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    said.mockRestore();
  });
  const [cluster, file] = [path.join(folder, 'cluster.json'), path.join(folder, 'stack.yml')];
  const ContainerSpec = { Image, Env: ['A=Zx81kQp0'], Args: ['--requirepass', '(hidden)'] };
  fs.writeFileSync(cluster, JSON.stringify([{ ID: 'a', Spec: { Name: 'cache', TaskTemplate: { ContainerSpec } } }]));
  fs.writeFileSync(file, '', { mode: 0o644 });

  expect(await exportCommand(['--cluster', cluster, '-o', file, ...options])).toBe(0);
  return { text: fs.readFileSync(file, 'utf8'), mode: fs.statSync(file).mode & 0o777, said: said.mock.calls.join() };
}

it('export keeps a digest, and names the variables whose values a snapshot lacks', async () => {
  const { text, said } = await exportWith();

  expect(text).toMatch(/\$\{HIDDEN_1:\?\}.*A: \$\{A:\?\}/s);
  expect(text).toContain(Image);
  expect(said).toContain('Set HIDDEN_1 before');
});

it('export --show-values writes the credentials, into a file with mode 600', async () => {
  const { text, mode } = await exportWith('--show-values');

  expect(text).toMatch(/\$\{HIDDEN_1:\?\}.*A: Zx81kQp0/s);
  expect(mode).toBe(0o600);
});
