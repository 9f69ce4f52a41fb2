// Checks the path of a request through a proxy: its client address and its upstream address.

import { isNetworkLabel, isRuleLabel, readTraefikLabels } from '../../../formats/proxies/traefik/labels';
import { decodeUtf8File } from '../../../formats/text';
import type { Report } from '../../../rules/check/report';
import { likelySoftware } from '../../../simulation/daemon/images/facts';
import { fromBase64 } from '../../../simulation/runtime/base64';
import type { ComposeService } from '../../compose/types';
import { traefikPairsOf } from '../../proxies/pairs';
import type { TraefikSetup } from '../../proxies/traefik-setup';
import { hasContainerProvider, settingOf, traefikSetupOf } from '../../proxies/traefik-setup';
import type { Path } from '../../yaml/values';
import { say } from '../diagnostic';
import type { StackNames } from '../discovery/names';
import type { Neighbours } from '../discovery/neighbours';
import type { Traefik } from '../discovery/traefik';
import { traefiksOf, usesMesh } from '../discovery/traefik';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';
import type { FileContents } from './files';
import { mountedSettings } from './files';
import { isHiddenFromTraefik } from './labels';
import { commandAndEnvText, followsSwarm } from './watchers';

/** Matches a provider's default network in Traefik's YAML or TOML. No other setting has this key. */
const networkSetting = /(?<![\w-])network["']?[ \t]*[:=][ \t]*["']?\w/i;

/**
 * Reports routed services for which Traefik may pick a network that it isn't attached to, because neither a label nor a
 * default names the network.
 */
export function checkProxyNetworks(
  view: StackView,
  report: Report,
  neighbours: Neighbours,
  contents: FileContents,
): void {
  const proxies = traefiksOf(view, neighbours);
  const setups = proxies.map((traefik) => traefikSetupOf(traefik, contents));
  for (const [name, service] of view.services) {
    const isOfContainers = !readTraefikLabels(service.deploy?.labels).some(isRuleLabel);
    const labels = readTraefikLabels(isOfContainers ? service.labels : service.deploy?.labels);
    if (!labels.some(isRuleLabel) || labels.some(isNetworkLabel)) continue;

    const reader = setups.find((setup) =>
      isOfContainers ? readsContainers(setup) : followsSwarm(setup.traefik.service),
    );
    const hasDefault = isOfContainers
      ? !reader || settingOf(reader.settings, 'providers.docker.network') !== undefined
      : proxies.some((proxy) => namesNetwork(proxy, contents));
    if (hasDefault) continue;

    const networks = view.networksOf(service);
    const isNear = (key: string) =>
      proxies.length > 0 ? proxies.some(({ isOn }) => isOn(key)) : view.config.networks[key]?.external;
    const near = networks.find(isNear);
    const far = networks.find((key) => !isNear(key));
    if (!near || !far || isHiddenFromTraefik(view, name)) continue;

    const message = say(
      'Traefik has no default network, so it may pick the network "{0}" to reach "{1}", and then answers 504. Add the label "traefik.{2}.network={3}".',
      far,
      name,
      isOfContainers || /swarmmode/i.test(commandAndEnvText(reader?.traefik.service ?? {})) ? 'docker' : 'swarm',
      view.networkName(near) ?? `STACK_${near}`,
    );
    // Only a hint if the Traefik is unknown or configured by a file, because it may have a default network.
    const severity = reader ? 'warning' : 'note';
    report.add(view, ['services', name, 'networks'], severity, 'proxy-network', message, { key: true });
  }
}

const namesNetwork = ({ service, stack }: Traefik, contents: FileContents): boolean =>
  /(?:docker|swarm)[._]network\b/i.test(commandAndEnvText(service)) ||
  (stack !== undefined && networkSetting.test(settingFiles(stack, service, contents)));

/** Returns true if a Traefik certainly has the Docker provider, which reads containers and has its own settings. */
const readsContainers = (setup: TraefikSetup): boolean =>
  setup.source !== 'unread' && !setup.isFirstVersion && hasContainerProvider(setup);

/** Returns the text of a service's configs and mounted configuration files, without comments. */
export function settingFiles(view: StackView, service: ComposeService, contents: FileContents): string {
  const configs = (service.configs ?? []).map(({ source = '' }) => view.config.configs[source]?.file ?? '');
  return [...configs, ...mountedSettings(service)]
    .map((file) => decodeUtf8File(fromBase64(contents.get(file) ?? '')).replace(/#.*/g, ''))
    .join('\n');
}

/**
 * Reports nginx upstreams that resolve to task IPs. nginx resolves names once at startup, and only a virtual IP
 * outlives the tasks.
 */
export function checkUpstreams(view: StackView, report: Report, names: StackNames, contents: FileContents): void {
  for (const [name, service] of contents.size > 0 ? view.services : []) {
    if (likelySoftware(serviceFacts(service)).family !== 'nginx') continue;
    const text = settingFiles(view, service, contents);
    const upstreams = [...text.matchAll(/\bupstream\s+([\w.-]+)/g)].map(([, upstream]) => upstream);
    for (const [, directive, host = '', rest = ''] of text.matchAll(
      /\b(\w+_pass|server)\s+(?:\w+:\/\/)?([\w.-]+)([^;{]*);/g,
    )) {
      const [target] = names.find(host);
      if (!target || /\$|\bresolve\b/.test(rest) || (directive !== 'server' && upstreams.includes(host))) continue;
      const mode = view.config.services[target.service]!.deploy?.endpoint_mode?.toLowerCase();
      if (mode !== 'dnsrr' && !host.startsWith('tasks.') && target.kind !== 'hostname') continue;
      const message = say(
        'nginx looks up "{0}" once, and keeps the addresses of tasks that no longer exist. Use a virtual IP, or add "resolver 127.0.0.11" and put the name into a variable.',
        host,
      );
      report.add(view, ['services', name], 'warning', 'stale-upstream', message, { key: true, host });
    }
  }
}

const allowOption = /(?:allow|white)list\.?sourcerange/;
const allowRule = /\b(?:allow|deny|Require ip|src|remote_ip|client_ip)\s+(?!127\.)\d+\.\d|\bsourceRange\b/i;
/** Matches settings with which a load balancer in front forwards the client's address. */
const forwarded = /proxy_?protocol|accept-proxy|ipstrategy|real_ip_header|RemoteIPHeader|trusted_proxies/i;

/** Reports IP allow lists behind the routing mesh, which replaces the client's address with an ingress address. */
export function checkAllowLists(view: StackView, report: Report, neighbours: Neighbours, contents: FileContents): void {
  const warn = (file: StackView, path: Path, proxy: string) => {
    const message = say(
      'The routing mesh hides the client’s address from "{0}", so this allow list treats all clients alike. Publish the ports of "{0}" with "mode: host".',
      proxy,
    );
    report.add(file, path, 'warning', 'hidden-client', message, { key: true });
  };
  const proxy = traefiksOf(view, neighbours).find(
    (traefik) => traefik.usesMesh && !forwarded.test(commandAndEnvText(traefik.service)),
  );
  for (const [name, service] of view.services) {
    const labels = proxy ? traefikPairsOf(view, name) : [];
    const list = labels.find(({ option }) => allowOption.test(option));
    if (list && !labels.some(({ key }) => forwarded.test(key))) warn(list.view, list.path, proxy!.name);
    const text = usesMesh(service) ? settingFiles(view, service, contents) : '';
    if (allowRule.test(text) && !forwarded.test(text + commandAndEnvText(service)))
      warn(view, ['services', name, 'ports'], name);
  }
}
