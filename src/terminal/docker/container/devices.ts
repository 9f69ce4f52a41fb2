import type { Cli } from '../cli';
import type { DeviceRequest } from '../flags/gpus';

const cdiName = /^[a-zA-Z][\w.-]*\/[a-zA-Z][\w-]*=[\w.:-]+$/;

function isMode(text: string): boolean {
  return /^[rwm]+$/.test(text) && new Set(text).size === text.length;
}

/**
 * Converts `--device` and `--gpus` to the device fields of a container's HostConfig. Throws with Docker's error
 * message.
 */
export async function devices(cli: Cli, given: readonly string[], gpus: readonly DeviceRequest[]) {
  const named = given.filter((device) => cdiName.test(device));
  const cdi = { Driver: 'cdi', Count: 0, DeviceIDs: named, Capabilities: null, Options: null };
  const paths = given.filter((device) => !cdiName.test(device));
  const os = paths.length > 0 ? (await cli.kind()).os : 'linux';
  return {
    Devices: paths.map((path) => (os === 'windows' ? { PathOnHost: path } : linuxDevice(path))),
    DeviceRequests: named.length + gpus.length > 0 ? [...gpus, ...(named.length > 0 ? [cdi] : [])] : null,
  };
}

function linuxDevice(text: string) {
  const parts = text.split(':');
  if (parts.length > 3 || parts[0] === '') throw new Error(`bad format for path: ${text}`);
  const [source = '', second = '', third] = parts;
  if (third !== undefined && !isMode(third)) throw new Error(`bad mode specified: ${third}`);
  const onlyMode = third === undefined && isMode(second);
  const target = onlyMode || second === '' ? source : second;
  if (!target.startsWith('/')) throw new Error(`${target} is not an absolute path`);
  return {
    PathOnHost: source,
    PathInContainer: target,
    CgroupPermissions: third ?? (onlyMode ? second : 'rwm'),
  };
}
