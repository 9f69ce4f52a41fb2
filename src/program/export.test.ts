import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { exportCommand } from './export';

it('export writes its file with mode 600, and warns about credentials and an omitted digest', async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'export-'));
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    said.mockRestore();
    fs.rmSync(folder, { recursive: true });
  });
  const [cluster, file] = [path.join(folder, 'cluster.json'), path.join(folder, 'stack.yml')];
  const digest = `sha256:${'a'.repeat(64)}`;
  const ContainerSpec = { Image: `redis:7@${digest}`, Env: ['A=Zx81kQp0'], Args: ['--requirepass', '(hidden)'] };
  fs.writeFileSync(cluster, JSON.stringify([{ ID: 'a', Spec: { Name: 'cache', TaskTemplate: { ContainerSpec } } }]));
  fs.writeFileSync(file, '', { mode: 0o644 });
  expect(await exportCommand(['--cluster', cluster, '-o', file])).toBe(0);
  expect(fs.statSync(file).mode & 0o777).toBe(0o600);
  expect(fs.readFileSync(file, 'utf8')).toMatch(/\$\{HIDDEN_1:\?\}.*A: Zx81kQp0/s);
  expect(said.mock.calls.join()).toMatch(
    new RegExp(`cache: .*pinned digest ${digest}.*contain credentials.*cache`, 's'),
  );
});
