import { strconvError } from '../../../formats/template/literals';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import type { Handler } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import type { FlagValues } from '../../../terminal/docker/flags/flag-values';
import { Attached } from './attached';
import type { CreateOptions } from './create';
import { createProject, usualCreation } from './create';
import { timeoutOf } from './remove';
import type { Session } from './session';
import { isYes, requireServices } from './session';
import { startProject, waitForAll } from './start';

/** Throws if `up` is given incompatible options. */
function checkFlags(flags: FlagValues): void {
  const attaches = flags.is('attach-dependencies') || flags.changed('attach');
  const ends = flags.is('abort-on-container-exit') || flags.text('exit-code-from') !== '';
  const fails = flags.is('abort-on-container-failure');
  const both = (one: string, other: string) => flags.is(one) && flags.is(other);
  const refuse = (text: string) => new CliError(text);
  if (flags.is('abort-on-container-exit') && fails)
    throw refuse('--abort-on-container-failure cannot be combined with --abort-on-container-exit');
  if (flags.is('wait') && (attaches || ends))
    throw refuse('--wait cannot be combined with --abort-on-container-exit, --attach or --attach-dependencies');
  if (both('build', 'no-build')) throw refuse('--build and --no-build are incompatible');
  if (flags.is('detach') && (attaches || ends || fails || flags.is('watch'))) {
    const others =
      '--abort-on-container-exit, --abort-on-container-failure, --attach, --attach-dependencies or --watch';
    throw refuse(`--detach cannot be combined with ${others}`);
  }
  for (const one of ['renew-anon-volumes', 'force-recreate', 'always-recreate-deps'])
    if (both(one, 'no-recreate'))
      throw refuse(
        one.startsWith('renew')
          ? '--no-recreate and --renew-anon-volumes are incompatible'
          : `--${one} and --no-recreate are incompatible`,
      );
  if (flags.is('watch')) throw refuse('--watch is not available here: files of this machine are not watched');
}

/** Converts the options of `up` and `create` into the settings for pulling, building and recreating. */
function creationOf(session: Session, flags: FlagValues, named: readonly string[]): CreateOptions {
  const pull = flags.changed('pull') ? flags.text('pull') : undefined;
  if (pull !== undefined && !['always', 'never', 'build', 'missing', 'if_not_present'].includes(pull))
    throw new CliError(`invalid --pull option ${JSON.stringify(pull)}`);
  const isForced = flags.is('force-recreate') || flags.is('renew-anon-volumes');
  const recreate = flags.is('no-recreate') ? 'never' : isForced ? 'force' : 'diverged';
  return {
    ...usualCreation,
    named,
    recreate,
    recreateNeeded: flags.is('always-recreate-deps') ? 'force' : flags.is('no-recreate') ? 'never' : 'diverged',
    renewVolumes: flags.is('renew-anon-volumes'),
    removeOrphans: session.removesOrphans(flags),
    ignoreOrphans: isYes(session.env.COMPOSE_IGNORE_ORPHANS),
    assumeYes: flags.is('yes'),
    quietPull: flags.is('quiet-pull'),
    ...(pull === undefined ? {} : { pull }),
    ...(flags.is('build') ? { build: 'always' as const } : flags.is('no-build') ? { build: 'never' as const } : {}),
    ...timeoutOf(flags),
  };
}

/** Returns the project with the container counts of `--scale SERVICE=NUM` applied. */
function scaled(project: Project, options: readonly string[]): Project {
  const services: Record<string, Service> = { ...project.services };
  for (const text of options) {
    const [name = '', count, ...more] = text.split('=');
    if (count === undefined || more.length > 0)
      throw new CliError(`invalid --scale option ${JSON.stringify(text)}. Should be SERVICE=NUM`);
    if (!/^[-+]?\d+$/.test(count)) throw new CliError(strconvError('Atoi', count));
    requireServices(project, [name]);
    services[name] = { ...services[name], scale: Number(count) };
  }
  return { ...project, services };
}

/** Implements `docker compose create`. */
export const create =
  (session: Session): Handler =>
  async ({ flags, operands }) => {
    const project = scaled(await session.project(operands), flags.all('scale'));
    const options = creationOf(session, flags, operands);
    await session.progress('Running', (progress) => createProject(session, progress, project, options));
    return 0;
  };

/** Implements `docker compose up`, with or without `-d`. */
export const up =
  (session: Session): Handler =>
  async ({ flags, operands }) => {
    checkFlags(flags);
    const project = scaled(await session.project(operands, flags.is('no-deps')), flags.all('scale'));
    if (Object.keys(project.services).length === 0) throw new CliError('no service selected');
    const ender = flags.text('exit-code-from');
    if (ender !== '') requireServices(project, [ender]);
    const options = creationOf(session, flags, operands);
    const isDetached = flags.is('detach') || flags.is('wait');
    if (isDetached || flags.is('no-start')) {
      await session.progress('Running', async (progress) => {
        await createProject(session, progress, project, options);
        if (flags.is('no-start')) return;
        await startProject(session, progress, project);
        if (flags.is('wait')) await waitForAll(session, progress, project, flags.number('wait-timeout'));
      });
      return 0;
    }
    const since = (session.cli.now() / 1_000).toFixed(9);
    await session.progress('Running', (progress) => createProject(session, progress, project, options));
    const status = await new Attached(session, project, flags, operands, since).run();
    // The real Compose prints an empty error line when it exits with a container's nonzero code.
    if (status !== 0) session.cli.error('\n');
    return status;
  };
