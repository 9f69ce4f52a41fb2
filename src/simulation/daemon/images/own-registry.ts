import { DaemonError } from '../../../api/errors';
import type { Reference } from '../../../formats/reference';
import { familiarName } from '../../../formats/reference';
import { toBase64 } from '../../runtime/base64';
import type { HttpOutcome, HttpRequest } from '../../unix';
import { httpRequest } from '../../unix';
import { engineLogin } from '../../unix/programs/accounts/passwords';
import type { ImageDefinition } from './definition';
import type { LocalImage } from './image-store';
import { layersOf } from './layers';
import type { Manifest } from './registry';

/** An engine's connection to the registries that run in the cluster. */
export interface ClusterRegistries {
  /** Sends a request to a machine of the cluster. Returns undefined if no machine has that name. */
  ask(host: string, port: number, request: HttpRequest): HttpOutcome | undefined;
  mayBePlain(host: string, port: number): boolean;
}

interface RegistryAddress {
  readonly host: string;
  readonly port: number;
  /** The repository without the registry's address. */
  readonly name: string;
}

function placeOf({ repository }: Reference): RegistryAddress | undefined {
  const [, host, port, name] = /^([^/]+?)(?::(\d+))?\/(.+)$/.exec(repository) ?? [];
  if (host === undefined || name === undefined || (!/[.]/.test(host) && host !== 'localhost' && !port))
    return undefined;
  return { host, port: Number(port ?? 443), name };
}

const mediaType = 'application/vnd.docker.distribution.manifest.v2+json';

const needsTls = ({ host, port }: RegistryAddress): DaemonError =>
  new DaemonError('system', `Get "https://${host}:${port}/v2/": http: server gave HTTP response to HTTPS client`);

/** Returns the `/v2/` request with which an engine detects a registry. */
export const pingRequest = (host: string, port: number): HttpRequest =>
  httpRequest('/v2/', { headers: { host: `${host}:${port}`, authorization: engineLogin }, isProbe: true });

export const isRegistryAnswer = (outcome: HttpOutcome | undefined): boolean =>
  outcome?.kind === 'answer' && 'docker-distribution-api-version' in outcome.headers;

/** Returns the `Authorization` header for `NAME:PASSWORD`. */
export const basicLogin = (account: string): string => `Basic ${toBase64(new TextEncoder().encode(account))}`;

/**
 * Returns a placeholder image name that stands for a whole registry. If a pull fault is injected for this name, logins
 * fail too while the registry doesn't answer.
 */
export const loginImage = (server: string): string => `${server.replace(/^https?:\/\/|\/.*$/g, '')}/v2:latest`;

/** Logs in to a registry in the cluster. Throws the registry's error, or `failure` if its machine doesn't answer. */
export function logInToClusterRegistry(
  server: string,
  account: string,
  registries: ClusterRegistries,
  failure?: string,
): void {
  const place = placeOf({ repository: loginImage(server) });
  if (!place) return;
  const { host, port } = place;
  const headers = { host: `${host}:${port}`, authorization: basicLogin(account) };
  const outcome = registries.ask(host, port, httpRequest('/v2/', { headers }));
  if (outcome && outcome.kind !== 'answer' && failure) throw new DaemonError('system', failure);
  if (outcome?.kind !== 'answer') return;
  // The response may come from a proxy that rejected the login itself, so also ping to check whether there is a
  // registry behind it.
  if (!isRegistryAnswer(outcome) && !isRegistryAnswer(registries.ask(host, port, pingRequest(host, port)))) return;
  if (!registries.mayBePlain(host, port) && !outcome.secure) throw needsTls(place);
  if (outcome.status !== 401) return;
  const address = `http${outcome.secure ? 's' : ''}://${host}${port === 443 ? '' : `:${port}`}/v2/`;
  throw new DaemonError('system', `login attempt to ${address} failed with status: 401 Unauthorized`);
}

/**
 * Returns the engine's error for a pull without a login, or undefined if no registry in the cluster requires a login.
 */
export function anonymousRefusal(reference: Reference, registries: ClusterRegistries): DaemonError | undefined {
  const place = placeOf(reference);
  if (!place) return undefined;
  const { host, port, name } = place;
  const path = `/v2/${name}/manifests/${reference.digest ?? reference.tag ?? 'latest'}`;
  const headers = { host: `${host}:${port}` };
  const outcome = registries.ask(host, port, httpRequest(path, { headers, isProbe: true, isSequel: true }));
  if (outcome?.kind !== 'answer' || outcome.status !== 401) return undefined;
  if (!isRegistryAnswer(registries.ask(host, port, { ...pingRequest(host, port), isSequel: true }))) return undefined;
  return new DaemonError(
    'system',
    `Head "http${outcome.secure ? 's' : ''}://${headers.host}${path}": no basic auth credentials`,
  );
}

/**
 * Fetches a manifest from a registry in the cluster. Returns undefined if no registry answers, and throws the engine's
 * pull error.
 */
export function pullFromClusterRegistry(reference: Reference, registries: ClusterRegistries): Manifest | undefined {
  const place = placeOf(reference);
  if (!place) return undefined;
  const { host, port, name } = place;
  const path = `/v2/${name}/manifests/${reference.digest ?? reference.tag ?? 'latest'}`;
  const outcome = registries.ask(
    host,
    port,
    httpRequest(path, { headers: { host: `${host}:${port}`, accept: mediaType, authorization: engineLogin } }),
  );
  if (outcome?.kind !== 'answer' || !outcome.headers['docker-distribution-api-version']) return undefined;
  if (!registries.mayBePlain(host, port) && !outcome.secure) throw needsTls(place);
  const digest = outcome.headers['docker-content-digest'];
  const known = outcome.status === 200 ? readManifest(outcome.body) : undefined;
  if (!known || !digest)
    throw new DaemonError(
      'not found',
      `manifest for ${familiarName(reference)} not found: manifest unknown: manifest unknown`,
    );
  return { ...known, reference, digest };
}

/** Returns a repository's tags from a registry in the cluster, or undefined if no registry lists any. */
export function tagsInClusterRegistry(
  reference: Reference,
  registries: ClusterRegistries,
): readonly string[] | undefined {
  const place = placeOf(reference);
  if (!place) return undefined;
  const { host, port, name } = place;
  const outcome = registries.ask(host, port, { ...pingRequest(host, port), path: `/v2/${name}/tags/list` });
  if (outcome?.kind !== 'answer' || !isRegistryAnswer(outcome)) return undefined;
  return /"tags":\[(.*?)\]/.exec(outcome.body)?.[1]?.match(/\w[\w.-]*/g) ?? undefined;
}

/**
 * Pushes an image to a registry in the cluster and returns its digest, or undefined for an outside registry. Throws the
 * registry's error.
 */
export function pushToClusterRegistry(
  image: LocalImage,
  digest: string,
  reference: Reference,
  registries: ClusterRegistries,
  authorization: string | undefined,
): string | undefined {
  const place = placeOf(reference);
  if (!place) return undefined;
  const { host, port, name } = place;
  const manifest = {
    schemaVersion: 2,
    mediaType,
    config: { mediaType: 'application/vnd.docker.container.image.v1+json', size: 1_512, digest: image.id },
    layers: layersOf(image).map(({ digest: layer, size }) => ({
      mediaType: 'application/vnd.docker.image.rootfs.diff.tar.gzip',
      size,
      digest: layer,
    })),
    annotations: { digest, 'swarmscope.image': JSON.stringify(image.definition) },
  };
  const request = httpRequest(`/v2/${name}/manifests/${reference.tag ?? 'latest'}`, {
    method: 'PUT',
    headers: { host: `${host}:${port}`, 'content-type': mediaType, ...(authorization && { authorization }) },
    body: JSON.stringify(manifest, null, 3),
  });
  const greeted = registries.mayBePlain(host, port) ? undefined : registries.ask(host, port, pingRequest(host, port));
  if (greeted?.kind === 'answer' && !greeted.secure) throw needsTls(place);
  const outcome = registries.ask(host, port, request);
  if (!outcome) return undefined;
  const failed = (why: string) => new DaemonError('system', `Get "http://${host}:${port}/v2/": ${why}`);
  if (outcome.kind !== 'answer') {
    const why = outcome.kind === 'refused' ? 'connection refused' : 'i/o timeout';
    throw failed(`dial tcp ${host === 'localhost' ? '127.0.0.1' : host}:${port}: connect: ${why}`);
  }
  if (outcome.status === 401)
    throw new DaemonError(
      'system',
      authorization ? 'unauthorized: authentication required' : 'no basic auth credentials',
    );
  if (outcome.status !== 201) throw failed(`unexpected status code ${outcome.status}`);
  return digest;
}

/** Parses a manifest that `pushToClusterRegistry` wrote. Returns undefined for any other manifest. */
function readManifest(text: string): Pick<Manifest, 'definition' | 'id'> | undefined {
  try {
    const { config, annotations } = JSON.parse(text) as {
      readonly config: { readonly digest: string };
      readonly annotations: Readonly<Record<string, string>>;
    };
    const definition = JSON.parse(annotations['swarmscope.image']!) as ImageDefinition;
    const isImage =
      typeof definition.name === 'string' &&
      typeof definition.behaviour === 'object' &&
      ['alpine', 'busybox', 'debian', 'scratch'].includes(definition.base);
    return isImage && /^sha256:[0-9a-f]{64}$/.test(config.digest) ? { definition, id: config.digest } : undefined;
  } catch {
    return undefined;
  }
}
