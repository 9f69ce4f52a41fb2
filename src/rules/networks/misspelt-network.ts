import { memoizeByObject } from '../../simulation/runtime/once';
import { say } from '../../stack/checks/file-problem';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { networksOf } from '../../stack/convert/objects';
import { editFix } from '../../stack/fixes/fix';
import { renameNetwork } from '../../stack/fixes/networks';
import { misspeltNetworks, wantsTraefik } from '../../stack/project/proxy-networks';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const misspeltNetwork: Cause = {
  code: 'misspelt-network',
  isAboutFile: true,
  inFiles: checkMisspeltNetworks,
  page: {
    title: 'An external network has almost the same name as the proxy’s',
    what: 'Docker refuses the stack, because the network doesn’t exist. If it does exist, Traefik can’t reach the service.',
    rule: 'Traefik reaches a service only over a network that both have joined. The names have to match exactly.',
    fix: 'Give the network the name that Traefik’s stack uses.',
  },
};

/** Each stack of a project asks about the same networks. */
const findMisspelt = memoizeByObject(misspeltNetworks);

/** Reports an external network whose name is almost that of the proxy's.  */
function checkMisspeltNetworks({ view, cluster, project }: FileFacts, report: Report): void {
  // A swarm shows which networks exist.
  if (cluster?.networks) return;

  const used = new Set(Object.values(view.config.services).filter(wantsTraefik).flatMap(networksOf));
  if (used.size === 0) return;

  const misspelt = findMisspelt(project ?? view.config);
  for (const key of used) {
    const { external, name = key } = view.config.networks[key] ?? {};
    const meant = misspelt.get(name);
    if (!external || meant === undefined || hasUnknownPart([name, meant])) continue;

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
    const fixes = all.filter(({ steps }) => steps.length > 0).length === 1 ? all : [];
    report.add(view, ['networks', key], 'warning', message, { key: true, fixes });
  }
}
