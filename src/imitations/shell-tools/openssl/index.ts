import { messageOf } from '../../../api/errors';
import type { Program } from '../../../simulation/unix';
import { opensslPasswd } from '../../../simulation/unix/programs/accounts/passwords';
import type { Run } from '../../../simulation/unix/run-command';
import { finish } from '../../../simulation/unix/run-command';
import { CliError } from '../../../terminal/docker/errors';
import type { HostProgram } from '../../../terminal/host-process';
import { dgst, enc, rand } from './digests';
import { Failure } from './failure';
import { keyCommands } from './key-commands';
import { Options } from './options';
import { pkcs12 } from './pkcs12';
import { req } from './req';
import { handshake, sClient } from './s-client';
import { verify } from './verify';
import type { Command } from './work';
import { digestNames, Work } from './work';
import { x509 } from './x509';

const commands: Readonly<Record<string, Command>> = {
  rand,
  ...keyCommands,
  req,
  x509,
  verify,
  pkcs12,
  s_client: sClient,
  dgst,
  enc,
};

/** Shorthand commands, such as `openssl sha256` for `openssl dgst -sha256`. */
const short: Readonly<Record<string, string>> = {
  ...Object.fromEntries(digestNames.map((name) => [name, 'dgst'])),
  ...{ base64: 'enc', 'aes-256-cbc': 'enc' },
};

export const openssl: HostProgram = async (process) => {
  const [command = '', ...words] = process.args;
  try {
    if (command === 'version') {
      process.stdout.write('OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)\n');
      return 0;
    }
    const whole = Object.hasOwn(short, command) ? short[command]! : command;
    if (!Object.hasOwn(commands, whole))
      throw new Error(`${command || 'a prompt'} isn't simulated: passwd, ${Object.keys(commands).join(', ')} are`);
    const [known, run] = commands[whole]!;
    const work = new Work(process, new Options(command, whole === command ? words : [`-${command}`, ...words], known));
    await run(work);
    return work.status;
  } catch (error) {
    // The user pressed Ctrl-C at a prompt.
    if (error instanceof CliError) return 130;
    process.stderr.write(`${error instanceof Failure ? '' : 'openssl: '}${messageOf(error)}\n`);
    return 1;
  }
};

/**
 * Wraps `openssl` with the parts that need the shell: `passwd`, and the server connection of `s_client`. The host
 * program does the rest.
 */
export function withOpensslShellCommands(program: Program): Program {
  return function* (process): Run {
    if (process.argv[1] === 's_client') return yield* handshake(process, program);
    return yield* finish(process.argv[1] === 'passwd' ? opensslPasswd : program, process);
  };
}
