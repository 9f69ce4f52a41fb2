import { isNetworkLabel } from '../../formats/proxies/traefik/labels';
import { changePartTo } from '../../stack/checks/change-to';
import { say } from '../../stack/checks/file-problem';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { isHiddenFromTraefik, traefikPairsOf, valueOffsetOf } from '../../stack/proxies/pairs';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { wrongNetwork } from './wrong-network';

export const wrongNetworkLabel: Cause = {
  code: 'wrong-network-label',
  level: 'harm',
  provenBy: 'files',
  isCaseOf: wrongNetwork,
  inFiles: checkNetworkLabels,
  errorTexts: [/Could not find network named/i],
  page: {
    title: 'The Traefik label names a network that this service is not on',
    what: 'Traefik does not find the address of the service, and answers "Gateway Timeout".',
    rule: 'Traefik needs the network’s full name, which starts with the name of the stack: `STACK_NETWORK`.',
    details: ['Traefik then takes any network of the service. That is harm if Traefik isn’t on all of them.'],
    fix: 'Use the full name of the network, or give the network a fixed name.',
    example: 'networks:\n  web:\n    name: web',
  },
};

/** Checks that Traefik's network label uses the network's full name in the cluster. */
function checkNetworkLabels({ view, traefiks }: FileFacts, report: Report): void {
  for (const [name, service] of view.services) {
    if (isHiddenFromTraefik(view, name)) continue;
    for (const label of traefikPairsOf(view, name).filter(isNetworkLabel)) {
      const text = label.value;
      if (text === '' || hasUnknownPart(text)) continue;

      const joined = view.networksOf(service);
      const isNamed = joined.some((network) => {
        const real = view.networkName(network);
        // A variable may hold the name in the label.
        if (hasUnknownPart(real ?? network)) return true;
        return real === undefined ? text !== network && text.endsWith(`_${network}`) : real === text;
      });
      if (isNamed) continue;
      const part = { offset: valueOffsetOf(label), length: text.length };
      const message = joined.includes(text)
        ? say(
            'Docker adds the stack’s name as a prefix to this network’s name. Use "{0}".',
            `${view.name ?? 'STACK'}_${text}`,
          )
        : say('This label names the network "{1}", but "{0}" isn’t on that network.', name, text);
      const meant = joined.includes(text) && view.networkName(text);
      const fixes = meant ? changePartTo(label.view, label.path, part, meant) : [];
      const isFar = (network: string) => !traefiks.some(({ traefik }) => traefik.isOn(network));
      const isAdvice = !joined.some(isFar) || joined.every(isFar);
      report.add(label.view, label.path, isAdvice ? 'warning' : 'harm', message, { part, fixes });
    }
  }
}
