import type { Process } from '../../../../simulation/unix';
import type { End, Rule } from './rule';

/** The ports of the application profiles that common server packages install. */
const ofPackages = {
  OpenSSH: '22/tcp',
  ...{ 'Nginx HTTP': '80/tcp', 'Nginx HTTPS': '443/tcp', 'Nginx Full': '80,443/tcp' },
  ...{ Apache: '80/tcp', 'Apache Secure': '443/tcp', 'Apache Full': '80,443/tcp' },
};

/** Returns the ports of the application profiles that a script has written, by profile name. */
export function writtenProfiles({ fs }: Pick<Process, 'fs'>): Map<string, string> {
  const folder = '/etc/ufw/applications.d';
  const text = (fs.isFolder(folder) ? fs.list(folder) : []).map((name) => fs.read(`${folder}/${name}`)).join('\n');
  const sections = [...text.matchAll(/^\[(.*)\]((?:\n(?!\[).*)*)/gm)];
  return new Map(sections.map(([, name, lines]) => [name!, /^ports *= *(\S+)/m.exec(lines!)?.[1] ?? '']));
}

const profilesOf = (process: Pick<Process, 'fs'>) =>
  new Map([...Object.entries(ofPackages), ...writtenProfiles(process)]);

/**
 * Corrects the case of a rule's profile name. An unknown name stays, since a package may have installed that profile.
 */
export function withKnownProfile(process: Process, rule: Rule): Rule {
  const app = [...profilesOf(process).keys()].find((name) => name.toLowerCase() === rule.to.app.toLowerCase());
  return app ? { ...rule, to: { ...rule.to, app } } : rule;
}

/** Expands a rule with an application profile into one rule per port entry. */
export function withPorts(process: Pick<Process, 'fs'>, rule: Rule): readonly Rule[] {
  const side = rule.to.app ? 'to' : 'from';
  const ports = profilesOf(process).get(rule[side].app);
  if (!ports) return [rule];
  return ports.split('|').map((entry) => {
    const [port = '', protocol = ''] = entry.split('/');
    return { ...rule, protocol, [side]: { ...rule[side], port } };
  });
}

/** Formats a rule's source or destination for its column in `ufw status`. */
function cell({ protocol, from, to }: Rule, end: End, card: string, isSix: boolean): string {
  const [suffix, six] = [protocol && `/${protocol}`, isSix && !end.address ? ' (v6)' : ''];
  const app = end.app && end.app + six;
  const hasPorts = from.port + to.port + from.app + to.app !== '';
  const isOpen = from.address + to.address === '';
  const port = end.port && `${end.port}${suffix}${app ? ` (${app})` : isOpen ? six : ''}`;
  const place = `${end.address || 'Anywhere'}${!hasPorts && (end.address || isOpen) ? suffix : ''}${six}`;
  return `${port || app ? `${end.address} ${port || app}`.trim() : place}${card && ` on ${card}`}`;
}

/** Formats the table of `ufw status`, in its plain, `numbered` or `verbose` form. */
export function ufwStatusTable(
  process: Process,
  lists: Readonly<Record<4 | 6, readonly Rule[]>>,
  form: string,
): string {
  const [isNumbered, isVerbose] = [form === 'numbered', form === 'verbose'];
  const rules = ([4, 6] as const).flatMap((family) =>
    lists[family].flatMap((rule) => (isVerbose ? withPorts(process, rule) : rule)).map((rule) => ({ rule, family })),
  );
  if (rules.length === 0) return '';
  const row = (to: string, action: string, from: string) => `${to.padEnd(26)} ${action.padEnd(12)}${from}\n`;
  const groups = { IN: '', OUT: '', FWD: '' };
  for (const [at, { rule, family }] of rules.entries()) {
    const way = rule.isRoute ? 'FWD' : rule.isOut ? 'OUT' : 'IN';
    const [toCard, fromCard] = rule.isRoute ? [rule.out, rule.in] : [rule.in, rule.out];
    const notes = [rule.log, isNumbered && rule.isOut && 'out'].filter(Boolean).join(', ');
    const rest = `${notes && ` (${notes})`}${rule.comment && ` # ${rule.comment}`}`;
    const action = `${rule.action.toUpperCase()} ${way !== 'IN' || isNumbered || isVerbose ? way : ''}`;
    const from = cell(rule, rule.from, fromCard, family === 6).padEnd(26);
    const line = row(cell(rule, rule.to, toCard, family === 6), action, from + rest);
    groups[isNumbered ? 'IN' : way] += isNumbered ? `[${String(at + 1).padStart(2)}] ${line}` : line;
  }
  const front = isNumbered ? '     ' : '';
  const more = [groups.OUT, groups.FWD].map((lines) => (lines && groups.IN ? `\n${lines}` : lines));
  return `\n${front}${row('To', 'Action', 'From')}${front}${row('--', '------', '----')}${groups.IN}${more.join('')}\n`;
}
