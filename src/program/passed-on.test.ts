// The law of all output but text on a terminal: it has no text that a snapshot hides, and no whole log line.
import fs from 'node:fs';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ServiceSpec } from '../api';
import { check } from './check';
import { connections } from './connections/command';
import { diff } from './diff';
import { doctor } from './doctor';
import { exportCommand } from './export';
import { isPassedOn } from './passed-on';
import { plan } from './plan';
import { snapshot } from './snapshot';
import { runInFormats } from './testing/formats';
import { run } from './testing/run';
import { servedSwarm } from './testing/served-swarm';

afterEach(() => void vi.unstubAllEnvs());

/** The rule for credentials takes each of these for harmless. Each `%` stands for a word, and each `#` for digits. */
const forms = ['%', '%-%-%', '#', '% %', '%.%', 'https://hooks.example.com/%/%', '%_%', 'the % of %'];

const word = fc.noBias(fc.stringMatching(/^(?:[bdfgkmpvz][aiou]){3}[qx]$/));
const words = await fc.sample(word, { numRuns: 60 });
const numbers = (await fc.sample(fc.noBias(fc.integer({ min: 100_000, max: 999_999 })), { numRuns: 20 })).map(String);

function makeValues(): { values: string[]; parts: string[] } {
  const parts: string[] = [];
  const take = (sign: string) => {
    parts.push((sign === '#' ? numbers : words).pop() ?? '');
    return parts.at(-1) ?? '';
  };
  return { values: forms.map((form) => form.replace(/[%#]/g, take)), parts };
}

const running = makeValues();
const wanted = makeValues();
const logged = makeValues();

const byName = (stem: string, values: readonly string[]) =>
  Object.fromEntries(values.map((value, index) => [`${stem}${index}`, value]));

function serviceWith(name: string, container: object, task: object = {}): ServiceSpec {
  const Labels = { 'com.docker.stack.namespace': 'shop', ...byName('note', running.values) };
  const Env = running.values.map((value, index) => `TEXT${index}=${value}`);
  return { Name: `shop_${name}`, Labels, TaskTemplate: { ContainerSpec: { Env, ...container }, ...task } };
}

/** The files take the same settings from variables, and each service has a problem that quotes them. */
function stackText(): string {
  const uses = forms.map((_, index) => `\${V${index}}`);
  const common = { environment: byName('TEXT', uses), deploy: { labels: byName('note', uses) } };
  const services = {
    app: { ...common, image: 'acme/app:1', command: uses.flatMap((use) => ['--title', use, `--name=${use}`]) },
    sick: { ...common, image: 'nginx', healthcheck: { test: ['CMD', 'grep', ...uses], interval: '1s', retries: 1 } },
    job: { ...common, image: 'alpine', command: ['sh', '-c', `echo "error: ${uses.join(' ')}"; exit 1`] },
    fresh: { image: 'acme/new:1', environment: { OWN: 'written-in-the-file' }, command: ['run', ...uses] },
  };
  return JSON.stringify({
    services: { ...services, app: { ...services.app, labels: { own: 'written-in-the-file' } } },
  });
}

async function openSwarm() {
  const swarm = await servedSwarm();
  const { values } = running;
  const line = [...`error: no order of ${logged.values.join(' ')}`].reverse().join('');
  const Healthcheck = { Test: ['CMD-SHELL', `grep "${values.join('" "')}"`], Interval: 1e9, Retries: 1 };
  const Data = btoa(`echo '${line}' | rev; exit 1`);
  const { ID: ConfigID } = await swarm.client.configs.create({ Name: 'script', Data });
  const Configs = [{ ConfigID, ConfigName: 'script', File: { Name: '/run.sh', UID: '0', GID: '0', Mode: 0o444 } }];

  const Args = values.flatMap((value) => ['--title', value, `--name=${value}`]);
  const LogDriver = { Name: 'json-file', Options: { tag: values[1] } };
  await swarm.client.services.create(serviceWith('app', { Image: 'acme/app:1', Args }, { LogDriver }));
  await swarm.client.services.create(serviceWith('sick', { Image: 'nginx', Healthcheck }));
  await swarm.client.services.create(serviceWith('job', { Image: 'alpine', Command: ['sh', '/run.sh'], Configs }));
  await swarm.client.lab.step({ milliseconds: 40_000 });

  for (const [name, value] of Object.entries(byName('V', wanted.values))) vi.stubEnv(name, value);
  return { ...swarm, file: swarm.write('stack.yml', stackText()) };
}

const commands = { snapshot, export: exportCommand, diff, check, doctor, plan, connections };
const inFormats = (line: string, ...formats: string[]) => formats.map((format) => `${line} --format ${format}`);

const shownIn = (output: string, ...planted: { parts: string[] }[]): string[] =>
  planted.flatMap(({ parts }) => parts).filter((part) => output.includes(part));

function useTerminal(): void {
  vi.stubEnv('CI', undefined);
  const { isTTY } = process.stdout;
  process.stdout.isTTY = true;
  onTestFinished(() => void Object.assign(process.stdout, { isTTY }));
}

async function outputOf(line: string): Promise<string> {
  const swarm = await openSwarm();
  const [name, ...rest] = line.split(' ');
  return swarm.outputOf(commands[name as keyof typeof commands], ...rest.map((one) => one.replace('FILE', swarm.file)));
}

function expectNothingPrivate(output: string): void {
  expect(output).toMatch(/shop|sick/);
  expect(output.split('\n').filter((text) => shownIn(text, running, wanted, logged).length > 0)).toEqual([]);
}

describe('what gets passed on', () => {
  it.each([
    'snapshot',
    'export shop',
    'doctor --wait shop --timeout 1s',
    'plan --stack shop FILE --annotate --verbose',
    ...inFormats('diff --stack shop FILE', 'text', 'json'),
    ...inFormats('plan --stack shop FILE', 'json', 'markdown'),
    ...inFormats('connections --stack shop', 'json'),
  ])('%s shows no private value and no log line', async (line) => {
    expectNothingPrivate(await outputOf(line));
  });

  it('doctor shows them in no format, and has the command that shows a log line', async () => {
    const { host } = await openSwarm();
    const results = await runInFormats('doctor', ['--host', host], ['text', 'json', 'markdown']);

    for (const { out, err } of results) expectNothingPrivate(out + err);
    expect(results[0]?.out).toMatch(/Log: \(not quoted; run: docker service logs \w{12}\)/);
  });

  it('still has what the stack file says, and each setting that changes', async () => {
    const output = await outputOf('diff --stack shop FILE');

    expect(output).toContain('+ written-in-the-file');
    for (const index of forms.keys()) expect(output).toContain(`services.app.environment.TEXT${index}`);
  });
});

describe('what the user asks for', () => {
  it('--show-values shows the values and the log lines', async () => {
    expect(shownIn(await outputOf('diff --stack shop FILE --show-values'), running, wanted)).toHaveLength(
      running.parts.length + wanted.parts.length,
    );
    expect(shownIn(await outputOf('doctor --format json --show-values'), logged)).toEqual(logged.parts);
  });

  it('a terminal shows them as text, but not in another format', async () => {
    useTerminal();

    expect(await outputOf('diff --stack shop FILE')).toContain(running.values[1]);
    expect(shownIn(await outputOf('doctor'), logged)).not.toEqual([]);
    expect(shownIn(await outputOf('doctor --format markdown'), running, logged)).toEqual([]);
  });

  it('the terminal of a CI job is a log', () => {
    const terminal = { isTTY: true };

    expect(['true', '1', 'false', undefined].map((CI) => isPassedOn({}, terminal, { CI }))).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });
});

describe('a value that a snapshot hides', () => {
  async function compare(environment: Record<string, string>) {
    const swarm = await servedSwarm();
    const Labels = { 'com.docker.stack.namespace': 'shop' };
    const Env = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    await swarm.client.networks.create({ Name: 'shop_default', Driver: 'overlay', Labels });
    const Networks = [{ Target: 'shop_default', Aliases: ['web'] }];
    const spec = { Name: 'shop_web', Labels, TaskTemplate: { ContainerSpec: { Image: 'nginx:1.28', Env }, Networks } };
    await swarm.client.services.create(spec);
    await swarm.client.lab.step({ milliseconds: 20_000 });

    const saved = swarm.write('swarm.json', await swarm.outputOf(snapshot));
    const file = swarm.write('shop.yml', JSON.stringify({ services: { web: { image: 'nginx:1.28', environment } } }));
    const on = ['--cluster', saved, '--stack', 'shop', file];
    const planned = await run(plan, ...on, '--detailed-exitcode');
    const { services } = JSON.parse((await run(plan, ...on, '--format', 'json')).out);
    return {
      statuses: [planned.status, (await run(diff, ...on)).status],
      saysUnchanged: /nothing|Unchanged/i.test(planned.out),
      change: services[0].change,
    };
  }

  it.each<Record<string, string>>([{ DB_PASSWORD: 'first-word' }, { NOTE: 'blue-green-river' }])(
    'never counts as unchanged: %j',
    async (own) => {
      expect(await compare(own)).toEqual({ statuses: [2, 2], saysUnchanged: false, change: 'unknown' });
    },
  );

  it('is not assumed where the snapshot has them all', async () => {
    expect(await compare({ LOG: 'debug' })).toEqual({ statuses: [0, 0], saysUnchanged: true, change: 'none' });
  });
});

it('export -o puts the private values into a file of variables, with which the stack is the running one', async () => {
  const swarm = await openSwarm();
  const file = swarm.write('exported.yml', '');
  const said = await swarm.outputOf(exportCommand, 'shop', '-o', file);

  expect(shownIn(said + fs.readFileSync(file, 'utf8'), running)).toEqual([]);
  expect(fs.statSync(`${file}.env`).mode & 0o777).toBe(0o600);
  expect(said).toContain(`--variables ${file}.env`);

  const differences = await swarm.outputOf(diff, '--stack', 'shop', '--variables', `${file}.env`, file);
  expect(differences).not.toMatch(/environment|labels|command|healthcheck|logging|required/);
  expect(await swarm.outputOf(diff, '--stack', 'shop', file)).toContain('aren’t set');
});
