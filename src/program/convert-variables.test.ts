// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { convert } from './convert';
import { run } from './testing/run';

const record = 'fs.writeFileSync("seen", JSON.stringify({ env: process.env, args: process.argv.slice(1) }))';
const node = (code: string) => [process.execPath, '-e', code, '--'];

function standIn(uses: string, dotEnv: string, more = {}) {
  const folder = folderWith({ 'stack.yml': `services: {web: {command: "${uses}"}}`, '.env': dotEnv, ...more });
  const cwd = process.cwd();
  process.chdir(folder);
  onTestFinished(() => {
    process.chdir(cwd);
    vi.unstubAllEnvs();
  });

  const seen = () => (fs.existsSync('seen') ? JSON.parse(fs.readFileSync('seen', 'utf8')) : undefined);
  return { folder, seen, start: (...args: string[]) => run(convert, '--run', 'stack.yml', ...args) };
}

describe('convert --run', () => {
  it('gives a command its words and the stack’s variables as they are, and keeps none', async () => {
    const dotEnv = "A='\\\\files\\$(touch ran)'\nUID=7\nHISTCMD='PATH[$(touch ran)]'\nUNUSED=1\nMINE=file";
    const { seen, start } = standIn('$A $UID $HISTCMD $MINE', dotEnv);
    vi.stubEnv('MINE', 'own');

    expect(await start('--', ...node(record), '$A', '-h')).toEqual({ status: 0, out: '', err: '' });
    const { env, args } = seen();
    expect(env).toMatchObject({ A: '\\\\files\\$(touch ran)', UID: '7', MINE: 'own' });
    expect([args, env.UNUSED, process.env.A]).toEqual([['$A', '-h'], undefined, undefined]);
    expect(fs.existsSync('ran')).toBe(false);
  });

  it('takes several files, and needs no -- before the command', async () => {
    const { seen, start } = standIn('$A', 'A=1', { 'b.yml': 'x-variables: {B: "$${A}!"}', 'prod.env': 'A=2' });

    await start('--run', 'b.yml', '--variables', 'prod.env', ...node(record), '--variables');
    expect(seen()).toMatchObject({ env: { A: '2', B: '2!' }, args: ['--variables'] });
  });

  it.each([
    ...['DOCKER_HOST', 'docker_host', 'LD_PRELOAD', 'GIT_SSH_COMMAND', 'GIT_CONFIG_COUNT', 'SSH_ASKPASS', 'BASH_ENV'],
    ...['NODE_OPTIONS', 'PYTHONPATH', 'https_proxy', 'XDG_CONFIG_HOME', 'BUILDX_BUILDER', 'AWS_CONFIG_FILE'],
  ])('starts nothing if a file sets %s, but keeps the user’s own value', async (name) => {
    const { seen, start } = standIn(`$${name}`, `${name}=Zx81kq7`, { 'b.yml': `x-variables: {${name}: Zx81kq7}` });
    vi.stubEnv(name, undefined);

    for (const file of ['stack.yml', 'b.yml']) {
      const { status, err } = await run(convert, '--run', file, '--', ...node(record));
      expect([status, seen(), err.includes('Zx81kq7')]).toEqual([2, undefined, false]);
      expect(err).toContain(`"STACK_${name}: $\${${name}}" under x-variables`);
    }

    vi.stubEnv(name, '');
    await start('--', ...node(record));
    expect(seen().env[name]).toBe('');
  });

  it.each([
    ['AWS_ENDPOINT_URL', '{"credHelpers": {"registry.test": "ecr-login"}}', 2],
    ['GOOGLE_APPLICATION_CREDENTIALS', '{"credsStore": "gcr"}', 2],
    ['AZURE_TENANT_ID', '{"credsstore": "acr-env"}', 2],
    ['AWS_PROFILE', '{', 2],
    ['AWS_PROFILE', '{"credsStore": "", "credHelpers": {}, "auths": {"registry.test": {}}}', 0],
    ['REGION', '{"credsStore": "gcr"}', 0],
  ])('gives %s with the Docker settings %s the status %i', async (name, settings, expected) => {
    const { folder, seen, start } = standIn(`$${name}`, `${name}=x`, { 'docker/config.json': settings });
    vi.stubEnv(name, undefined);
    vi.stubEnv('DOCKER_CONFIG', path.join(folder, 'docker'));
    expect([(await start('--', ...node(record))).status, seen()?.env[name]]).toEqual(
      expected ? [2, undefined] : [0, 'x'],
    );

    vi.stubEnv('DOCKER_CONFIG', path.join(folder, 'absent'));
    expect((await start('--', ...node(''), '--config', 'docker')).status).toBe(expected);
    expect((await start('--', ...node(''))).status).toBe(0);
  });

  it('gives a command a private copy of an env file, and removes it even if the command fails', async () => {
    const stack = 'services: {web: {env_file: $FILE}}\nx-variables: {FILE: {env_file: web.env}}';
    const { start } = standIn('', '', { 'stack.yml': stack, 'web.env': 'export A="1 2"' });
    const look = `const { FILE } = process.env;
      fs.writeFileSync("seen", JSON.stringify([FILE, fs.readFileSync(FILE, "utf8"), fs.statSync(FILE).mode & 0o077]));
      process.exit(3)`;

    expect((await start('--', ...node(look))).status).toBe(3);
    const [copy, text, othersMode] = JSON.parse(fs.readFileSync('seen', 'utf8'));
    expect([text, fs.existsSync(path.dirname(copy))]).toEqual([expect.stringMatching(/^A=1 2$/m), false]);
    if (process.platform !== 'win32') expect(othersMode).toBe(0);
  });

  it('passes the names that only look like a program’s settings', async () => {
    const names = ['GIT_SHA', 'GIT_SSH_PORT', 'DOCKER_REGISTRY', 'SSH_PORT', 'NODE_NAME', 'TRUSTED_PROXY', 'ENV'];
    const { seen, start } = standIn(`$${names.join(' $')}`, `${names.join('=x\n')}=x`);
    for (const name of names) vi.stubEnv(name, undefined);

    await start('--', ...node(record));
    expect(names.filter((name) => seen().env[name] !== 'x')).toEqual([]);
  });

  it('refuses a value that no variable can hold, without showing it', async () => {
    const { status, err } = await standIn('', '', { 'stack.yml': 'x-variables: {A: "Zx81\\0kq7"}' }).start('true');
    expect([status, err]).toEqual([2, expect.stringMatching(/^(?!.*Zx81).*NUL/)]);
  });

  it.skipIf(process.platform === 'win32')('ends as its command does', async () => {
    const { folder, start } = standIn('', '', { docker: '#!/bin/sh\n', text: '' });
    fs.chmodSync('docker', 0o755);
    const statusOf = async (...command: string[]) => (await start('--', ...command)).status;

    expect(await statusOf(...node('process.exit(3)'))).toBe(3);
    expect(await statusOf(...node('process.kill(process.pid, "SIGTERM")'))).toBe(143);
    expect([await statusOf('./docker'), await statusOf('./text'), await statusOf('./gone')]).toEqual([0, 126, 127]);

    vi.stubEnv('PATH', `.:${path.join(folder, 'bin')}`);
    expect(await start('docker')).toMatchObject({ status: 127, err: "swarmscope: docker isn't on the PATH\n" });
  });

  it.skipIf(process.platform === 'win32')('passes a request to stop on to its command', async () => {
    const { start } = standIn('', '');
    const waits = 'process.on("SIGHUP", () => process.exit(9)); fs.writeFileSync("up", ""); setTimeout(() => {}, 6e4)';
    const listeners = process.listenerCount('SIGHUP');

    const ended = start('--', ...node(waits));
    await expect.poll(() => fs.existsSync('up')).toBe(true);
    process.listeners('SIGHUP').at(-1)?.('SIGHUP');

    expect([(await ended).status, process.listenerCount('SIGHUP')]).toEqual([9, listeners]);
  });

  it.each([[[]], [['--']], [['-o', 'a.yml', 'true']]])('refuses the further words %j', (words) =>
    expect(standIn('', '').start(...words)).rejects.toThrow('--run takes only --variables'),
  );
});
