import type { ContainerConfig } from '../../../api';
import { asText } from '../../../formats/octets';
import { fullName, pathInRegistry } from '../../../formats/reference';
import type { Daemon, ImageDefinition, LocalImage } from '../../daemon';
import {
  asBase,
  containerdPushError,
  DaemonError,
  familiarName,
  layersOf,
  loadImages,
  messageOf,
  ownLayerOf,
  parseReference,
  readTar,
  saveImages,
  unpackError,
  withChanges,
  withFiles,
  withMainBehaviour,
  withTag,
  withWrittenFiles,
} from '../../daemon';
import { basicLogin } from '../../daemon/images/own-registry';
import { second, timestamp } from '../../runtime';
import { fromBase64 } from '../../runtime/base64';
import { engineLogin, madeUpPassword } from '../../unix/programs/accounts/passwords';
import type { EngineResponse, Route, StreamSink } from '../http';
import { archiveIn, bodyText } from '../router/body';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { atLeast, containerNamed, jsonAnswer } from './containers-context';
import { checkVariant } from './image-variant';
import { Progress } from './progress';

const type = { 'content-type': 'application/json' };

function jsonLinesResponse(...said: readonly object[]): EngineResponse {
  // Stream the response without a length, because clients recognize a sequence of JSON objects that way.
  const stream = (sink: StreamSink) => {
    for (const line of said) sink.write(`${JSON.stringify(line)}\r\n`);
    sink.end();
  };
  return { status: 200, headers: type, stream };
}

/** Joins the query's `repo` and `tag` into one name, which is empty without `repo`. Throws 400 if it is invalid. */
function nameOf(query: URLSearchParams): string {
  const repository = query.get('repo') ?? '';
  return repository === '' ? '' : withTag(repository, query.get('tag') ?? '');
}

/** Runs `read`, and turns its error into a 500 on engine 20.10, which reports invalid names that way. */
export function asServerError<T>({ profile }: Daemon, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!profile.ownFaults || !(error instanceof DaemonError)) throw error;
    throw new DaemonError('system', error.message, error.oldMessage);
  }
}

/** `docker commit`: creates an image from a container's files, installed programs and configuration. */
function commit(context: ContainerContext): EngineResponse {
  const { engine, query } = context;
  const { daemon } = engine;
  // The configuration is optional. An invalid one is rejected before the container is looked up.
  const given = bodyText(context.request.body) === '' ? {} : context.json<ContainerConfig>('container');
  const name = asServerError(daemon, () => nameOf(query));
  const reference = query.get('container') ?? '';
  if (reference === '') throw new DaemonError('invalid', 'invalid name or ID supplied: ""');
  const container = containerNamed(engine, reference);
  const { config } = container;
  const base = asBase(container.definition, config.Image);
  const command = given.Cmd ?? config.Cmd;
  const entrypoint = given.Entrypoint ?? config.Entrypoint;
  const {
    command: _,
    entrypoint: __,
    ...rest
  } = withWrittenFiles(base, ownLayerOf(container, daemon.containers.filesOf(container)).state(), container.extraTools);
  const definition: ImageDefinition = {
    ...rest,
    ...(entrypoint?.length ? { entrypoint } : {}),
    ...(command?.length ? { command } : {}),
    env: [...(config.Env ?? []), ...(given.Env ?? [])],
    labels: { ...config.Labels, ...given.Labels },
    exposedPorts: Object.keys({ ...config.ExposedPorts, ...given.ExposedPorts }),
    volumes: Object.keys({ ...config.Volumes, ...given.Volumes }),
    ...(config.StopSignal ? { stopSignal: config.StopSignal } : {}),
    ...(config.Healthcheck ? { healthcheck: config.Healthcheck } : {}),
    ...(config.WorkingDir ? { workingDir: config.WorkingDir } : {}),
    ...(config.User ? { user: config.User } : {}),
    created: timestamp(daemon.sim.now),
  };
  const comment = query.get('comment') ?? '';
  const image = daemon.images.add(
    withMainBehaviour(withChanges(definition, query.getAll('changes'), daemon.profile), base),
    name === '' ? [] : [name],
    undefined,
    {
      parent: container.image,
      comment,
      author: query.get('author') ?? '',
      container: { id: container.id, argv: container.argv, config },
    },
  );
  const own = { comment, imageID: image.id, imageRef: name === '' ? '' : image.tags[0]! };
  daemon.events.emit('container', 'commit', container.id, container.attributes, own);
  return jsonAnswer({ Id: image.id }, 201);
}

/** `docker import`: creates an image from an archive. The behaviour of its programs is inferred from their names. */
export function importImage(context: ContainerContext): EngineResponse {
  const { engine, query } = context;
  const { daemon } = engine;
  const source = query.get('fromSrc') ?? '';
  const name = nameOf(query);
  if (source === '') throw new DaemonError('system', 'Get "http:": http: no Host in request URL');
  if (source !== '-') throw new DaemonError('system', `Get "${source}": the simulation imports only from "-"`);
  let definition: ImageDefinition;
  try {
    definition = withFiles(
      {
        name: name || 'imported',
        base: 'scratch',
        imported: true,
        ...(query.get('message') ? { message: query.get('message')! } : {}),
        size: 0,
        created: timestamp(daemon.sim.now),
        behaviour: { onTerm: 0, termDelay: 0 },
      },
      readTar(archiveIn(context.request.body), { links: true }),
    );
  } catch (error) {
    throw unpackError(error, daemon.profile);
  }
  const image = daemon.images.add(
    withChanges(definition, query.getAll('changes'), daemon.profile),
    name === '' ? [] : [name],
  );
  daemon.events.emit('image', 'import', image.id, { name: image.id });
  return jsonLinesResponse({ status: image.id });
}

/**
 * Returns the images that a name refers to, with their matching tags. A name without a tag selects the whole
 * repository.
 */
function namedImages(
  daemon: Daemon,
  name: string,
): readonly { readonly image: LocalImage; readonly tags: readonly string[] }[] {
  if (!/[:@][^/]*$/.test(name)) {
    const whole = daemon.images.list().flatMap((image) => {
      const tags = image.tags.filter((tag) => tag.slice(0, tag.lastIndexOf(':')) === name);
      return tags.length > 0 ? [{ image, tags }] : [];
    });
    if (whole.length > 0) return whole;
  }
  const image = daemon.images.find(name);
  if (!image) {
    asServerError(daemon, () => parseReference(name));
    throw new DaemonError('not found', `No such image: ${name}`);
  }
  const byId = image.id.slice(7).startsWith(name.replace(/^sha256:/, ''));
  return [{ image, tags: byId ? [] : [familiarName(parseReference(name))] }];
}

function save({ engine: { daemon }, params, query, apiVersion }: ContainerContext): EngineResponse {
  const platforms = atLeast(apiVersion, 48) ? query.getAll('platform') : [];
  if (platforms.length > 1 && !atLeast(apiVersion, 52)) {
    throw new DaemonError(
      'invalid',
      'multiple platform parameters are not supported in this API version; use API version 1.52 or later',
    );
  }
  const names = params.name === undefined ? query.getAll('names') : [params.name];
  // Each image is saved once, even if it was requested under several names.
  const wanted = new Map<LocalImage, Set<string>>();
  for (const { image, tags } of names.flatMap((name) => namedImages(daemon, name))) {
    wanted.set(image, new Set([...(wanted.get(image) ?? []), ...tags]));
  }
  for (const platform of platforms) for (const name of names) checkVariant(daemon, name, platform);
  const images = [...wanted].map(([image, tags]) => ({ image, tags: [...tags] }));
  const bytes = saveImages(images, daemon.profile, daemon.architecture);
  return { status: 200, headers: { 'content-type': 'application/x-tar' }, bytes };
}

function load(context: ContainerContext): EngineResponse {
  const { daemon } = context.engine;
  let loaded: ReturnType<typeof loadImages>;
  try {
    loaded = loadImages(
      archiveIn(context.request.body),
      (name, command) => daemon.images.registry.similarImage(name, command),
      daemon.profile.containerdStore,
    );
  } catch (error) {
    const { message } = unpackError(error, daemon.profile);
    return jsonLinesResponse({ errorDetail: { message }, error: message });
  }
  const named = loaded.flatMap(({ definition, tags, id }) => {
    const said = tags.flatMap((tag) => {
      const old = daemon.profile.containerdStore ? id : (daemon.images.find(tag)?.id ?? id);
      const renamed = `The image ${tag} already exists, renaming the old one with ID ${old} to empty string\n`;
      return [...(old === id ? [] : [renamed]), `Loaded image: ${tag}\n`];
    });
    daemon.images.add(definition, tags, id);
    return said.map((stream) => ({ stream }));
  });
  // If the last loaded image has no name, the response lists the IDs of all loaded images.
  const ids = loaded.map(({ id }) => `Loaded image ID: ${id}\n`).join('');
  return jsonLinesResponse(...named, ...(loaded.at(-1)?.tags.length === 0 ? [{ stream: ids }] : []));
}

/**
 * Returns the Authorization header that the engine sends to a registry, built from the account or token in the client's
 * `X-Registry-Auth`.
 */
export function authorizationOf(headers: Readonly<Record<string, string>> = {}): string | undefined {
  const text = headers['x-registry-auth'];
  if (!text) return undefined;

  try {
    const account: Readonly<Record<string, string>> = JSON.parse(
      asText(fromBase64(text.replaceAll('-', '+').replaceAll('_', '/'))),
    );
    const { username, password } = account;
    if (username && password && password !== madeUpPassword(username)) return basicLogin(`${username}:${password}`);
    return /"(?:username|identitytoken|auth)":"[^"]/i.test(JSON.stringify(account)) ? engineLogin : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the push status of each layer that the registry already has, as far as this node knows. */
function existingLayerStatuses(images: Daemon['images'], repository: string): ReadonlyMap<string, string> {
  const hostOf = (name: string) => fullName(name).split('/', 1)[0];
  const fates = new Map<string, string>();
  for (const image of images.list())
    for (const known of image.digests.map(parseReference)) {
      if (hostOf(known.repository) !== hostOf(repository) || !images.isInRegistry(image, known)) continue;
      for (const { digest } of layersOf(image))
        if (known.repository === repository) fates.set(digest, 'Layer already exists');
        else if (!fates.has(digest)) fates.set(digest, `Mounted from ${pathInRegistry(known.repository)}`);
    }
  return fates;
}

/** Pushes an image. Without credentials the push is denied, but only after the usual first line of output. */
function push({ engine: { daemon }, params, query, request }: ContainerContext): EngineResponse {
  if (daemon.profile.pushNeedsAccount && !request.headers?.['x-registry-auth'] && bodyText(request.body) === '')
    throw new DaemonError('invalid', 'Bad parameters and missing X-Registry-Auth: EOF');
  const reference = asServerError(daemon, () => parseReference(params.name ?? ''));
  const tag = query.get('tag') || undefined;
  const shown = reference.repository.includes('/') ? reference.repository : `library/${reference.repository}`;
  const first = { status: `The push refers to repository [${/^[^/]*[.:]/.test(shown) ? '' : 'docker.io/'}${shown}]` };
  const { images } = daemon;
  const failure = (message: string) => ({ errorDetail: { message }, error: message });
  const fail = (message: string) => jsonLinesResponse(first, failure(message));
  const { repository } = reference;
  const tags = images
    .list()
    .flatMap((image) => image.tags.map((name) => ({ ...parseReference(name), image })))
    .filter((tagged) => tagged.repository === repository);
  if (tags.length === 0) return fail(`An image does not exist locally with the tag: ${repository}`);
  // Without a tag, all tags are pushed.
  const wanted = tags
    .filter((tagged) => tag === undefined || tagged.tag === tag)
    .sort((a, b) => (a.tag! < b.tag! ? -1 : 1));
  if (wanted.length === 0) return fail(`tag does not exist: ${repository}:${tag}`);
  const progress = new Progress();
  const ends: (() => void)[] = [];
  progress.say(first);
  for (const { image, tag: name = 'latest' } of wanted) {
    const fates = existingLayerStatuses(images, repository);
    let digest: string | undefined;
    try {
      digest = images.push(image, { repository, tag: name }, authorizationOf(request.headers));
    } catch (error) {
      return fail(messageOf(error));
    }
    const layers = layersOf(image).map((layer) => layer.digest);
    if (!digest) {
      const { down } = images.registry;
      if (down === undefined || !daemon.profile.containerdStore)
        return fail(down ?? 'denied: requested access to the resource is denied');
      const [layer = ''] = layers;
      const waiting = { status: 'Waiting', progressDetail: {}, id: layer.slice(7, 19) };
      return jsonLinesResponse(first, waiting, failure(containerdPushError(down, reference, layer)));
    }
    const tell = (statusOf: (layer: string) => string) => {
      for (const layer of layers) progress.say({ status: statusOf(layer), progressDetail: {}, id: layer.slice(7, 19) });
    };
    tell(() => 'Preparing');
    // A manifest's size grows by a fixed amount per layer.
    const manifestSize = 320 + 208 * layers.length;
    daemon.events.emit('image', 'push', `${repository}:${name}`, { name: repository });
    ends.push(() => {
      tell((layer) => fates.get(layer) ?? 'Pushed');
      progress.say({ status: `${name}: digest: ${digest} size: ${manifestSize}` });
      progress.say({ progressDetail: {}, aux: { Tag: name, Digest: digest, Size: manifestSize } });
    });
  }
  daemon.work(second / 2 + Math.round(wanted[0]!.image.definition.size / 100), () => {
    for (const end of ends) end();
    progress.end();
  });
  return { status: 200, headers: type, stream: (sink) => progress.attach(sink) };
}

export const imageMakingRoutes: readonly Route<ContainerEngine>[] = [
  { method: 'POST', path: '/commit', writes: true, handle: commit },
  { method: 'GET', path: '/images/get', writes: false, handle: save },
  { method: 'GET', path: '/images/{name*}/get', writes: false, handle: save },
  { method: 'POST', path: '/images/load', writes: true, handle: load },
  { method: 'POST', path: '/images/{name*}/push', writes: true, handle: push },
];
