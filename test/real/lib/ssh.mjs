// Debian's sshd on each node, and an `ssh` that reaches them. Both run only in the swarm's own network namespaces, with
// keys and settings that go with the swarm's folder. Nothing reads the machine's or the user's SSH files.
import fs from 'node:fs';
import path from 'node:path';
import { unpackPackages } from '../../../scripts/test/debian.mjs';
import { engineRoot, outsideCommand, shellWords, suite } from './engine.mjs';
import { run } from './machine.mjs';

const sshRoot = path.join(path.dirname(engineRoot), `ssh-${suite}`);

const serverSettings = `HostKey /sockets/ssh/host-key
AuthorizedKeysFile /sockets/ssh/authorized-keys
AuthenticationMethods publickey
StrictModes no
UsePAM no
`;

const clientSettings = (folder, manager) => `IdentityFile ${folder}/key
IdentitiesOnly yes
IdentityAgent none
UserKnownHostsFile ${folder}/known-hosts
GlobalKnownHostsFile /dev/null
StrictHostKeyChecking yes
UpdateHostKeys no
Host manager
  HostName ${manager.address}
  User root
`;

export const sshHostOf = (node) => `ssh://root@${node.address}`;

/** Returns the address from which each SSH login has come to a node. */
export function readLogins(node) {
  const log = fs.readFileSync(path.join(node.folder, 'sockets/ssh/log'), 'utf8');
  return log.match(/(?<=Accepted publickey for root from )\S+/g) ?? [];
}

/** Starts sshd on each node, and puts an `ssh` for them on the PATH of the swarm's commands. It calls swarm-1 `manager`. */
export async function startSsh(swarm) {
  if (!fs.existsSync(sshRoot)) unpackPackages(sshRoot, suite, ['openssh-server', 'openssh-client', 'base-files']);

  const folder = path.join(swarm.folder, 'ssh');
  swarm.write('ssh/config', clientSettings(folder, swarm.nodes[0]));
  const userKey = await makeKey(path.join(folder, 'key'));
  const hostKeys = await Promise.all(swarm.nodes.map((node) => startServer(node, userKey)));
  swarm.write('ssh/known-hosts', swarm.nodes.map(({ address }, at) => `${address} ${hostKeys[at]}`).join(''));

  // For a jump, ssh starts itself again by the name that it was called with.
  const [loader, ...program] = outsideCommand('usr/bin/ssh', sshRoot);
  const ssh = [loader, '--argv0', path.join(swarm.bin, 'ssh'), ...program, '-F', path.join(folder, 'config')];
  const inHub = ['nsenter', `--target=${swarm.hub.pid}`, '--net'];
  swarm.write('bin/ssh', `#!/bin/sh\nexec ${shellWords([...inHub, ...ssh])} "$@"\n`, 0o755);
}

/** Gives each node a Docker context with its name. It leads to the node's sshd, unless `hostOf` names another way. */
export async function addNodeContexts(swarm, hostOf = sshHostOf) {
  for (const node of swarm.nodes)
    await swarm.docker('context', 'create', node.name, '--docker', `host=${hostOf(node)}`);
}

/** Returns the new key's public half. */
async function makeKey(file) {
  await run([...outsideCommand('usr/bin/ssh-keygen', sshRoot), '-q', '-t', 'ed25519', '-N', '', '-C', '', '-f', file]);
  return fs.readFileSync(`${file}.pub`, 'utf8');
}

/** Returns the node's public key. The server doesn't come back after `powerOff`. */
async function startServer(node, userKey) {
  const folder = path.join(node.folder, 'sockets/ssh');
  fs.mkdirSync(folder);
  fs.writeFileSync(path.join(folder, 'settings'), serverSettings);
  fs.writeFileSync(path.join(folder, 'authorized-keys'), userKey);
  const hostKey = await makeKey(path.join(folder, 'host-key'));

  const libraries = fs.readdirSync(path.join(sshRoot, 'usr/lib')).find((name) => name.endsWith('-linux-gnu'));
  const parts = ['usr/sbin/sshd', 'usr/lib/openssh', `usr/lib/${libraries}`];
  await run(['cp', '--archive', '--parents', ...parts, folder], { cwd: sshRoot });
  await node.shell(`cp --archive --update=none /sockets/ssh/usr/. /usr/
    echo 'sshd:*:100:65534::/run/sshd:/usr/sbin/nologin' >> /etc/passwd
    mkdir -p /run/sshd /root
    /usr/sbin/sshd -f /sockets/ssh/settings -E /sockets/ssh/log </dev/null >/dev/null`);
  return hostKey;
}
