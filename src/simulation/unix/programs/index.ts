import { kernelName } from '../../../api';
import { awk } from '../awk';
import { jq } from '../jq';
import { libraryProgram as library } from '../library/command';
import { usualMachine } from '../machine';
import type { Process, Program } from '../process';
import { sed } from '../sed';
import { shellProgram } from '../shell/main';
import { ab } from './ab';
import { chpasswd } from './account-questions';
import { base32, base64 } from './base64';
import { basename, dirname } from './basename';
import { multiCall } from './busybox';
import { updateCertificates } from './ca-certificates';
import { cat } from './cat';
import { chmod } from './chmod';
import { chown } from './chown';
import { cksum } from './cksum';
import { cmp } from './cmp';
import { column } from './column';
import { comm } from './comm';
import { cp, ln, mv } from './copy-move-link';
import { cron, crontab, runParts } from './cron';
import { curl } from './curl';
import { cut } from './cut';
import { date } from './date';
import { dd } from './dd';
import { diff } from './diff';
import { dig } from './dig';
import { digests } from './digests';
import { dmesg } from './dmesg';
import { docker } from './docker';
import { dos2unix } from './dos2unix';
import { dpkg, dpkgQuery } from './dpkg';
import { du } from './du';
import { environment, printenv } from './env';
import { ethtool } from './ethtool';
import { expr } from './expr';
import { httpd } from './file-server';
import { find } from './find';
import { flock } from './flock';
import { fold } from './fold';
import { free } from './free';
import { getent } from './getent';
import { getopt } from './getopt';
import { gnuTools } from './gnu-tools';
import { grep } from './grep';
import { groups } from './groups';
import { gzip } from './gzip';
import { head, tail } from './head-tail';
import { hexdump, xxd } from './hexdump-xxd';
import { host } from './host';
import { hostname } from './hostname';
import { iconv } from './iconv';
import { id, whoami } from './id';
import { arp, ifconfig, netstat, route } from './ifconfig';
import { ip } from './ip';
import { iperf } from './iperf';
import { join } from './join';
import { kill, killall, pgrep, pidof, pkill } from './kill';
import { ls } from './ls';
import { mktemp } from './mktemp';
import { df, mount, mountpoint, umount } from './mount';
import { nc } from './nc';
import { addGroup, addUser, changeGroup, changeUser, removeAccount } from './new-accounts';
import { nmap } from './nmap';
import { nohup } from './nohup';
import { drill, nslookup } from './nslookup';
import { factor, numfmt } from './number-tools';
import { seq, yes } from './numbers';
import { od } from './od';
import { openssl } from './openssl';
import { apk, apt } from './packages';
import { pager } from './pager';
import { htpasswd, pwgen } from './passwords';
import { paste } from './paste';
import { patch } from './patch';
import { ping } from './ping';
import { echo, printf } from './printf';
import { ps, top } from './ps';
import { pv } from './pv';
import { readlink, realpath } from './realpath';
import { rsyncBetween } from './rsync';
import { sleepProgram, usleep } from './sleep';
import { sort } from './sort';
import { split } from './split';
import { ss } from './ss';
import { stat } from './stat';
import { stress } from './stress';
import { sysctl } from './sysctl';
import { tac } from './tac';
import { tar } from './tar';
import { tcpdump } from './tcpdump';
import { ngrep } from './tcpdump/ngrep';
import { tee } from './tee';
import { telnet } from './telnet';
import { resize, stty, tput } from './terminal-tools';
import { test } from './test-program';
import { time } from './time';
import { timeout } from './timeout';
import { makeFolder, makePipe, remove, touch } from './touch-rm-mkdir';
import { traceroute } from './traceroute';
import { tree } from './tree';
import { truncate } from './truncate';
import { tty } from './tty';
import { uname } from './uname';
import { uniq } from './uniq';
import { rmdir, shred, unlink } from './unlink';
import { unsimulated } from './unsimulated';
import { uptime } from './uptime';
import { watch } from './watch';
import { wc } from './wc';
import { wget } from './wget';
import { whereis, which } from './which';
import { without } from './without';
import { wrappers } from './wrappers';
import { xargs } from './xargs';

/** Images differ in the programs that they bring. */
export type Userland = 'busybox' | 'alpine' | 'debian';

interface Installed {
  /** What it does; absent where that isn't simulated. */
  readonly run?: Program;
  readonly images: readonly Userland[];
  /** The folder in images of Alpine. */
  readonly folder: string;
}

const inImages =
  (...images: readonly Userland[]) =>
  (run?: Program, folder = '/usr/bin'): Installed => ({ ...(run && { run }), images, folder });
const everywhere = inImages('busybox', 'alpine', 'debian');
const busybox = inImages('busybox', 'alpine');
const alpine = inImages('alpine');
const debian = inImages('debian');
/** Only images that say so have it, and containers in which it was installed. */
const added = inImages();

/** A program that prints one thing. */
const says =
  (text: (process: Process) => string): Program =>
  (process) => {
    process.stdout(text(process));
    return 0;
  };

/** Every program of containers and of the Swarm terminal, and the images that have it. */
export const programs: Readonly<Record<string, Installed>> = {
  '[': everywhere(test),
  ab: added(ab),
  addgroup: everywhere(addGroup),
  adduser: everywhere(addUser),
  apk: alpine(apk, '/sbin'),
  apt: debian(apt),
  'apt-get': debian(apt),
  arch: everywhere(
    says(({ machine = usualMachine }) => `${kernelName(machine.architecture)}\n`),
    '/bin',
  ),
  arp: busybox(arp, '/sbin'),
  ash: busybox(shellProgram, '/bin'),
  awk: everywhere(awk),
  base32: debian(base32),
  base64: everywhere(base64, '/bin'),
  basename: everywhere(basename),
  bc: busybox(gnuTools.bc),
  bash: debian(shellProgram),
  busybox: busybox(multiCall(appletOf), '/bin'),
  cat: everywhere(cat, '/bin'),
  chpasswd: everywhere(chpasswd),
  chgrp: everywhere(chown),
  chmod: everywhere(chmod, '/bin'),
  chown: everywhere(chown, '/bin'),
  chroot: everywhere(wrappers.chroot, '/usr/sbin'),
  cksum: everywhere(cksum),
  clear: everywhere(says(() => '\x1b[H\x1b[J')),
  cmp: everywhere(cmp),
  column: added(column),
  comm: everywhere(comm),
  cp: everywhere(cp, '/bin'),
  cron: added(cron),
  crond: busybox(cron, '/usr/sbin'),
  crontab: busybox(crontab),
  curl: added(curl),
  cut: everywhere(cut),
  dash: debian(shellProgram),
  date: everywhere(date, '/bin'),
  dd: everywhere(dd, '/bin'),
  delgroup: everywhere(removeAccount),
  deluser: everywhere(removeAccount),
  df: everywhere(df, '/bin'),
  diff: everywhere(diff),
  dig: added(dig),
  dirname: everywhere(dirname),
  docker: added(docker),
  dmesg: everywhere(dmesg, '/bin'),
  dos2unix: busybox(dos2unix),
  dpkg: debian(dpkg),
  'dpkg-query': debian(dpkgQuery),
  drill: added(drill),
  du: everywhere(du),
  echo: everywhere(echo, '/bin'),
  egrep: everywhere(grep, '/bin'),
  env: everywhere(environment),
  envsubst: added(gnuTools.envsubst),
  ethtool: added(ethtool),
  expand: everywhere(library),
  expr: everywhere(expr),
  false: everywhere(() => 1, '/bin'),
  fgrep: everywhere(grep, '/bin'),
  file: added(library),
  factor: everywhere(factor),
  find: everywhere(find),
  flock: everywhere(flock),
  fold: everywhere(fold),
  free: busybox(free),
  gawk: added(awk),
  getconf: debian(gnuTools.getconf),
  getent: everywhere(getent),
  gosu: added(wrappers.gosu),
  getopt: everywhere(getopt),
  groups: everywhere(groups),
  groupadd: debian(addGroup),
  groupdel: debian(removeAccount),
  groupmod: debian(changeGroup),
  grep: everywhere(grep, '/bin'),
  gunzip: everywhere(gzip, '/bin'),
  gzip: everywhere(gzip, '/bin'),
  head: everywhere(head),
  hexdump: busybox(hexdump),
  host: added(host),
  hostname: everywhere(hostname, '/bin'),
  htpasswd: added(htpasswd),
  httpd: busybox(httpd),
  iconv: debian(iconv),
  id: everywhere(id),
  ifconfig: busybox(ifconfig, '/sbin'),
  install: everywhere(gnuTools.install),
  ionice: everywhere(wrappers.ionice, '/bin'),
  ip: busybox(ip, '/sbin'),
  iperf: added(iperf),
  iperf3: added(iperf),
  ipvsadm: added(without('balancer')),
  join: everywhere(join),
  jq: added(jq),
  kill: busybox(kill, '/bin'),
  killall: busybox(killall),
  ldconfig: debian(() => 0),
  less: busybox(pager),
  logger: everywhere(() => 0),
  ln: everywhere(ln, '/bin'),
  ls: everywhere(ls, '/bin'),
  mawk: debian(awk),
  md5sum: everywhere(digests.md5sum),
  mkdir: everywhere(makeFolder, '/bin'),
  mkfifo: everywhere(makePipe),
  mktemp: everywhere(mktemp, '/bin'),
  more: everywhere(pager, '/bin'),
  mount: everywhere(mount, '/bin'),
  mountpoint: everywhere(mountpoint),
  mv: everywhere(mv, '/bin'),
  nawk: debian(awk),
  nc: busybox(nc),
  'nc.openbsd': added(nc),
  'nc.traditional': added(nc),
  ncat: added(nc),
  netcat: added(nc),
  netstat: busybox(netstat, '/bin'),
  ngrep: added(ngrep),
  nice: everywhere(wrappers.nice, '/bin'),
  nl: everywhere(library),
  nmap: added(nmap),
  nsenter: everywhere(without('namespaces')),
  nohup: everywhere(nohup),
  nproc: everywhere(says(({ machine = usualMachine }) => `${machine.cpus}\n`)),
  nslookup: busybox(nslookup),
  openssl: added(openssl),
  numfmt: debian(numfmt),
  od: everywhere(od),
  paste: everywhere(paste),
  patch: busybox(patch),
  perl: debian(),
  pgrep: busybox(pgrep),
  pidof: everywhere(pidof, '/bin'),
  ping: busybox(ping, '/bin'),
  ping4: added(ping, '/bin'),
  ping6: busybox(ping, '/bin'),
  pkill: busybox(pkill),
  printenv: everywhere(printenv, '/bin'),
  printf: everywhere(printf),
  ps: busybox(ps, '/bin'),
  pv: added(pv),
  pwd: everywhere(
    says(({ cwd }) => `${cwd}\n`),
    '/bin',
  ),
  pwgen: added(pwgen),
  readlink: everywhere(readlink),
  realpath: everywhere(realpath),
  reset: everywhere(says(() => '\x1bc\x1b[m\x1b[J\x1b[?25h')),
  resize: busybox(resize),
  rev: everywhere(library, '/bin'),
  rgrep: debian(grep),
  rm: everywhere(remove, '/bin'),
  rmdir: everywhere(rmdir, '/bin'),
  route: busybox(route, '/sbin'),
  rsync: added(rsyncBetween()),
  'run-parts': everywhere(runParts, '/bin'),
  sed: everywhere(sed, '/bin'),
  seq: everywhere(seq),
  setpriv: everywhere(wrappers.setpriv, '/bin'),
  setsid: everywhere(wrappers.setsid),
  sh: everywhere(shellProgram, '/bin'),
  sha1sum: everywhere(digests.sha1sum),
  sha256sum: everywhere(digests.sha256sum),
  sha512sum: everywhere(digests.sha512sum),
  shasum: added(digests.shasum),
  shred: everywhere(shred),
  shuf: everywhere(gnuTools.shuf),
  sleep: everywhere(sleepProgram, '/bin'),
  ss: added(ss),
  sort: everywhere(sort),
  split: everywhere(split),
  stat: everywhere(stat, '/bin'),
  stdbuf: debian(wrappers.stdbuf),
  stress: added(stress),
  'stress-ng': added(stress),
  strings: busybox(library),
  stty: everywhere(stty, '/bin'),
  su: everywhere(wrappers.su, '/bin'),
  'su-exec': added(wrappers.gosu),
  sync: everywhere(() => 0, '/bin'),
  sysctl: busybox(sysctl, '/sbin'),
  tac: everywhere(tac),
  tail: everywhere(tail),
  tar: everywhere(tar, '/bin'),
  tcpdump: added(tcpdump),
  tshark: added(without('packets')),
  tee: everywhere(tee),
  telnet: busybox(telnet),
  test: everywhere(test),
  time: busybox(time),
  timeout: everywhere(timeout),
  top: busybox(top),
  touch: everywhere(touch, '/bin'),
  tput: debian(tput),
  tr: everywhere(library),
  traceroute: busybox(traceroute),
  tree: busybox(tree),
  true: everywhere(() => 0, '/bin'),
  truncate: everywhere(truncate),
  tty: everywhere(tty),
  umount: everywhere(umount, '/bin'),
  uname: everywhere(uname, '/bin'),
  unexpand: everywhere(library),
  uniq: everywhere(uniq),
  unix2dos: busybox(dos2unix),
  unlink: everywhere(unlink),
  unshare: everywhere(wrappers.unshare),
  'update-ca-certificates': added(updateCertificates),
  'update-ca-trust': added(() => 0),
  uptime: everywhere(uptime),
  useradd: debian(addUser),
  userdel: debian(removeAccount),
  usermod: debian(changeUser),
  usleep: busybox(usleep, '/bin'),
  uuidgen: added(gnuTools.uuidgen),
  watch: busybox(watch, '/bin'),
  wc: everywhere(wc),
  wget: busybox(wget),
  whereis: debian(whereis),
  which: everywhere(which),
  who: everywhere(() => 0),
  whoami: everywhere(whoami),
  xargs: everywhere(xargs),
  xxd: busybox(xxd),
  yes: everywhere(yes),
  zcat: everywhere(gzip, '/bin'),
  zegrep: debian(grep),
  zfgrep: debian(grep),
  zgrep: debian(grep),
  zsh: added(shellProgram),
};

/** A program that BusyBox has within itself. */
function appletOf(name: string): Program | undefined {
  return Object.hasOwn(programs, name) && programs[name]!.images.includes('busybox') ? programs[name]!.run : undefined;
}

/** The programs of a userland. */
export function toolsOf(userland: Userland): readonly string[] {
  return [
    ...Object.keys(programs).filter((name) => programs[name]!.images.includes(userland)),
    ...unsimulated[userland],
  ];
}

/** The folder of a program in a container. */
export function folderOf(name: string, userland: Userland | 'scratch'): string {
  if (userland === 'busybox') return '/bin';
  // Its /bin is a link to /usr/bin, where the usual PATH looks first.
  if (userland === 'debian') return '/usr/bin';
  return (Object.hasOwn(programs, name) && programs[name]?.folder) || '/usr/bin';
}
