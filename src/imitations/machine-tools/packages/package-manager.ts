import { defaultProfile, profileFor, profiles } from '../../../api';
import { unitMark } from '../../../formats/paths';
import { second } from '../../../simulation/runtime';
import { noteUnchecked } from '../../../simulation/runtime/unchecked';
import type { Process, Program } from '../../../simulation/unix';
import { sleep } from '../../../simulation/unix';
import type { Files } from '../../../simulation/unix/files';
import { hasPerson } from '../../../simulation/unix/input';
import { readOptions } from '../../../simulation/unix/options';
import { dpkgQueryOption, dpkg as ofContainers, queryPackages } from '../../../simulation/unix/programs/packages/dpkg';
import { removeSimulatedPath } from '../../../simulation/unix/programs/packages/package-files';
import { debianPackage } from '../../../simulation/unix/programs/packages/package-lists';
import { confirmAptInstall, packageSource } from '../../../simulation/unix/programs/packages/packages';
import type { Run } from '../../../simulation/unix/run-command';
import { fitsPattern } from '../../../simulation/unix/shell/expansion/pattern';
import { waitFor } from '../../../terminal/shell/wait-for';
import { pageAt } from '../../internet/pages';
import { outsideOf } from '../../shell-tools/own-machine';
import { askedPackages, install, installedVersions, notePackages, noteUnsimulatedPackage } from './installed';

/** Packages that are preinstalled on a simulated machine. */
const there =
  /^(docker.*|containerd.*|runc|apt-transport-https|ca-certificates|curl|wget|git|gnupg2?|gnupg-agent|lsb-release|software-properties-common|jq|tree|dnsutils|bind-utils|iputils-ping|netcat.*|net-tools|lsof|pciutils|openssl|openssh-client|sshpass|gettext(-base)?|bash|coreutils|(dnf|yum)-utils|dnf-plugins-core|device-mapper-persistent-data|lvm2|nfs-.*|rpcbind|firewalld|openrc|shadow)$/;
/** Packages that a real machine initially lacks, although their programs always work in the simulation. */
const addedLater =
  /^(?:nfs-|rpcbind|apache2-utils|bridge-utils|dialog|ipvsadm|ncat|ngrep|nmap)|mariadb|mongo|mysql|postgresql|redis/;

/** Package families whose first install pulls in dependencies on a real machine, so apt asks for confirmation. */
const neverAlone = [
  /^apache2-utils$/,
  /^glusterfs-(?:client|server)$/,
  /^haproxy$/,
  /^(?:default-)?(?:mariadb|mysql)-(?:client|server)$/,
  /^nfs-(?:common|kernel-server)$/,
  /^nginx(?:-full|-light)?$/,
  /^nmap$/,
  /^postgresql(?:-client)?$/,
  /^redis(?:-server|-tools)?$/,
];

const bringsMore = (packages: readonly string[], fs: Files): boolean =>
  neverAlone.some(
    (family) => packages.some((one) => family.test(one)) && !askedPackages(fs).some((one) => family.test(one)),
  );

const versionOf = (name: string): string => debianPackage(name)?.version ?? '1.0-1';

/** The output of each package manager: its opening lines, its line per package, and its closing lines. */
const apt = {
  before: 'Reading package lists...\nBuilding dependency tree...\nReading state information...\n',
  of: (name: string) => `${name} is already the newest version.\n`,
  added: (name: string, version: string) => `Setting up ${name} (${version}) ...\n`,
  upgrade: 'Calculating upgrade...\n',
  after: '0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n',
};
const dnf = {
  before: '',
  of: (name: string) => `Package ${name} is already installed.\n`,
  added: (name: string, version: string) => `Installed:\n  ${name}-${version}\n`,
  upgrade: '',
  after: 'Dependencies resolved.\nNothing to do.\nComplete!\n',
};
const apk = {
  before: '',
  of: () => '',
  added: (name: string, version: string) => `Installing ${name} (${version})\n`,
  upgrade: '',
  after: 'OK: 312 MiB in 96 packages\n',
};

const noExports = `# /etc/exports: the access control list for filesystems which may be exported
#\t\tto NFS clients.  See exports(5).
`;

/** Returns the output of `apt-get update`, with the package lists of the machine's distribution. */
function listsOf(fs: Files): string {
  const [site, release] = packageSource(fs);
  const lists = ['', '-updates', '-backports'].map((part) => `${site} ${release}${part} InRelease`);
  return `${lists.map((line, index) => `Hit:${index + 1} ${line}\n`).join('')}Reading package lists...\n`;
}

/** Prints the output of `apt-get remove`. Returns false if `asks` is set and the user declines. */
function* showRemoval(process: Process, patterns: readonly string[], asks: boolean): Run<boolean> {
  const all = yield* packagesOf(process);
  const gone = [...all.keys()].filter((name) => patterns.some((one) => fitsPattern(one, name))).sort();
  const absent = patterns.filter((name) => !all.has(name) && !/[*?]/.test(name));
  const plan = [
    apt.before,
    ...absent.map((name) => `Package '${name}' is not installed, so not removed\n`),
    gone.length > 0 ? `The following packages will be REMOVED:\n  ${gone.join(' ')}\n` : '',
    apt.after.replace('0 to remove', `${gone.length} to remove`),
  ];
  process.stdout(plan.join(''));
  if (gone.length === 0) return true;
  if (asks && !(yield* confirmAptInstall(process))) return false;
  process.stdout(gone.map((name) => `Removing ${name} (${all.get(name)}) ...\n`).join(''));
  return true;
}

/**
 * Imitates `apt-get`, `yum`, `apk` and similar. Docker and related tools are preinstalled, and a few servers can be
 * installed.
 */
export const packageManager: Program = function* (process) {
  const { argv, fs, hasTool, sim, stdout, stderr } = process;
  const [name = '', ...words] = argv;
  const plain = words.filter(
    (word, at) => !word.startsWith('-') && !/^(?:-[otX]|--repository|--virtual)$/.test(words[at - 1] ?? ''),
  );
  const [verb, ...packages] =
    name === 'pacman' && words.some((word) => /^-S[uy]*$/.test(word)) ? ['install', ...plain] : plain;
  const says = /^(amazon-linux-extras|dnf|pacman|yum|zypper)$/.test(name) ? dnf : name === 'apk' ? apk : apt;
  const isSilent = words.some((word) => /^-y?qq|^--quiet=2$/.test(word)) || (says !== apt && words.includes('-q'));
  const say = (text: string) => (isSilent ? undefined : stdout(text));
  if (verb === 'update' && says === apt) say(listsOf(fs));
  if (verb === 'update' && says === apk) say('OK: 25395 distinct packages available\n');
  if (/^((dist-|full-)?upgrade|autoremove)$/.test(verb ?? '') || (verb === 'update' && says === dnf))
    say(says.before + (verb === 'autoremove' ? '' : says.upgrade) + says.after);
  if (/^(?:remove|purge|erase)$/.test(verb ?? '') && packages.includes('docker-ce'))
    stderr('# Docker stays installed and running in the simulation: systemctl stop docker stops it\n');
  const isTrial = words.some((word) => /^(?:-[ds]|--(?:download-only|dry-run|simulate))$/.test(word));
  const asks = says === apt && !isTrial && hasPerson(process);
  const removes = says === apt && /^(?:remove|purge)$/.test(verb ?? '');
  if (removes && !isSilent && !(yield* showRemoval(process, packages, asks))) return 1;
  // Reinstalling Docker's package enables its systemd units again.
  if (
    /^(?:install|remove|purge|erase)$/.test(verb ?? '') &&
    packages.some((one) => /^docker(?:-ce|\.io)?(?:[=*]|$)/.test(one))
  )
    for (const unit of ['docker', 'docker.socket']) fs.remove(unitMark(unit, 'disabled'));
  if (verb === 'search') stderr(`# ${name} search finds nothing: the simulation has no list of packages\n`);
  if (verb === 'list' && /^(?:apt|dnf|yum)$/.test(name)) return yield* listPackages(process, packages);
  if (verb === 'config-manager') return addRepository(process);
  const named = askedPackages(fs).filter((one) => packages.some((pattern) => fitsPattern(pattern, one)));
  if (/^(?:(?:auto)?remove|purge|erase|del)$/.test(verb ?? '') && named.length > 0) notePackages(fs, named, false);
  if (verb !== 'install' && verb !== 'add') return 0;
  say(says.before);
  if (asks && bringsMore(packages, fs) && !(yield* confirmAptInstall(process))) return 1;
  for (const one of packages) noteUnchecked(process.sim, 'package', one);
  let added = 0;
  for (const one of packages.map((wanted) => wanted.replace(/=.*/, ''))) {
    if (/^nfs-(?:kernel-server|server|utils)$/.test(one) && !fs.exists('/etc/exports'))
      fs.write('/etc/exports', says === apt ? noExports : '');
    const isNew = addedLater.test(one) && !askedPackages(fs).includes(one);
    if (!isTrial) notePackages(fs, [one], true);
    const isInstalled = installedVersions(fs).some(([known]) => known === one);
    const works = there.test(one) || [one, ...(debianPackage(one)?.tools ?? [])].some(hasTool);
    const version = isInstalled
      ? undefined
      : ((yield* install(process, one, says === apt)) ?? (works && isNew ? versionOf(one) : undefined));
    if (version !== undefined) {
      say(says.added(one, version));
      added++;
    } else if (isInstalled || works) say(says.of(one));
    else {
      // A missing package only prints a warning, because most scripts need nothing but Docker.
      stderr(`${name}: ${one}: this shell runs its own commands, and can't install others\n`);
      noteUnsimulatedPackage(process, one);
    }
  }
  yield sleep(sim, 5 * second);
  say(says.after.replace('0 newly', `${added} newly`).replace(added > 0 ? 'Nothing to do.\n' : '', ''));
  return 0;
};

const ofDocker = (version: string): string => `${version}-1~debian.12~bookworm`;

/** Preinstalled packages, other than the engine's, that scripts check for before installing them. */
const usualPackages = {
  ...Object.fromEntries(
    ['bash', 'curl', 'jq', 'net-tools', 'wget'].map((name) => [name, debianPackage(name)!.version]),
  ),
  'apt-transport-https': '2.6.1',
  'ca-certificates': '20230311',
  'docker-buildx-plugin': ofDocker('0.24.0'),
  'docker-compose-plugin': ofDocker('2.36.2'),
  git: '1:2.39.5-0+deb12u2',
  gnupg: '2.2.40-1.1',
  'lsb-release': '12.0-1',
  'openssh-client': '1:9.2p1-2+deb12u6',
  'openssh-server': '1:9.2p1-2+deb12u6',
  openssl: '3.0.16-1~deb12u1',
  rsync: '3.2.7-1+deb12u2',
  sudo: '1.9.13p3-1+deb12u1',
  ufw: '0.36.2-1',
};

/** Returns the version of each of a machine's packages, by name. */
function* packagesOf(process: Process): Run<Map<string, string>> {
  // If the engine is down, its packages are still listed, with the default version.
  const asked = outsideOf(process).client(process).system.info();
  const usual = profiles[defaultProfile].engineVersion;
  const version = (yield* waitFor(asked.catch(() => undefined)))?.ServerVersion ?? usual;
  const engine = ofDocker(`5:${version}`);
  const containerdVersion = profiles[profileFor(version)].build.containerd[0].replace(/^v|~.*/g, '');
  const own = { 'containerd.io': ofDocker(containerdVersion), 'docker-ce': engine, 'docker-ce-cli': engine };
  const others = askedPackages(process.fs).map(
    (name) => [name, /^docker(?:\.io)?$/.test(name) ? version : versionOf(name)] as const,
  );
  return new Map([...others, ...Object.entries({ ...usualPackages, ...own }), ...installedVersions(process.fs)]);
}

/** Imitates `apt list` and `yum list`. They show only installed packages, and none has an update. */
function* listPackages(process: Process, words: readonly string[]): Run {
  const { argv, stdout, stderr } = process;
  const patterns = words.filter((word) => !/^(?:all|available|installed)$/.test(word));
  const all = argv.some((word) => /^--up[gd]/.test(word)) ? [] : [...(yield* packagesOf(process))].sort();
  const shown = all.filter(([name]) => patterns.length === 0 || patterns.some((one) => fitsPattern(one, name)));
  const isApt = argv[0] === 'apt';
  if (!isApt && shown.length === 0 && argv.some((word) => /^(?:--)?installed$/.test(word))) {
    stderr('Error: No matching Packages to list\n');
    return 1;
  }
  stdout(isApt ? 'Listing...\n' : shown.length > 0 ? 'Installed Packages\n' : '');
  for (const [name, version] of shown) {
    const source = /^(?:containerd\.io|docker-)/.test(name) ? '@docker-ce-stable' : '@baseos';
    const ofRpm = version.replace(/^5:/, '3:').replace(/(?:-.*)?$/, '-1.el9');
    stdout(
      isApt
        ? `${name}/now ${version} amd64 [installed]\n`
        : `${`${name}.x86_64`.padEnd(39)} ${ofRpm.padEnd(24)} ${source}\n`,
    );
  }
  return 0;
}

/**
 * Imitates `yum-config-manager --add-repo URL` and `dnf config-manager`, which save the repo file. Any mirror gets the
 * file from Docker's site.
 */
export function addRepository(process: Process): number {
  const [url, name] = /https?:\/\/\S+\/([\w.-]+\.repo)\b/.exec(process.argv.join(' ')) ?? [];
  if (!url) return 0;
  const file = `/etc/yum.repos.d/${name}`;
  removeSimulatedPath(process.fs, file);
  process.fs.write(file, pageAt('download.docker.com', `/linux/centos/${name}`, '')?.body ?? '');
  process.stdout(`Adding repo from: ${url}\n`);
  return 0;
}

/** Imitates `dpkg-query` on a machine. */
export const dpkgQuery: Program = function* (process) {
  return queryPackages(process, yield* packagesOf(process));
};

/**
 * Imitates `rpm`: `-q` and `-qa` list the machine's packages. Importing keys and installing package files have no
 * effect.
 */
export const rpm: Program = function* (process) {
  const [option = '', ...names] = process.argv.slice(1);
  if (/^(?:--import|-[iU][vh]*)$/.test(option)) return 0;
  if (!/^-(?:q|qa|aq)$/.test(option) || names.some((name) => name.startsWith('-')))
    throw new Error("these options aren't simulated: -q, -qa, -i, -U and --import are");
  const all = yield* packagesOf(process);
  const asked =
    option === '-q'
      ? names
      : [...all.keys()].filter((name) => names.length === 0 || names.some((one) => fitsPattern(one, name)));
  for (const name of asked) {
    const version = all.get(name)?.replace(/^\d+:|-.*/g, '');
    process.stdout(version ? `${name}-${version}-1.x86_64\n` : `package ${name} is not installed\n`);
  }
  return asked.filter((name) => !all.has(name)).length;
};

export const dpkg: Program = (process) =>
  (dpkgQueryOption.test(process.argv[1] ?? '') ? dpkgQuery : ofContainers)(process);

/** Imitates `apt-cache policy` and `madison`. They know only one version of Docker's packages: the running engine's. */
export const aptCache: Program = function* (process) {
  const [verb = '', ...names] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  const isKnown =
    /^(?:policy|madison)$/.test(verb) && names.length > 0 && names.every((name) => /^docker-ce(?:-cli)?$/.test(name));
  if (!isKnown) {
    process.stderr(`# apt-cache ${verb} finds nothing: the simulation has no list of packages\n`);
    return 0;
  }
  const { ServerVersion } = yield* waitFor(outsideOf(process).client(process).system.info());
  const version = ofDocker(`5:${ServerVersion}`);
  const source = 'https://download.docker.com/linux/debian bookworm/stable amd64 Packages';
  for (const name of names)
    process.stdout(
      verb === 'madison'
        ? `${name.padStart(10)} | ${version} | ${source}\n`
        : `${name}:\n  Installed: ${version}\n  Candidate: ${version}\n  Version table:\n *** ${version} 500\n        500 ${source}\n        100 /var/lib/dpkg/status\n`,
    );
  return 0;
};

/** Imitates `snap install docker` and similar commands, which install nothing. */
export const snap: Program = ({ argv, hasTool, stderr }) => {
  const [verb, ...names] = argv.slice(1).filter((word) => !word.startsWith('-'));
  if (!/^(?:install|connect|refresh|wait)$/.test(verb ?? '')) {
    stderr(`snap: ${verb} isn't simulated\n`);
    return 1;
  }
  if (argv.includes('-y')) {
    stderr("error: unknown flag `y'\n");
    return 1;
  }
  for (const name of verb === 'install' ? names : [])
    if (hasTool(name)) stderr(`snap "${name}" is already installed, see 'snap help refresh'\n`);
    else stderr(`snap: ${name}: this shell runs its own commands, and can't install others\n`);
  return 0;
};

/** Imitates `apt-mark hold PACKAGE...` and similar commands, which only print their message. */
export const aptMark: Program = ({ argv: [, verb, ...packages], stdout }) => {
  const said = { hold: ' set on hold.', manual: ' set to manually installed.' }[verb ?? ''];
  for (const name of packages)
    if (verb === 'unhold') stdout(`Canceled hold on ${name}.\n`);
    else if (said) stdout(`${name}${said}\n`);
  return 0;
};

/** Imitates `apt-key`, which accepts any key. */
export const aptKey: Program = ({ argv: [, verb], stdout, stderr }) => {
  stderr('Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).\n');
  if (verb === 'add' || verb === 'del') stdout('OK\n');
  return 0;
};

/** Imitates `lsb_release`, with the values from the machine's `/etc/os-release`. */
export const lsbRelease: Program = ({ argv, fs, stdout }) => {
  const text = fs.read('/etc/os-release') ?? '';
  const value = (name: string, otherwise: string) =>
    new RegExp(`^${name}="?(.*?)"?$`, 'm').exec(text)?.[1] ?? otherwise;
  const options = readOptions(argv.slice(1), {
    flags: 'idrcas',
    long: { id: 'i', description: 'd', release: 'r', codename: 'c', all: 'a', short: 's' },
  });
  const rows = [
    ['i', 'Distributor ID', value('NAME', 'Debian').replace(/ .*/, '')],
    ['d', 'Description', value('PRETTY_NAME', 'Debian GNU/Linux 12 (bookworm)')],
    ['r', 'Release', value('VERSION_ID', '12')],
    ['c', 'Codename', value('VERSION_CODENAME', 'bookworm')],
  ] as const;
  for (const [letter, title, found] of rows)
    if (options.has('a') || options.has(letter)) stdout(options.has('s') ? `${found}\n` : `${title}:\t${found}\n`);
  return 0;
};
