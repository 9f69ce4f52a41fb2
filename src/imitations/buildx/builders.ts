import { alignTabs } from '../../formats/tabs';
import type { Cli, Handler, Handlers } from '../../terminal/docker/cli';
import { currentContext } from '../../terminal/docker/context/store';
import { CliError } from '../../terminal/docker/errors';
import { inFolder } from '../../terminal/docker/paths';

/** An image builder: the engine itself, or a container made by `buildx create`. */
export interface Builder {
  readonly name: string;
  readonly driver: string;
  readonly endpoint: string;
}

const buildkit = 'v0.22.0';
const folder = (cli: Cli) => inFolder(cli.configFolder, 'buildx');
const instances = (cli: Cli) => inFolder(folder(cli), 'instances');
const currentFile = (cli: Cli) => inFolder(folder(cli), 'current');

async function read<T>(cli: Cli, path: string): Promise<T | undefined> {
  try {
    return JSON.parse(new TextDecoder().decode(await cli.process.files.read(path))) as T;
  } catch {
    return undefined;
  }
}

async function own(cli: Cli): Promise<Builder> {
  const name = await currentContext(cli);
  return { name, driver: 'docker', endpoint: name };
}

async function allBuilders(cli: Cli): Promise<Builder[]> {
  const names = await cli.process.files.list(instances(cli)).catch(() => []);
  const made = await Promise.all([...names].sort().map((name) => read<Builder>(cli, inFolder(instances(cli), name))));
  return [...made.filter((one) => one !== undefined), await own(cli)];
}

/**
 * Returns the named builder. Without a name, uses BUILDX_BUILDER, the choice of `buildx use`, or the engine. Throws on
 * an unknown name.
 */
export async function chosenBuilder(cli: Cli, name: string): Promise<Builder> {
  const wanted = name || cli.process.env.BUILDX_BUILDER || (await read<string>(cli, currentFile(cli)));
  if (!wanted) return own(cli);
  const found = (await allBuilders(cli)).find((one) => one.name === wanted);
  if (!found) throw new CliError(`ERROR: no builder ${JSON.stringify(wanted)} found`);
  return found;
}

async function choose(cli: Cli, name: string): Promise<void> {
  await cli.process.files.makeFolder(folder(cli));
  await cli.process.files.write(currentFile(cli), JSON.stringify(name));
}

const create: Handler = async ({ cli, flags, operands: [endpoint] }) => {
  const name = flags.text('name') || `builder_${cli.now().toString(36)}`;
  if (!/^[a-zA-Z][a-zA-Z0-9._-]*$/.test(name)) {
    const rule = 'a name starts with a letter, and has letters, digits, ".", "_" and "-"';
    throw new CliError(`ERROR: invalid builder name ${JSON.stringify(name)}: ${rule}`);
  }
  const driver = flags.text('driver') || 'docker-container';
  if (driver !== 'docker-container') throw new CliError(`ERROR: the driver ${driver} isn't simulated`);
  if ((await allBuilders(cli)).some((one) => one.name === name)) {
    const advice = 'use --append to append a node to an existing instance';
    throw new CliError(`ERROR: existing instance for ${JSON.stringify(name)} but no append mode, ${advice}`);
  }
  const made: Builder = { name, driver, endpoint: endpoint ?? (await own(cli)).endpoint };
  await cli.process.files.makeFolder(instances(cli));
  await cli.process.files.write(inFolder(instances(cli), name), JSON.stringify(made));
  if (flags.is('use')) await choose(cli, name);
  cli.out(`${name}\n`);
  return 0;
};

const remove: Handler = async ({ cli, flags, operands }) => {
  for (const name of operands.length > 0 ? operands : [flags.text('builder')]) {
    const builder = await chosenBuilder(cli, name);
    if (builder.driver === 'docker') throw new CliError('ERROR: context builder cannot be removed');
    await cli.process.files.remove(inFolder(instances(cli), builder.name));
    if ((await read<string>(cli, currentFile(cli))) === builder.name) await choose(cli, '');
    cli.out(`${builder.name} removed\n`);
  }
  return 0;
};

const list: Handler = async ({ cli }) => {
  const current = (await chosenBuilder(cli, '')).name;
  const platforms = `linux/${await architecture(cli)}`;
  const rows = (await allBuilders(cli)).flatMap(({ name, driver, endpoint }) => [
    `${name}${name === current ? '*' : ''}\t${driver}\t\t\t`,
    ` \\_ ${driver === 'docker' ? name : `${name}0`}\t \\_ ${endpoint}\trunning\t${buildkit}\t${platforms}`,
  ]);
  const header = 'NAME/NODE\tDRIVER/ENDPOINT\tSTATUS\tBUILDKIT\tPLATFORMS';
  cli.out(alignTabs(`${[header, ...rows].join('\n')}\n`, { least: 10, padding: 3 }));
  return 0;
};

const inspect: Handler = async ({ cli, flags, operands: [given = ''] }) => {
  const { name, driver, endpoint } = await chosenBuilder(cli, given || flags.text('builder'));
  const node = driver === 'docker' ? name : `${name}0`;
  const facts = [
    ['Name:', name],
    ['Driver:', driver],
    ['', ''],
    ['Nodes:', ''],
    ['Name:', node],
    ['Endpoint:', endpoint],
    ['Status:', 'running'],
    ['BuildKit version:', buildkit],
    ['Platforms:', `linux/${await architecture(cli)}`],
  ];
  cli.out(alignTabs(facts.map((fact) => `${fact.join('\t').trimEnd()}\n`).join(''), { least: 0, padding: 1 }));
  return 0;
};

async function architecture(cli: Cli): Promise<string> {
  return (await (await cli.api()).get<{ readonly Arch: string }>('/version')).Arch;
}

const use: Handler = async ({ cli, operands: [name = ''] }) => {
  await choose(cli, (await chosenBuilder(cli, name)).name);
  return 0;
};

export const builderHandlers: Handlers = {
  'buildx create': create,
  'buildx inspect': inspect,
  'buildx ls': list,
  'buildx rm': remove,
  'buildx stop': async () => 0,
  'buildx use': use,
};
