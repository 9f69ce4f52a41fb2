import { unitMark } from '../../../../formats/paths';
import type { Process } from '../../../../simulation/unix';
import type { Rule } from './rule';
import { rulesIn } from './rule';
import { withPorts } from './status';

/** The files that hold ufw's on/off state, its rules and its policies. */
export const stateFile = '/etc/ufw/ufw.conf';
export const rulesFiles = { 4: '/etc/ufw/user.rules', 6: '/etc/ufw/user6.rules' };
export const defaultsFile = '/etc/default/ufw';

export const ufwTargets: Readonly<Record<string, string>> = { allow: 'ACCEPT', deny: 'DROP', reject: 'REJECT' };

export const isEnabled = ({ fs }: Pick<Process, 'fs'>): boolean =>
  /^ENABLED=yes$/m.test(fs.read(stateFile) ?? '') && !fs.exists(unitMark('ufw', 'stopped'));

/**
 * Translates a ufw rule to iptables syntax. An unknown application profile is assumed not to cover the swarm's ports.
 */
export function toIptablesRules(rule: Rule): string[] {
  const { from, to, protocol, action } = rule;
  if ([from, to].some(({ app, port }) => app && !port)) return [];
  const options = { '-i': rule.in, '-o': rule.out, '-p': protocol, '-s': from.address, '-d': to.address };
  const all = { ...options, '--sports': from.port, '--dports': to.port, '-j': ufwTargets[action] ?? 'ACCEPT' };
  return [
    Object.entries(all)
      .filter(([, value]) => value !== '')
      .flat()
      .join(' '),
  ];
}

/** Returns the rules that ufw adds to an iptables chain, ending with its default policy. */
export function ufwChain(machine: Pick<Process, 'fs'>, chain: 'INPUT' | 'OUTPUT'): string[] {
  if (!isEnabled(machine)) return [];
  const read = (file: string) => machine.fs.read(file) ?? '';
  const policy = new RegExp(`^DEFAULT_${chain}_POLICY="(\\w+)"`, 'm').exec(read(defaultsFile))?.[1];
  return [
    '--ctstate ESTABLISHED -j ACCEPT',
    ...(read('/etc/ufw/before.rules').match(new RegExp(`(?<=^-A ufw-before-${chain} ).*`, 'gim')) ?? []),
    ...rulesIn(read(rulesFiles[4]))
      .filter(({ isRoute, isOut }) => !isRoute && isOut === (chain === 'OUTPUT'))
      .flatMap((rule) => withPorts(machine, rule))
      .flatMap(toIptablesRules),
    `-j ${policy ?? (chain === 'INPUT' ? 'DROP' : 'ACCEPT')}`,
  ];
}
