import type { Report } from '../../../rules/check/report';
import type { ComposeNetwork } from '../../compose/types';
import { joinedNetworks } from '../../convert/objects';
import { changeTo } from '../change-to';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

/** Drivers whose networks span only one node. */
const localDrivers = new Set(['bridge', 'host', 'null', 'macvlan', 'ipvlan', 'nat', 'transparent', 'l2bridge']);

export const hasLocalDriver = (network: ComposeNetwork | undefined): boolean =>
  !network?.external && localDrivers.has(network?.driver ?? '');

/** Reports networks with a local driver: the manager creates them, but refuses the first service on them. */
export function checkNetworkDrivers(view: StackView, report: Report): void {
  for (const name of joinedNetworks(view.config)) {
    const network = view.config.networks[name];
    if (!hasLocalDriver(network)) continue;
    const path = ['networks', name, 'driver'];
    const message = say(
      'The engine refuses services on "{0}", because a network with the driver "{1}" exists on one node only. Use the driver "overlay".',
      name,
      network!.driver!,
    );
    const fixes = [changeTo(view, path, 'overlay')];
    report.add(view, path, 'error', 'local-network', message, { fixes });
  }
}
