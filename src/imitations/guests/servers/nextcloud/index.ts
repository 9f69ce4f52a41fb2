// Decides whether Nextcloud's `status.php` reports it as installed.

import { mountAround } from '../../../../formats/paths';
import type { Container } from '../../../../simulation/daemon/containers/container';
import type { Guest } from '../../../../simulation/daemon/guest';

/** The file that an installation leaves in Nextcloud's data folder. */
const installedMark = '/var/www/html/data/.ncdata';

const ofDatabases = [
  ['SQLITE_DATABASE'],
  ['MYSQL_DATABASE', 'MYSQL_USER', 'MYSQL_PASSWORD', 'MYSQL_HOST'],
  ['POSTGRES_DB', 'POSTGRES_USER', 'POSTGRES_PASSWORD', 'POSTGRES_HOST'],
];

/** Returns true if the image's entrypoint installs Nextcloud, which needs variables for an admin and a database. */
function installsItself(has: (variable: string) => boolean): boolean {
  const hasAll = (names: readonly string[]) => names.every((name) => has(name) || has(`${name}_FILE`));
  return hasAll(['NEXTCLOUD_ADMIN_USER', 'NEXTCLOUD_ADMIN_PASSWORD']) && ofDatabases.some(hasAll);
}

/**
 * Returns true if Nextcloud may have been installed, whether by the entrypoint, by hooks, by `occ` or in a folder with
 * unknown contents.
 */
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
  // Skips the marker file if no installation runs, and never writes it into a user's bind-mounted folder.
  skipsWrites(container) {
    if (container.definition.behaviour.writes?.[installedMark] === undefined) return false;
    const has = (name: string) => container.config.Env?.some((pair) => pair.startsWith(`${name}=`)) ?? false;
    return !installsItself(has) || mountAround(container.mounts, installedMark)?.type === 'bind';
  },
};
