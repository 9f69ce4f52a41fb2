import { say } from '../../formats/message';
import { isNetworkLabel, isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { attachmentsOf } from '../../observation/observation';
import type { FileContents } from '../../stack/checks/contents';
import { settingFiles } from '../../stack/checks/contents';
import type { Traefik } from '../../stack/checks/discovery/traefik';
import { commandAndEnvText, followsSwarm } from '../../stack/checks/watchers';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { labelFix } from '../../stack/fixes/labels';
import { isHiddenFromTraefik } from '../../stack/proxies/pairs';
import type { TraefikSetup } from '../../stack/proxies/traefik-setup';
import { hasContainerProvider, settingOf } from '../../stack/proxies/traefik-setup';
import type { Cause, TroubleOf, UsualSymptom } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';

export const gatewayTimeout: UsualSymptom = {
  title: 'A proxy answers 504 Gateway Timeout',
  text: /gateway time-?out/i,
  question: /^(?:(?:http|status|error|code) )*504(?: error)?$/i,
  manual: 'network-troubles.md#proxies',
};

export const wrongNetwork: Cause = {
  code: 'wrong-network',
  provenBy: 'files',
  test: testNetwork,
  level: 'harm',
  inFiles: checkProxyNetworks,
  page: {
    title: 'Traefik may pick a network that it isn’t on',
    what: 'Some requests fail with "Gateway Timeout". After an update, different requests may fail.',
    rule: 'A task has an address on each of its networks. Unless a label or Traefik’s default names a network, Traefik picks any of these addresses.',
    details: ['The proxy and the service must share the network, and the label needs its full name.'],
    sample: 'The proxy Traefik chose the address of shop_web on the network shop_default, but isn’t on that network.',
    fix: 'Name the shared network in the label `traefik.swarm.network` (`traefik.docker.network` before Traefik 3.2.2), or start Traefik with `--providers.swarm.network`.',
    manual: 'network-troubles.md#proxies',
  },
  onTrace: {
    explain: ({ proxy, service, network }: TroubleOf<'wrong-network'>) =>
      say(
        'The proxy {0} chose the address of {1} on the network {2}, but isn’t on that network.',
        proxy,
        service,
        network,
      ),
    fix: ({ setting }: TroubleOf<'wrong-network'>) =>
      say(
        "Put the proxy and the service on the same network, and give the proxy that network's full name: {0}",
        setting,
      ),
  },
};

/** Matches a provider's default network in Traefik's YAML or TOML. No other setting has this key. */
const networkSetting = /(?<![\w-])network["']?[ \t]*[:=][ \t]*["']?\w/i;

/**
 * Reports routed services for which Traefik may pick a network that it isn't attached to, because neither a label nor a
 * default names the network.
 */
function checkProxyNetworks({ view, traefiks: setups, contents }: FileFacts, report: Report): void {
  const proxies = setups.map(({ traefik }) => traefik);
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
    if (!near || !far || hasUnknownPart([near, far]) || isHiddenFromTraefik(view, name)) continue;

    const usesDocker = isOfContainers || /swarmmode/i.test(commandAndEnvText(reader?.traefik.service ?? {}));
    const provider = usesDocker ? 'docker' : 'swarm';
    const network = view.networkName(near);
    const path = ['services', name, ...(isOfContainers ? [] : ['deploy']), 'labels'];
    const fixes = network ? [labelFix(view, path, `traefik.${provider}.network`, network)] : [];

    const message = say(
      'Traefik has no default network, so it may pick the network "{0}" to reach "{1}", and then answers 504. Add the label "traefik.{2}.network={3}".',
      far,
      name,
      provider,
      network ?? `STACK_${near}`,
    );
    // Only a hint if the Traefik is unknown or configured by a file, because it may have a default network.
    const level = reader?.source === 'unread' ? 'warning' : 'harm';
    report.add(view, ['services', name, 'networks'], reader ? level : 'note', message, { key: true, fixes });
  }
}

const namesNetwork = ({ service, stack }: Traefik, contents: FileContents): boolean =>
  /(?:docker|swarm)[._]network\b/i.test(commandAndEnvText(service)) ||
  (stack !== undefined && networkSetting.test(settingFiles(stack, service, contents)));

/** Returns true if a Traefik certainly has the Docker provider, which reads containers and has its own settings. */
const readsContainers = (setup: TraefikSetup): boolean =>
  setup.source !== 'unread' && !setup.isFirstVersion && hasContainerProvider(setup);

function testNetwork({ holder, client, clientNetworks, address = '' }: LocatedSymptom): Verdict {
  if (holder.kind !== 'far' || !holder.network) return 'ruled-out';

  const { server, network } = holder;
  const theirs = attachmentsOf(server).map(({ Target }) => Target);
  const shared = clientNetworks.find(({ Id }) => theirs.includes(Id));
  if (!shared) return 'ruled-out';

  return {
    confirmed: say(
      '{0} calls {1}, the address of {2} on the network {3}, but isn’t on that network.',
      client.Spec.Name,
      address,
      server.Spec.Name,
      network.Name,
    ),
    fix: say(
      'Let {0} use the network {1}. For Traefik, give {2} the label traefik.swarm.network={1}.',
      client.Spec.Name,
      shared.Name,
      server.Spec.Name,
    ),
  };
}
