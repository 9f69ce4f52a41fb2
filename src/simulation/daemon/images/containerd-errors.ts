import { DaemonError } from '../../../api/errors';
import type { Reference } from '../../../formats/reference';

/** Returns the registry host, the path there and the full name of an image. */
function placeOf({ repository }: Reference): { readonly host: string; readonly path: string; readonly name: string } {
  const [first = '', ...rest] = repository.split('/');
  if (rest.length > 0 && (first === 'localhost' || /[.:]/.test(first)))
    return { host: first, path: rest.join('/'), name: repository };
  const path = repository.includes('/') ? repository : `library/${repository}`;
  return { host: 'registry-1.docker.io', path, name: `docker.io/${path}` };
}

/** Rewords the engine's own connection error, `Get "https://…": dial tcp: …`, as containerd reports it. */
function requestError(why: string, reference: Reference, what: string): string {
  const { host, path } = placeOf(reference);
  const reason = why.replace(/^Get "[^"]*": /, '').replaceAll('registry-1.docker.io', host.replace(/:\d+$/, ''));
  return `failed to do request: Head "https://${host}/v2/${path}/${what}": ${reason}`;
}

/** Returns a pull error as containerd words it. In newer engines, containerd contacts the registry. */
export function containerdPullError(error: DaemonError, reference: Reference, isDown: boolean): DaemonError {
  const { name } = placeOf(reference);
  const version = reference.digest ?? reference.tag ?? 'latest';
  const whole = `${name}${reference.digest ? '@' : ':'}${version}`;
  const unresolved = `failed to resolve reference ${JSON.stringify(whole)}`;
  if (isDown)
    return new DaemonError(
      'system',
      `${unresolved}: ${requestError(error.message, reference, `manifests/${version}`)}`,
    );
  if (error.message.endsWith('manifest unknown'))
    return new DaemonError('not found', `${unresolved}: ${whole}: not found`);
  return new DaemonError('not found', error.message.replace(/: denied: requested access .*$/, ''));
}

/** Returns containerd's error for a plugin pull, which newer engines report with any image store. */
export function pluginPullError(why: string, reference: Reference): string {
  return `error resolving plugin reference: ${requestError(why, reference, `manifests/${reference.tag ?? 'latest'}`)}`;
}

/** Returns containerd's error for a push, whose first request is for a layer. */
export function containerdPushError(why: string, reference: Reference, layer: string): string {
  return requestError(why, reference, `blobs/${layer}`);
}
