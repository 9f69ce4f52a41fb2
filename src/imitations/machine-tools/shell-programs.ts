import { unzip, zip } from '../../simulation/unix/programs/archives/zip';
import { ls } from '../../simulation/unix/programs/files/ls';
import { findmnt } from '../../simulation/unix/programs/files/mount';
import { stat } from '../../simulation/unix/programs/files/stat';
import { test } from '../../simulation/unix/programs/files/test-program';
import { fallocate } from '../../simulation/unix/programs/files/truncate';
import { lsof } from '../../simulation/unix/programs/network/lsof';
import { ss } from '../../simulation/unix/programs/network/ss';
import { tcpdump } from '../../simulation/unix/programs/network/tcpdump';
import { ngrep } from '../../simulation/unix/programs/network/tcpdump/ngrep';
import { call, derive } from '../../simulation/unix/run-command';
import { dockerWith } from '../../terminal/docker';
import type { HostProgram } from '../../terminal/host-process';
import type { ShellTool } from '../../terminal/shell/machine';
import { buildxFor } from '../buildx';
import { composePlugin, standaloneCompose } from '../compose';
import { dockerMachine } from '../docker-machine';
import { multipass } from '../docker-machine/multipass';
import { clear, help } from '../shell-tools/help';
import { jsonPp } from '../shell-tools/json-pp';
import { rsync, scp, ssh, sshAgent, sshCopyId, sshpass } from '../shell-tools/login';
import { ipvsadm, nsenter, withBorrowedTools, withNamespaceFiles } from '../shell-tools/namespaces';
import { withNodeTap } from '../shell-tools/node-tap';
import { openssl, withOpensslShellCommands } from '../shell-tools/openssl';
import { parallelSsh } from '../shell-tools/parallel-ssh';
import { withMultipassShellCommands, withSsh } from '../shell-tools/ssh';
import { sshAdd } from '../shell-tools/ssh-add';
import { sshKeygen } from '../shell-tools/ssh-keygen';
import { sshKeyscan } from '../shell-tools/ssh-keyscan';
import { inGroup, runuser, sudo } from '../shell-tools/sudo';
import { watch } from '../shell-tools/watch';
import { yq } from '../shell-tools/yq';
import { withSocket } from './systemd/docker-socket';

const docker = dockerWith([buildxFor(), composePlugin]);

/** The programs that the shell has besides its text tools: docker and related tools. */
export const hostPrograms: Readonly<Record<string, HostProgram>> = {
  docker,
  'docker-compose': standaloneCompose(docker),
  'docker-machine': dockerMachine,
  multipass,
  openssl,
  'ssh-keygen': sshKeygen,
};

/** The programs that run inside the shell, because they call other programs. */
export const shellPrograms: Readonly<Record<string, ShellTool>> = {
  clear: () => clear,
  reset: () => clear,
  cls: () => clear,
  help: () => help,
  man: () => help,
  // A script has no history. An interactive terminal provides its own `history` command.
  history: () => () => 0,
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
  ls: () => withNamespaceFiles(ls),
  stat: () => withNamespaceFiles(stat),
  test: () => withNamespaceFiles(test),
  // Most systems define `ll` as an alias.
  ll: () => (process) => call(derive(process, { argv: ['ls', '-alF', ...process.argv.slice(1)] })),
  lsof: () => lsof,
  ss: () => ss,
  tcpdump: () => withNodeTap(tcpdump),
  ngrep: () => withNodeTap(ngrep),
  newgrp: () => inGroup,
  sg: () => inGroup,
  runuser: () => runuser,
  findmnt: () => findmnt,
  fallocate: () => fallocate,
  ipvsadm: () => ipvsadm,
  nsenter: () => nsenter,
  sudo: () => sudo,
  watch,
  json_pp: () => jsonPp,
  yq: () => yq,
  zip: () => zip,
  unzip: () => unzip,
};

/** Wrappers that add shell features to host programs, such as `ssh` to `docker-machine`. */
export const wrappers: Readonly<Record<string, typeof withSsh>> = {
  docker: (program) => withSocket(withBorrowedTools(program)),
  'docker-compose': withSocket,
  'docker-machine': withSsh,
  multipass: withMultipassShellCommands,
  openssl: withOpensslShellCommands,
};
