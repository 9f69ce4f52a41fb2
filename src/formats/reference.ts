import { attempt, DaemonError } from '../api/errors';

export interface Reference {
  /** The familiar repository name, without the default domain and `library/`. */
  readonly repository: string;
  /** The image's tag. Absent if the reference has only a digest. */
  readonly tag?: string;
  /** The digest, as `sha256:<64 hex>`. */
  readonly digest?: string;
}

const component = /^[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*$/;
const domain =
  /^(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*|\[[a-fA-F0-9:]+\])(?::\d+)?$/;
const tagPattern = /^[\w][\w.-]{0,127}$/;

function isDomain(part: string): boolean {
  return part === 'localhost' || /[.:]/.test(part) || part !== part.toLowerCase();
}

/** A cache of parsed image references, since all tasks use the same few images. */
const referenceCache = new Map<string, Reference>();
const maxCached = 1_000;

/** Parses an image reference; the default tag is `latest`. Throws the engine's `invalid reference format` errors. */
export function parseReference(text: string): Reference {
  let reference = referenceCache.get(text);
  if (!reference) {
    reference = read(text);
    if (referenceCache.size >= maxCached) referenceCache.clear();
    referenceCache.set(text, reference);
  }
  return reference;
}

function read(text: string): Reference {
  const invalid = () => new DaemonError('invalid', 'invalid reference format');
  let rest = text;
  let digest: string | undefined;
  const at = rest.indexOf('@');
  if (at >= 0) {
    digest = rest.slice(at + 1);
    rest = rest.slice(0, at);
    if (!/^sha256:[a-f0-9]{64}$/.test(digest)) throw invalid();
  }
  let tag: string | undefined;
  const colon = rest.lastIndexOf(':');
  if (colon > rest.lastIndexOf('/')) {
    tag = rest.slice(colon + 1);
    rest = rest.slice(0, colon);
    if (!tagPattern.test(tag)) throw invalid();
  }
  if (rest === '') throw invalid();
  let parts = rest.split('/');
  let host: string | undefined;
  if (parts.length > 1 && isDomain(parts[0]!)) host = parts.shift()!;
  if (host !== undefined && !domain.test(host)) throw invalid();
  if (host === 'docker.io' || host === 'index.docker.io') {
    host = undefined;
    if (parts.length === 2 && parts[0] === 'library') parts = [parts[1]!];
  } else if (host === undefined && parts.length === 2 && parts[0] === 'library') {
    parts = [parts[1]!];
  }
  if (parts.some((part) => part !== part.toLowerCase())) {
    const full = parts.length === 1 && host === undefined ? `library/${parts[0]}` : rest;
    throw new DaemonError(
      'invalid',
      `invalid reference format: repository name (${full}) must be lowercase`,
      'invalid reference format: repository name must be lowercase',
    );
  }
  if (!parts.every((part) => component.test(part))) throw invalid();
  const repository = host === undefined ? parts.join('/') : `${host}/${parts.join('/')}`;
  return {
    repository,
    ...(tag !== undefined || digest === undefined ? { tag: tag ?? 'latest' } : {}),
    ...(digest === undefined ? {} : { digest }),
  };
}

/** Returns true if a service can use this image reference. The engine refuses a bare image ID there (API-25). */
export function isImageReference(text: string): boolean {
  const repository = attempt(() => parseReference(text))?.repository;
  return repository !== undefined && repository.length <= 255 && !/^[a-f0-9]{64}$/.test(repository);
}

/** Replaces the tag of an image name with a separately given one. Throws a 400 error if either is invalid. */
export function withTag(name: string, tag: string): string {
  const { repository } = parseReference(name);
  if (tag === '') return name;
  if (/^sha256:/.test(tag)) return `${repository}@${tag}`;
  if (!tagPattern.test(tag)) throw new DaemonError('invalid', 'invalid tag format');
  return `${repository}:${tag}`;
}

/** Returns `repository:tag`, or `repository@digest` if there is no tag. */
export function familiarName(reference: Reference): string {
  return reference.tag !== undefined
    ? `${reference.repository}:${reference.tag}`
    : `${reference.repository}@${reference.digest}`;
}

/** Returns a repository's fully qualified name: `docker.io/library/nginx`. */
export function fullName(repository: string): string {
  const [first = '', ...rest] = repository.split('/');
  if (rest.length === 0) return `docker.io/library/${repository}`;
  return /[.:]/.test(first) || first === 'localhost' || first !== first.toLowerCase()
    ? repository
    : `docker.io/${repository}`;
}

/** Returns a repository's path in its registry: `library/nginx`, or `app` for `localhost:5000/app`. */
export const pathInRegistry = (repository: string): string => fullName(repository).replace(/^[^/]*\//, '');

/** The minimum length of a Docker Hub password. Access tokens are longer. */
export const shortestHubPassword = 9;
