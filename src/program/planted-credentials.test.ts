import fc from 'fast-check';
import { expect, it } from 'vitest';
import { check } from './check';
import { connections } from './connections/command';
import { diff } from './diff';
import { doctor } from './doctor';
import { plan } from './plan';
import { snapshot } from './snapshot';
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
const tokens = fc.uniqueArray(token, { minLength: 30, maxLength: 30 });

it('no output shows a planted credential, and the hosts beside the credentials stay readable', async () => {
  const staysHidden = fc.asyncProperty(tokens, async (planted) => {
    const unused = [...planted];
    const fill = (text: string) => text.replace(/%/g, () => unused.pop()!);
    const addresses = urls.map(fill);
    const labels = Object.fromEntries(addresses.map((url, index) => [`notify.${index}`, url]));
    const command = addresses.flatMap((url) => ['--url', url]);
    const environment = [
      ...addresses.map((url, index) => `API_${index}_URL=${url}`),
      ...passwords.map((password, index) => `PASSWORD_${index}=${fill(password)}`),
    ];

    const { client, write, outputOf } = await servedSwarm();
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

    const outputs = [await outputOf(snapshot), await outputOf(diff, '--stack', 'shop', file)];
    for (const format of ['text', 'json', 'sarif']) outputs.push(await outputOf(check, '--format', format, file));
    for (const format of ['text', 'json', 'markdown']) {
      outputs.push(await outputOf(doctor, '--format', format));
      outputs.push(await outputOf(plan, '--stack', 'shop', '--format', format, file));
    }
    for (const format of ['text', 'json', 'mermaid']) {
      for (const files of [[], [file]]) {
        outputs.push(await outputOf(connections, '--stack', 'shop', '--format', format, ...files));
        expect(outputs.at(-1)).toContain('hooks.example.com');
      }
    }

    const lines = outputs.flatMap((output) => output.toLowerCase().split('\n'));
    expect(lines.filter((line) => planted.some((secret) => line.includes(secret.toLowerCase())))).toEqual([]);
    expect(outputs.join()).toContain('shop_app → db:5432');
    expect(outputs.join()).toContain('shop_app → hooks.example.com');
  });
  await fc.assert(staysHidden, { numRuns: 3, endOnFailure: true });
});
