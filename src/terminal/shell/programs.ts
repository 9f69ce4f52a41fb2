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
import { buildxFor } from '../buildx';
import { composePlugin, standaloneCompose } from '../compose';
import { dockerWith } from '../docker';
import type { HostProgram } from '../host-process';
import { dockerMachine } from '../machine';
import { multipass } from '../machine/multipass';
import { clear, help } from '../tools/help';
import { jsonPp } from '../tools/json-pp';
import { rsync, scp, ssh, sshAgent, sshCopyId, sshpass } from '../tools/login';
import { ipvsadm, nsenter, withBorrowedTools, withNamespaceFiles } from '../tools/namespaces';
import { withNodeTap } from '../tools/node-tap';
import { openssl, withOpensslShellCommands } from '../tools/openssl';
import { parallelSsh } from '../tools/parallel-ssh';
import { withMultipassShellCommands, withSsh } from '../tools/ssh';
import { sshAdd } from '../tools/ssh-add';
import { sshKeygen } from '../tools/ssh-keygen';
import { sshKeyscan } from '../tools/ssh-keyscan';
import { inGroup, runuser, sudo } from '../tools/sudo';
import { watch } from '../tools/watch';
import { yq } from '../tools/yq';
import type { ShellMachine, ShellTool } from './machine';
import { shellTools } from './tools';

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
const shellPrograms: Readonly<Record<string, ShellTool>> = {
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
  docker: withBorrowedTools,
  'docker-machine': withSsh,
  multipass: withMultipassShellCommands,
  openssl: withOpensslShellCommands,
};

/** Looks up a name among the machine's administration tools, then among the shell's own programs. */
export function toolNamed(name: string, { tools }: ShellMachine): ShellTool | undefined {
  if (Object.hasOwn(tools.programs, name)) return () => tools.programs[name]!;
  return Object.hasOwn(shellPrograms, name) ? shellPrograms[name] : undefined;
}

/** Returns the names of all programs on a machine. */
export const programsOf = ({ programs, tools }: ShellMachine): string[] => [
  ...[programs, shellPrograms, tools.programs].flatMap(Object.keys),
  ...shellTools(),
];
