import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { NetworkAttachmentConfig } from '../../src/api';
import { EngineClient } from '../../src/client/engine-client';
import { HttpTransport } from '../../src/client/node/http-transport';
import type { StackHost } from '../../src/stack';
import { beforeDeploy, deployStack, loadStack, readStack, removeStack, StackError } from '../../src/stack';
import { Served } from './serve';
import type { StackCase } from './stacks';
import { environment, publicStacks, settled } from './stacks';

/**
 * Compares our `docker stack deploy` with the real one. On the same engine, the same file must produce the same
 * objects, output and errors (API-100).
 */
const docker = (spawnSync('docker', ['--version'], { encoding: 'utf8' }).stdout ?? '').includes('version 2');

type Attached = NetworkAttachmentConfig;

interface Outcome {
  readonly objects: unknown;
  readonly out: string;
  readonly err: string;
}

describe.skipIf(!docker)('docker stack deploy (needs docker)', () => {
  let served: Served;
  let client: EngineClient;
  beforeAll(async () => {
    served = await Served.start('--speed', '10');
    client = new EngineClient(new HttpTransport(`unix://${served.sockets[0]}`));
  });
  afterAll(() => served.stop());

  /**
   * Writes a stack's files into a new folder, plus a dummy for every `file:` that they refer to. Returns the folder.
   */
  function place({ files }: StackCase): string {
    const folder = fs.mkdtempSync(path.join(served.folder, 'stack-'));
    for (const [name, text] of Object.entries(files)) {
      fs.writeFileSync(path.join(folder, name), text);
      for (const [, file] of text.matchAll(/\bfile: (\.[^\s,}]+)/g)) {
        fs.mkdirSync(path.dirname(path.join(folder, file!)), { recursive: true });
        fs.writeFileSync(path.join(folder, file!), `contents of ${file}`);
      }
    }
    return folder;
  }

  /**
   * Removes a stack and waits for its networks to go. A network can be removed only after its services have left the
   * store, and created again only after this node has dropped its name.
   */
  async function remove(stack: string): Promise<void> {
    const labelled = await client.networks.list({ label: [`com.docker.stack.namespace=${stack}`] });
    const names = new Set(labelled.map(({ Name }) => Name));
    const rest = () => new Promise((resolve) => setTimeout(resolve, 50));
    while (!(await removeStack(client, stack, { out: () => {}, err: () => {} }))) await rest();
    while ((await client.networks.list()).some(({ Name }) => names.has(Name))) await rest();
  }

  async function objects(stack: string): Promise<unknown> {
    const filters = { label: [`com.docker.stack.namespace=${stack}`] };
    const networks = await client.networks.list(filters);
    const ids = new Map((await client.networks.list()).map(({ Id, Name }) => [Id, Name]));
    const found = {
      services: (await client.services.list({ filters })).map((service) => service.Spec),
      networks: networks.map(({ Id: _, Created: __, Containers: ___, Peers: ____, ...network }) => network),
      secrets: (await client.secrets.list(filters)).map((secret) => secret.Spec),
      configs: (await client.configs.list(filters)).map((config) => config.Spec),
    };
    const nameOf = ({ Target = '' }: Attached) => ids.get(Target) ?? Target;
    // Masks IDs, which differ in each run.
    const text = JSON.stringify(found, (key, value) => {
      if (key === 'SecretID' || key === 'ConfigID' || key.endsWith('vxlanid_list')) return 'ID';
      // The engine sorts a service's networks by ID, so sort them by name here.
      if (key === 'Networks') return value.toSorted((a: Attached, b: Attached) => (nameOf(a) < nameOf(b) ? -1 : 1));
      if (key === 'Target' && ids.has(value)) return ids.get(value);
      return key === 'Subnet' || key === 'Gateway' ? value?.replace(/^10\.0\.\d+/, '10.0.x') : value;
    });
    const sorted = Object.entries(JSON.parse(text) as Record<string, { Name: string }[]>).map(([kind, list]) => {
      return [kind, list.sort((a, b) => (a.Name < b.Name ? -1 : 1))];
    });
    return Object.fromEntries(sorted);
  }

  /** Masks the parts of the output that differ between runs, including the stack's name. */
  const said = (text: string, folder: string, stack: string) =>
    settled(text, folder)
      .replaceAll(`${stack}_`, 's_')
      .replace(/\(id: \w+\)/g, '(id)');

  async function outcome(out: string, err: string, folder: string, stack: string): Promise<Outcome> {
    const text = JSON.stringify(await objects(stack))
      .replaceAll(`"${stack}"`, '"s"')
      .replaceAll(`${stack}_`, 's_');
    return { objects: JSON.parse(text), out: said(out, folder, stack), err: said(err, folder, stack) };
  }

  async function theirs(folder: string, names: readonly string[], stack: string, prune = false): Promise<Outcome> {
    const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    const files = names.flatMap((name) => ['-c', path.join(folder, name)]);
    const args = ['stack', 'deploy', '--detach=true', ...(prune ? ['--prune'] : []), ...files, stack];
    const { out, err } = await served.run('env', [...variables, 'docker', ...args]);
    return outcome(out, err, folder, stack);
  }

  async function ours(folder: string, names: readonly string[], stack: string, prune = false): Promise<Outcome> {
    let [out, err] = ['', ''];
    const host: StackHost = {
      read: (file) => fs.promises.readFile(file),
      out: (text) => {
        out += text;
      },
      err: (text) => {
        err += text;
      },
    };
    const read = (file: string) => fs.promises.readFile(file);
    try {
      const loaded = await readStack(names, { read, folder, env: environment });
      const { notes, refusal } = beforeDeploy(loaded);
      err += [...loaded.warnings.map((warning) => `WARNING: ${warning}`), notes].join('\n');
      if (refusal !== undefined) throw new StackError(refusal);
      await deployStack(client, loaded.config, { stack, prune }, host);
    } catch (error) {
      if (!(error instanceof StackError)) throw error;
      err += error.message;
    }
    return outcome(out, err, folder, stack);
  }

  /** Creates the external networks and secrets that a stack needs. */
  async function prepare({ files }: StackCase): Promise<void> {
    const stack = Object.entries(files).map(([name, text]) => ({ name, text }));
    const { networks, secrets } = loadStack({ files: stack, folder: '/', env: environment }).config;
    for (const { external, name = '' } of Object.values(networks)) {
      if (external) await client.networks.create({ Name: name, Driver: 'overlay' }).catch(() => {});
    }
    for (const { external, name = '' } of Object.values(secrets)) {
      if (external) await client.secrets.create({ Name: name, Data: 'eA==' }).catch(() => {});
    }
  }

  // Tests only every third stack, to save time. `ALL=1` tests all of them.
  const stacks = publicStacks().filter((one, at) => process.env.ALL || at % 3 === 0 || one.name === 'features.yml');
  for (const [index, one] of stacks.entries()) {
    it(`API-101, API-104: our stack deploy creates and prints the same as the real CLI for ${one.name}`, async () => {
      await prepare(one);
      const folder = place(one);
      const names = Object.keys(one.files);
      const [first, second] = [`a${index}`, `b${index}`];
      const expected = await theirs(folder, names, first);
      // Deploys a second time, over the existing stack.
      const again = one.name === 'features.yml' ? await theirs(folder, names, first, true) : undefined;
      await remove(first);
      expect(await ours(folder, names, second)).toEqual(expected);
      if (again) expect(await ours(folder, names, second, true)).toEqual(again);
      await remove(second);
    });
  }
});
