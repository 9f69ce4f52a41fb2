// Finds proxies that should keep a client on one task, but know only the service's virtual IP.

import { choosesVirtualIP, disablesTraefik, pinsClients } from '../../../formats/proxies/traefik/labels';
import type { Report } from '../../../rules/check/report';
import type { ComposeService } from '../../compose/types';
import { traefikPairsOf } from '../../proxies/pairs';
import { say } from '../diagnostic';
import type { StackNames } from '../discovery/names';
import type { StackView } from '../stack-view';
import type { FileContents } from './files';
import { settingFiles } from './proxy-paths';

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

export function checkStickiness(view: StackView, report: Report, names: StackNames, contents: FileContents): void {
  for (const [name, service] of view.services) {
    checkLabels(view, report, name, service);

    const pinned = contents.size > 0 ? pinnedHosts(settingFiles(view, service, contents)) : [];
    for (const [host, setting] of pinned) {
      const [target] = names.find(host);
      const server = target && target.kind !== 'hostname' && view.config.services[target.service];
      if (!server || host.startsWith('tasks.') || !balancesTasks(view, server)) continue;

      const message = say(
        '"{0}" can’t keep a client on one task, because "{1}" resolves to one virtual IP, which forwards each connection to any task. Let the proxy look up "tasks.{1}" again and again.',
        setting,
        host,
      );
      report.add(view, ['services', name], 'warning', 'needs-all-tasks', message, { key: true, host });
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

function checkLabels(view: StackView, report: Report, name: string, service: ComposeService): void {
  if (!service.deploy?.labels || !balancesTasks(view, service)) return;

  const labels = traefikPairsOf(view, name);
  const virtual = labels.find(choosesVirtualIP);
  if (!virtual || !labels.some(pinsClients) || labels.some(disablesTraefik)) return;

  const message = say(
    'The sticky cookie of "{0}" has no effect, because this label sends all requests to one virtual IP, which forwards each connection to any task. Remove the label.',
    name,
  );
  report.add(virtual.view, virtual.path, 'warning', 'needs-all-tasks', message);
}
