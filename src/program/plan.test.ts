import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { plan } from './plan';
import { catchOutput } from './testing/testbed';

let folder: string;
let out: string;
let err: string;

beforeEach(() => {
  folder = folderWith({});
  [out, err] = ['', ''];
  catchOutput(
    (text) => {
      out += text;
    },
    (text) => {
      err += text;
    },
  );
});
afterEach(() => {
  vi.restoreAllMocks();
});

function stack(text: string): string {
  const file = path.join(folder, 'shop-stack.yml');
  fs.writeFileSync(file, text);
  return file;
}

it('plan exits with 0 when the stack converges, and names the stack after its file', async () => {
  expect(await plan([stack('services: {web: {image: nginx}}\n'), '--format', 'json'])).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ stack: 'shop' });
});

it('plan exits with 1 when the deployment would be refused', async () => {
  const refused = 'services: {web: {image: nginx, ports: ["80:80"], deploy: {endpoint_mode: dnsrr}}}\n';
  expect(await plan([stack(refused)])).toBe(1);
});

it('plan lists all missing variables, and tries example values with --assume', async () => {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: these are variables of the file
  const text = 'services: {web: {image: "nginx:${TAG:?}", configs: [a]}}\nconfigs: {a: {file: "./${NAME:?}.conf"}}\n';
  expect(await plan([stack(text)])).toBe(1);
  expect(out).toMatch(/need a value:\n {6}TAG\n {6}NAME\n/);
  out = '';
  expect(await plan(['--assume', stack(text.replace('configs: [a]', 'command: ngnix'))])).toBe(1);
  expect(out).toContain('exec: ngnix: not found');
});

it('plan leaves a host on an external network open, because another stack may have it', async () => {
  const text = (networks: string) =>
    `services: {web: {image: acme/web, networks: [edge], environment: {DB_URL: "postgres://datbase:5432/x"}}}\n${networks}\n`;
  expect(await plan([stack(text('networks: {edge: {external: true}}'))])).toBe(0);
  expect(out).toMatch(/^Not checked:\n(?: .*\n)* +shop_web → datbase/m);
});

it('plan shows the line of an error in the file, and of a connection that would fail', async () => {
  const text = 'services:\n  web: {image: nginx, networks: [frnt]}\nnetworks: {front: {}}\n';
  expect(await plan([stack(text)])).toBe(1);
  expect(out).toMatch(
    /undefined network "frnt"[\s\S]*shop-stack\.yml:2 {2}This .*"frnt"\. {2}\[undeclared\]\n +fix: Change to "front"/,
  );
  out = '';
  const apart =
    'services:\n  web: {image: x, networks: [a], environment: {DB_HOST: db}}\n  db: {image: redis}\nnetworks: {a: {}}\n';
  expect(await plan([stack(apart)])).toBe(1);
  expect(out).toMatch(
    /the tasks would start, .*a connection would fail\n[\s\S]*shop-stack\.yml:2 {2}shop_web → db .*share no network/,
  );
});

it('plan --fail-on doubt exits with 1 for an unchecked setting of this stack, but not for a general caveat', async () => {
  expect(await plan([stack('services: {web: {image: acme/web}}\n'), '--fail-on=doubt'])).toBe(0);
  const file = stack('services: {web: {image: acme/web, sysctls: {net.core.somaxconn: 1024}}}\n');
  expect(await plan([file])).toBe(0);
  out = '';
  expect(await plan([file, '--fail-on=doubt', '--detailed-exitcode', '--format', 'json'])).toBe(1);
  expect(JSON.parse(out).notChecked).toMatchObject([
    { kind: 'specific', services: ['shop_web'] },
    { kind: 'standing' },
  ]);
  expect(err).toContain('--fail-on doubt');
});

it("plan exits with 2 when a file doesn't exist", async () => {
  expect(await plan([path.join(folder, 'none.yml')])).toBe(2);
  expect(err).toMatch(/^swarmscope: open .*none\.yml: no such file or directory\n$/);
});

it("plan escapes a file's newlines and terminal sequences, so it prints no CI workflow commands", async () => {
  const text = 'services: {"a\\n::stop-commands::x\\e[2J": {image: nginx}}\n';
  expect(await plan([stack(text)])).toBe(1);
  expect(out).toContain('\\u001b[2J');
  // biome-ignore lint/suspicious/noControlCharactersInRegex: it must not be there
  expect(`${out}${err}`).not.toMatch(/\x1b|^\s*::/m);
});
