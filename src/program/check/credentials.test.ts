import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { catchOutput } from '../testing/testbed';
import { check } from './command';

const folder = folderWith({});
afterEach(() => vi.restoreAllMocks());

interface Edit {
  readonly column: number;
  readonly endColumn: number;
  readonly text: string;
}

it.each([
  [`environment: ['DB_PASSWORD="swordfish"']`, 'environment: [DB_PASSWORD=swordfish]'],
  [`labels: ['a.basicauth.users=me:$apr1$swordfish$Zq7xKv9w']`, 'me:$$apr1$$swordfish$$Zq7xKv9w'],
  [
    `healthcheck: {test: [CMD, redis-cli, -a, swordfish, ping, '||', exit, '1']}`,
    'redis-cli -a swordfish ping || exit 1',
  ],
])(
  'check hides the password when it prints a fix, and applying the fix keeps the password: %s',
  async (entry, fixed) => {
    const file = path.join(folder, 'stack.yml');
    const line = `services: {app: {image: redis:7, ${entry}}}`;
    fs.writeFileSync(file, line);
    let out = '';
    const keep = (text: string) => {
      out += text;
    };
    catchOutput(keep, keep);
    await check(['--format', 'json', file]);
    const fixes = (JSON.parse(out).diagnostics as { fix?: { edits: Edit[] } }[]).flatMap(({ fix }) => fix ?? []);
    expect(out).not.toMatch(/swordfish|Zq7x/);
    const results = fixes.map(({ edits }) =>
      edits
        .toSorted((a, b) => b.column - a.column)
        .reduce((text, edit) => text.slice(0, edit.column - 1) + edit.text + text.slice(edit.endColumn - 1), line)
        .replace(/["']/g, ''),
    );
    expect(results).toContainEqual(expect.stringContaining(fixed));
  },
);
