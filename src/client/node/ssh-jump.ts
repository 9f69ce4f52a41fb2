// Asks ssh which of the manager's settings a jump to a node would inherit.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { SshHost } from './endpoint';
import { listLoginArguments } from './endpoint';
import { isolatedOptions } from './programs';

const defaultPort = '22';
const configuredPort = /^port (\d+)\r?$/m;
const configuredAlias = /^hostkeyalias /m;

/**
 * Returns the name under which ssh knows the node's host key, if the user's configuration gives the manager a
 * `HostKeyAlias`. The node would inherit that, and no option can unset it.
 */
export async function findHostKeyAlias(manager: SshHost, address: string): Promise<string | undefined> {
  const printed = promisify(execFile)('ssh', ['-G', ...listLoginArguments(manager)], {
    ...isolatedOptions(),
    timeout: 5_000,
  });
  // If ssh can't run, the login says so.
  const { stdout } = await printed.catch(() => ({ stdout: '' }));
  if (!configuredAlias.test(stdout)) return undefined;

  const usedPort = configuredPort.exec(stdout)?.[1] ?? defaultPort;
  return usedPort === defaultPort ? address : `[${address}]:${usedPort}`;
}
