// The settings with which ssh reaches a node through the manager, and with the manager's login.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { SshHost } from './endpoint';
import { isolatedOptions } from './programs';

const defaultPort = '22';
const configuredPort = /^port (\d+)\r?$/m;
const configuredAlias = /^hostkeyalias /m;

/**
 * Returns the name under which ssh knows the node's host key, if the user's configuration gives the manager a
 * `HostKeyAlias`. The node would inherit that, and no option can unset it.
 */
export async function findHostKeyAlias({ host, user, port }: SshHost, address: string): Promise<string | undefined> {
  const login = [...(user === undefined ? [] : ['-l', user]), ...(port === undefined ? [] : ['-p', String(port)])];
  const printed = promisify(execFile)('ssh', ['-G', ...login, '--', host], { ...isolatedOptions(), timeout: 5_000 });
  // If ssh can't run, the login says so.
  const { stdout } = await printed.catch(() => ({ stdout: '' }));
  if (!configuredAlias.test(stdout)) return undefined;

  const usedPort = configuredPort.exec(stdout)?.[1] ?? defaultPort;
  return usedPort === defaultPort ? address : `[${address}]:${usedPort}`;
}
