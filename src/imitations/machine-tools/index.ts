import type { Program } from '../../simulation/unix';
import { ethtool } from '../../simulation/unix/programs/network/ethtool';
import { ifconfig, netstat, route } from '../../simulation/unix/programs/network/ifconfig';
import { ip } from '../../simulation/unix/programs/network/ip';
import { kill, killall, pgrep, pidof, pkill } from '../../simulation/unix/programs/processes/kill';
import { ps, top } from '../../simulation/unix/programs/processes/ps';
import { uptime } from '../../simulation/unix/programs/system/uptime';
import { versionProgram } from '../../simulation/unix/programs/versions';
import { terminalOf } from '../../simulation/unix/shell/redirect';
import { asProgram } from '../../terminal/shell/host-program';
import type { MachineTools } from '../../terminal/shell/machine';
import { BuiltInMachines } from '../docker-machine/built-in-machines';
import { perl } from '../guests/languages/perl';
import { mc } from '../guests/servers/minio/mc';
import { shellNetwork } from '../internet/outside';
import { bringLogs, withLogFiles } from '../shell-tools/log-files';
import { engineFor } from '../shell-tools/login-engine';
import { namespaceFiles, withNetns } from '../shell-tools/namespaces';
import { showSwarmFile } from '../shell-tools/openssl/node-certificate';
import { withProcessFiles } from '../shell-tools/process-files';
import { withSwarmFiles } from '../shell-tools/swarm-files';
import { go, javaBuilder, npm, pip, withScripts, withStandIns } from './builders';
import { completions } from './completions';
import { crontab } from './crontab';
import { engineProgram, withDockerProcesses } from './docker-processes';
import { firewallCommand } from './firewall/firewall-cmd';
import { iptables, iptablesSave } from './firewall/iptables';
import { blockingVerdict, restoreFilter } from './firewall/packet-filter';
import { ufw } from './firewall/ufw';
import { git } from './git';
import { Repository } from './git/repository';
import { gpg } from './gpg';
import { brctl, bridge, withMachineInterfaces, withPeers } from './interfaces';
import { interpreter } from './interpreters';
import { machineReports } from './machine-reports';
import { make } from './make';
import { netplan } from './netplan';
import { installedProgram } from './packages/installed';
import {
  addRepository,
  aptCache,
  aptKey,
  aptMark,
  lsbRelease,
  packageManager,
  rpm,
  snap,
} from './packages/package-manager';
import { shellPrograms, wrappers } from './shell-programs';
import { exportfs, mount, showmount, umount } from './storage/nfs';
import { systemFacts, withHardware } from './system-facts';
import { journalctl, logger } from './systemd/journal';
import { otherInits } from './systemd/other-inits';
import {
  changeOwner,
  chattr,
  gpasswd,
  hostname,
  hostnamectl,
  initScript,
  noOpProgram,
  passwd,
  powerSwitch,
  serviceManager,
  usermod,
} from './systemd/service-manager';
import { isAlpine } from './systemd/service-state';
import { vagrant } from './vagrant';
import { whiptail } from './whiptail';

const named = (names: string, program: Program) => Object.fromEntries(names.split(' ').map((name) => [name, program]));

const programs: Readonly<Record<string, Program>> = {
  crontab,
  git,
  make,
  mc,
  hostname: withMachineInterfaces(hostname),
  ifconfig: withMachineInterfaces(ifconfig),
  ifdown: withMachineInterfaces(noOpProgram),
  ifup: withMachineInterfaces(noOpProgram),
  ip: withNetns(withPeers(withMachineInterfaces(ip))),
  dockerd: engineProgram,
  journalctl,
  logger,
  netplan,
  netstat: withMachineInterfaces(netstat),
  route: withMachineInterfaces(route),
  ethtool: withMachineInterfaces(ethtool),
  brctl,
  bridge,
  ...Object.fromEntries(
    Object.entries({ kill, killall, pgrep, pidof, pkill, ps, top: withHardware(top), uptime }).map(
      ([name, program]) => [name, withDockerProcesses(program)],
    ),
  ),
  systemctl: serviceManager,
  ...named('reboot poweroff halt shutdown init', powerSwitch),
  ...named('amazon-linux-extras apt-get apt yum dnf apk pacman zypper', packageManager),
  ...named(
    'add-apt-repository apt-add-repository chsh debconf-communicate debconf-set-selections dpkg-reconfigure ip6tables ip6tables-restore ip6tables-save locale-gen localectl loginctl mkfs.ext4 mkfs.xfs mkswap netfilter-persistent ntpdate open setenforce setup-apkrepos swapoff swapon tce-load update-alternatives update-grub update-locale wall xdg-open',
    noOpProgram,
  ),
  ...systemFacts,
  ...machineReports,
  ...otherInits,
  '/etc/init.d/docker': initScript,
  chattr,
  chgrp: changeOwner,
  chown: changeOwner,
  mount,
  'mount.glusterfs': mount,
  'mount.nfs': mount,
  umount,
  exportfs,
  showmount,
  'apt-cache': aptCache,
  'apt-key': aptKey,
  'apt-mark': aptMark,
  gpg,
  'yum-config-manager': addRepository,
  rpm,
  ...named('node python python3', interpreter),
  ...named('npm pnpm yarn', withScripts(withStandIns(npm))),
  ...named('pip pip3', pip),
  ...named('gradle javac mvn', withStandIns(javaBuilder)),
  go: withStandIns(go),
  hostnamectl,
  iptables,
  'iptables-save': iptablesSave,
  'iptables-restore': restoreFilter,
  ufw,
  'firewall-cmd': firewallCommand,
  lsb_release: lsbRelease,
  snap,
  usermod,
  vagrant,
  gpasswd,
  perl: (process) => (versionProgram(process.argv) ?? perl)(process),
  passwd,
  whiptail,
  dialog: whiptail,
};

/** The imitated tools of a machine. A shell gets them together with its machine. */
export const machineTools: MachineTools = {
  programs: {
    ...shellPrograms,
    ...Object.fromEntries(Object.entries(programs).map(([name, program]) => [name, () => program])),
  },
  wrappers,
  completions,
  network: shellNetwork,
  engineFor,
  atPrompt: (machine) => new BuiltInMachines(machine),
  withEngineFiles: (program, machine) =>
    withSwarmFiles(withLogFiles(withProcessFiles(program)), () => asProgram(showSwarmFile, machine, undefined)),
  *filesFor(pattern, process) {
    yield* bringLogs(pattern, process);
    return yield* namespaceFiles(pattern, process);
  },
  installed: installedProgram,
  // Hides Alpine's commands from lookups on other systems, although they still run there. Also hides `dialog` and
  // `whiptail` without a terminal, so that a script uses its fallback.
  hides: (name, process) =>
    (/^(?:rc-|setup-apk)/.test(name) && !isAlpine(process.fs)) ||
    (/^(?:dialog|whiptail)$/.test(name) && !terminalOf(process)),
  stopOf: blockingVerdict,
  cloneOf: (place, process) => Repository.at(place, process)?.folder,
};
