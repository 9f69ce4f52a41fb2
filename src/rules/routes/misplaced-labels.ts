import { disablesTraefik, isRuleLabel, isTraefikKey, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { say } from '../../stack/checks/file-problem';
import { followsSwarm } from '../../stack/checks/watchers';
import { editFix } from '../../stack/fixes/fix';
import { moveRouteLabels } from '../../stack/fixes/labels';
import { hasContainerProvider, hasSwarmProvider } from '../../stack/proxies/traefik-setup';
import type { Cause, UsualSymptom } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const notFound: UsualSymptom = {
  title: 'A proxy answers 404 Not Found',
  text: /404 page not found/i,
  question: /^(?:(?:http|status|error|code) )*404(?: error| not found)?$|^page not found$/i,
  manual: 'connections.md',
};

export const misplacedLabels: Cause = {
  code: 'misplaced-labels',
  level: 'harm',
  provenBy: 'files',
  connectionResult: 'fails',
  inFiles: checkLabelPlaces,
  page: {
    title: 'The labels are on the container, not on the service',
    what: 'Proxies in a swarm read the labels of services. They don’t see the labels of containers, so no request arrives.',
    rule: 'In a stack file, `labels` belongs to the containers, and `deploy.labels` to the service.',
    details: [
      'The route is "not checked" if a Traefik with unknown settings may read the labels of containers.',
      'It is harm if the labels define a router, and Swarmscope has read the settings of each Traefik.',
    ],
    fix: 'Move the labels to `deploy.labels`.',
    example: 'deploy:\n  labels:\n    - traefik.enable=true',
  },
};

/** Reports proxy labels on containers: in a swarm, proxies read the labels of services. */
function checkLabelPlaces({ view, traefiks: setups }: FileFacts, report: Report): void {
  const follows = setups.some((setup) => hasSwarmProvider(setup) || followsSwarm(setup.traefik.service));
  const isKnown = setups.every(({ source }) => source !== 'unread');
  const readsContainers = setups.some(hasContainerProvider);

  for (const [name, { labels = {}, deploy }] of view.services) {
    const own = Object.keys(labels).find((key) => key.startsWith('com.df.') || isTraefikKey(key));
    if (!own || Object.keys(deploy?.labels ?? {}).some((key) => key.startsWith(own.split('.')[0]!))) continue;
    // Allow container labels if a Traefik outside swarm mode may read them, which works even for swarm tasks.
    if (!own.startsWith('com.df.') && (readsContainers || (!follows && !deploy))) continue;
    const isRead = own.startsWith('com.df.') || follows;
    const message = say(
      'The label "{0}" is on the containers of "{1}", but in a swarm, proxies read the labels of services. Move it to "deploy.labels".',
      own,
      name,
    );
    const path = ['services', name, 'labels'];
    const title = say('Move the labels of {0} under "deploy"', name);
    const move = editFix(view.sourceOf(path), title, (yaml) => moveRouteLabels(yaml, ['services', name]));
    const losesRoute =
      isKnown && readTraefikLabels(labels).some(isRuleLabel) && !readTraefikLabels(labels).some(disablesTraefik);
    const levelIfRead = losesRoute ? 'harm' : 'warning';
    report.add(view, path, isRead ? levelIfRead : 'note', message, { key: true, fixes: [move] });
  }
}
