import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { check } from './check';
import { connections } from './connections/command';
import { diff } from './diff';
import { plan } from './plan';
import { snapshot } from './snapshot';
import type { Format } from './testing/formats';
import { runInFormats } from './testing/formats';
import { servedSwarm } from './testing/served-swarm';

/** Each `%` stands for a token of its own. */
const urls = [
  'slack://%/%/%',
  'pushbullet://o.%/phone',
  'ifttt://%/?events=deploy',
  'tgram://123456789:%/42',
  'pover://%@%',
  'discord://%@1234',
  'https://%@hooks.example.com/%?key=%',
  'postgres://app:x@%#2,b@db/shop',
  'redis://:%#%@db:6379',
  'amqp://%:%/%@db',
  'mysql://app:%?%@%:3306,%@db',
];
const passwords = ['x://%', 'a,%:5432', 'tasks.%'];

const token = fc.noBias(fc.stringMatching(/^(?:[a-z][A-Z]\d[a-zA-Z]){4,7}$/));
/** Each test takes other tokens. */
const samples = await fc.sample(fc.uniqueArray(token, { minLength: 30, maxLength: 30 }), { numRuns: 20 });

/** Returns a swarm and a stack file that have the tokens in all places. */
async function plant(planted: readonly string[]) {
  const unused = [...planted];
  const fill = (text: string) => text.replace(/%/g, () => unused.pop()!);
  const addresses = urls.map(fill);
  const labels = Object.fromEntries(addresses.map((url, index) => [`notify.${index}`, url]));
  const command = addresses.flatMap((url) => ['--url', url]);
  const environment = [
    ...addresses.map((url, index) => `API_${index}_URL=${url}`),
    ...passwords.map((password, index) => `PASSWORD_${index}=${fill(password)}`),
  ];

  const { client, host, write, outputOf } = await servedSwarm();
  const app = { image: 'acme/app:1', environment, command, labels };
  const text = addresses.map((url) => `url: ${url}`).join('\n');
  const stack = {
    services: { app: { ...app, configs: ['urls'] }, db: { image: 'acme/db:1', networks: ['back'] } },
    configs: { urls: { file: write('urls.conf', text) } },
    networks: { default: { internal: true }, back: {} },
  };
  const file = write('stack.yml', JSON.stringify(stack));
  await client.services.create({
    Name: 'shop_app',
    Labels: { 'com.docker.stack.namespace': 'shop' },
    TaskTemplate: { ContainerSpec: { Image: app.image, Env: environment, Args: command, Labels: labels } },
  });
  await client.lab.step({ milliseconds: 60_000 });
  return { file, host, outputOf };
}

const commands = { snapshot, diff, check, plan, connections };

/** Runs a command line, checks that it shows no token, and returns its output. With `formats`, it has one for each. */
async function runWithPlanted(line: string, formats?: Format[]): Promise<string[]> {
  const [name, ...words] = line.split(' ');
  const planted = samples.pop()!;
  const { file, host, outputOf } = await plant(planted);

  const args = words.map((word) => (word === 'FILE' ? file : word));
  const outputs = formats
    ? (await runInFormats(name, ['--host', host, ...args], formats)).map(({ out, err }) => out + err)
    : [await outputOf(commands[name as keyof typeof commands], ...args)];
  const lines = outputs.join('\n').toLowerCase().split('\n');
  expect(lines.filter((text) => planted.some((secret) => text.includes(secret.toLowerCase())))).toEqual([]);
  return outputs;
}

it.for<[string, Format[]?]>([
  ['snapshot'],
  ['diff --stack shop FILE'],
  ['check FILE --format text'],
  ['check FILE --format json'],
  ['check FILE --format sarif'],
  ['doctor', ['text', 'json', 'markdown']],
  ['plan --stack shop FILE', ['text', 'json']],
  ['plan --stack shop FILE --format markdown'],
])('%s shows no planted credential', async ([line, formats]) => {
  for (const output of await runWithPlanted(line, formats)) expect(output).toContain('app');
});

it.for<[string, Format[]?]>([
  ['connections --stack shop', ['text', 'json']],
  ['connections --stack shop --format mermaid'],
  ['connections --stack shop FILE', ['text', 'json']],
  ['connections --stack shop FILE --format mermaid'],
])('%s shows no planted credential, but the servers beside them', async ([line, formats]) => {
  for (const output of await runWithPlanted(line, formats)) {
    // A snapshot hides the whole URL, so its host appears only if the stack file spells it out.
    expect(output.includes('hooks.example.com')).toBe(line.includes('FILE'));
    expect(output).toContain('5432');
  }
});
