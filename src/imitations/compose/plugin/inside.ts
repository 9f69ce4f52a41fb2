import { sha256 } from '../../../simulation/swarm/ca/sha256';
import { parseDotEnv } from '../../../stack/compose/dotenv';
import { canonical } from '../../../stack/compose-files/model/canonical';
import { commandWords } from '../../../stack/compose-files/model/commands';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import { docker } from '../../../terminal/docker';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { Handler } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import type { FlagValues } from '../../../terminal/docker/flags/flag-values';
import type { Own } from '../engine/containers';
import { label } from '../engine/labels';
import { createContainer } from './container';
import { createProject, usualCreation } from './create';
import { ensureImages } from './images';
import type { Session } from './session';
import { withCliErrors } from './session';
import { startProject, waitForDependencies } from './start';

type Command = (session: Session) => Handler;

/** Runs a nested docker command with the same `--host`, `--context` and `--config`. */
function inner(session: Session, args: readonly string[]): Promise<number> {
  const { globals, process } = session.cli;
  const given = ['host', 'context', 'config'].flatMap((name) =>
    globals.changed(name) ? [`--${name}`, globals.text(name)] : [],
  );
  return docker({ ...process, args: [...given, ...args] });
}

const passed = (flags: FlagValues, names: readonly string[]): string[] =>
  names.flatMap((name) => flags.all(name).flatMap((value) => [`--${name}`, value]));
const switches = (flags: FlagValues, names: readonly string[]): string[] =>
  names.filter((name) => flags.is(name)).map((name) => `--${name}`);

/** Returns true if stdout is a terminal and `--no-TTY` isn't given. `exec` accepts `-t` but ignores it. */
function wantsTerminal({ cli }: Session, flags: FlagValues): boolean {
  return !flags.is('no-TTY') && cli.process.stdout.isTerminal;
}

/** Implements `docker compose exec` by running `docker exec` in the service's container. */
export const exec: Command =
  (session) =>
  async ({ flags, operands }) => {
    const [service = '', ...command] = operands;
    const { id } = await session.container(service, flags.number('index'));
    const isInteractive = !flags.is('detach') && (!flags.changed('interactive') || flags.is('interactive'));
    return inner(session, [
      'exec',
      ...(isInteractive ? ['--interactive'] : []),
      ...(wantsTerminal(session, flags) && !flags.is('detach') ? ['--tty'] : []),
      ...switches(flags, ['detach', 'privileged']),
      ...passed(flags, ['user', 'env', 'workdir']),
      id,
      ...command,
    ]);
  };

export const attach: Command =
  (session) =>
  async ({ flags, operands }) => {
    const { id } = await session.container(operands[0]!, flags.number('index'));
    const proxy = flags.changed('sig-proxy') ? [`--sig-proxy=${flags.is('sig-proxy')}`] : [];
    return inner(session, [
      'attach',
      ...passed(flags, ['detach-keys']),
      ...switches(flags, ['no-stdin']),
      ...proxy,
      id,
    ]);
  };

export const exportFiles: Command =
  (session) =>
  async ({ flags, operands }) => {
    const { id } = await session.container(operands[0]!, flags.number('index'), true);
    return inner(session, ['export', ...passed(flags, ['output']), id]);
  };

export const commit: Command =
  (session) =>
  async ({ flags, operands }) => {
    const { id } = await session.container(operands[0]!, flags.number('index'), true);
    const pause = flags.changed('pause') ? [`--pause=${flags.is('pause')}`] : [];
    return inner(session, [
      'commit',
      ...passed(flags, ['author', 'change', 'message']),
      ...pause,
      id,
      ...operands.slice(1),
    ]);
  };

/** Implements `docker compose cp`. One side is `SERVICE:PATH`. Copying to a service copies to all its containers. */
export const copy: Command =
  (session) =>
  async ({ flags, operands }) => {
    const [from = '', to = ''] = operands;
    const sideOf = (text: string) => /^(?![A-Z]:[/\\])([^:/\\]+):(?!\\)(.*)$/s.exec(text);
    const [source, target] = [sideOf(from), sideOf(to)];
    if (source && target) throw new CliError('copying between services is not supported');
    if (!source && !target) throw new CliError('unknown copy direction');
    const options = switches(flags, ['archive', 'follow-link']);
    const index = flags.number('index');
    const copyWith = (containers: readonly Own[]) =>
      session.progress('Copying', async (progress) => {
        for (const { name } of containers) {
          const sides = source ? [`${name}:${source[2]}`, to] : [from, `${name}:${target![2]}`];
          const about = { id: name, text: `copy ${sides.join(' to ')}` };
          progress.event({ ...about, status: 'working', told: 'Copying' });
          const status = await inner(session, ['cp', '--quiet', ...options, ...sides]);
          if (status !== 0) return status;
          progress.event({ ...about, status: 'done', told: 'Copied' });
        }
        return 0;
      });
    if (source) return copyWith([await session.container(source[1]!, index, true)]);
    const { name } = await session.known();
    const all = await session.containers(name, { oneoff: flags.is('all') });
    const own = all.filter(({ service, number }) => service === target![1] && (index === 0 || number === index));
    if (own.length === 0) throw new CliError(`no container found for service ${JSON.stringify(target![1])}`);
    return copyWith(own);
  };

async function variablesOf({ cli }: Session, flags: FlagValues, project: Project): Promise<Record<string, string>> {
  const given = Object.fromEntries(
    flags.all('env').flatMap((text) => {
      const at = text.indexOf('=');
      const value = at < 0 ? project.environment[text] : text.slice(at + 1);
      return value === undefined ? [] : [[at < 0 ? text : text.slice(0, at), value]];
    }),
  );
  const files: Record<string, string> = {};
  for (const file of flags.all('env-from-file'))
    Object.assign(
      files,
      parseDotEnv(await cli.readText(file), (name) => given[name]),
    );
  return { ...files, ...given };
}

/** Returns the service with the command and options of `compose run` applied. */
async function changed(
  session: Session,
  flags: FlagValues,
  project: Project,
  service: Service,
  command: readonly string[],
) {
  const { cli } = session;
  const without = (list: readonly string[] | undefined, taken: readonly string[]) =>
    list?.filter((one) => !taken.includes(one));
  const [add, drop] = [flags.all('cap-add'), flags.all('cap-drop')];
  const place = { folder: cli.process.cwd, home: session.env.HOME ?? '' };
  const more = canonical({ services: { one: { ports: flags.all('publish'), volumes: flags.all('volume') } } }, place);
  const { ports, volumes } = (more.services as Readonly<Record<string, Service>>).one!;
  const { container_name: _, ...rest } = service;
  const result: Service = {
    ...rest,
    ...(command.length > 0 ? { command } : {}),
    ...(flags.changed('entrypoint')
      ? { entrypoint: await withCliErrors(() => commandWords(flags.text('entrypoint'))), command }
      : {}),
    ...(flags.text('user') === '' ? {} : { user: flags.text('user') }),
    ...(flags.text('workdir') === '' ? {} : { working_dir: flags.text('workdir') }),
    ...(add.length + drop.length > 0
      ? {
          cap_add: [...(without(service.cap_add, drop) ?? []), ...add],
          cap_drop: [...(without(service.cap_drop, add) ?? []), ...drop],
        }
      : {}),
    environment: { ...service.environment, ...(await variablesOf(session, flags, project)) },
    ports: flags.is('service-ports') ? (service.ports ?? []) : (ports ?? []),
    volumes: [...(service.volumes ?? []), ...(volumes ?? [])],
    stdin_open: !flags.changed('interactive') || flags.is('interactive'),
    tty: flags.changed('tty') ? flags.is('tty') : wantsTerminal(session, flags),
  };
  return result;
}

/** Implements `docker compose run`, which runs a command in a new one-off container. */
export const run: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const [name = '', ...command] = operands;
    if (flags.changed('publish') && flags.is('service-ports'))
      throw new CliError('--service-ports and --publish are incompatible');
    if (flags.changed('tty') && flags.changed('no-TTY'))
      throw new CliError("--tty and --no-TTY can't be used together");
    const labels = Object.fromEntries(
      flags.all('label').map((text) => {
        if (!text.includes('=')) throw new CliError('label must be set as KEY=VALUE');
        return [text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1)];
      }),
    );
    const project = await session.project([name], flags.is('no-deps'));
    const { [name]: service, ...needed } = project.services;
    const creation = {
      ...usualCreation,
      quietPull: flags.is('quiet-pull'),
      removeOrphans: flags.is('remove-orphans'),
      ...(flags.changed('pull') ? { pull: flags.text('pull') } : {}),
      ...(flags.is('build') ? { build: 'always' as const } : {}),
    };
    const others: Project = { ...project, services: needed, disabled: { ...project.disabled, [name]: service! } };
    await session.progress('Running', async (progress) => {
      await createProject(session, progress, others, creation);
      if (Object.keys(needed).length > 0) await startProject(session, progress, others);
    });
    const own = {
      ...project,
      services: { ...needed, [name]: await changed(session, flags, project, service!, command) },
    };
    const images = await ensureImages(session, { ...own, services: { [name]: own.services[name]! } }, creation);
    const api = await session.api();
    const all = await session.containers(project.name, { oneoff: true });
    const slug = sha256(`${project.name} ${name} ${cli.now()} ${all.length}`);
    const full = flags.text('name') || [project.name, name, 'run', slug.slice(0, 12)].join(session.separator);
    await waitForDependencies(session, session.quietly(), project, name, service!.depends_on ?? {}, all);
    const id = await createContainer(session, own, {
      service: name,
      name: full,
      number: 0,
      image: images[name] ?? '',
      all,
      labels: { ...labels, [label.slug]: slug },
      oneoff: true,
      withoutAliases: !flags.is('use-aliases'),
      autoRemove: flags.is('rm'),
    });
    if (!flags.is('detach')) {
      const isInteractive = !flags.changed('interactive') || flags.is('interactive');
      return inner(session, ['start', '--attach', ...(isInteractive ? ['--interactive'] : []), id]);
    }
    await api.post(`/containers/${encodePathSegment(id)}/start`);
    cli.out(`${id}\n`);
    return 0;
  };
