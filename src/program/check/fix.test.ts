import fs from 'node:fs';
import path from 'node:path';
import { applyPatch } from 'diff';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { checkTexts } from '../../stack/fixes/testing/stacks';
import { SourceDocument } from '../../stack/yaml/source';
import { judge } from '../../trials/judge/judge';
import { convert } from '../convert';
import { run } from '../testing/run';
import { check } from './command';
import { checkFormats } from './formats';

const before = `services:
  web:
    image: acme/web # café 😀
    privileged: true
    environment: {PASSWORD: Zx81kq7w}
    scale: 2
`;
const after = before.replace('scale: 2', 'deploy:\n      replicas: 2');

const fileWith = (text: string, name = 'stack.yml') => path.join(folderWith({ [name]: text }), name);
const read = (file: string) => fs.readFileSync(file, 'utf8');
const onPosix = it.skipIf(process.platform === 'win32');

it('check counts the fixes, --fix applies the safe ones, and --unsafe-fixes the others', async () => {
  const file = fileWith(before);
  expect(await run(check, file)).toMatchObject({
    status: 1,
    out: expect.stringContaining('1 can be fixed with --fix, and 1 more with --unsafe-fixes.\n'),
  });
  expect(read(file)).toBe(before);

  const { status, out } = await run(check, '--fix', file);
  expect([status, read(file)]).toEqual([0, after]);
  expect(out).toContain('1 can be fixed with --fix --unsafe-fixes.\n');
  expect(out).toMatch(
    /^Fixed 1 problem in .*\n {4}web: Replace "scale" with deploy.replicas: 2 .*0 errors, 1 warning/s,
  );

  const json = await run(check, '--fix', '--unsafe-fixes', '--format', 'json', file);
  expect(JSON.parse(json.out)).toEqual({ diagnostics: [] });
  await expect(run(check, '--unsafe-fixes', file)).rejects.toThrow('needs --fix or --diff');
});

it('--diff writes nothing, and shows a credential only if asked', async () => {
  const file = fileWith(before);
  const hidden = await run(check, '--diff', '--fix', file);

  expect([hidden.status, read(file)]).toEqual([1, before]);
  expect(hidden.out).not.toContain('Zx81kq7w');
  expect(applyPatch(before, (await run(check, '--diff', '--show-values', file)).out)).toBe(after);
  expect(await run(check, '--diff', fileWith(after))).toMatchObject({ status: 0, out: '' });
});

it('a terminal shows the lines that a fix writes', () => {
  const text = checkFormats.text(judge(checkTexts(before)), new Map([['0.yml', new SourceDocument(before)]]), {
    showsLines: true,
  });
  expect(text.match(/^ +\+.*/gm)).toEqual(['      +     deploy:', '      +       replicas: 2']);
});

it('a terminal shows and underlines the line of an error, but not that of a warning', () => {
  const files = new Map([['0.yml', new SourceDocument(before)]]);
  const print = (showsLines: boolean) => checkFormats.text(judge(checkTexts(before)), files, { showsLines });
  const excerptLine = /^ +\d* \|.*/gm;

  expect(print(true)).toContain('1 error, 1 warning');
  expect(print(true).match(excerptLine)).toEqual(['    6 |     scale: 2', '      |     ^^^^^']);
  expect(print(false)).not.toMatch(excerptLine);
});

it.each<[string, (text: string) => Buffer]>([
  ['a byte-order mark and CRLF', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
  ['UTF-16 LE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16 BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('--fix keeps %s, and the mode', async (_, encode) => {
  const file = fileWith('');
  fs.writeFileSync(file, encode(before));
  fs.chmodSync(file, 0o662);
  const { mode } = fs.statSync(file);

  await run(check, '--fix', file);
  expect(fs.readFileSync(file)).toEqual(encode(after));
  expect(fs.statSync(file).mode).toBe(mode);
});

it('--fix quotes a number as it is written', async () => {
  const file = fileWith('services:\n  web:\n    image: acme/web\n    command: [chmod, 0755, 1.10]\n    cpus: 1.50\n');
  await run(check, '--fix', file);
  expect(read(file)).toMatch(/\[chmod, "0755", "1.10"\].*cpus: "1.50"/s);
});

describe('--fix never writes', () => {
  it.each([
    ['stack.yml', before.replace('acme/web', '{{ image }}')],
    ['stack.yml.j2', before],
  ])('the template %s', async (name, text) => {
    const file = fileWith(text, name);
    await run(check, '--fix', file);
    expect(read(file)).toBe(text);
  });

  it('a file that the search only suspects', async () => {
    const text = `${before}    deploy: {replicas: 2}\n`;
    const folder = folderWith({
      'a/docker-compose.yml': text,
      'b/shop.yml': text,
      'up.sh': 'docker stack deploy -c b/shop.yml shop',
    });

    await run(check, '--fix', folder);
    expect(['a/docker-compose.yml', 'b/shop.yml'].map((name) => read(path.join(folder, name)) === text)).toEqual([
      true,
      false,
    ]);
  });

  it('a read-only file', async () => {
    const file = fileWith(before);
    fs.chmodSync(file, 0o444);

    expect(await run(check, '--fix', file)).toMatchObject({ status: 2, err: expect.stringContaining('read-only') });
    expect(read(file)).toBe(before);
  });

  it('a file with another hard link', async () => {
    const file = fileWith(before);
    fs.linkSync(file, `${file}.link`);

    expect(await run(check, '--fix', file)).toMatchObject({ status: 2, err: expect.stringContaining('hard links') });
    expect(read(file)).toBe(before);
  });

  onPosix('through a link that leaves the project (needs links)', async () => {
    const targets = [fileWith(before), fileWith(before)] as const;
    for (const [index, target] of targets.entries()) {
      const link = path.join(targets[0], '..', `link${index}.yml`);
      fs.symlinkSync(target, link);
      await run(check, '--fix', link);
    }
    expect(targets.map(read)).toEqual([after, before]);
  });
});

describe('convert', () => {
  it('is named by check in a folder that has only a Compose file', async () => {
    const advice = /swarmscope convert \S*compose.yaml'? -o \S*stack.yml/;
    const output = async (files: Record<string, string>) => Object.values(await run(check, folderWith(files))).join();

    expect(await output({ 'compose.yaml': before })).toMatch(advice);
    expect(await output({ 'compose.yaml': before, 'stack.yml': after })).not.toMatch(advice);
  });

  it('prints or writes the result, and never overwrites a file', async () => {
    const file = fileWith(before, 'compose.yaml');
    const output = path.join(file, '..', 'stack.yml');
    const converted = after.replace('    privileged: true\n', '');
    fs.chmodSync(file, 0o600);

    expect(await run(convert, file)).toEqual({
      status: 0,
      out: converted,
      err: expect.stringContaining('"privileged"'),
    });
    expect((await run(convert, file, '-o', output)).out).toContain('deploy --context CONTEXT -c stack.yml');
    expect(await run(convert, file, '-o', file)).toMatchObject({
      status: 2,
      err: expect.stringContaining('already exists'),
    });
    expect([read(file), read(output)]).toEqual([before, converted]);
    expect(fs.statSync(output).mode).toBe(fs.statSync(file).mode);
  });

  it.each([
    ['deploy: {replicas: 2}', 0],
    ['deploy: {placement: {constraints: [node.role == worker, node.role == manager]}}', 1],
    ['network_mode: "container:vpn"', 1],
  ])('ends with a plan, which gives {%s} the status %i', async (setting, expected) => {
    const { status, err } = await run(convert, fileWith(`services: {web: {image: nginx, ${setting}}}`));
    expect([status, err.includes('won’t work')]).toEqual([expected, expected === 1]);
  });

  it('exits with 1 for two services that Compose kept apart too, as the plan does', async () => {
    const web = '{image: nginx, environment: [URL=redis://db:6379], networks: [a]}';
    const { status, err } = await run(
      convert,
      fileWith(`services: {web: ${web}, db: {image: redis}}\nnetworks: {a: {}}`),
    );
    expect([status, err]).toEqual([1, expect.stringMatching(/\bdb\b.*\[no-shared-network\]/)]);
  });

  it('exits with 1 if the result has an error', async () => {
    expect((await run(convert, fileWith('services: {web: {user: a}}'))).status).toBe(1);
  });
});
