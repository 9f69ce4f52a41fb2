import { expect, it } from 'vitest';
import '../../../test/shell-library.mjs';
import { hostPrograms } from '../../imitations/machine-tools/shell-programs';
import { testMachine } from '../shell/testing/testbed';
import { CellShell } from './cell-shell';
import { ShownText } from './shown-text';

it('the cells of a notebook share one shell, with its variables and working directory', async () => {
  const shell = new CellShell(testMachine({ programs: hostPrograms }));
  const run = async (lines: string): Promise<string> => {
    const said = new ShownText();
    const status = await shell.run(lines, (text) => said.write(text));
    return `${said.text}${status}`;
  };
  expect(await run('name=web\r\nmkdir x\ncd x')).toBe('0');
  expect(await run('echo $name\npwd\nfalse')).toBe('web\n/root/x\n1');
  expect(await run('ls /home')).toContain('No such file');
  expect(await run('echo "open')).toMatch(/a quote.*is missing\n2$/);
  expect(await run('nosuch')).toContain('127');
  // A cell gets no keyboard input, so its programs must not wait for an answer.
  expect(await run('ssh-keygen -q -t ed25519 -f key; passwd; ls key')).toMatch(/\nkey\n0$/);
  const endless = run('while sleep 1; do true; done');
  shell.interrupt();
  expect(await endless).toBe('130');
  expect(await run('exit 3')).toBe('3');
  expect(await run('echo "again $name"')).toBe('again \n0');
  shell.close();
});

it('ShownText keeps only the final state of progress lines that are redrawn', () => {
  const shown = new ShownText();
  shown.write('id\r\n0 of 2\r\n1/2: new \r\n2/2: new \r\n\x1b[3');
  shown.write('A\x1b[2K\r\x1b[32m2 of 2\x1b[0m\r\n1/2: running \r\n\x1b[K\r\n12345\b\b!\rab');
  expect(shown.text).toBe('id\n2 of 2\n1/2: running \n\nab3!5');
});
