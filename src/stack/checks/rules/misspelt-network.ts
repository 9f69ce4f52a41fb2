import type { Report } from '../../../rules/check/report';
import { networksOf } from '../../convert/objects';
import { editFix } from '../../fixes/fix';
import { renameNetwork } from '../../fixes/networks';
import { misspeltNetworks, wantsTraefik } from '../../project/proxy-networks';
import { say } from '../diagnostic';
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
    const users = view.services.flatMap(([user, service]) => (networksOf(service).includes(key) ? user : []));
    const title = say('Change the network {0} of {1} to {2}', name, users.join(', '), meant);
    const all = view.loaded.sources.map((source) =>
      editFix(source, title, (yaml) => renameNetwork(yaml, view, key, meant)),
    );
    // A fix edits one file.
    const fixes = all.filter(({ edits }) => edits.length > 0).length === 1 ? all : [];
    report.add(view, ['networks', key], 'warning', 'misspelt-network', message, { key: true, fixes });
  }
}
