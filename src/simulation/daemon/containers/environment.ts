import { imageContents } from '../images/contents';
import { mergeEnv } from './configuration';
import type { Container } from './container';
import { linkVariables } from './network/link-variables';

/** Returns a user's home folder from the image's /etc/passwd, by name or ID, or `/` for an unknown user. */
function homeOf({ definition }: Container, user = ''): string {
  const [name] = user.split(':');
  if (!name || name === 'root' || name === '0') return '/root';
  const accounts = String(imageContents(definition).files.get('/etc/passwd') ?? '').split('\n');
  return accounts.map((line) => line.split(':')).find(([own, , id]) => own === name || id === name)?.[5] ?? '/';
}

/** Returns a process's variables: PATH and HOSTNAME first, then the container's own, and HOME last. */
export function environmentOf(
  container: Container,
  extra: readonly string[] = [],
  tty = false,
  user = container.user,
): Map<string, string> {
  const env = new Map<string, string>([
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    ['HOSTNAME', container.hostname],
  ]);
  if (tty) env.set('TERM', 'xterm');
  if (container.hostConfig.Links?.length) for (const [name, value] of linkVariables(container)) env.set(name, value);
  for (const pair of [...mergeEnv(container.given, container.definition), ...extra]) {
    const equals = pair.indexOf('=');
    if (equals > 0) env.set(pair.slice(0, equals), pair.slice(equals + 1));
  }
  if (!env.has('HOME')) env.set('HOME', homeOf(container, user));
  return env;
}
