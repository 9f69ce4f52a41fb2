import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { toBase64 } from '../../simulation/runtime/base64';
import type { Program } from '../../simulation/unix';
import { readOptions } from '../../simulation/unix/options';
import { hiddenHost, sshString } from './ssh-keygen';

/** Implements `ssh-keyscan`, which prints a made-up but stable key for each host. */
export const sshKeyscan: Program = ({ argv, stdout, stderr }) => {
  const options = readOptions(argv.slice(1), { flags: '46cDHqv', values: 'fOpTt' });
  const port = options.value('p') ?? '22';
  for (const host of options.operands) {
    const name = port === '22' ? host : `[${host}]:${port}`;
    const key = concatBytes(sshString('ssh-ed25519'), sshString(sha256(utf8ToBytes(name))));
    if (!options.has('q')) stderr(`# ${host}:${port} SSH-2.0-OpenSSH_9.2p1 Debian-2+deb12u7\n`);
    stdout(
      `${options.has('H') ? hiddenHost(name, sha256(utf8ToBytes(name)).slice(0, 20)) : name} ssh-ed25519 ${toBase64(key)}\n`,
    );
  }
  return 0;
};
