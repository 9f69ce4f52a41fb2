import { jsonLines } from '../../../client/json-lines';
import { docker, dockerWith } from '../../../terminal/docker';
import { encodePathSegment } from '../../../terminal/docker/api';
import { registryAuth } from '../../../terminal/docker/system/registry';
import { buildxFor } from '../../buildx';
import type { BuildOptions } from '../engine/build';
import { buildCommand } from '../engine/build';
import { unlessNotFound } from '../engine/requests';
import type { Arguments } from './arguments';
import type { Compose } from './compose';
import type { ProjectService } from './project';
import { ComposeError } from './project';

interface PullLine {
  readonly status?: string;
  readonly id?: string;
  readonly progress?: string;
  readonly error?: string;
}

/** Splits an image reference such as `nginx:1.27` or `name@sha256:...` into its repository and its tag or digest. */
function split(image: string): { readonly fromImage: string; readonly tag: string } {
  const digest = image.indexOf('@');
  if (digest >= 0) return { fromImage: image.slice(0, digest), tag: image.slice(digest + 1) };
  const colon = image.lastIndexOf(':');
  if (colon <= image.lastIndexOf('/')) return { fromImage: image, tag: '' };
  return { fromImage: image.slice(0, colon), tag: image.slice(colon + 1) };
}

/** Returns a service's image name. A built image without a name is named after the project and the service. */
export function imageOf({ project }: Compose, service: ProjectService): string {
  return service.image ?? `${project.name}_${service.name}`;
}

/** Pulls an image and calls `tell` with each progress line. Throws with the engine's message if the pull fails. */
async function pull(compose: Compose, image: string, tell: (line: PullLine) => void = () => {}): Promise<void> {
  const { fromImage, tag } = split(image);
  const query = { fromImage, tag: tag || 'latest' };
  const headers = { 'X-Registry-Auth': await registryAuth(compose.cli, image) };
  for await (const line of jsonLines<PullLine>(
    await compose.api.stream('POST', '/images/create', { query, headers }),
  )) {
    if (line.error !== undefined) throw new ComposeError(line.error);
    tell(line);
  }
}

/**
 * Returns a callback that prints pull progress as `docker pull` does: on a terminal, one line per layer, updated in
 * place.
 */
function shown(compose: Compose): (line: PullLine) => void {
  const { stdout } = compose;
  const layers: string[] = [];
  return ({ status = '', id, progress = '' }) => {
    if (id === undefined || /^Pulling from/.test(status)) {
      stdout.write(id === undefined ? `${status}\n` : `${id}: ${status}\n`);
      return;
    }
    if (!stdout.isTerminal) return;
    if (!layers.includes(id)) {
      layers.push(id);
      stdout.write('\n');
    }
    const up = layers.length - layers.indexOf(id);
    stdout.write(`\x1b[${up}A\x1b[2K\r${id}: ${status} ${progress}\r\x1b[${up}B`);
  };
}

async function buildOne(compose: Compose, service: ProjectService, options: BuildOptions): Promise<void> {
  compose.process.stderr.write(`Building ${service.name}\n`);
  const { args, stdin } = buildCommand(service, imageOf(compose, service), {}, options);
  const status = await dockerWith([buildxFor()])({ ...compose.process, args, ...(stdin ? { stdin } : {}) });
  if (status !== 0) throw new ComposeError(`Service '${service.name}' failed to build : Build failed`);
}

/** Pulls or builds the missing images one by one, before any container is created. */
export async function ensureServiceImages(
  compose: Compose,
  services: readonly ProjectService[],
  options: { readonly quietPull?: boolean; readonly build?: 'always' | 'never' } = {},
): Promise<void> {
  for (const service of services) {
    const image = imageOf(compose, service);
    if (service.build && options.build === 'always') {
      await buildOne(compose, service, {});
      continue;
    }
    if (await unlessNotFound(compose.api.get(`/images/${encodePathSegment(image)}/json`))) continue;
    if (service.build) {
      if (options.build === 'never')
        throw new ComposeError(`Service '${service.name}' needs to be built, but --no-build was passed.`);
      await buildOne(compose, service, {});
      compose.warn(
        `Image for service ${service.name} was built because it did not already exist. To rebuild this image you must use ` +
          '`docker-compose build` or `docker-compose up --build`.',
      );
      continue;
    }
    const { fromImage, tag } = split(image);
    compose.process.stderr.write(`Pulling ${service.name} (${fromImage}:${tag})...\n`);
    await pull(compose, image, options.quietPull ? undefined : shown(compose));
  }
}

/** Implements `docker-compose build`. */
export async function build(compose: Compose, given: Arguments): Promise<number> {
  const options = {
    noCache: given.has('no-cache'),
    pull: given.has('pull'),
    quiet: given.has('quiet'),
    args: given.all('build-arg'),
  };
  for (const service of compose.services(given.words, false)) {
    if (service.build) await buildOne(compose, service, options);
    else compose.process.stderr.write(`${service.name} uses an image, skipping\n`);
  }
  return 0;
}

/** Implements `docker-compose pull`. */
export async function pullAll(compose: Compose, given: Arguments): Promise<number> {
  const services = compose.services(given.words, given.has('include-deps')).filter(({ image }) => image !== undefined);
  const deeds = services.map(({ name, image }) => ({
    name,
    run: () =>
      pull(compose, image!).catch((error: unknown) => {
        if (!given.has('ignore-pull-failures')) throw error;
      }),
  }));
  await compose.progress.together('Pulling', deeds);
  return 0;
}

/** Implements `docker-compose push`, for the services that have both `build` and `image`. */
export async function push(compose: Compose, given: Arguments): Promise<number> {
  const services = compose.services(given.words, false).filter(({ image, build }) => image !== undefined && build);
  for (const { name, image } of services) {
    const { fromImage, tag } = split(image!);
    const whole = `${fromImage}:${tag || 'latest'}`;
    compose.process.stderr.write(`Pushing ${name} (${whole})...\n`);
    const status = await docker({ ...compose.process, args: ['push', whole] });
    if (status !== 0 && !given.has('ignore-push-failures')) return status;
  }
  return 0;
}
