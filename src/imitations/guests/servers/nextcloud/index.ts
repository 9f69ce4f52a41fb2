// Whether a Nextcloud is installed, as its `status.php` shows.

import { mountAround } from '../../../../formats/paths';
import type { Container } from '../../../../simulation/daemon/containers/container';
import type { Guest } from '../../../../simulation/daemon/guest';

/** An installation leaves this file in the folder of its data. */
const installedMark = '/var/www/html/data/.ncdata';

const ofDatabases = [
  ['SQLITE_DATABASE'],
  ['MYSQL_DATABASE', 'MYSQL_USER', 'MYSQL_PASSWORD', 'MYSQL_HOST'],
  ['POSTGRES_DB', 'POSTGRES_USER', 'POSTGRES_PASSWORD', 'POSTGRES_HOST'],
];

/** Whether the image's script installs it: that needs an admin and a database. */
function installsItself(has: (variable: string) => boolean): boolean {
  const hasAll = (names: readonly string[]) => names.every((name) => has(name) || has(`${name}_FILE`));
  return hasAll(['NEXTCLOUD_ADMIN_USER', 'NEXTCLOUD_ADMIN_PASSWORD']) && ofDatabases.some(hasAll);
}

/** Hooks, unknown folders and `occ` may have installed it, too. */
function isInstalled(container: Container): boolean {
  const { fs, env } = container.serverProcess()!;
  return (
    installsItself((name) => env.has(name)) ||
    [installedMark, '/var/www/html/config/config.php', '/docker-entrypoint-hooks.d'].some((path) => fs.exists(path)) ||
    container.mounts.some(({ assumed, target }) => assumed && target.startsWith('/var/www')) ||
    [container.argv, ...(container.execs ?? []).map(({ config }) => config.Cmd)].join().includes('maintenance:install')
  );
}

export const nextcloud: Guest = {
  fill: (text, container) =>
    text.includes('{{installed}}') ? text.replace('{{installed}}', String(isInstalled(container))) : undefined,
  // A user's real folder gets no mark of an installation that didn't happen.
  skipsWrites(container) {
    if (container.definition.behaviour.writes?.[installedMark] === undefined) return false;
    const has = (name: string) => container.config.Env?.some((pair) => pair.startsWith(`${name}=`)) ?? false;
    return !installsItself(has) || mountAround(container.mounts, installedMark)?.type === 'bind';
  },
};
