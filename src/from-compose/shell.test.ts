// biome-ignore-all lint/suspicious/noTemplateCurlyInString: env files have variables
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parseDotEnv } from '../stack/compose/dotenv';
import { exportCommand, shellWord } from './shell';

const envFile = (text: string) => ({ name: 'my.env', text, variables: parseDotEnv(text, () => undefined) });

it
  .skipIf(process.platform === 'win32')
  .each([
    'A=plain # why',
    "export A='a $b'",
    'B=1\r\nA=x y&z=${B};w\r\n',
    'A=a`echo b`$(echo c)',
    'UID=1\nA="a b"',
    'A=~/é x',
  ])('a real shell gets the value of %j as Compose does (needs sh)', (text) => {
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'env-'));
  onTestFinished(() => fs.rmSync(cwd, { recursive: true }));
  fs.writeFileSync(path.join(cwd, 'my.env'), text);

  const file = envFile(text);
  const printed = execFileSync('sh', ['-ec', `${exportCommand(file, 'A', 'COPY')}; printenv COPY`], { cwd });
  expect(String(printed)).toBe(`${file.variables.A}\n`);
});

it('no command sets a variable that steers the shell or docker, or a value that it would get wrong', () => {
  expect(exportCommand(envFile('DOCKER_HOST=a'), 'DOCKER_HOST')).toBeUndefined();
  expect(exportCommand(envFile('A="one\\ntwo"'), 'A')).toBeUndefined();
});

it('a word lets the shell fill in variables, and nothing else', () => {
  expect(shellWord('a;`b`$C')).toBe('\'a;`b`\'"$C"');
  expect(shellWord('${A:-$(id)}')).toBeUndefined();
});
