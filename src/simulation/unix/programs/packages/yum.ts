import { second } from '../../../runtime';
import { noteUnchecked } from '../../../runtime/unchecked';
import { readAnswer } from '../../input';
import type { Process, Program } from '../../process';
import { sleep } from '../../process';
import { installPackageFiles } from './package-files';
import { debianPackage } from './package-lists';

/** Maps Red Hat's package names to Debian's, where they differ. */
const debianNames = new Map(
  Object.entries({
    'bind-utils': 'dnsutils',
    iproute: 'iproute2',
    iputils: 'iputils-ping',
    mariadb: 'mariadb-client',
    mysql: 'mysql-client',
    nc: 'nmap-ncat',
    postgresql: 'postgresql-client',
    'procps-ng': 'procps',
    redis: 'redis-tools',
  }),
);

/** The programs and the empty folder that each web server's package installs. */
const servers = [
  { name: 'nginx', tools: ['nginx'], folder: '/etc/nginx/conf.d' },
  { name: 'httpd', tools: ['httpd', 'apachectl'], folder: '/var/www/html' },
];

/** Installs the web servers named in a `yum` or `dnf` command. */
export function installServers(process: Process): void {
  const { argv, fs } = process;
  if (!/^(?:\S*\/)?(?:yum|(?:micro)?dnf) (?:.* )?install /.test(argv.join(' '))) return;
  for (const { name, tools, folder } of servers.filter(({ name }) =>
    argv.some((word) => word.replace(/-\d.*/, '') === name),
  )) {
    installPackageFiles(process, name, 'redhat');
    if (!fs.isFolder(folder)) fs.makeFolder(folder);
    process.addTools(tools);
  }
}

/**
 * Simulates `yum install -y NAME...`, `dnf` and `microdnf`. A package installs the same programs as its Debian
 * equivalent.
 */
export const yum: Program = function* (process) {
  const { argv, user, sim, stdout, stderr } = process;
  const [action = '', ...names] = argv.slice(1).filter((word) => !word.startsWith('-'));
  if (!/^(?:install|update|upgrade|clean|makecache)$/.test(action)) {
    stderr(`${argv[0]}: the simulation has only install, update, upgrade, clean and makecache\n`);
    return 1;
  }
  if (!/^(?:root|0|)(?::|$)/.test(user)) {
    stderr('Error: This command has to be run with superuser privileges (under the root user on most systems).\n');
    return 1;
  }
  const say = argv.some((word) => /^-y?q|^--quiet$/.test(word)) ? () => {} : stdout;
  if (action !== 'install') {
    if (action.startsWith('up')) say('Dependencies resolved.\nNothing to do.\nComplete!\n');
    return 0;
  }
  const isAgreed = argv.some((word) => /^-q?y|^--assumeyes$/.test(word));
  if (!isAgreed && !/^y/i.test((yield* readAnswer(process, 'Is this ok [y/N]: ')) ?? '')) {
    stdout('Operation aborted.\n');
    return 1;
  }
  yield sleep(sim, 2 * second);
  for (const name of names) noteUnchecked(process.sim, 'package', name);
  process.addTools(names.flatMap((name) => debianPackage(debianNames.get(name) ?? name)?.tools ?? []));
  say(`Dependencies resolved.\n\nInstalled:\n${names.map((name) => `  ${name}\n`).join('')}\nComplete!\n`);
  return 0;
};
