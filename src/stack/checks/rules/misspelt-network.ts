import { networksOf } from '../../convert/objects';
import { misspeltNetworks, wantsTraefik } from '../../project/proxy-networks';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';

/** Reports an external network whose name is almost that of the proxy's. `ofProject` has the names of all stacks. */
export function checkMisspeltNetworks(view: StackView, report: Report, ofProject?: ReadonlyMap<string, string>): void {
  const used = new Set(Object.values(view.config.services).filter(wantsTraefik).flatMap(networksOf));
  if (used.size === 0) return;

  const misspelt = ofProject ?? misspeltNetworks(view.config);
  for (const key of used) {
    const { external, name = key } = view.config.networks[key] ?? {};
    const meant = misspelt.get(name);
    if (!external || meant === undefined) continue;

    const message = say(
      'The external network "{0}" is not the proxy’s network "{1}". Docker refuses the stack if "{0}" doesn’t exist, and otherwise Traefik can’t reach its services.',
      name,
      meant,
    );
    report.add(view, ['networks', key], 'warning', 'misspelt-network', message, { key: true });
  }
}
