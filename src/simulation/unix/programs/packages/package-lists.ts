import { unlisted } from '../../process';

export interface Package {
  readonly version: string;
  /** The programs that the package installs. */
  readonly tools: readonly string[];
  /** The package's dependencies, in installation order. */
  readonly needs?: readonly string[];
  /** True if the package installs files that aren't listed, such as config files. */
  readonly anyFile?: boolean;
}

const ofPostgres = 'psql pg_isready pg_dump pg_dumpall pg_restore createdb dropdb createuser dropuser'.split(' ');
const ofMariadb = 'mysql mysqladmin mysqldump mariadb mariadb-admin mariadb-dump';

/** The Alpine packages whose versions and dependencies are known. */
const ofAlpine: Readonly<Record<string, Package>> = {
  ldns: { version: '1.8.4-r0', tools: [] },
  drill: { version: '1.8.4-r0', tools: ['drill'], needs: ['ldns'] },
  'ldns-tools': { version: '1.8.4-r0', tools: ['drill'], needs: ['ldns'] },
  fstrm: { version: '0.6.1-r4', tools: [] },
  'krb5-libs': { version: '1.21.3-r0', tools: [] },
  'protobuf-c': { version: '1.5.0-r4', tools: [] },
  libuv: { version: '1.49.2-r0', tools: [] },
  libxml2: { version: '2.13.4-r5', tools: [] },
  'bind-libs': { version: '9.18.34-r0', tools: [] },
  'bind-tools': {
    version: '9.18.34-r0',
    tools: ['dig', 'host', 'nslookup'],
    needs: ['fstrm', 'krb5-libs', 'protobuf-c', 'libuv', 'libxml2', 'bind-libs'],
  },
  'ca-certificates': { version: '20241121-r1', tools: ['update-ca-certificates'] },
  'brotli-libs': { version: '1.1.0-r2', tools: [] },
  'c-ares': { version: '1.34.5-r0', tools: [] },
  libunistring: { version: '1.2-r0', tools: [] },
  libidn2: { version: '2.3.7-r0', tools: [] },
  'nghttp2-libs': { version: '1.64.0-r0', tools: [] },
  libpsl: { version: '0.21.5-r3', tools: [] },
  'zstd-libs': { version: '1.5.6-r2', tools: [] },
  libcurl: { version: '8.12.1-r1', tools: [] },
  curl: {
    version: '8.12.1-r1',
    tools: ['curl'],
    needs: [
      'ca-certificates',
      'brotli-libs',
      'c-ares',
      'libunistring',
      'libidn2',
      'nghttp2-libs',
      'libpsl',
      'zstd-libs',
      'libcurl',
    ],
  },
  wget: { version: '1.25.0-r0', tools: ['wget'], needs: ['libunistring', 'libidn2', 'pcre2'] },
  pcre2: { version: '10.43-r0', tools: [] },
  'ncurses-terminfo-base': { version: '6.5_p20241006-r3', tools: [] },
  libncursesw: { version: '6.5_p20241006-r3', tools: [] },
  readline: { version: '8.2.13-r0', tools: [] },
  bash: { version: '5.2.37-r0', tools: ['bash'], needs: ['ncurses-terminfo-base', 'libncursesw', 'readline'] },
  libmnl: { version: '1.0.5-r2', tools: [] },
  iproute2: { version: '6.11.0-r0', tools: ['ip', 'ss'], needs: ['libmnl'] },
  iputils: { version: '20240905-r0', tools: ['ping'] },
  oniguruma: { version: '6.9.9-r0', tools: [] },
  jq: { version: '1.7.1-r0', tools: ['jq'], needs: ['oniguruma'] },
  'netcat-openbsd': { version: '1.226-r2', tools: ['nc'] },
  'busybox-extras': { version: '1.37.0-r12', tools: ['telnet', 'httpd'] },
  'postgresql-client': { version: '17.4-r0', tools: ofPostgres },
  redis: { version: '7.2.7-r0', tools: ['redis-server', 'redis-cli'] },
};

/** The Debian packages whose versions and dependencies are known. */
const ofDebian: Readonly<Record<string, Package>> = {
  'bind9-libs': { version: '1:9.18.33-1~deb12u2', tools: [] },
  'bind9-host': { version: '1:9.18.33-1~deb12u2', tools: ['host'], needs: ['bind9-libs'] },
  'bind9-dnsutils': {
    version: '1:9.18.33-1~deb12u2',
    tools: ['dig', 'nslookup', 'host'],
    needs: ['bind9-libs', 'bind9-host'],
  },
  dnsutils: {
    version: '1:9.18.33-1~deb12u2',
    tools: ['dig', 'nslookup', 'host'],
    needs: ['bind9-libs', 'bind9-host', 'bind9-dnsutils'],
  },
  libldns3: { version: '1.8.3-1+b1', tools: [] },
  ldnsutils: { version: '1.8.3-1+b1', tools: ['drill'], needs: ['libldns3'] },
  libcurl4: { version: '7.88.1-10+deb12u12', tools: [] },
  // curl and wget also install `openssl`: both recommend ca-certificates, which depends on it.
  curl: { version: '7.88.1-10+deb12u12', tools: ['curl', 'openssl'], needs: ['libcurl4'] },
  wget: { version: '1.21.3-1+deb12u1', tools: ['wget', 'openssl'] },
  iproute2: { version: '6.1.0-3', tools: ['ip', 'ss'] },
  'iputils-ping': { version: '3:20221126-1+deb12u1', tools: ['ping', 'ping4'] },
  'net-tools': { version: '2.10-0.1+deb12u2', tools: ['ifconfig', 'route', 'netstat', 'arp'] },
  procps: { version: '2:4.0.2-3', tools: ['ps', 'top', 'free', 'uptime', 'pgrep', 'pkill', 'watch', 'kill', 'sysctl'] },
  'netcat-openbsd': { version: '1.219-1', tools: ['nc', 'nc.openbsd', 'netcat'] },
  telnet: { version: '0.17+2.4-2+deb12u1', tools: ['telnet'] },
  traceroute: { version: '1:2.1.2-1', tools: ['traceroute'] },
  jq: { version: '1.6-2.1', tools: ['jq'] },
  'postgresql-client': { version: '15+248', tools: ofPostgres },
  'redis-tools': { version: '5:7.0.15-1~deb12u3', tools: ['redis-cli'] },
  bash: { version: '5.2.15-2+b7', tools: ['bash'] },
};

/**
 * The programs that other well-known packages install. A package that isn't listed installs a program with its own
 * name.
 */
const others: Readonly<Record<string, string>> = {
  apache2: 'apache2 apachectl apache2ctl a2enmod a2ensite a2dissite',
  'apache2-utils': 'ab htpasswd',
  'bridge-utils': 'brctl',
  'build-base': 'gcc g++ make',
  'build-essential': 'gcc g++ make',
  'ca-certificates': 'update-ca-certificates openssl',
  bsdextrautils: 'column hexdump',
  bsdmainutils: 'column hexdump',
  coreutils: '',
  cron: `cron crontab ${unlisted}`,
  'dnsmasq-base': 'dnsmasq',
  ...Object.fromEntries(
    ['docker-ce', 'docker-engine', 'docker.io', 'moby-engine'].map((name) => [name, `docker ${unlisted}`]),
  ),
  'docker-ce-cli': 'docker',
  'docker-cli': 'docker',
  'docker-cli-buildx': 'docker',
  'docker-cli-compose': 'docker',
  dos2unix: 'dos2unix unix2dos',
  findutils: '',
  gettext: 'envsubst gettext',
  'gettext-base': 'envsubst',
  gnupg: 'gpg',
  'inetutils-ping': 'ping',
  'inetutils-telnet': 'telnet',
  'inetutils-traceroute': 'traceroute',
  'iproute2-ss': 'ss',
  'mariadb-client': ofMariadb,
  'moby-cli': 'docker',
  'mongodb-database-tools': 'mongodump mongoexport mongoimport mongorestore',
  'mongodb-mongosh': 'mongosh',
  'mongodb-tools': 'mongodump mongoexport mongoimport mongorestore',
  'mysql-client': 'mysql mysqladmin mysqldump',
  'default-mysql-client': ofMariadb,
  ncat: 'ncat nc netcat',
  netcat: 'nc netcat',
  'netcat-traditional': 'nc nc.traditional netcat',
  'nmap-ncat': 'ncat nc',
  nodejs: 'node',
  'openssh-client': 'ssh scp ssh-keygen',
  'openssh-server': 'sshd',
  openssh: 'ssh scp ssh-keygen sshd',
  openssl: 'openssl',
  'php-cli': 'php',
  psmisc: 'fuser killall pstree',
  'py3-pip': 'pip pip3',
  python3: 'python3',
  'python3-pip': 'pip pip3',
  'redis-server': `redis-server redis-cli ${unlisted}`,
  supervisor: `supervisord supervisorctl ${unlisted}`,
  'util-linux': '',
  'uuid-runtime': 'uuidgen',
};

/** Matches a valid package name. Most real packages aren't listed here, so any valid name is assumed to exist. */
const packageName = /^[a-z0-9.][a-z0-9+._-]*$/i;

/** Returns a distribution's package by name, or undefined if the name isn't valid. */
function find(name: string, listed: Readonly<Record<string, Package>>, version: string): Package | undefined {
  if (Object.hasOwn(listed, name)) return listed[name];
  if (/^postgresql(?:\d+-client|-client-\d+)$/.test(name)) return listed['postgresql-client'];
  if (!packageName.test(name)) return undefined;
  const known = Object.hasOwn(others, name) ? others[name] : undefined;
  return { version, tools: known === undefined ? [name, unlisted] : known.split(' ').filter(Boolean), anyFile: true };
}

export const alpinePackage = (name: string): Package | undefined => find(name, ofAlpine, '1.0.0-r0');
export const debianPackage = (name: string): Package | undefined => find(name, ofDebian, '1.0-1');
