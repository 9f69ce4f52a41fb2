import { readScrapeTargets } from '../../formats/prometheus';
import { choosesVirtualIP, disablesTraefik, pinsClients } from '../../formats/proxies/traefik/labels';
import type { Level } from '../../problems/level';
import { changePartTo } from '../../stack/checks/change-to';
import { settingFiles, settingTexts } from '../../stack/checks/contents';
import type { NetworkName } from '../../stack/checks/discovery/names';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import { serviceTexts, settingsIn } from '../../stack/checks/discovery/texts';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import { traefikPairsOf } from '../../stack/proxies/pairs';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { countTasks } from '../placement/room';
import type { Lookup } from './lookups';
import { listLookups } from './lookups';

export const needsAllTasks: Cause = {
  code: 'needs-all-tasks',
  level: 'harm',
  provenBy: 'files',
  whileRunning: 'harms-requests',
  inFiles: checkVirtualAddresses,
  page: {
    title: 'The service name reaches only one task at a time, but this client needs all tasks',
    what: 'The name of the service resolves to one virtual IP. A database that uses this name to find its peers may reach itself, and start a separate database cluster. A monitoring tool reaches a different task each time, and so does a client whom a proxy pins with a cookie or `ip_hash`.',
    rule: '`NAME` resolves to the virtual IP, and `tasks.NAME` to the addresses of all running tasks.',
    details: [
      'It is harm for a scrape target and for sticky sessions, if the service surely has several tasks. A cluster’s members may find each other by retrying, so that is only a warning.',
    ],
    fix: 'Use `tasks.NAME`, or `endpoint_mode: dnsrr`. With a sticky cookie in Traefik’s labels, remove the label `lbswarm`.',
  },
};

function checkVirtualAddresses(facts: FileFacts, report: Report): void {
  const lookups = listLookups(facts, 'reached');
  const reported = new Set(
    lookups.flatMap((lookup) => (checkMembers(facts.view, report, lookup) ? lookup.client : [])),
  );
  for (const [name, service] of facts.view.services)
    if (!reported.has(name) && balancesTasks(facts.view, service)) checkDiscovery(facts, report, name);

  checkScrapeTargets(facts, report);
  checkStickiness(facts, report);
}

/** Matches settings for peer discovery, which need each member's address and not a virtual IP. */
const memberSettings =
  /agent_cluster_addr|seeds?$|seed_hosts|retry-?join|start-?join|(^|[-_.])join$|unicast\.hosts|initial_cluster|(^|[-_.])routes?$|cluster_(members|nodes|peers|address)|wsrep_cluster|gcomm|peers?$/i;

/** Matches settings that list monitoring targets. */
const targetSettings =
  /(scrape|prometheus|metrics|monitor|exporter)\w*[-_.]?(targets?|hosts?|endpoints?)$|(^|[-_.])targets$/i;

/**
 * Warns if a peer or monitoring setting uses a service's name, whose virtual IP leads to a single task, often the
 * caller. `tasks.NAME` resolves to all tasks (DISC-51, DISC-53). Returns true if it has warned.
 */
function checkMembers(
  view: StackView,
  report: Report,
  { client: name, reference, target }: Lookup<'reached'>,
): boolean {
  const service = findBalancedService(view, reference.host, target);
  if (!service) return false;

  const { in: text, start, host } = reference;
  if (text.place !== 'environment' && text.place !== 'command') return false;
  const before = text.before + text.text.slice(0, start);
  const flag = /-{1,2}([\w.-]+)[\s=]['"]?\S*$/.exec(before)?.[1] ?? '';
  const looksForAll = (word: string) => (target.service === name ? memberSettings : targetSettings).test(word);
  const isAgent = /^portainer\/agent(:|$)/.test(service.image ?? '');
  if (!looksForAll(text.key) && !looksForAll(flag) && reference.scheme !== 'gcomm' && !isAgent) return false;

  reportVirtualAddress(view, report, text, host, start);
  return true;
}

/** Matches the names of settings that look for peers. A name to register under, or a cluster's own, has none of these words. */
const discoverySetting =
  /^(?=.*dns)(?=.*(?:cluster|discover|query|peer|service|srv))|seed|gossip|memberlist|headless|peers?(?:$|[-_.](?:discovery|dns|addr|list))|(?:^|[-_.])(?:join|members)(?:$|[-_.])|initial[-_.]hosts/i;
const notAnAddress = /advertis|listen|bind|cluster[-_.]*(?:name|label|id)$|prefix|key$|secret|token|password/i;
/** Matches a setting inside a value, such as Java's `-Djgroups.dns.query=NAME`. */
const innerSetting = /(?<![\w.-])([\w.-]+)=([^\s=;]+)/g;
const hostInList = /(?<=^|[\s,["'+]|\/\/)[a-z][\w.-]*(?=$|[\s,:[\]"'])/gi;

/** Warns if replicas name their own service in a setting for discovery, whose value need not look like an address. */
function checkDiscovery({ view, names }: FileFacts, report: Report, name: string): void {
  for (const text of [...serviceTexts(view, name, 'environment'), ...serviceTexts(view, name, 'command')]) {
    const inner = [...text.text.matchAll(innerSetting)].map(
      ({ 1: key = '', 2: value = '', index }) => [key, value, index + key.length + 1] as const,
    );

    for (const [key, value, at] of [...settingsIn(text), ...inner]) {
      if (!discoverySetting.test(key) || notAnAddress.test(key)) continue;

      for (const { 0: host, index } of value.matchAll(hostInList)) {
        // A task's own host name leads to the task itself.
        const owners = names.find(host).filter(({ service }) => service === name);
        if (owners.length > 0 && owners.every((owner) => findBalancedService(view, host, owner)))
          reportVirtualAddress(view, report, text, host, at + index);
      }
    }
  }
}

function reportVirtualAddress(view: StackView, report: Report, text: ServiceText, host: string, start: number): void {
  const part = { offset: text.offset + start, length: host.length };
  const wanted = `tasks.${host}`;
  const fixes = changePartTo(text.layer ?? view, text.path, part, wanted);
  const message = say(
    '"{0}" resolves to one virtual IP, which forwards each connection to one of the tasks. Use "{1}" to reach each of them.',
    host,
    wanted,
  );
  report.add(text.layer ?? view, text.path, 'warning', message, { part, fixes });
}

/** Reports a target of Prometheus that is the virtual IP of several tasks. Discovery by DNS finds only that address, too. */
function checkScrapeTargets(facts: FileFacts, report: Report): void {
  const { view, names, contents } = facts;
  for (const [name, service] of contents.size > 0 ? view.services : []) {
    const targets = settingTexts(view, service, contents).flatMap(readScrapeTargets);

    for (const host of new Set(targets.map(({ host }) => host))) {
      const server = findBalancedService(view, host, names.find(host)[0]);
      if (!server) continue;

      const message = say(
        '"{0}" scrapes only one task of "{1}" at a time, because that name resolves to one virtual IP. List "tasks.{1}" in dns_sd_configs, with the type A.',
        name,
        host,
      );
      report.add(view, ['services', name], levelFor(facts, server), message, { key: true, host });
    }
  }
}

/** How a proxy's files write a group of servers, the setting that pins a client, and each server's host. */
interface Syntax {
  readonly group: RegExp;
  readonly pinning: RegExp;
  readonly host: RegExp;
}

const syntaxes: Readonly<Record<string, Syntax>> = {
  nginx: {
    group: /\bupstream\s+\S+\s*\{[^}]*/g,
    pinning: /(?<=[{;]\s*)(?:ip_hash|hash|sticky)\b/,
    host: /(?<=\bserver\s+)[\w.-]+/g,
  },
  haproxy: {
    group: /^[ \t]*(?:backend|listen)\b.*(?:\r?\n(?![ \t]*(?:backend|listen|frontend|defaults)\b).*)*/gm,
    pinning: /(?<=^[ \t]*)(?:balance[ \t]+source|cookie|stick[ \t]+on)\b/m,
    host: /(?<=^[ \t]*server(?:-template[ \t]+\S+)?[ \t]+\S+[ \t]+)[\w.-]+/gm,
  },
  caddy: {
    group: /\breverse_proxy\b[^{\n]*\{[^}]*/g,
    pinning: /\blb_policy[ \t]+(?:cookie|ip_hash|client_ip_hash|header|query)\b/,
    host: /(?<=\b(?:reverse_proxy|to)[ \t](?:[^{\n]{0,200}[ \t])?(?:\w+:\/\/)?)[\w.-]+/g,
  },
  traefik: {
    group: /\bloadBalancer:(?:(?!\bloadBalancer:).)*/gs,
    pinning: /\bsticky(?=:)/,
    host: /(?<=\burl:[ \t]*["']?\w+:\/\/)[\w.-]+/g,
  },
};

/** Reports proxies that should keep a client on one task, but know only the service's virtual IP. */
function checkStickiness(facts: FileFacts, report: Report): void {
  const { view, names, contents } = facts;
  for (const [name, service] of view.services) {
    checkLabels(facts, report, name, service);

    const pinned = contents.size > 0 ? pinnedHosts(settingFiles(view, service, contents)) : [];
    for (const [host, setting] of pinned) {
      const server = findBalancedService(view, host, names.find(host)[0]);
      if (!server) continue;

      const message = say(
        '"{0}" can’t keep a client on one task, because "{1}" resolves to one virtual IP, which forwards each connection to any task. Let the proxy look up "tasks.{1}" again and again.',
        setting,
        host,
      );
      report.add(view, ['services', name], levelFor(facts, server), message, { key: true, host });
    }
  }
}

/** Returns the hosts in the groups of servers that pin their clients, each with the setting that does so. */
function pinnedHosts(text: string): Map<string, string> {
  const found = new Map<string, string>();

  for (const { group, pinning, host } of Object.values(syntaxes)) {
    for (const servers of text.match(group) ?? []) {
      const [setting] = pinning.exec(servers) ?? [];
      if (setting) for (const name of servers.match(host) ?? []) found.set(name, setting);
    }
  }

  return found;
}

const balancesTasks = (view: StackView, service: ComposeService): boolean =>
  service.deploy?.endpoint_mode?.toLowerCase() !== 'dnsrr' && (view.replicasOf(service) ?? Infinity) > 1;

/** Returns the service that has a name, if that name resolves to one virtual IP for several tasks. */
function findBalancedService(
  view: StackView,
  host: string,
  owner: NetworkName | undefined,
): ComposeService | undefined {
  if (!owner || owner.kind === 'hostname' || /^tasks\./i.test(host)) return undefined;

  const service = view.config.services[owner.service]!;
  return balancesTasks(view, service) ? service : undefined;
}

/** It is harm if the service surely has several tasks. For a global service, only known nodes show that. */
const levelFor = (facts: FileFacts, service: ComposeService): Level =>
  (countTasks(facts, service) ?? 1) > 1 ? 'harm' : 'warning';

function checkLabels(facts: FileFacts, report: Report, name: string, service: ComposeService): void {
  const { view } = facts;
  if (!service.deploy?.labels || !balancesTasks(view, service)) return;

  const labels = traefikPairsOf(view, name);
  const virtual = labels.find(choosesVirtualIP);
  if (!virtual || !labels.some(pinsClients) || labels.some(disablesTraefik)) return;

  const message = say(
    'The sticky cookie of "{0}" has no effect, because this label sends all requests to one virtual IP, which forwards each connection to any task. Remove the label.',
    name,
  );
  report.add(virtual.view, virtual.path, levelFor(facts, service), message);
}
