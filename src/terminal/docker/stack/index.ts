import type { Service, Task } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { compareNatural } from '../../../formats/natural';
import type { LoadedStack, ResolveImage } from '../../../stack';
import {
  beforeDeploy,
  checkStackName,
  deployStack,
  printConfig,
  readStack,
  removeStack,
  StackError,
  stackLabel,
} from '../../../stack';
import { isSimulated } from '../../shell/engines';
import type { Cli, Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import type { Listing } from '../listing';
import { expandFormat, printRows } from '../listing';
import { Names } from '../names';
import { readAll } from '../prompt';
import { printServices } from '../service/list';
import { waitOnService } from '../service/wait';
import { printTasks } from '../swarm/tasks';
import { serviceAuth } from '../system/registry';

/** Runs a stack operation, and converts a StackError to a CliError. */
async function told<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw error instanceof StackError ? new CliError(error.message) : error;
  }
}

function checkName(name: string): Promise<void> {
  return told(async () => checkStackName(name));
}

/** Loads the stack files named by `-c`. */
function stackFiles(cli: Cli, flags: FlagValues, skipInterpolation = false): Promise<LoadedStack> {
  const { cwd, env, files } = cli.process;
  return told(() =>
    readStack(
      flags.all('compose-file'),
      {
        folder: cwd,
        env,
        read: (path) => files.read(path),
        stdin: () => readAll(cli),
      },
      { skipInterpolation },
    ),
  );
}

const config: Handler = async ({ cli, flags }) => {
  const stack = await stackFiles(cli, flags, flags.is('skip-interpolation'));
  for (const warning of stack.warnings) cli.warn(warning);
  if (stack.refusal !== undefined) throw new CliError(stack.refusal);
  cli.out(printConfig(stack.config));
  return 0;
};

const deploy: Handler = async ({ cli, flags, operands: [name = ''] }) => {
  await checkName(name);
  const stack = await stackFiles(cli, flags);
  for (const warning of stack.warnings) cli.warn(warning);
  const { notes, refusal } = beforeDeploy(stack);
  cli.error(notes);
  if (refusal !== undefined) throw new CliError(refusal);
  const resolveImage = flags.text('resolve-image') || 'always';
  if (!['always', 'changed', 'never'].includes(resolveImage)) {
    throw new CliError(`Invalid option ${resolveImage} for flag --resolve-image`);
  }
  const detach = !flags.changed('detach') || flags.is('detach');
  if (!flags.changed('detach')) {
    cli.error('Since --detach=false was not specified, tasks will be created in the background.\n');
    cli.error('In a future release, --detach=false will become the default.\n');
  }
  const { engine } = await reachable(cli);
  const settings = await cli.settings();
  const withAuth = flags.is('with-registry-auth');
  // Checks all registry logins first, so that an error occurs before anything is deployed.
  if (withAuth && cli.process.isReal)
    for (const { image } of Object.values(stack.config.services)) if (image) serviceAuth(cli, settings, image);
  const options = {
    stack: name,
    prune: flags.is('prune'),
    resolveImage: resolveImage as ResolveImage,
    ...(withAuth && { registryAuth: (image: string) => serviceAuth(cli, settings, image) }),
  };
  const services = await told(() => deployStack(engine, stack.config, options, hostOf(cli)));
  await warnOfUnbuilt(cli, engine, stack);
  if (detach) return 0;
  return forEachCollectingErrors(
    services.map(({ id }) => id),
    async (id) => {
      await waitOnService(cli, id, flags.is('quiet')).catch((error) => {
        throw error instanceof CliError ? new CliError(`${id}: ${error.message}`) : error;
      });
    },
  );
};

/** The unbuilt images that each terminal has already been warned about. A terminal is identified by its clock. */
const noted = new WeakMap<object, Set<string>>();

/**
 * Prints a note for each service with a `build:` section whose image was never built, because the simulation runs such
 * an image and a real swarm doesn't. A terminal gets each note only once.
 */
async function warnOfUnbuilt(cli: Cli, engine: EngineClient, { sources, config }: LoadedStack): Promise<void> {
  const { clock, isReal, stderr } = cli.process;
  const isScript = clock.timeout !== undefined;
  if (!isScript && (isReal !== false || !stderr.isTerminal)) return;
  const known = noted.get(clock) ?? new Set<string>();
  for (const [name, { image }] of Object.entries(config.services)) {
    // Skips image names without an account (no `/`), for which the shell prints its own note.
    if (!image?.includes('/') || !sources.some(({ raw }) => hasBuild(raw, name))) continue;
    if (known.has(image) || !(await isSimulated(engine))) continue;
    if (await engine.images.inspect(image).catch(() => undefined)) continue;
    if (!(await engine.images.distribution(image).catch(() => undefined))) continue;
    if (!isScript) noted.set(clock, known.add(image));
    cli.error(
      `# ${image} wasn't built on this node. A real swarm needs it in a registry; the simulation assumes that it's there\n`,
    );
  }
}

const hasBuild = (file: unknown, service: string): boolean =>
  (file as { services?: Record<string, { build?: unknown } | null> }).services?.[service]?.build !== undefined;

/** Returns the file access, output streams and abort signal that deploying or removing a stack needs. */
function hostOf(cli: Cli) {
  const { files, signal } = cli.process;
  return {
    read: (path: string) => files.read(path),
    out: (text: string) => cli.out(text),
    err: (text: string) => cli.error(text),
    signal,
  };
}

/** Pings the engine and returns its API client, so that a connection problem gets the CLI's usual error message. */
async function reachable(cli: Cli) {
  const api = await cli.api();
  await api.headers('GET', '/_ping');
  return api;
}

const remove: Handler = async ({ cli, operands, flags }) => {
  for (const name of operands) await checkName(name);
  const api = await reachable(cli);
  const wait = flags.changed('detach') && !flags.is('detach');
  return forEachCollectingErrors(operands, async (name) => {
    const all = await told(() => removeStack(api.engine, name, hostOf(cli)));
    if (!all) throw new CliError(`failed to remove some resources from stack: ${name}`);
    if (wait) await untilStopped(cli, name);
  });
};

const pause = 200;
const ended = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

/** Waits as the real `stack rm` does: until any one task of the stack has ended, or no task is left. */
async function untilStopped(cli: Cli, name: string): Promise<void> {
  const api = await cli.api();
  const filters = { label: [`${stackLabel}=${name}`] };
  for (;;) {
    cli.process.signal.throwIfAborted();
    const tasks = await api.get<Task[]>('/tasks', { filters });
    if (tasks.length === 0 || tasks.some(({ Status }) => ended.has(Status.State))) return;
    await cli.process.clock.sleep(pause, cli.process.signal);
  }
}

const listing: Listing = {
  type: '*formatter.stackContext',
  headers: { Name: 'NAME', Services: 'SERVICES' },
  table: '{{.Name}}\t{{.Services}}',
};

const list: Handler = async ({ cli, flags }) => {
  const services = await (await cli.api()).get<Service[]>('/services', { filters: { label: [stackLabel] } });
  const counts = new Map<string, number>();
  for (const { Spec } of services) {
    const name = Spec.Labels?.[stackLabel] ?? '';
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const rows = [...counts]
    .sort(([one], [other]) => compareNatural(one, other))
    .map(([Name, count]) => ({ row: { Name, Services: String(count) } }));
  printRows(cli, listing, expandFormat(listing, flags.text('format') || 'table', false), rows);
  return 0;
};

/** Returns the `--filter` values plus a filter for the stack's label. */
function filtersOf(flags: FlagValues, name: string): Record<string, string[]> {
  const filters = flags.filters();
  return { ...filters, label: [...(filters.label ?? []), `${stackLabel}=${name}`] };
}

const services: Handler = async ({ cli, flags, operands: [name = ''] }) => {
  await checkName(name);
  const quiet = flags.is('quiet');
  const query = { filters: filtersOf(flags, name), status: !quiet };
  const found = await (await cli.api()).get<Service[]>('/services', query);
  if (found.length === 0) cli.error(`Nothing found in stack: ${name}\n`);
  else await printServices(cli, found, flags.text('format'), quiet);
  return 0;
};

const ps: Handler = async ({ cli, flags, operands: [name = ''] }) => {
  await checkName(name);
  const api = await cli.api();
  const tasks = await api.get<Task[]>('/tasks', { filters: filtersOf(flags, name) });
  if (tasks.length === 0) throw new CliError(`nothing found in stack: ${name}`);
  await printTasks(cli, tasks, {
    names: new Names(api, flags.is('no-resolve')),
    truncate: !flags.is('no-trunc'),
    quiet: flags.is('quiet'),
    format: flags.text('format'),
  });
  return 0;
};

export const stackHandlers: Handlers = {
  'stack config': config,
  'stack deploy': deploy,
  'stack ls': list,
  'stack ps': ps,
  'stack rm': remove,
  'stack services': services,
};
