import { version } from '../../package.json';
import type { EngineClient } from '../client/engine-client';
import { listDockerContexts } from '../client/node/docker-contexts';
import { stackLabel } from '../stack';
import type { Flag } from '../terminal/docker/command';
import { parseArguments, UnknownFlag } from '../terminal/docker/flags/parse';
import { optionRow, twoColumns } from './options/help';
import { suggestOption } from './options/read';
import { commands } from './options/table';
import type { Option } from './options/types';
import { planWithoutProject } from './plan';
import type { SwarmLocation } from './real-swarm';
import { withSwarm } from './real-swarm';

const description = "Show the effects of 'docker stack deploy' without changing the swarm";

// The docker command names the swarm, and the argument names the stack.
const { cluster, context, host, stack: _, ...planFlags } = commands.plan.options;

/** These flags only affect how `docker stack deploy` waits and prints. */
const ignoredFlags = {
  detach: { short: 'd', text: 'Accepted as by docker stack deploy; no effect' },
  quiet: { short: 'q', text: 'Accepted as by docker stack deploy; no effect' },
};

/** The flags, sorted by name as in Docker's help. */
const flags = Object.entries<Option>({ ...planFlags, ...ignoredFlags })
  .map(([name, option]) => ({ name, ...option }))
  .sort((a, b) => (a.name < b.name ? -1 : 1));

/** The docker command's global flags that take a value. */
const globals = new Set([
  '--config',
  '--context',
  '-c',
  '--host',
  '-H',
  '--log-level',
  '-l',
  '--tlscacert',
  '--tlscert',
  '--tlskey',
]);

function usage(): string {
  const rows = flags.map((flag) => optionRow([flag.name, flag]));
  return `Usage:  docker plan [OPTIONS] STACK\n\n${description}\n\nOptions:\n${twoColumns(rows)}\n`;
}

export async function dockerPlan(args: readonly string[]): Promise<number> {
  if (args[0] === 'docker-cli-plugin-metadata') {
    const about = { SchemaVersion: '0.1.0', Vendor: 'Swarmscope', Version: version, ShortDescription: description };
    process.stdout.write(`${JSON.stringify(about)}\n`);
    return 0;
  }
  // Docker passes the whole command line, including the global flags before the plugin's name.
  const isCompletion = args[0] === '__complete' || args[0] === '__completeNoDesc';
  let at = isCompletion ? 1 : 0;
  let place: SwarmLocation = {};
  for (; at < args.length && args[at] !== 'plan'; at++) {
    const [, name = args[at]!, inline] = /^(--[^=]+)=(.*)$/s.exec(args[at]!) ?? [];
    const value = inline ?? (globals.has(name) ? args[++at] : undefined);
    // `--config` names the folder with the contexts and logins.
    if (name === '--config' && value) process.env.DOCKER_CONFIG = value;
    if (name === '--context' || name === '-c') place = { context: value };
    if (name === '--host' || name === '-H') place = { host: value };
  }
  const own = args.slice(at + 1);
  if (isCompletion) return complete(own, place);
  if (own.includes('--help') || own.includes('-h')) {
    process.stdout.write(usage());
    return 0;
  }
  return run(own, place);
}

const forParser: Flag[] = flags.map(({ name, short, value, text }) => ({
  name,
  short,
  type: value ? (name === 'compose-file' ? 'strings' : 'stringArray') : undefined,
  usage: text,
  hidden: false,
  needs: {},
}));

function fail(message: string): number {
  process.stderr.write(
    `${message}\n\nUsage:  docker plan [OPTIONS] STACK\n\nRun 'docker plan --help' for more information\n`,
  );
  return 1;
}

async function run(args: readonly string[], place: SwarmLocation): Promise<number> {
  const noFiles = { env: {}, cwd: '', readText: async () => '' };
  const options = { command: 'plan', flags: forParser, verbatim: false, place: noFiles, warn() {} };
  const parsed = await parseArguments(args, options).catch((error: Error) => error);
  if (parsed instanceof Error)
    return fail(parsed.message + (parsed instanceof UnknownFlag ? suggestOption(parsed.flag, planFlags) : ''));

  const { values, operands } = parsed;
  const [stack, ...more] = operands;
  const files = values.all('compose-file');
  if (stack === undefined || more.length > 0) return fail("'docker plan' requires 1 argument");
  if (files.length === 0) return fail('Specify a Compose file (with --compose-file)');

  const passed = flags
    .filter(({ name }) => name !== 'compose-file' && !(name in ignoredFlags))
    .flatMap(({ name, value }) => {
      if (value) return values.all(name).map((text) => `--${name}=${text}`);
      return values.is(name) ? `--${name}` : [];
    });
  const named = place.host === undefined ? ['--context', place.context ?? (await current())] : ['--host', place.host];
  return planWithoutProject([...named, '--stack', stack, ...passed, '--', ...files]);
}

async function current(): Promise<string> {
  return (
    (await listDockerContexts()).find((context) => context.current)?.name ?? process.env.DOCKER_CONTEXT ?? 'default'
  );
}

/**
 * Prints shell completions as Docker's commands do: one per line, then a directive that says whether to complete file
 * names too.
 */
async function complete(words: readonly string[], place: SwarmLocation): Promise<number> {
  const last = words.at(-1) ?? '';
  const before = words.at(-2) ?? '';
  const answer = (lines: readonly string[], kind: number): number => {
    const fitting = lines.filter((line) => line.startsWith(last));
    process.stdout.write([...fitting, `:${kind}`, ''].join('\n'));
    return 0;
  };
  const [noFiles, files] = [4, 0];
  const flag = flags.find(({ name, short }) => before === `--${name}` || (short && before === `-${short}`));
  if (flag?.value) return answer(flag.choices?.toSorted() ?? [], flag.value === 'FILE' ? files : noFiles);
  if (last.startsWith('-'))
    return answer(
      flags.map(({ name, text }) => `--${name}\t${text}`),
      noFiles,
    );
  const services = await withSwarm(place, (client: EngineClient) => client.services.list()).catch(() => []);
  const stacks = new Set(services.flatMap(({ Spec }) => Spec.Labels?.[stackLabel] ?? []));
  return answer([...stacks].sort(), noFiles);
}
