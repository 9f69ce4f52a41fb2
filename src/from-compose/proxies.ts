// Lets Traefik and similar proxies read the labels of services, since they see the containers of one node only.
import { say } from '../formats/message';
import {
  disablesTraefik,
  isPortLabel,
  isRuleLabel,
  isServerUrlLabel,
  readTraefikLabels,
} from '../formats/proxies/traefik/labels';
import { imageFacts } from '../simulation/daemon/images/facts';
import { proxyVersionOf } from '../simulation/daemon/proxy-versions';
import { readContents, settingFiles } from '../stack/checks/contents';
import { isTraefik } from '../stack/checks/discovery/traefik';
import { followsSwarm } from '../stack/checks/watchers';
import type { ComposeService } from '../stack/compose/types';
import { isRouteLabel, moveRouteLabels, namePortLabel, setPair } from '../stack/fixes/labels';
import { isList } from '../stack/yaml/values';
import type { Draft } from './draft';

const dockerProvider = /--providers\.docker\b/gi;
const swarmInFile = /^\s*(?:swarm:|\[providers\.swarm\]|swarmMode\s*[:=]\s*true)/im;
const swarmMode = '--providers.docker.swarmmode=true';

export async function convertRoutes(draft: Draft): Promise<void> {
  const view = draft.view();
  const { services } = view;
  const contents = await readContents(view.loaded, draft.readBytes);
  const routed = services.filter(([, { labels = {} }]) => Object.keys(labels).some(isRouteLabel));

  for (const [name, service] of routed) {
    moveRouteLabels(draft.yaml, ['services', name]);
    draft.routine.add(['services', name, 'labels']);
    addPortLabel(draft, name, service);
  }

  const proxies = services.filter(([, { image }]) => isTraefik(image));
  const isReady = (service: ComposeService) =>
    followsSwarm(service) || swarmInFile.test(settingFiles(view, service, contents));
  const switched = proxies.filter(([name, service]) => isReady(service) || switchProvider(draft, name, service));
  for (const [name, { volumes = [] }] of services.filter((service) => !switched.includes(service))) {
    if (volumes.some(({ source }) => source?.endsWith('/docker.sock')))
      draft.losses.add(['services', name], say('Docker’s socket shows only the containers of one node.'));
  }

  if (routed.length === 0 || switched.length > 0) return;

  // The stack's own Traefik would run, and have no routes.
  const advice = say(
    'Let your proxy read the labels of the swarm’s services. Traefik needs its swarm provider for that.',
  );
  if (proxies.length === 0) draft.addStep(advice);
  for (const [name] of proxies) draft.obstacles.add(['services', name], advice);
}

/** Returns false if Traefik's flags don't choose the provider. */
function switchProvider(draft: Draft, name: string, { image = '', command = [] }: ComposeService): boolean {
  if (!command.some((word) => word.search(dockerProvider) >= 0)) return false;

  const path = ['services', name, 'command'];
  const written = draft.yaml.items(path).map(String);
  const isSecondVersion = proxyVersionOf(image).version?.startsWith('2');
  const words = isSecondVersion
    ? [...written, swarmMode]
    : written.map((word) => word.replace(dockerProvider, '--providers.swarm'));

  draft.yaml.set(path, isList(draft.yaml.get(path)) ? words : words.join(' '));
  draft.changes.add(path, say('Traefik reads the labels of the swarm’s services.'));
  return true;
}

/** Traefik takes a container's lowest exposed port, but needs a label for a service. */
function addPortLabel(
  draft: Draft,
  name: string,
  { image, labels, deploy, expose = [], ports = [] }: ComposeService,
): void {
  const all = readTraefikLabels({ ...labels, ...deploy?.labels });
  const router = all.find(isRuleLabel);
  const label = router && namePortLabel(all, router);
  if (!label || all.some((one) => isPortLabel(one) || isServerUrlLabel(one) || disablesTraefik(one))) return;

  const exposed = [...expose, ...ports.map(({ target }) => target), ...(imageFacts(image).ports?.value ?? [])];
  const port = Math.min(...exposed.map((text) => Number.parseInt(String(text), 10)).filter(Boolean));

  if (!Number.isFinite(port)) {
    draft.addStep(say('Add the label {0} with the port of "{1}".', label, name));
    return;
  }

  const path = ['services', name, 'deploy', 'labels'];
  setPair(draft.yaml, path, label, String(port));
  draft.routine.add(path, ['deploy', 'labels', label]);
}
