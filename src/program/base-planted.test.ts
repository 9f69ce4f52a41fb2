// No file of a change starts a program, or chooses the commit that the change is compared with.
import fs from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { makeRepository, plantRepository } from '../client/node/git/testing/repository';
import { makeChange } from './testing/change';

const stack = (volume: string, more = '') =>
  `services: {db: {image: "redis:7", volumes: ["${volume}:/data"]${more}}}\nvolumes: {${volume}: {}}\n`;
const harmful = stack('other', ', typo: 1');

type Change = ReturnType<typeof makeChange>;

const plants: Record<string, (change: Change, text: string) => void> = {
  'the files of a Git folder': ({ at }, text) => plantRepository(at('deploy'), { 'stack.yml': text }, at('../ran')),
  'a submodule'({ at, git }, text) {
    git('rm', '-rf', 'deploy');
    git('-c', 'protocol.file.allow=always', 'submodule', 'add', makeRepository({ 'stack.yml': text }).root, 'deploy');
    plantRepository(at('deploy'), { 'stack.yml': text }, at('../ran'));
  },
};

describe.skipIf(process.platform === 'win32')('a change that brings', () => {
  function makePlanted(plant: (typeof plants)[string], text: string) {
    const change = makeChange({ 'deploy/stack.yml': stack('rows') });
    plant(change, text);
    change.git('add', '--all');
    return change;
  }

  it.each(Object.entries(plants))('%s is still compared with the user’s commit', async (_, plant) => {
    const { at, plan } = makePlanted(plant, stack('other'));

    for (const args of [['deploy/stack.yml'], ['deploy'], []])
      expect(await plan(...args)).toMatchObject({ status: 1, out: expect.stringContaining('data-left-behind') });
    expect(fs.existsSync(at('../ran'))).toBe(false);
  });

  it.each(Object.entries(plants))('%s still has its new error in check', async (_, plant) => {
    const { at, check } = makePlanted(plant, harmful);

    expect(await check('deploy/stack.yml')).toMatchObject({ status: 1, out: expect.stringContaining('unknown-key') });
    expect(fs.existsSync(at('../ran'))).toBe(false);
  });

  it('the files of a Git folder runs nothing for a user who stands there, although Git itself would', async () => {
    const { at, git, plan } = makePlanted(plants['the files of a Git folder']!, stack('other'));
    process.chdir(at('deploy'));

    expect((await plan()).status).toBe(1);
    expect(fs.existsSync(at('../ran'))).toBe(false);
    git('-C', 'deploy', 'cat-file', '--filters', 'HEAD:stack.yml');
    expect(fs.existsSync(at('../ran'))).toBe(true);
  });

  it('such files in a submodule with a damaged .git runs nothing', async () => {
    const { at, plan } = makePlanted(plants['a submodule']!, stack('other'));
    fs.rmSync(at('deploy/.git'));
    fs.mkdirSync(at('deploy/.git'));

    expect((await plan()).status).not.toBe(0);
    expect(fs.existsSync(at('../ran'))).toBe(false);
  });

  it('a variable for Git, Docker or Node in a file starts nothing', async () => {
    const { at, write, plan, check } = makeChange({ 'stack.yml': stack('rows') });
    const lines = [
      'GIT_CONFIG_COUNT=1\nGIT_CONFIG_KEY_0=filter.f.smudge\nGIT_CONFIG_VALUE_0=./bin/git',
      `PATH=${at('bin')}\nGIT_TRACE=${at('../ran')}\nDOCKER_HOST=ssh://127.0.0.1`,
    ];
    const planted = `#!/bin/sh\n: >'${at('../ran')}'\n`;
    write({ '.env': lines.join('\n'), 'swarmscope.yml': 'variables: .env', 'stack.yml': stack('other') });
    write({ '.gitattributes': '* filter=f', 'bin/git': planted, 'bin/ssh': planted });
    for (const name of ['bin/git', 'bin/ssh']) fs.chmodSync(at(name), 0o755);

    expect([(await plan()).status, (await check('--variables', '.env')).status]).toEqual([1, 0]);
    expect(fs.existsSync(at('../ran'))).toBe(false);
  });
});

it('a hook’s variables for Git change no result', async () => {
  const { at, plan } = makeChange({ 'stack.yml': stack('rows') }, { 'stack.yml': stack('other') });
  const other = makeRepository({ 'stack.yml': stack('other') });
  vi.stubEnv('GIT_DIR', other.at('.git'));
  vi.stubEnv('GIT_INDEX_FILE', other.at('.git/index'));
  vi.stubEnv('GIT_WORK_TREE', at('.'));
  onTestFinished(() => void vi.unstubAllEnvs());

  expect((await plan()).status).toBe(1);
});
