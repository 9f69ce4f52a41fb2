import type { Report } from '../../../rules/check/report';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';
import type { NetworkName } from './names';
import type { Reference } from './references';

/** Matches settings for peer discovery, which need each member's address and not a virtual IP. */
const memberSettings =
  /agent_cluster_addr|seeds?$|seed_hosts|retry-?join|start-?join|(^|[-_.])join$|unicast\.hosts|initial_cluster|(^|[-_.])routes?$|cluster_(members|nodes|peers|address)|wsrep_cluster|gcomm|peers?$/i;

/** Matches settings that list monitoring targets. */
const targetSettings =
  /(scrape|prometheus|metrics|monitor|exporter)\w*[-_.]?(targets?|hosts?|endpoints?)$|(^|[-_.])targets$/i;

/**
 * Warns if a peer or monitoring setting uses a service's name, whose virtual IP leads to a single task, often the
 * caller. `tasks.NAME` resolves to all tasks (DISC-51, DISC-53).
 */
export function checkMembers(
  view: StackView,
  report: Report,
  name: string,
  reference: Reference,
  target: NetworkName,
): void {
  if (reference.host.toLowerCase().startsWith('tasks.') || target.kind === 'hostname') return;
  const service = view.config.services[target.service]!;
  if (service.deploy?.endpoint_mode?.toLowerCase() === 'dnsrr' || view.replicasOf(service) === 1) return;
  const { in: text, start, host } = reference;
  if (text.place !== 'environment' && text.place !== 'command') return;
  const before = text.before + text.text.slice(0, start);
  const flag = /-{1,2}([\w.-]+)[\s=]['"]?\S*$/.exec(before)?.[1] ?? '';
  const looksForAll = (word: string) => (target.service === name ? memberSettings : targetSettings).test(word);
  const isAgent = /^portainer\/agent(:|$)/.test(service.image ?? '');
  if (!looksForAll(text.key) && !looksForAll(flag) && reference.scheme !== 'gcomm' && !isAgent) return;
  const part = { offset: text.offset + start, length: host.length };
  const wanted = `tasks.${host}`;
  const fixes = changePartTo(text.layer ?? view, text.path, part, wanted);
  const message = say(
    '"{0}" resolves to one virtual IP, which forwards each connection to one of the tasks. Use "{1}" to reach each of them.',
    host,
    wanted,
  );
  report.add(text.layer ?? view, text.path, 'warning', 'needs-all-tasks', message, { part, fixes });
}
