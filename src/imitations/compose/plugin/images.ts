import { jsonLines } from '../../../client/json-lines';
import { familiarName, parseReference } from '../../../formats/reference';
import { digestFromName } from '../../../simulation/daemon/images/registry';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import { dockerWith } from '../../../terminal/docker';
import { DaemonError, encodePathSegment } from '../../../terminal/docker/api';
import { CliError } from '../../../terminal/docker/errors';
import { startPush } from '../../../terminal/docker/image/transfer';
import type { ProgressMessage } from '../../../terminal/docker/messages';
import { defaultProgressWidth, progressText } from '../../../terminal/docker/messages';
import { registryAuth } from '../../../terminal/docker/system/registry';
import { isSimulated } from '../../../terminal/shell/engines';
import { buildxFor } from '../../buildx';
import type { BuildOptions } from '../engine/build';
import { buildCommand, buildSecrets } from '../engine/build';
import { label } from '../engine/labels';
import { settleAll, unlessNotFound } from '../engine/requests';
import { version } from './command';
import type { Progress } from './progress';
import type { Session } from './session';
import { dependencyOrder } from './traverse';

/** Returns a service's image name. A built image without a name is named after the project and the service. */
export function imageOf(session: Session, project: Project, name: string): string {
  return project.services[name]?.image ?? [project.name, name].join(session.separator);
}

const finished = /^(?:Download complete|Already exists|Pull complete)$/;

const absent = (repository: string): string =>
  `pull access denied for ${repository}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied`;

/** Pulls an image and reports the progress of its layers. */
export async function pullImage(
  session: Session,
  progress: Progress,
  name: string,
  image: string,
  options: {
    readonly quiet?: boolean;
    readonly platform?: string;
    readonly buildable?: boolean;
    readonly unpublished?: boolean;
  } = {},
): Promise<void> {
  const api = await session.api();
  progress.event({ id: name, text: 'Pulling', status: 'working' });
  const { repository, tag, digest } = parseReference(image);
  const query = { fromImage: repository, tag: digest ?? tag, platform: options.platform };
  try {
    // The image was never pushed, so fail here: a simulated registry would invent an image for any name.
    if (options.unpublished) throw new CliError(absent(repository));
    const headers = { 'X-Registry-Auth': await registryAuth(session.cli, image) };
    const chunks = await api.stream('POST', '/images/create', { query, headers });
    for await (const message of jsonLines<ProgressMessage>(chunks)) {
      const { id, status = '', progressDetail, errorDetail, error } = message;
      const why = errorDetail?.message ?? error;
      if (why !== undefined) throw new CliError(why);
      if (options.quiet || !id || !progressDetail) continue;
      const { current, total } = progressDetail;
      const state = finished.test(status) ? 'done' : 'working';
      progress.event({
        id,
        parent: name,
        text: status,
        status: state,
        told: progressText(progressDetail, defaultProgressWidth),
        ...(current && { current }),
        ...(total && { total }),
      });
    }
  } catch (error) {
    if (session.cli.process.signal.aborted) progress.event({ id: name, status: 'warning', told: 'Interrupted' });
    else {
      const why = (error as Error).message.replace(/^Error response from daemon: /, '');
      // For a buildable service, a failed pull is only a warning, since Compose then builds the image.
      const [text, status] = options.buildable ? (['Warning', 'warning'] as const) : (['Error', 'error'] as const);
      progress.event({ id: name, text, status, told: why });
    }
    throw error;
  }
  progress.event({ id: name, text: 'Pulled', status: 'done' });
}

/** Pushes an image and reports the progress of its layers. */
export async function pushImage({ cli }: Session, progress: Progress, image: string): Promise<void> {
  const chunks = await startPush(cli, image, { tag: parseReference(image).tag });
  for await (const { id, status = '', errorDetail, error } of jsonLines<ProgressMessage>(chunks)) {
    const why = errorDetail?.message ?? error;
    if (why !== undefined) throw new CliError(why);
    const state = /^(?:Pushed|Layer already exists|Mounted from .*)$/.test(status) ? 'done' : 'working';
    if (id) progress.event({ id: `Pushing ${image}: ${id}`, text: status, status: state });
  }
}

/** Builds the named services' images in dependency order, printing the output of `docker build`. */
export async function buildImages(
  session: Session,
  project: Project,
  names: readonly string[],
  options: BuildOptions = {},
): Promise<void> {
  const quiet = options.quiet || session.mode === 'quiet';
  const built = dependencyOrder(project).filter((name) => names.includes(name) && project.services[name]!.build);
  for (const name of built) {
    const labels = { [label.project]: project.name, [label.service]: name, [label.version]: version };
    const image = imageOf(session, project, name);
    const service = project.services[name]!;
    // On a real engine we use the classic builder, which can't push, so push after the build.
    const pushesAfter = options.push && service.image && session.cli.process.isReal;
    const how = { ...options, quiet, ...(pushesAfter && { push: false }) };
    const { args, stdin } = buildCommand(service, image, labels, how);
    const { process } = session.cli;
    const secrets = buildSecrets(project, service);
    const call = { args: [...args, ...secrets.args], env: { ...process.env, ...secrets.env } };
    const status = await dockerWith([buildxFor(name)])({ ...process, ...call, ...(stdin ? { stdin } : {}) });
    if (status !== 0) throw new CliError('');
    for (const tag of new Set(pushesAfter ? [image, ...(service.build?.tags ?? [])] : []))
      await pushImage(session, session.quietly(), tag);
  }
  if (quiet) return;
  await session.progress('Building', async (progress) => {
    for (const name of built) progress.done(name, 'Built');
  });
}

/** Returns an image's ID, or undefined if the engine doesn't have the image. */
export async function imageId(session: Session, image: string): Promise<string | undefined> {
  const api = await session.api();
  const there = await unlessNotFound(
    api.get<{ readonly Id: string }>(`/images/${encodePathSegment(image)}/json`),
  ).catch((error: Error) => {
    throw error instanceof DaemonError ? new CliError(`unable to get image '${image}': ${error.message}`) : error;
  });
  return there?.Id;
}

/**
 * Returns true if an image was never pushed to a simulated registry, which then either lacks it or invents it. An
 * invented image is recognized by its digest, which is derived from its name.
 */
async function isUnpublished(session: Session, image: string): Promise<boolean> {
  const api = await session.api();
  if (!(await isSimulated(api.engine))) return false;
  if (!image.includes('/')) return true;
  const name = familiarName(parseReference(image));
  const asked = api.get<{ readonly Descriptor: { readonly digest: string } }>(`/distribution/${name}/json`);
  const digest = (await asked.catch(() => undefined))?.Descriptor.digest;
  return digest === undefined || digest === digestFromName('manifest', name);
}

export interface ImageOptions {
  readonly quietPull?: boolean;
  /** The value of `--pull`, which overrides the services' `pull_policy`. */
  readonly pull?: string;
  readonly build?: 'always' | 'never';
}

const policyOf = ({ pull_policy: own = 'missing' }: Service, { pull }: ImageOptions): string => pull ?? own;

/** Pulls or builds all images that a project needs. Returns their IDs by service, for the containers' image label. */
export async function ensureImages(
  session: Session,
  project: Project,
  options: ImageOptions,
): Promise<Readonly<Record<string, string>>> {
  const idOf = (name: string) => imageId(session, imageOf(session, project, name));
  const names = Object.keys(project.services);
  const known = new Map(await Promise.all(names.map(async (name) => [name, await idOf(name)] as const)));
  const wanted = names.filter((name) => {
    const service = project.services[name]!;
    const policy = policyOf(service, options);
    const isBuilt = policy === 'build' || (service.build && options.build === 'always');
    if (!service.image || policy === 'never' || isBuilt) return false;
    return policy === 'always' || known.get(name) === undefined;
  });
  const once = new Map(wanted.map((name) => [project.services[name]!.image!, name]));
  if (once.size > 0) {
    const quiet = options.quietPull ?? false;
    await session.progress('Running', (progress) =>
      settleAll(
        [...once].map(async ([image, name]) => {
          const { platform } = project.services[name]!;
          // Search all services for a `build`, because one may build the image that another uses.
          const { build } = Object.values(project.services).find((one) => one.image === image && one.build) ?? {};
          // Only build if the build folder exists. It may be missing when a script runs without the rest of its
          // repository.
          const folder = build && options.build !== 'never' ? (build.context ?? '.') : undefined;
          const buildable = folder !== undefined && (await session.cli.process.files.kind(folder)) === 'directory';
          const pulling = pullImage(session, progress, name, image, {
            quiet,
            buildable,
            unpublished: buildable && (await isUnpublished(session, image)),
            ...(platform && { platform }),
          });
          await (buildable ? pulling.catch(() => {}) : pulling);
        }),
      ),
    );
  }
  const outdated: string[] = [];
  for (const name of names) {
    const service = project.services[name]!;
    const isForced = options.build === 'always' || policyOf(service, options) === 'build';
    if (service.build && options.build !== 'never' && (isForced || (await idOf(name)) === undefined))
      outdated.push(name);
  }
  await buildImages(session, project, outdated);
  const ids = await Promise.all(names.map(async (name) => [name, (await idOf(name)) ?? ''] as const));
  return Object.fromEntries(ids);
}
