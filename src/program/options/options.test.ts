import { execFileSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { maxBackupBytes, retentionDays } from '../../client/user-files/node/backup/journal';
import { probeImage } from '../../diagnosis/probe/temporary';
import { splitWords } from '../../formats/words';
import { registryModes } from '../../simulation/engine/config';
import { eras } from '../../simulation/network/eras/era';
import { engineOf, stackArguments } from '../arguments';
import { chooseSwarm } from '../choose-swarm';
import { run } from '../testing/run';
import { completionScripts } from './completion';
import { printHelp } from './help';
import { readCommandLine } from './read';
import type { CommandName } from './table';
import { commands } from './table';

it.each([
  ['--fromat=json', "unknown option: --fromat. Did you mean '--format'?"],
  ['-format', "unknown option: -format. Did you mean '--format'?"],
  ['--detailed', "Did you mean '--detailed-exitcode'?"],
  ['--constructor=secret', 'unknown option: --constructor\n'],
  ['--format', '--format needs a value: text, json or markdown'],
  ['--host --prune', '--host needs a value'],
  ['--verbose=no', '--verbose takes no value'],
  ['--fail-on all', "--fail-on must be failure, harm, doubt or warning, not 'all'"],
])('plan %s is refused with "%s"', (line, message) => {
  expect(() => readCommandLine('plan', line.split(' '))).toThrow(message);
});

it("the table accepts the same command lines as Node's strict parser", async () => {
  const options = { output: { type: 'string', short: 'o' }, help: { type: 'boolean', short: 'h' } } as const;
  const word = fc.constantFrom(
    ...'-o -ox -ho -hx --output --output= --output=-x --help --help=1 -- - x --x'.split(' '),
    '',
  );
  const outcome = (parse: () => unknown) => {
    try {
      return JSON.stringify(parse());
    } catch {
      return 'refused';
    }
  };

  await fc.assert(
    fc.property(fc.array(word, { maxLength: 4 }), (args) => {
      expect(outcome(() => readCommandLine('export', args))).toBe(
        outcome(() => parseArgs({ args, options, allowPositionals: true })),
      );
    }),
    { numRuns: 500 },
  );
});

it("the table has the right values of the modules that it doesn't load", () => {
  expect(commands.serve.options.era.choices).toEqual(eras);
  expect(commands.serve.options.registry.choices).toEqual(registryModes);
  expect(commands.doctor.options['probe-image'].text).toContain(probeImage);
  expect(commands.restore.notes[0]).toContain(`${retentionDays} days, and up to ${maxBackupBytes / 2 ** 30} GB`);
});

it('--engine takes any version of Docker', () => {
  expect([engineOf({ engine: 'v29.1' }), engineOf({ engine: '20.10' }), engineOf({})]).toEqual([
    '29',
    '20.10',
    undefined,
  ]);
  expect(() => engineOf({ engine: 'new' })).toThrow('a version of Docker');
});

it('a word after -c names the stack, unless it is a file', () => {
  const values = { 'compose-file': ['a.yml'] };
  expect(stackArguments(values, ['shop'])).toEqual({ files: ['a.yml'], stack: 'shop' });
  expect(stackArguments(values, ['LICENSE'])).toEqual({ files: ['a.yml', 'LICENSE'] });
  expect(stackArguments({}, ['shop'])).toEqual({ files: ['shop'] });
});

it('an empty --host or --context is refused', async () => {
  vi.stubEnv('DOCKER_CONFIG', folderWith({}));
  vi.stubEnv('DOCKER_HOST', 'unix:///other.sock');
  onTestFinished(() => void vi.unstubAllEnvs());
  // This only looks the address up, and connects to nothing.
  const lookUp = ([host]: string[]) => chooseSwarm({ host }, 'read').then(() => 0);

  expect((await run(lookUp, 'unix:///given.sock')).err).toBe('');
  for (const host of ['', ' ']) await expect(chooseSwarm({ host }, 'read')).rejects.toThrow('--host is empty');
  await expect(chooseSwarm({ context: '' }, 'read')).rejects.toThrow(/--context is empty.*other\.sock/);
});

it.runIf(process.platform === 'linux').each([
  ['ch', 'check\nchaos'],
  ['plan --fa', '--fail-on'],
  ['plan --fail-on h', 'harm'],
  ['check --fail-on x', ''],
  ['check --format = s', 'sarif'],
  ['doctor --ignore lo', 'local-data'],
  ['diff -c m', 'my stack.yml'],
  ['lab po', 'poweroff'],
])('bash completes "%s" with %j', (line, offered) => {
  const script = `${completionScripts.get('bash')?.(['local-data'])}
    COMP_WORDS=(swarmscope ${line}); COMP_CWORD=${line.split(' ').length}; _swarmscope; printf '%s\\n' "\${COMPREPLY[@]}"`;
  const cwd = folderWith({ 'my stack.yml': '' });
  expect(execFileSync('bash', ['--norc', '-c', script], { cwd, encoding: 'utf8' }).trim()).toBe(offered);
});

it.each(Object.keys(commands) as CommandName[])('the help of %s starts with examples that it accepts', async (name) => {
  const examples = Object.keys(commands[name].examples);
  const { out } = await run(async () => printHelp(name));

  expect([2, 3]).toContain(examples.length);
  expect(out.split('\n\n')[2]).toMatch(`Examples:\n  swarmscope ${name} `);
  // The shell reads its own command line.
  for (const words of name === 'sh' ? [] : examples)
    expect(() => readCommandLine(name, splitWords(words))).not.toThrow();
});

it('a long help groups its options', async () => {
  const { out } = await run(async () => printHelp('plan'));

  expect(out).toMatch(/The exit status:\n +--fail-on/);
  expect((await run(async () => printHelp('restore'))).out).toMatch(/\nOptions:\n +--list/);
});
