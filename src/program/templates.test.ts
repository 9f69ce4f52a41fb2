// Checks and plans stack files that another tool fills in.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { check } from './check/command';
import { plan } from './plan';
import { catchOutput } from './testing/testbed';

const template = 'services:\n  web:\n    image: nginx:{{ tag }}\n    deploy:\n      replicas: {{ count }}\n';

describe.each([
  ['check', check],
  ['plan', plan],
])('%s', (_, command) => {
  async function run(files: Record<string, string>, argument = '') {
    const folder = folderWith({});
    onTestFinished(() => {
      vi.restoreAllMocks();
    });
    for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(folder, name), text);

    const printed: string[] = [];
    const print = (text: string) => void printed.push(text);
    catchOutput(print, print);
    return { status: await command([path.join(folder, argument)]), text: printed.join('') };
  }

  it.each<[string, Record<string, string>, number]>([
    ['passes placeholders', {}, 0],
    ['assumes a file that the same tool may write', { 'stack.yml': `${template}configs: {a: {file: a.conf}}` }, 0],
    ['fails for a mistake beside them', { 'stack.yml': template.replace('replicas', 'replikas') }, 1],
    ['fails if a script deploys them as they are', { 'go.sh': 'docker stack deploy -c stack.yml shop' }, 1],
  ])('%s', async (_, files, status) => {
    expect(await run({ 'stack.yml': template, ...files })).toMatchObject({ status });
  });

  it.each([
    ['', 0],
    ['stack.yml', 2],
  ])('with the argument %j says how to check a template with a condition', async (argument, status) => {
    const result = await run({ 'stack.yml': `${template}{% if a %}\n    user: a\n{% endif %}\n` }, argument);
    expect(result).toEqual({ status, text: expect.stringContaining('swarmscope check -') });
  });
});
