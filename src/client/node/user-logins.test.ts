import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { userLogins } from './user-logins';

const folder = folderWith({});

async function sent(settings: object | string, image: string, env: object = {}): Promise<unknown> {
  fs.writeFileSync(
    path.join(folder, 'config.json'),
    typeof settings === 'string' ? settings : JSON.stringify(settings),
  );
  const login = await userLogins({ env: { DOCKER_CONFIG: folder, PATH: folder, ...env } })(image);
  return login && JSON.parse(Buffer.from(login.auth, 'base64url').toString());
}

it('a login in config.json is used only for images of its own registry', async () => {
  const settings = { auths: { 'https://r.example/v1/': { auth: btoa('me:a:b') } } };
  expect(await sent(settings, 'r.example/app')).toEqual({
    username: 'me',
    password: 'a:b',
    serveraddress: 'r.example',
  });
  expect(await sent(settings, 'nginx')).toBeUndefined();
  await expect(sent('{"auths": hunter2', 'nginx')).rejects.toThrow(
    /json can't be read: it isn't a valid settings file$/,
  );
});

it('DOCKER_AUTH_CONFIG takes precedence over config.json, unless it is invalid or lacks the registry', async () => {
  const settings = { auths: { 'r.example': { registrytoken: 'r' }, 's.example': { registrytoken: 's' } } };
  const env = { DOCKER_AUTH_CONFIG: JSON.stringify({ auths: { 'r.example': { auth: btoa('ci:pw') } } }) };
  expect(await sent(settings, 'r.example/app', env)).toMatchObject({ username: 'ci', password: 'pw' });
  expect(await sent(settings, 's.example/app', env)).toMatchObject({ registrytoken: 's' });
  expect(await sent(settings, 'r.example/app', { DOCKER_AUTH_CONFIG: '{' })).toMatchObject({ registrytoken: 'r' });
});

it.skipIf(process.platform === 'win32')(
  "a registry's own credential helper takes precedence over credsStore",
  async () => {
    const script = `#!/bin/sh\nread server\n[ $server = r.example ] || { echo credentials not found in native keychain; exit 1; }\necho '{"Username":"<token>","Secret":"t"}'`;
    fs.writeFileSync(path.join(folder, 'docker-credential-own'), script, { mode: 0o755 });
    const settings = { credsStore: 'gone', credHelpers: { 'r.example': 'own', 's.example': 'own' } };
    expect(await sent(settings, 'r.example/app')).toMatchObject({ identitytoken: 't' });
    expect(await sent(settings, 's.example/app')).toBeUndefined();
    await expect(sent(settings, 'nginx')).rejects.toThrow(/docker-credential-gone .* isn't on the PATH/);
  },
);
