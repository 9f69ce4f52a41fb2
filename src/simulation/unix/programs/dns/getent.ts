import { isGnu } from '../../gnu';
import type { Process } from '../../process';
import type { Run } from '../../run-command';
import { isAddress, lookup, resolveHostEntry, reverseName } from './dns-client';

/** Returns the entries of /etc/hosts, each as an address followed by its names. */
export function hostLines({ fs }: { readonly fs: Pick<Process['fs'], 'read'> }): string[][] {
  const lines = (fs.read('/etc/hosts') ?? '').split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  return lines.filter(([address, name]) => address && name);
}

function nameOf(process: Process, address: string): string | undefined {
  const known = hostLines(process).find(([one]) => one === address)?.[1];
  const reply = known === undefined ? lookup(process, reverseName(address), 'PTR')?.reply : undefined;
  return known ?? reply?.answers.find(({ type }) => type === 'PTR')?.data.replace(/\.$/, '');
}

/** Prints the lines of /etc/passwd or /etc/group that match the given names or IDs, and returns the exit code. */
function account({ fs, stdout }: Process, file: string, keys: readonly string[]): number {
  const lines = (fs.read(file) ?? '').split('\n').filter((line) => line !== '');
  const found =
    keys.length === 0
      ? lines
      : keys.flatMap((key) => lines.filter((line) => [line.split(':')[0], line.split(':')[2]].includes(key)));
  stdout(found.map((line) => `${line}\n`).join(''));
  return found.length >= Math.max(1, keys.length) ? 0 : 2;
}

/** `getent hosts|ahosts|ahostsv4|passwd|group [KEY...]` looks up hosts, users or groups. */
export function* getent(process: Process): Run {
  const [, database, ...keys] = process.argv;
  if (database === undefined) {
    process.stderr(
      "getent: wrong number of arguments\nTry `getent --help' or `getent --usage' for more information.\n",
    );
    return 1;
  }
  if (database === 'passwd' || database === 'group') return account(process, `/etc/${database}`, keys);
  if (database !== 'hosts' && database !== 'ahosts' && database !== 'ahostsv4') {
    process.stderr(`Unknown database: ${database}\nTry \`getent --help' or \`getent --usage' for more information.\n`);
    return 1;
  }
  if (keys.length === 0) {
    for (const [address = '', ...names] of hostLines(process))
      process.stdout(`${address.padEnd(15)} ${names.join(' ')}\n`);
    return 0;
  }
  const isAlpine = !isGnu(process) && process.fs.exists('/etc/alpine-release');
  let status = 0;
  for (const key of keys) {
    const { addresses, names } = yield* resolveHostEntry(process, key);
    const ofAddress = database === 'hosts' && isAddress(key);
    const name = ofAddress ? nameOf(process, key) : database === 'hosts' ? names.join(' ') : names[0];
    if (addresses.length === 0 || name === undefined) {
      status = 2;
      continue;
    }
    const [first] = name.split(' ');
    const aliases = ofAddress || key === first ? [first] : [first, key];
    // Alpine's getent prints only the first address, and repeats the name as its alias.
    if (database === 'hosts' && isAlpine)
      process.stdout(`${addresses[0]!.padEnd(16)}  ${first}  ${aliases.join(' ')}\n`);
    else if (database === 'hosts')
      process.stdout(addresses.map((address) => `${address.padEnd(15)} ${name}\n`).join(''));
    else
      for (const [index, address] of addresses.entries()) {
        process.stdout(`${address.padEnd(15)} STREAM ${index === 0 ? name : ''}\n`);
        process.stdout(`${address.padEnd(15)} DGRAM  \n${address.padEnd(15)} RAW    \n`);
      }
  }
  return status;
}
