import { parseReference } from '../../../formats/reference';
import type { Handler } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import { settleAll } from '../engine/requests';
import { buildImages, imageId, pullImage, pushImage } from './images';
import type { Progress } from './progress';
import type { Session } from './session';

type Command = (session: Session) => Handler;

/** Implements `docker compose pull`. */
export const pull: Command =
  (session) =>
  async ({ flags, operands }) => {
    const project = await session.project(operands, !flags.is('include-deps'));
    const policy = flags.text('policy');
    if (!['', 'missing', 'always'].includes(policy))
      throw new CliError(`unsupported pull policy: ${JSON.stringify(policy)}`);
    const unbuilt = new Map<string, string>();
    await session.progress('Pulling', (progress) => {
      const pulled = new Map<string, string>();
      const deeds = Object.entries(project.services).map(
        async ([name, { image, build, platform, pull_policy: own }]) => {
          const skip = (why: string) => progress.event({ id: name, text: why, status: 'done' });
          if (!image) return skip('Skipped - No image to be pulled');
          const rule = policy || own;
          if (rule === 'never' || rule === 'build') return skip('Skipped');
          if (
            (await imageId(session, image)) &&
            rule === 'missing' &&
            (parseReference(image).tag ?? 'latest') !== 'latest'
          )
            return skip('Skipped - Image is already present locally');
          if (build && flags.is('ignore-buildable')) return skip('Skipped - Image can be built');
          const other = pulled.get(image);
          if (other !== undefined) return skip(`Skipped - Image is already being pulled by ${other}`);
          pulled.set(image, name);
          const options = { quiet: flags.is('quiet'), buildable: !!build, ...(platform && { platform }) };
          await pullImage(session, progress, name, image, options).catch((error) => {
            if (build) unbuilt.set(name, `\t* ${(error as Error).message}\n`);
            else if (!flags.is('ignore-pull-failures')) throw error;
          });
        },
      );
      return settleAll(deeds);
    });
    if (unbuilt.size === 0) return 0;
    const advice = `docker compose build ${[...unbuilt.keys()].join(' ')}`;
    session.cli.error(`WARNING: Some service image(s) must be built from source by running:\n    ${advice}\n`);
    if (flags.is('ignore-pull-failures')) return 0;
    throw new CliError(
      `${unbuilt.size} error${unbuilt.size > 1 ? 's' : ''} occurred:\n${[...unbuilt.values()].join('')}\n`,
    );
  };

/** Implements `docker compose build`, which skips services without a `build` section. */
export const build: Command =
  (session) =>
  async ({ flags, operands }) => {
    const project = await session.project(operands, !flags.is('with-dependencies'));
    const options = {
      noCache: flags.is('no-cache'),
      pull: flags.is('pull'),
      quiet: flags.is('quiet'),
      push: flags.is('push'),
      args: flags.all('build-arg'),
    };
    await buildImages(session, project, Object.keys(project.services), options);
    return 0;
  };

/** Implements `docker compose push`, for the services that have both `build` and `image`. */
export const push: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const project = await session.project(operands, !flags.is('include-deps'));
    const work = async (progress: Progress): Promise<void> => {
      for (const [name, { build, image }] of Object.entries(project.services)) {
        if (!build || !image) progress.event({ id: name, text: 'Skipped', status: 'done' });
        else
          for (const tag of new Set([image, ...(build.tags ?? [])]))
            await pushImage(session, progress, tag).catch((error) => {
              if (!flags.is('ignore-push-failures')) throw error;
              cli.process.stderr.write(`Pushing ${name}: ${(error as Error).message}\n`);
            });
      }
    };
    await (flags.is('quiet') ? work(session.quietly()) : session.progress('Pushing', work));
    return 0;
  };
