import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { check } from './check';
import { connections } from './connections/command';
import { plan } from './plan';
import { run } from './testing/run';

it.each([
  ['check', check, 'json'],
  ['check', check, 'sarif'],
  ['plan', plan, 'json'],
  ['connections', connections, 'json'],
])('the JSON of %s escapes the commands for a build server or a terminal', async (_, command, format) => {
  const file = '##[error]\u009b2J\u202e.yml';
  const text = 'services: {web: {image: nginx, ports: ["80:80"], "##[error]": 1}}';
  const files = { [file]: format === 'sarif' ? text : text.replace(', "##[error]": 1', ', privileged: true') };
  const { out } = await run(command, '--format', format, '--stack', 'shop', path.join(folderWith(files), file));

  expect(out).not.toMatch(/##\[|[\u009b\u202e]/);
  expect(JSON.stringify(JSON.parse(out))).toContain('##[error]');
});
