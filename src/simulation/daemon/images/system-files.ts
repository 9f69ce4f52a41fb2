import { programFolders } from './catalogue/programs';
import type { ImageDefinition } from './definition';

/** Builds /etc/passwd from entries with a name, ID, home and optional shell. */
function accounts(lines: string): string {
  const users = lines.split(';').map((line) => line.trim().split(' '));
  const shell = (given: string | undefined) => given ?? '/sbin/nologin';
  return users.map(([name, id, home, own]) => `${name}:x:${id}:${id}:${name}:${home}:${shell(own)}\n`).join('');
}

const alpinePasswd = accounts(
  'root 0 /root /bin/sh; bin 1 /bin; daemon 2 /sbin; adm 3 /var/adm; lp 4 /var/spool/lpd; mail 8 /var/mail; postgres 70 /var/lib/postgresql /bin/sh; guest 405 /dev/null; nobody 65534 /',
);
const debianPasswd = accounts(
  'root 0 /root /bin/bash; daemon 1 /usr/sbin; bin 2 /bin; sys 3 /dev; mail 8 /var/mail; www-data 33 /var/www; backup 34 /var/backups; nobody 65534 /nonexistent',
);
const busyboxPasswd = accounts(
  'root 0 /root /bin/sh; daemon 1 /usr/sbin /bin/false; bin 2 /bin /bin/false; sys 3 /dev /bin/false; mail 8 /var/spool/mail /bin/false; www-data 33 /var/www /bin/false; operator 37 /var /bin/false; nobody 65534 /home /bin/false',
);

/** Builds /etc/group from entries with a name, ID and optional members. */
function groups(...lines: readonly string[]): string {
  return lines
    .flatMap((line) => line.split(', '))
    .map((line) => line.split(' '))
    .map(([name, id, member = '']) => `${name}:x:${id}:${member}\n`)
    .join('');
}

const groupsOfBusybox = groups(
  'root 0, daemon 1, bin 2, sys 3, adm 4, tty 5, disk 6, lp 7, mail 8, kmem 9, wheel 10 root, cdrom 11, dialout 18',
  'floppy 19, video 28, audio 29, tape 32, www-data 33, operator 37, utmp 43, plugdev 46',
  'staff 50, lock 54, netdev 82, users 100, nobody 65534',
);
const groupsOfAlpine = groups(
  'root 0 root, bin 1 root,bin,daemon, daemon 2 root,bin,daemon, sys 3 root,bin, adm 4 root,daemon, tty 5, disk 6 root, lp 7 lp',
  'kmem 9, wheel 10 root, floppy 11 root, mail 12 mail, news 13 news, uucp 14 uucp, cron 16 cron, audio 18, cdrom 19',
  'dialout 20 root, ftp 21, sshd 22, input 23, tape 26 root, video 27 root, netdev 28, kvm 34 kvm, games 35, shadow 42',
  'postgres 70, www-data 82, users 100 games, ntp 123, abuild 300, guest 405, utmp 406, ping 999, nogroup 65533, nobody 65534',
);
const groupsOfDebian = groups(
  'root 0, daemon 1, bin 2, sys 3, adm 4, tty 5, disk 6, lp 7, mail 8, news 9, uucp 10, man 12, proxy 13, kmem 15, dialout 20',
  'fax 21, voice 22, cdrom 24, floppy 25, tape 26, sudo 27, audio 29, dip 30, www-data 33, backup 34, operator 37, list 38',
  'irc 39, src 40, shadow 42, utmp 43, video 44, sasl 45, plugdev 46, staff 50, games 60, users 100, nogroup 65534',
);

const foldersIn = (text: string) => Object.fromEntries(text.split(/\s+/).map((path) => [`${path}/`, '']));

const commonFolders = '/bin /etc /home /lib /root /tmp /usr/bin /usr/sbin /var/log /var/spool';
const distributionFolders = `${commonFolders} /media /mnt /opt /run/lock /sbin /srv /usr/lib /usr/local/bin /usr/local/lib /usr/local/share /usr/share
  /var/cache /var/lib /var/local /var/mail /var/opt /var/tmp /etc/opt /etc/profile.d`;

export const systemLinks: ReadonlyMap<string, string> = new Map([['/var/run', '/run']]);

/** The placeholder content of a binary. Machine code doesn't run here, so the file's name identifies the program. */
export const programFile = '\x7fELF\x02\x01\x01';

function alpineRelease(version: string): Readonly<Record<string, string>> {
  const series = version.split('.').slice(0, 2).join('.');
  const links =
    'HOME_URL="https://alpinelinux.org/"\nBUG_REPORT_URL="https://gitlab.alpinelinux.org/alpine/aports/-/issues"\n';
  return {
    '/etc/alpine-release': `${version}\n`,
    '/etc/issue': `Welcome to Alpine Linux ${series}\nKernel \\r on an \\m (\\l)\n\n`,
    '/etc/os-release': `NAME="Alpine Linux"\nID=alpine\nVERSION_ID=${version}\nPRETTY_NAME="Alpine Linux v${series}"\n${links}`,
  };
}

/**
 * Returns Alpine's release files for the series in a name such as `alpine318` or `alpine-3.8`, or else for the newest.
 */
export function alpineNamed(name: string): Readonly<Record<string, string>> {
  const minor = /alpine\D*3\.?(\d+)/i.exec(name)?.[1];
  return alpineRelease(alpineReleases.find((release) => release.startsWith(`3.${minor}.`)) ?? alpineReleases.at(-1)!);
}

/** One late patch release for each Alpine version series. */
const alpineReleases =
  '3.4.6 3.5.2 3.6.5 3.7.3 3.8.5 3.9.6 3.10.9 3.11.13 3.12.12 3.13.12 3.14.10 3.15.11 3.16.9 3.17.10 3.18.12 3.19.7 3.20.6 3.21.3'.split(
    ' ',
  );
const debianReleases = {
  jessie: '8.11',
  stretch: '9.13',
  buster: '10.13',
  bullseye: '11.11',
  bookworm: '12.10',
  trixie: '13.1',
};

function debianRelease(name: string, version: string): Readonly<Record<string, string>> {
  const major = Number.parseInt(version, 10);
  const links =
    'HOME_URL="https://www.debian.org/"\nSUPPORT_URL="https://www.debian.org/support"\nBUG_REPORT_URL="https://bugs.debian.org/"\n';
  return {
    '/etc/debian_version': `${version}\n`,
    '/etc/issue': `Debian GNU/Linux ${major} \\n \\l\n\n`,
    '/etc/os-release': `PRETTY_NAME="Debian GNU/Linux ${major} (${name})"\nNAME="Debian GNU/Linux"\nVERSION_ID="${major}"\nVERSION="${major} (${name})"\nVERSION_CODENAME=${name}\nID=debian\n${links}`,
  };
}

export const oracleRelease = (version: string): Readonly<Record<string, string>> => ({
  '/etc/issue': '\\S\nKernel \\r on an \\m\n\n',
  '/etc/oracle-release': `Oracle Linux Server release ${version}\n`,
  '/etc/os-release': `NAME="Oracle Linux Server"\nVERSION="${version}"\nID="ol"\nID_LIKE="fedora"\nVERSION_ID="${version}"\nPRETTY_NAME="Oracle Linux Server ${version}"\n`,
});

/**
 * Returns the release files of the system that a tag names, as in `alpine:3.18`, `node:20-alpine3.19` or
 * `python:3-bullseye`.
 */
export function releaseFiles(
  { name, base }: ImageDefinition,
  tag: string,
): Readonly<Record<string, string>> | undefined {
  const own = name === base ? /^\d+(?:\.\d+)*/.exec(tag)?.[0] : undefined;
  if (base === 'busybox' && own?.includes('.')) return { '/bin/busybox': `${programFile}BusyBox v${own}` };
  if (base === 'debian') {
    const found = Object.entries(debianReleases).find(
      ([word, version]) => tag.includes(word) || version.split('.')[0] === own?.split('.')[0],
    );
    return found && debianRelease(found[0], own?.includes('.') ? own : found[1]);
  }
  const given = own ?? /alpine(3\.\d+)/.exec(tag)?.[1];
  if (base !== 'alpine' || !given?.includes('.')) return undefined;
  const whole = given.split('.').length > 2 ? given : `${given}.0`;
  const files = alpineRelease(alpineReleases.find((release) => release.startsWith(`${given}.`)) ?? whole);
  // Alpine has had the group `www-data` since 3.14. Older Dockerfiles add it themselves.
  const isOld = own !== undefined && Number(own.split('.')[1]) < 14;
  return isOld ? { ...files, '/etc/group': groupsOfAlpine.replace(/^www-data:.*\n/m, '') } : files;
}

const baseFiles: Readonly<Record<ImageDefinition['base'], Readonly<Record<string, string>>>> = {
  busybox: {
    ...foldersIn(`${commonFolders} /lib64 /var/www`),
    '/etc/passwd': busyboxPasswd,
    '/etc/group': groupsOfBusybox,
  },
  alpine: {
    ...foldersIn(
      `${distributionFolders} /etc/apk /etc/periodic/15min /etc/periodic/hourly /etc/periodic/daily /var/empty`,
    ),
    ...alpineRelease(alpineReleases.at(-1)!),
    '/bin/busybox': programFile,
    '/etc/crontabs/root':
      '# do daily/weekly/monthly maintenance\n# min\thour\tday\tmonth\tweekday\tcommand\n*/15\t*\t*\t*\t*\trun-parts /etc/periodic/15min\n0\t*\t*\t*\t*\trun-parts /etc/periodic/hourly\n0\t2\t*\t*\t*\trun-parts /etc/periodic/daily\n',
    '/etc/passwd': alpinePasswd,
    '/etc/group': groupsOfAlpine,
  },
  debian: {
    ...foldersIn(`${distributionFolders} /boot /usr/games /usr/include /usr/local/sbin /usr/src /var/backups`),
    ...debianRelease('bookworm', debianReleases.bookworm),
    '/root/.bashrc': '# ~/.bashrc: executed by bash(1) for non-login shells.\n',
    '/root/.profile': '# ~/.profile: executed by Bourne-compatible login shells.\n',
    '/etc/apt/apt.conf.d/docker-gzip-indexes': 'Acquire::GzipIndexes "true";\n',
    '/etc/apt/keyrings/': '',
    '/etc/apt/preferences.d/': '',
    '/etc/apt/sources.list.d/debian.sources':
      'Types: deb\nURIs: http://deb.debian.org/debian\nSuites: bookworm bookworm-updates\nComponents: main\nSigned-By: /usr/share/keyrings/debian-archive-keyring.gpg\n',
    '/etc/apt/trusted.gpg.d/': '',
    '/etc/logrotate.d/apt': '/var/log/apt/term.log {\n\tmonthly\n}\n',
    '/etc/logrotate.d/dpkg': '/var/log/dpkg.log {\n\tmonthly\n}\n',
    '/lib64/ld-linux-x86-64.so.2': '',
    '/etc/passwd': debianPasswd,
    '/etc/group': groupsOfDebian,
  },
  scratch: {},
};

/** Returns the files of a base system, without its programs. A path that ends in a slash is a folder. */
export const systemFiles = (base: ImageDefinition['base']): Readonly<Record<string, string>> => baseFiles[base];

/** Matches the `JAVA_HOME` of Java images, which differs between vendors and versions. */
const javaHome = /^JAVA_HOME=(?:\/opt\/java\/openjdk|\/(?:opt|usr\/java|usr\/local)\/openjdk-\d+)$/;
const javaTools = /^(?:jar|javac?|jdeps|jlink|jshell|keytool)$/;

/** Returns the folder in which an official image installs a program, or undefined for other programs. */
export const programInstallFolder = (name: string, { env = [] }: ImageDefinition): string | undefined =>
  javaTools.test(name)
    ? env.find((pair) => javaHome.test(pair))?.replace(/.*=(.*)/, '$1/bin')
    : programFolders.find(
        ([variable, , programs]) => programs.test(name) && env.some((pair) => pair.startsWith(`${variable}=`)),
      )?.[1];
