import { kernelName } from '../../../api';
import { awk } from '../awk';
import { jq } from '../jq';
import { libraryProgram as library } from '../library/command';
import { usualMachine } from '../machine';
import type { Process, Program } from '../process';
import { sed } from '../sed';
import { shellProgram } from '../shell/main';
import { chpasswd } from './accounts/account-questions';
import { groups } from './accounts/groups';
import { id, whoami } from './accounts/id';
import { addGroup, addUser, changeGroup, changeUser, removeAccount } from './accounts/new-accounts';
import { htpasswd, pwgen } from './accounts/passwords';
import { gzip } from './archives/gzip';
import { tar } from './archives/tar';
import { multiCall } from './busybox';
import { dig } from './dns/dig';
import { getent } from './dns/getent';
import { host } from './dns/host';
import { drill, nslookup } from './dns/nslookup';
import { docker } from './docker';
import { basename, dirname } from './files/basename';
import { chmod } from './files/chmod';
import { chown } from './files/chown';
import { cp, ln, mv } from './files/copy-move-link';
import { dd } from './files/dd';
import { du } from './files/du';
import { find } from './files/find';
import { flock } from './files/flock';
import { ls } from './files/ls';
import { mktemp } from './files/mktemp';
import { df, mount, mountpoint, umount } from './files/mount';
import { readlink, realpath } from './files/realpath';
import { rsyncBetween } from './files/rsync';
import { stat } from './files/stat';
import { test } from './files/test-program';
import { makeFolder, makePipe, remove, touch } from './files/touch-rm-mkdir';
import { tree } from './files/tree';
import { truncate } from './files/truncate';
import { rmdir, shred, unlink } from './files/unlink';
import { getopt } from './getopt';
import { ab } from './http/ab';
import { curl } from './http/curl';
import { httpd } from './http/file-server';
import { wget } from './http/wget';
import { ethtool } from './network/ethtool';
import { hostname } from './network/hostname';
import { arp, ifconfig, netstat, route } from './network/ifconfig';
import { ip } from './network/ip';
import { iperf } from './network/iperf';
import { nc } from './network/nc';
import { nmap } from './network/nmap';
import { ping } from './network/ping';
import { ss } from './network/ss';
import { tcpdump } from './network/tcpdump';
import { ngrep } from './network/tcpdump/ngrep';
import { telnet } from './network/telnet';
import { traceroute } from './network/traceroute';
import { openssl } from './openssl';
import { updateCertificates } from './packages/ca-certificates';
import { dpkg, dpkgQuery } from './packages/dpkg';
import { apk, apt } from './packages/packages';
import { cron, crontab, runParts } from './processes/cron';
import { environment, printenv } from './processes/env';
import { kill, killall, pgrep, pidof, pkill } from './processes/kill';
import { nohup } from './processes/nohup';
import { ps, top } from './processes/ps';
import { sleepProgram, usleep } from './processes/sleep';
import { stress } from './processes/stress';
import { time } from './processes/time';
import { timeout } from './processes/timeout';
import { watch } from './processes/watch';
import { whereis, which } from './processes/which';
import { wrappers } from './processes/wrappers';
import { xargs } from './processes/xargs';
import { date } from './system/date';
import { dmesg } from './system/dmesg';
import { free } from './system/free';
import { sysctl } from './system/sysctl';
import { resize, stty, tput } from './system/terminal-tools';
import { tty } from './system/tty';
import { uname } from './system/uname';
import { uptime } from './system/uptime';
import { base32, base64 } from './text/base64';
import { cat } from './text/cat';
import { cksum } from './text/cksum';
import { cmp } from './text/cmp';
import { column } from './text/column';
import { comm } from './text/comm';
import { cut } from './text/cut';
import { diff } from './text/diff';
import { digests } from './text/digests';
import { dos2unix } from './text/dos2unix';
import { expr } from './text/expr';
import { fold } from './text/fold';
import { gnuTools } from './text/gnu-tools';
import { grep } from './text/grep';
import { head, tail } from './text/head-tail';
import { hexdump, xxd } from './text/hexdump-xxd';
import { iconv } from './text/iconv';
import { join } from './text/join';
import { factor, numfmt } from './text/number-tools';
import { seq, yes } from './text/numbers';
import { od } from './text/od';
import { pager } from './text/pager';
import { paste } from './text/paste';
import { patch } from './text/patch';
import { echo, printf } from './text/printf';
import { pv } from './text/pv';
import { sort } from './text/sort';
import { split } from './text/split';
import { tac } from './text/tac';
import { tee } from './text/tee';
import { uniq } from './text/uniq';
import { wc } from './text/wc';
import { unsimulated } from './unsimulated';
import { unavailableTool } from './without';

/** The family of a base image, which determines the programs that it includes. */
export type Userland = 'busybox' | 'alpine' | 'debian';

interface Installed {
  /** The program's implementation. Absent if the program isn't simulated. */
  readonly run?: Program;
  readonly images: readonly Userland[];
  /** The program's folder in Alpine images. */
  readonly folder: string;
}

const inImages =
  (...images: readonly Userland[]) =>
  (run?: Program, folder = '/usr/bin'): Installed => ({ ...(run && { run }), images, folder });
const everywhere = inImages('busybox', 'alpine', 'debian');
const busybox = inImages('busybox', 'alpine');
const alpine = inImages('alpine');
const debian = inImages('debian');
/**
 * Marks a program that no base image has. It exists only in images that list it, and in containers that have installed
 * it.
 */
const added = inImages();

/** Builds a program that prints a text and exits with 0. */
const says =
  (text: (process: Process) => string): Program =>
  (process) => {
    process.stdout(text(process));
    return 0;
  };

/** All programs of containers and of the Swarm terminal, each with the images that include it. */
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
  ipvsadm: added(unavailableTool('balancer')),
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
  nsenter: everywhere(unavailableTool('namespaces')),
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
  tshark: added(unavailableTool('packets')),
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

/** Returns the BusyBox applet with this name, if there is one. */
function appletOf(name: string): Program | undefined {
  return Object.hasOwn(programs, name) && programs[name]!.images.includes('busybox') ? programs[name]!.run : undefined;
}

const toolsByUserland = new Map<Userland, readonly string[]>();

/** Returns the names of the programs that a family of base images includes. */
export function toolsOf(userland: Userland): readonly string[] {
  const tools = toolsByUserland.get(userland) ?? [
    ...Object.keys(programs).filter((name) => programs[name]!.images.includes(userland)),
    ...unsimulated[userland],
  ];
  toolsByUserland.set(userland, tools);
  return tools;
}

/** Returns the folder that holds a program in a container. */
export function folderOf(name: string, userland: Userland | 'scratch'): string {
  if (userland === 'busybox') return '/bin';
  // Debian's /bin is a link to /usr/bin, which comes first in the default PATH.
  if (userland === 'debian') return '/usr/bin';
  return (Object.hasOwn(programs, name) && programs[name]?.folder) || '/usr/bin';
}
