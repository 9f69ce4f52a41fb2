import type { Container } from '../../simulation/daemon/containers/container';
import type { Process } from '../../simulation/unix';

const site = '/etc/nginx/conf.d/default.conf';
const ipv6 = '10-listen-on-ipv6-by-default.sh: info: ';

/** Returns the entry script's messages about `default.conf`, if a mount or a config replaces that file. */
function aboutSite({ mounts, task }: Container, process: Process): readonly string[] | undefined {
  const mount = mounts.find(({ type, target }) => type === 'bind' && `${site}/`.startsWith(`${target}/`));
  if (mount?.assumed || !(mount || task?.files?.has(site))) return undefined;
  if (process.fs.read(site) === undefined) return [`${site} is not a file or does not exist`];
  if (!mount || mount.readOnly) return [`can not modify ${site} (read-only file system?)`];
  return [`Getting the checksum of ${site}`, `${site} differs from the packaged version`];
}

/** Returns true if a build, a mount or a config supplies an nginx.conf whose log level hides notices. */
export function hidesNotices({ definition, mounts, task }: Container, process: Process): boolean {
  const text = (definition.steps || task?.files || mounts.length > 0) && process.fs.read('/etc/nginx/nginx.conf');
  return Boolean(text) && !/\berror_log\s+\S+\s+(?:debug|info|notice)\b/.test(`${text} ${process.argv}`);
}

/** Returns nginx's startup log. The entry script's lines appear only if that script starts nginx. */
export function nginxStartLog(whole: string, container: Container, process: Process): string {
  const own =
    container.definition.base === 'alpine'
      ? whole.replace(/gcc \S+ \(Debian \S+\)/, 'gcc 14.2.0 (Alpine 14.2.0)')
      : whole;
  const usual = hidesNotices(container, process) ? own.replace(/^(\{\{stderr\}\})?.*\[notice\].*\n/gm, '$1') : own;
  if (!process.argv[0]?.endsWith('docker-entrypoint.sh'))
    return usual.replace(/^(?:\/docker-entrypoint|10-listen).*\n/gm, '');
  const lines = aboutSite(container, process)?.map((line) => `${ipv6}${line}\n`);
  return lines ? usual.replace(/(?:^10-listen.*\n)+/m, lines.join('')) : usual;
}
