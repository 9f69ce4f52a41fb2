import { unitMark } from '../../../formats/paths';
import type { Program } from '../../../simulation/unix';
import { cutsBy, setCuts } from '../../shell-tools/own-machine';

/** Returns the note that is printed for a firewall rule that would block swarm traffic but has no effect. */
const unheeded = (name: string): string =>
  `# ${name} holds nothing back in the simulation. To cut a machine off, use: iptables -A INPUT -j DROP\n`;

const zoneFile = '/etc/firewalld/public';

/** Imitates `firewall-cmd`. It records and lists ports and services, but blocks packets only with `--panic-on`. */
export const firewallCommand: Program = function* (process) {
  const { argv, fs, stdout, stderr } = process;
  if (fs.exists(unitMark('firewalld', 'stopped'))) {
    stderr(argv.includes('--state') ? 'not running\n' : 'FirewallD is not running\n');
    return 252;
  }
  const open = new Set((fs.read(zoneFile) ?? 'service=dhcpv6-client service=ssh').split(' '));
  const line = argv.join(' ');
  if (/--panic-o(?:n|ff)/.test(line)) yield* setCuts(process, 'firewall-cmd', line.includes('--panic-on') ? [{}] : []);
  if (/--remove-port[= ](?:2377|7946|4789)|--(?:add|set)-.*\b(?:block|drop|reject)\b/i.test(line))
    stderr(unheeded('firewalld'));
  for (const [, verb, kind, name] of line.matchAll(/--(add|remove)-(port|service)[= ](\S+)/g)) {
    if (verb === 'remove' && !open.has(`${kind}=${name}`)) stderr(`Warning: NOT_ENABLED: ${name!.replace('/', ':')}\n`);
    open[verb === 'add' ? 'add' : 'delete'](`${kind}=${name}`);
    fs.makeFolder('/etc/firewalld');
    fs.write(zoneFile, [...open].join(' '));
  }
  const all = (kind: string): string =>
    [...open].flatMap((one) => (one.startsWith(`${kind}=`) ? [one.slice(kind.length + 1)] : [])).join(' ');
  const [, listed] = /--list-(port|service|all)/.exec(line) ?? [];
  const [, kind, name] = /--query-(port|service)[= ](\S+)/.exec(line) ?? [];
  if (kind || argv.includes('--query-panic')) {
    const isSo = kind ? open.has(`${kind}=${name}`) : (yield* cutsBy(process, 'firewall-cmd')).length > 0;
    stdout(isSo ? 'yes\n' : 'no\n');
    return isSo ? 0 : 1;
  }
  if (argv.includes('--state')) stdout('running\n');
  else if (/--get-(?:default-zone|zone-of-interface)/.test(line)) stdout('public\n');
  else if (argv.includes('--get-active-zones')) stdout('public\n  interfaces: eth0\n');
  else if (listed === 'all')
    stdout(
      `public (active)\n  target: default\n  interfaces: eth0\n  services: ${all('service')}\n  ports: ${all('port')}\n`,
    );
  else if (listed) stdout(`${all(listed)}\n`);
  else if (!/--(?:get|info|list|query)-/.test(line)) stdout('success\n');
  return 0;
};
