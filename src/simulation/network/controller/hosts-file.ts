import type { Profile } from '../../../api';

const localLine = '127.0.0.1\tlocalhost';

/** Lines that every /etc/hosts begins with (DISC-6). */
function localLines({ shortestAddresses }: Profile): readonly string[] {
  const zero = shortestAddresses ? '' : '0';
  return [
    localLine,
    '::1\tlocalhost ip6-localhost ip6-loopback',
    `fe00::${zero}\tip6-localnet`,
    `ff00::${zero}\tip6-mcastprefix`,
    'ff02::1\tip6-allnodes',
    'ff02::2\tip6-allrouters',
  ];
}

/** Builds a container's /etc/hosts: extra hosts first, then its own name at each of its addresses (DISC-6). */
export function hostsFile(
  extra: readonly { readonly ip: string; readonly names: readonly string[] }[],
  addresses: readonly string[],
  hostname: string,
  domainname: string,
  profile: Profile,
): string {
  const lines = [...localLines(profile), ...extra.map(({ ip, names: given }) => `${ip}\t${given.join(' ')}`)];
  return `${lines.join('\n')}\n${ownHostsLines(addresses, hostname, domainname)}`;
}

/** Returns one hosts line with the container's name for each of its addresses. */
export function ownHostsLines(addresses: readonly string[], hostname: string, domainname: string): string {
  const names = ownNames(hostname, domainname);
  return addresses.map((address) => `${address}\t${names}\n`).join('');
}

/** Removes the hosts lines whose name satisfies `known`, as engines before 28 do. */
export function removeHostsLines(text: string, known: (name: string) => boolean): string {
  const lines = text.split('\n').filter((line) => {
    const tab = line.lastIndexOf('\t');
    return tab < 0 || !known(line.slice(tab + 1));
  });
  return lines.join('\n');
}

/** Builds a machine's /etc/hosts, which containers on the host network get unchanged. */
export function machineHostsFile(name: string, address: string): string {
  return `${localLine}\n${address}\t${name}\n`;
}

/** Returns the full hostname, followed by its first label if it has dots. */
function ownNames(hostname: string, domainname: string): string {
  const full = domainname === '' ? hostname : `${hostname}.${domainname}`;
  const dot = full.indexOf('.');
  return dot < 0 ? full : `${full} ${full.slice(0, dot)}`;
}
