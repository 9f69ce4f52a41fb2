import type { Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';

/** Returns the text of an agent's JSON or HCL configuration, without comments. */
function settingsOf({ argv, cwd, env, fs }: Process): string {
  const places = ['/consul/config', ...given(argv, 'config-(?:dir|file)')].map((path) => normalizePath(path, cwd));
  const inside = (path: string) =>
    fs.list(path).flatMap((name) => (/\.(?:json|hcl)$/.test(name) ? `${path}/${name}` : []));
  const texts = places.flatMap((path) => (fs.isFolder(path) ? inside(path) : path)).map((path) => fs.read(path));
  return [env.get('CONSUL_LOCAL_CONFIG'), ...texts].join('\n').replace(/^\s*(?:#|\/\/).*/gm, '');
}

/** Returns all values of a flag that may be repeated. */
function given(argv: readonly string[], name: string): string[] {
  return argv.flatMap((word, index) => {
    const [, value] = new RegExp(`^--?${name}(?:=(.*))?$`).exec(word) ?? [undefined, undefined];
    if (value !== undefined) return [value];
    return new RegExp(`^--?${name}$`).test(word) && argv[index + 1] !== undefined ? [argv[index + 1]!] : [];
  });
}

/** Returns a flag's values, followed by those of the equivalent configuration key. */
export function agentSettingValues(process: Process, name: string, key = name.replaceAll('-', '_')): string[] {
  const found = settingsOf(process).matchAll(new RegExp(`\\b${key}"?\\s*[:=]\\s*(\\[[^\\]]*|"[^"]*|\\w+)`, 'g'));
  return [...given(process.argv, name), ...[...found].flatMap(([, text]) => text!.match(/[^\s",[]+/g) ?? [])];
}

export const isAgentFlagSet = (process: Process, name: string): boolean =>
  process.argv.some((word) => new RegExp(`^--?${name}$`).test(word)) ||
  agentSettingValues(process, name).includes('true');

export const hasUi = (process: Process): boolean => /-dev\b|\bui/.test(process.argv.join(' ') + settingsOf(process));

/**
 * Returns true if the simulation can resolve all hosts that an agent joins. Returns false for IP addresses, which may
 * belong to the stack author's real machines, and for `-hcl`, which isn't parsed.
 */
function followsJoins(process: Process): boolean {
  const names = joinNames(process);
  const isFound = (name: string) => /^(?:tasks\.)?[a-z][\w-]*$/i.test(name) && hostAddresses(process, name).length > 0;
  return names.length > 0 && names.every(isFound) && given(process.argv, 'hcl').length === 0;
}

/**
 * Returns true if a Consul agent's lack of a leader is certainly due to too few servers. It is uncertain if servers may
 * leave the cluster or join at another address, which the simulation may miss.
 */
export function lacksConsulServers(process: Process, seen: number): boolean {
  const expected = Number(agentSettingValues(process, 'bootstrap-expect')[0]);
  if (!(expected > 1) || isAgentFlagSet(process, 'leave_on_terminate')) return false;
  return (
    seen >= expected ||
    (followsJoins(process) && (seen > 1 || agentSettingValues(process, 'advertise', 'advertise_addr').length === 0))
  );
}

/** Returns the hosts that an agent is configured to join, without their ports. */
export const joinNames = (process: Process): readonly string[] =>
  [...agentSettingValues(process, 'join', 'start_join'), ...agentSettingValues(process, 'retry-join')].map((one) =>
    one.replace(/:\d+$/, ''),
  );

/** Parses flags as Go does: they end at the first operand. */
export function goFlags(words: readonly string[]) {
  const [flags, operands] = [new Map<string, string>(), [...words]];
  while (/^-./.test(operands[0] ?? '')) {
    const [name = '', value] = operands.shift()!.replace(/^-+/, '').split(/=(.*)/s);
    const hasValue = /^(?:datacenter|flags|http-addr|modify-index|separator|status|token)$|-(?:file|cert|key)$/.test(
      name,
    );
    flags.set(name, value ?? (hasValue ? (operands.shift() ?? '') : ''));
  }
  return { flags, operands };
}
