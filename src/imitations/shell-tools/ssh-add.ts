import type { Process, Program } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { readOptions } from '../../simulation/unix/options';
import { keyLine } from './ssh-keygen';

/** The public keys in each SSH agent, by key file. An empty string stands for a key that the shell doesn't know. */
const agents = new WeakMap<Process['sim'], Map<string, Map<string, string>>>();
const publicKey = /^(?:ecdsa|ssh)-\S+ (?:[\dA-Za-z+/]{4})+(?:[\dA-Za-z+/]{2}[\dA-Za-z+/=]=)?(?: (.+))?$/m;

/** Implements `ssh-add`. The shell never reads private keys, so it uses the `.pub` file next to each one. */
export const sshAdd: Program = ({ argv, cwd, env, fs, sim, stdout, stderr }) => {
  const { has, operands, value } = readOptions(argv.slice(1), { flags: 'AcDdKkLlqv', values: 'Et' });
  const [all, socket] = [agents.get(sim) ?? new Map<string, Map<string, string>>(), env.get('SSH_AUTH_SOCK') ?? ''];
  // An agent that the shell didn't start is assumed to hold unknown keys.
  const keys = all.get(socket) ?? new Map<string, string>(socket.startsWith('/tmp/ssh-agent.') ? [] : [['', '']]);
  agents.set(sim, all.set(socket, keys));
  if (has('l') || has('L')) {
    for (const key of keys.values()) if (key) stdout(has('l') ? keyLine(key)! : `${key}\n`);
    if (keys.size === 0) stdout('The agent has no identities.\n');
    return Number(keys.size === 0);
  }
  const say = has('q') ? () => {} : stderr;
  if (has('D')) {
    keys.clear();
    say('All identities removed.\n');
    return 0;
  }
  const usual = ['rsa', 'ecdsa', 'ed25519'].map((type) => `${env.get('HOME')}/.ssh/id_${type}`);
  for (const name of operands.length > 0 ? operands : usual) {
    const path = normalizePath(name, cwd);
    const [key = '', comment = name] = publicKey.exec(fs.read(`${path}.pub`) ?? '') ?? [];
    if (!has('d')) keys.set(path, key);
    else if (keys.delete(path) && key)
      say(`Identity removed: ${name} ${/\w+(?=\)\n)/.exec(keyLine(key)!)} (${comment})\n`);
    // Ignore a missing key file: a script's author has keys that aren't here, and simulated machines need none.
    if (has('d') || !fs.exists(path)) continue;
    say(`Identity added: ${name} (${comment})\n`);
    if (/^\d+$/.test(value('t') ?? '')) say(`Lifetime set to ${value('t')} seconds\n`);
  }
  return 0;
};
