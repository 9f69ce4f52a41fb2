import { perl } from '../../guests/languages/perl';
import { mc } from '../../guests/servers/minio/mc';
import { go, javaBuilder, npm, pip, withScripts, withStandIns } from '../../machine-tools/builders';
import { crontab } from '../../machine-tools/crontab';
import { engineProgram, withDockerProcesses } from '../../machine-tools/docker-processes';
import { firewallCommand } from '../../machine-tools/firewall/firewall-cmd';
import { iptables, iptablesSave } from '../../machine-tools/firewall/iptables';
import { restoreFilter } from '../../machine-tools/firewall/packet-filter';
import { ufw } from '../../machine-tools/firewall/ufw';
import { git } from '../../machine-tools/git';
import { gpg } from '../../machine-tools/gpg';
import { brctl, bridge, ofMachine, withPeers } from '../../machine-tools/interfaces';
import { interpreter } from '../../machine-tools/interpreters';
import { machineReports } from '../../machine-tools/machine-reports';
import { make } from '../../machine-tools/make';
import { netplan } from '../../machine-tools/netplan';
import {
  addRepository,
  aptCache,
  aptKey,
  aptMark,
  lsbRelease,
  packageManager,
  rpm,
  snap,
} from '../../machine-tools/packages/package-manager';
import { exportfs, mount, showmount, umount } from '../../machine-tools/storage/nfs';
import { systemFacts, withHardware } from '../../machine-tools/system-facts';
import { withSocket } from '../../machine-tools/systemd/docker-socket';
import { journalctl, logger } from '../../machine-tools/systemd/journal';
import { otherInits } from '../../machine-tools/systemd/other-inits';
import {
  changeOwner,
  chattr,
  gpasswd,
  hostname,
  hostnamectl,
  initScript,
  passwd,
  powerSwitch,
  serviceManager,
  setting,
  usermod,
} from '../../machine-tools/systemd/service-manager';
import { vagrant } from '../../machine-tools/vagrant';
import { whiptail } from '../../machine-tools/whiptail';
import { ethtool } from '../../unix/programs/ethtool';
import { ifconfig, netstat, route } from '../../unix/programs/ifconfig';
import { ip } from '../../unix/programs/ip';
import { kill, killall, pgrep, pidof, pkill } from '../../unix/programs/kill';
import { ls } from '../../unix/programs/ls';
import { lsof } from '../../unix/programs/lsof';
import { findmnt } from '../../unix/programs/mount';
import { ps, top } from '../../unix/programs/ps';
import { ss } from '../../unix/programs/ss';
import { stat } from '../../unix/programs/stat';
import { tcpdump } from '../../unix/programs/tcpdump';
import { ngrep } from '../../unix/programs/tcpdump/ngrep';
import { test } from '../../unix/programs/test-program';
import { fallocate } from '../../unix/programs/truncate';
import { uptime } from '../../unix/programs/uptime';
import { versionProgram } from '../../unix/programs/versions';
import { unzip, zip } from '../../unix/programs/zip';
import { call, derive } from '../../unix/run-command';
import { buildxFor } from '../buildx';
import { composePlugin, standaloneCompose } from '../compose';
import { dockerWith } from '../docker';
import type { HostProgram } from '../host-process';
import { dockerMachine } from '../machine';
import { multipass } from '../machine/multipass';
import { clear, help } from '../tools/help';
import { jsonPp } from '../tools/json-pp';
import { rsync, scp, ssh, sshAgent, sshCopyId, sshpass } from '../tools/login';
import { ipvsadm, nsenter, withBorrowedTools, withNamespaceFiles, withNetns } from '../tools/namespaces';
import { withNodeTap } from '../tools/node-tap';
import { openssl, withShell } from '../tools/openssl';
import { parallelSsh } from '../tools/parallel-ssh';
import { withExec, withSsh } from '../tools/ssh';
import { sshAdd } from '../tools/ssh-add';
import { sshKeygen } from '../tools/ssh-keygen';
import { sshKeyscan } from '../tools/ssh-keyscan';
import { inGroup, runuser, sudo } from '../tools/sudo';
import { watch } from '../tools/watch';
import { yq } from '../tools/yq';
import type { ShellTool } from './machine';

const docker = dockerWith([buildxFor(), composePlugin]);

/** What the shell has beside its text tools: docker and its neighbours. */
export const hostPrograms: Readonly<Record<string, HostProgram>> = {
  docker,
  'docker-compose': standaloneCompose(docker),
  'docker-machine': dockerMachine,
  multipass,
  openssl,
  'ssh-keygen': sshKeygen,
};

/** Programs that run others: these belong to the shell. */
export const shellPrograms: Readonly<Record<string, ShellTool>> = {
  clear: () => clear,
  reset: () => clear,
  cls: () => clear,
  help: () => help,
  man: () => help,
  // A script has no history; a terminal brings its own.
  history: () => setting,
  crontab: () => crontab,
  git: () => git,
  make: () => make,
  mc: () => mc,
  rsync: () => rsync,
  scp: () => scp,
  'parallel-ssh': () => parallelSsh,
  pssh: () => parallelSsh,
  ssh: () => ssh,
  'ssh-add': () => sshAdd,
  'ssh-agent': () => sshAgent,
  'ssh-copy-id': () => sshCopyId,
  'ssh-keyscan': () => sshKeyscan,
  sshpass: () => sshpass,
  hostname: () => ofMachine(hostname),
  ifconfig: () => ofMachine(ifconfig),
  ifdown: () => ofMachine(setting),
  ifup: () => ofMachine(setting),
  ip: () => withNetns(withPeers(ofMachine(ip))),
  ls: () => withNamespaceFiles(ls),
  stat: () => withNamespaceFiles(stat),
  test: () => withNamespaceFiles(test),
  // Most systems have this alias.
  ll: () => (process) => call(derive(process, { argv: ['ls', '-alF', ...process.argv.slice(1)] })),
  dockerd: () => engineProgram,
  journalctl: () => journalctl,
  logger: () => logger,
  lsof: () => lsof,
  netplan: () => netplan,
  netstat: () => ofMachine(netstat),
  route: () => ofMachine(route),
  ss: () => ss,
  tcpdump: () => withNodeTap(tcpdump),
  ngrep: () => withNodeTap(ngrep),
  ethtool: () => ofMachine(ethtool),
  brctl: () => brctl,
  bridge: () => bridge,
  ...Object.fromEntries(
    Object.entries({ kill, killall, pgrep, pidof, pkill, ps, top: withHardware(top), uptime }).map(
      ([name, program]) => [name, () => withDockerProcesses(program)],
    ),
  ),
  systemctl: () => serviceManager,
  ...Object.fromEntries(['reboot', 'poweroff', 'halt', 'shutdown', 'init'].map((name) => [name, () => powerSwitch])),
  ...Object.fromEntries(
    ['amazon-linux-extras', 'apt-get', 'apt', 'yum', 'dnf', 'apk', 'pacman', 'zypper'].map((name) => [
      name,
      () => packageManager,
    ]),
  ),
  ...Object.fromEntries(
    'add-apt-repository apt-add-repository chsh debconf-communicate debconf-set-selections dpkg-reconfigure ip6tables ip6tables-restore ip6tables-save locale-gen localectl loginctl mkfs.ext4 mkfs.xfs mkswap netfilter-persistent ntpdate open setenforce setup-apkrepos swapoff swapon tce-load update-alternatives update-grub update-locale wall xdg-open'
      .split(' ')
      .map((name) => [name, () => setting]),
  ),
  ...Object.fromEntries(
    Object.entries({ ...systemFacts, ...machineReports, ...otherInits }).map(([name, program]) => [
      name,
      () => program,
    ]),
  ),
  '/etc/init.d/docker': () => initScript,
  chattr: () => chattr,
  chgrp: () => changeOwner,
  chown: () => changeOwner,
  newgrp: () => inGroup,
  sg: () => inGroup,
  runuser: () => runuser,
  findmnt: () => findmnt,
  mount: () => mount,
  'mount.glusterfs': () => mount,
  'mount.nfs': () => mount,
  umount: () => umount,
  exportfs: () => exportfs,
  showmount: () => showmount,
  'apt-cache': () => aptCache,
  'apt-key': () => aptKey,
  'apt-mark': () => aptMark,
  fallocate: () => fallocate,
  gpg: () => gpg,
  'yum-config-manager': () => addRepository,
  rpm: () => rpm,
  ...Object.fromEntries(['node', 'python', 'python3'].map((name) => [name, () => interpreter])),
  ...Object.fromEntries(['npm', 'pnpm', 'yarn'].map((name) => [name, () => withScripts(withStandIns(npm))])),
  ...Object.fromEntries(['pip', 'pip3'].map((name) => [name, () => pip])),
  ...Object.fromEntries(['gradle', 'javac', 'mvn'].map((name) => [name, () => withStandIns(javaBuilder)])),
  go: () => withStandIns(go),
  hostnamectl: () => hostnamectl,
  iptables: () => iptables,
  'iptables-save': () => iptablesSave,
  'iptables-restore': () => restoreFilter,
  ipvsadm: () => ipvsadm,
  nsenter: () => nsenter,
  ufw: () => ufw,
  'firewall-cmd': () => firewallCommand,
  lsb_release: () => lsbRelease,
  snap: () => snap,
  sudo: () => sudo,
  usermod: () => usermod,
  vagrant: () => vagrant,
  gpasswd: () => gpasswd,
  perl: () => (process) => (versionProgram(process.argv) ?? perl)(process),
  passwd: () => passwd,
  watch,
  whiptail: () => whiptail,
  dialog: () => whiptail,
  json_pp: () => jsonPp,
  yq: () => yq,
  zip: () => zip,
  unzip: () => unzip,
};

/** Programs of the machine that get something from the shell. */
export const wrappers: Readonly<Record<string, typeof withSsh>> = {
  docker: (docker) => withSocket(withBorrowedTools(docker)),
  'docker-compose': withSocket,
  'docker-machine': withSsh,
  multipass: withExec,
  openssl: withShell,
};
