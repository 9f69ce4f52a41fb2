// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
// The law: a second deployment of the same stack writes nothing, however disturbed its place is. A real edit goes out.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import type { EngineClient } from '../client/engine-client';
import { deploy } from './deploy/command';
import { run } from './testing/run';
import { servedSwarm } from './testing/served-swarm';

const password = 'Zq7xKv9wAb12';

/** The ways in which a service can get its password. */
const ways = {
  long: { environment: { DB_PASSWORD: '${DB_PASSWORD}' } },
  listed: { environment: ['DB_PASSWORD=$DB_PASSWORD'] },
  bare: { environment: ['DB_PASSWORD'] },
  blank: { environment: { DB_PASSWORD: '' } },
  optional: { environment: { DB_PASSWORD: '${DB_PASSWORD:-}' } },
  defaulted: { environment: { DB_PASSWORD: '${DB_PASSWORD:-admin}' } },
  address: { environment: { DB_URL: 'acme://app:${DB_PASSWORD:-}@db.example.com/app' } },
  computed: { environment: { DB_URL: '${DB_URL}' } },
  argument: { command: ['serve', '--password', '${DB_PASSWORD:-}'] },
  label: { labels: { 'acme.password': '${DB_PASSWORD:-}' } },
  filed: { env_file: 'web.env' },
  bareInFile: { env_file: 'bare.env' },
};

const extras = {
  secret: { secrets: ['token'] },
  config: { configs: ['site'] },
  user: { hostname: '${USER:-nobody}' },
  home: { volumes: ['~/site:/site:ro'] },
};

interface Place {
  files: Record<string, string | undefined>;
  shell: Record<string, string | undefined>;
}

type Change = (place: Place) => void;

const inEachFile =
  (change: (text: string) => string, names?: readonly string[]): Change =>
  ({ files }) => {
    for (const name of names ?? Object.keys(files)) files[name] &&= change(files[name]);
  };

const privateFiles = ['token.txt', 'web.env', 'prod.env'];
const withPassword = (value: string) => inEachFile((text) => text.replaceAll(password, value), privateFiles);
const withShell =
  (variables: Place['shell']): Change =>
  ({ shell }) =>
    void Object.assign(shell, variables);

/** These must not even stop a real edit. */
const harmless: Record<string, Change> = {
  lineEnds: inEachFile((text) => text.replaceAll('\n', '\r\n')),
  byteOrderMark: inEachFile((text) => `\ufeff${text}`),
  otherVariables: withShell({ EDITOR: 'vi', NPM_TOKEN: 'Hh3kPq0sLm48', COLUMNS: '80' }),
};

const accidents: Record<string, Change> = {
  missingFile: ({ files }) => void delete files['prod.env'],
  emptyInFiles: withPassword(''),
  blankFiles: inEachFile(() => '\n', privateFiles),
  emptyInShell: withShell({ DB_PASSWORD: '', TAG: '' }),
  localPassword: withShell({ DB_PASSWORD: 'local-dev' }),
  sourcedFromWindows: withShell({ DB_PASSWORD: `${password}\r` }),
  otherUser: withShell({ USER: 'ben', HOME: '/home/ben' }),
  otherHost: (place) => withShell({ DOCKER_HOST: place.shell.OTHER_HOST })(place),
  lockedToken: inEachFile(() => '\0GITCRYPT\0\x12k', ['token.txt']),
  encryptedValues: withPassword('ENC[AES256_GCM,data:Tm2c,type:str]'),
  pointer: inEachFile(() => 'version https://git-lfs.github.com/spec/v1\nsize 9\n', ['site.txt']),
};

const edits: Record<string, Change> = {
  tag: withShell({ TAG: '2' }),
  password: withPassword('Tm2cWy8dJe61'),
  token: inEachFile((text) => `new-${text}`, ['token.txt']),
  page: inEachFile((text) => `${text}port = 81\n`, ['site.txt']),
};

const keysOf = <Key extends string>(table: Record<Key, unknown>) => Object.keys(table) as Key[];

const cases = fc.record({
  services: fc.array(fc.record({ way: fc.constantFrom(...keysOf(ways)), more: fc.subarray(keysOf(extras)) }), {
    minLength: 1,
    maxLength: 2,
  }),
  quirks: fc.subarray(keysOf(harmless)),
  mishaps: fc.subarray(keysOf(accidents), { maxLength: 2 }),
  edit: fc.constantFrom(...keysOf(edits)),
});

type Services = readonly { readonly way: keyof typeof ways; readonly more: readonly (keyof typeof extras)[] }[];

function writeFiles(stack: string, services: Services): Place['files'] {
  const own = services.map(({ way, more }) => Object.assign({}, ways[way], ...more.map((extra) => extras[extra])));
  const all = [...own, { ...extras.secret, ...extras.config }].map((settings, at) => [
    `web${at}`,
    { image: 'acme/web:${TAG:-latest}', deploy: { replicas: 0 }, ...settings },
  ]);
  const objects = { secrets: { token: { file: 'token.txt' } }, configs: { site: { file: 'site.txt' } } };

  return {
    'swarmscope.yml': `stacks:\n  ${stack}: stack.yml\nvariables: prod.env\nswarms:\n  main: {context: prod}\n`,
    'stack.yml': `${JSON.stringify({ services: Object.fromEntries(all), ...objects }, undefined, 1)}\n`,
    'prod.env': `TAG=1\nDB_PASSWORD=${password}\nDB_URL=acme://app:\${DB_PASSWORD}@db.example.com/app\n`,
    'web.env': `MODE=live\nDB_PASSWORD=${password}\n`,
    'bare.env': 'MODE=live\nDB_PASSWORD\n',
    'token.txt': `${password}\n`,
    'site.txt': 'title = Shop\nport = 80\n',
  };
}

async function listObjects({ services, secrets, configs }: EngineClient): Promise<string[]> {
  const all = [...(await services.list()), ...(await secrets.list()), ...(await configs.list())];
  return all.map(({ Spec, Version }) => `${Spec.Name} ${Version.Index}`).sort();
}

const readServices = async ({ services }: EngineClient) =>
  JSON.stringify((await services.list()).map(({ Spec }) => Spec));

it('no accident of a place writes to a swarm, and each real edit does', async () => {
  const prod = await servedSwarm();
  const other = await servedSwarm();
  const context = JSON.stringify({ Name: 'prod', Endpoints: { docker: { Host: prod.host } } });
  const settings = folderWith({
    [`contexts/meta/${createHash('sha256').update('prod').digest('hex')}/meta.json`]: context,
  });
  onTestFinished(() => void vi.unstubAllEnvs());
  let count = 0;

  const property = fc.asyncProperty(cases, async ({ services, quirks, mishaps, edit }) => {
    const stack = `s${++count}`;
    async function deployFrom(...changes: (Change | undefined)[]) {
      const shell = { DOCKER_CONFIG: settings, USER: 'ann', HOME: '/home/ann', OTHER_HOST: other.host };
      const place: Place = { files: writeFiles(stack, services), shell };
      for (const change of changes) change?.(place);

      const folder = folderWith({ '.git/HEAD': '', '.gitignore': 'prod.env\n' });
      for (const [name, text] of Object.entries(place.files)) fs.writeFileSync(`${folder}/${name}`, text ?? '');
      vi.unstubAllEnvs();
      for (const [name, value] of Object.entries(place.shell)) vi.stubEnv(name, value);
      vi.spyOn(process, 'cwd').mockReturnValue(folder);

      const { status, out, err } = await run(deploy, '--yes', '--resolve-image', 'never');
      return { status, said: out + err };
    }
    const look = async () => [await listObjects(prod.client), await listObjects(other.client)];
    const disturbances = quirks.map((name) => harmless[name]);

    const first = await deployFrom();
    expect(first.status, first.said).toBe(0);
    const before = await look();
    const running = await readServices(prod.client);

    const second = await deployFrom(...mishaps.map((name) => accidents[name]), ...disturbances);
    expect(await look(), second.said).toEqual(before);
    if (mishaps.length === 0) expect(second.status, second.said).toBe(0);

    const third = await deployFrom(edits[edit], ...disturbances);
    expect(third.status, third.said).toBe(0);
    expect(await readServices(prod.client), third.said).not.toBe(running);
  });
  await fc.assert(property, { numRuns: Number(process.env.RUNS ?? 12), endOnFailure: true });
});
