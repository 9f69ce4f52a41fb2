import { expect, it } from 'vitest';
import { redactFile, redactValue } from './passwords';
import { Redactor } from './redactor';

it.each([
  ['/Dockerfile', '\uFEFFarg A_TOKEN=@\r\nENV B=1 \\\r\n# why\r\n  C_PASS="@"\r\nENV D_TOKEN=$A_TOKEN\r\n'],
  ['/.env.local', "\uFEFFdb_password = '@'\r\n# OLD_SECRET=@ # why\nTOKEN_FILE=/t\nURL=redis://:@@cache\n"],
  ['/Dockerfile', 'ARG BASE=node:20-alpine\nENV PATH=bin:$PATH A=@\nCMD ["redis-server", "--requirepass", "@"]\n'],
  ['/root/.npmrc', '//registry.test/:_authToken=@\n'],
])('redaction replaces the passwords in %s, and changes nothing else', (path, text) => {
  const filled = (password: string) => text.replace(/(?<!@)@/g, password);
  expect(redactFile(new Redactor(), path, filled('hunter2'))).toBe(filled('left-out-1'));
});

it("redaction removes registry logins from a container's Docker config.json", () => {
  expect(redactFile(new Redactor(), '/root/.docker/config.json', '{"auths":{"r":{"auth":"YTpi"}}}')).toBe('{}');
});

it.each([
  ['root', 'mysql -u root -proot < /root/a', 'mysql -u root -pleft-out-1 < /root/a'],
  ['shop', 'curl shop --password shop', 'curl shop --password left-out-1'],
  ['hunt', 'hunt hunter shunt', 'left-out-1 hunter shunt'],
  ['a"b(c d1', '"a\\"b(c d1" a%22b(c%20d1', '"left-out-1" left-out-1'],
  ['Hunter22', `${btoa('Hunter22')} ${btoa('Hunter22\n')}`, `${btoa('left-out-1')} ${btoa('left-out-1\n')}`],
  ['Hunter22', '\0Hunter22\0', '\0xxxxxxxx\0'],
  ['k'.repeat(300), `<${'k'.repeat(300)}>`, '<left-out-1>'],
])(
  'redaction replaces a known password in other text, but not inside longer words or names: case %#',
  (password, text, shown) => {
    const left = new Redactor();
    left.secret(password);
    left.name('shop_web');
    left.close();
    expect(left.within(text)).toBe(shown);
  },
);

it('a secret that is too large for the engine is still too large after redaction', () => {
  expect(new Redactor().secret('é'.repeat(300_000)).length).toBe(600_000);
});

it.each([
  ['ANY', '§'],
  ['JAVA_OPTS', '-Xmx512m -Dshop.licence=§'],
  ['SENTRY_DSN', 'https://§@errors.test/1'],
  ['FEED', 'http://feed:8080/items?k=§&page=2'],
  ['SETTINGS', '{"server": true, "x": "§"}'],
  ['DB', 'Server=db;User Id=sa;Password=§'],
  ['FLASK_APP', 'main:app'],
  ['SCHEDULE', '*/5 * * * *'],
])('redaction keeps the parts of the variable %s that its program needs', (name, value) => {
  expect(redactValue(new Redactor(), name, value.replace('§', 'Zx81kQp0'))).toBe(value.replace('§', 'left-out-1'));
});
