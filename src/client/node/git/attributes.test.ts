import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readAttributes } from './attributes';
import { Git } from './git';
import { makeRepository } from './testing/repository';

it('reading a commit’s attributes leaves no file behind, whatever paths it has', async () => {
  const { root, at, write } = makeRepository({ file: '' });
  write({ '.gitattributes': 'file ident', '../temporary/own': '' });
  vi.stubEnv('TMPDIR', at('../temporary'));
  onTestFinished(() => void vi.unstubAllEnvs());

  const stored = Buffer.from('file eol=crlf');
  const changed = new Map(['.gitattributes', '../.gitattributes'].map((name) => [name, stored]));
  const { now, before } = await readAttributes(new Git(root), ['file'], changed);

  expect([now.get('file'), before.get('file')]).toEqual([{ ident: 'set' }, { eol: 'crlf' }]);
  expect(fs.readdirSync(at('../temporary'))).toEqual(['own']);
});
