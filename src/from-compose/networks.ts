// Keeps the names and networks by which services find each other.
import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import { readContents, settingFiles } from '../stack/checks/contents';
import { isTraefik } from '../stack/checks/discovery/traefik';
import { commandAndEnvText } from '../stack/checks/watchers';
import { mountsSocket } from '../stack/compose/socket';
import { addAlias } from '../stack/fixes/networks';
import type { Path, YamlMap } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Draft } from './draft';

const networksForModes = new Map<string, readonly [key: string, settings: YamlMap]>([
  ['host', ['host', { external: true, name: 'host' }]],
  ['none', ['isolated', { internal: true }]],
]);
const usualModes: readonly string[] = ['bridge', 'default'];
const borrowedNetwork = /^(?:service|container):/;

export function convertNetworks(draft: Draft): void {
  const { yaml } = draft;
  const { config } = draft.view();

  for (const [key, { driver, external, name = key }] of Object.entries(config.networks)) {
    const path = ['networks', key];
    if (driver === 'bridge') {
      yaml.set([...path, 'driver'], 'overlay');
      draft.routine.add(path, ['driver']);
    }
    dropIpv6Subnets(draft, [...path, 'ipam', 'config']);
    if (external && name !== 'host') {
      const command = `docker network create --driver overlay --attachable ${quoteIfNeeded(name)}`;
      draft.addStep(say('Create the external networks, unless the swarm has them as overlays.'), command);
    }
  }

  for (const path of draft.pathsOf('network_mode')) {
    const mode = draft.resolve(yaml.get(path));
    const [stem, settings] = networksForModes.get(mode) ?? [];
    if (usualModes.includes(mode)) draft.drop(path, { explains: [['network_mode'], ['networks', 'default']] });
    if (borrowedNetwork.test(mode))
      draft.obstacles.add(
        path,
        say('A task can’t use the network of another container, as "{0}" asks.', `network_mode: ${mode}`),
      );
    if (!stem) continue;

    yaml.remove(path);
    if (path[0] !== 'services') continue;

    const key = mode === 'none' ? `${path[1]}-${stem}` : stem;
    yaml.set(['networks', key], settings);
    yaml.set(path.with(-1, 'networks'), [key], path);
    // Compose publishes no port in these modes.
    yaml.remove(path.with(-1, 'ports'));
    draft.changes.add(path, say('The network "{0}" replaces "network_mode".', key), {
      explains: [['network_mode'], ['networks', key], ['ports']],
    });
  }
}

/** A stack file can't turn IPv6 on for a network. */
function dropIpv6Subnets(draft: Draft, path: Path): void {
  const pools = draft.yaml.items(path);
  const kept = pools.filter((pool) => !(isMap(pool) && draft.resolve(pool.subnet).includes(':')));
  if (kept.length === pools.length) return;

  draft.yaml.set(path, kept.length > 0 ? kept : undefined);
  draft.losses.add(path, say('A stack’s network has no IPv6, so "ipam" loses that subnet.'));
}

const word = /[\w.-]+/g;
const engineAddress = /\bDOCKER_HOST=/;

/** A plain container can join an overlay only if that is attachable. Whoever starts one has to name the network. */
export async function makeAttachable(draft: Draft): Promise<void> {
  const view = draft.view();
  const contents = await readContents(view.loaded, draft.readBytes);

  for (const [name, service] of view.services) {
    const envFiles = await Promise.all((service.env_file ?? []).map((file) => draft.read(file)));
    const settings = [
      commandAndEnvText(service),
      ...(service.entrypoint ?? []),
      settingFiles(view, service, contents),
      ...envFiles,
    ].join(' ');
    if (isTraefik(service.image) || !(mountsSocket(service) || engineAddress.test(settings))) continue;

    const words = new Set(settings.match(word));
    for (const key of new Set(['default', ...Object.keys(view.config.networks)])) {
      const { name: fullName = `${draft.around.stack}_${key}`, external, attachable } = view.config.networks[key] ?? {};
      if (external || attachable || !words.has(fullName)) continue;

      draft.yaml.set(['networks', key, 'attachable'], true);
      draft.changes.add(
        ['networks', key],
        say('The network is attachable, because "{0}" may start containers on it.', name),
        { explains: [['attachable']] },
      );
    }
  }
}

/** Turns the names from `container_name` and `links` into aliases. An image or another project may call any of them. */
export function convertNames(draft: Draft): void {
  const { yaml } = draft;
  const view = draft.view();
  const { services, networks } = view.config;

  const keepName = (name: string, alias: string): boolean => {
    const service = services[name];
    const isOnHost = service && view.networksOf(service).some((key) => networks[key]?.name === 'host');
    return service !== undefined && !isOnHost && !(alias in services) && addAlias(yaml, view, name, alias);
  };

  for (const [name, { container_name: container = name }] of view.services) {
    const path = ['services', name, 'container_name'];
    if (container !== name) {
      if (keepName(name, String(yaml.get(path)))) draft.routine.add(path);
      else draft.drop(path, { explains: [['aliases', container]] });
    }

    const links = path.with(-1, 'links');
    for (const link of yaml.items(links)) {
      const [target = '', other = target] = String(link).split(':');
      const isAlias = other !== target && keepName(target, other);
      if (isAlias) draft.intentions.add(['services', target], [['aliases', draft.resolve(other)]]);

      if (isAlias || other === target) draft.routine.add(links, ['links']);
      else draft.losses.add(links, say('A stack can’t use "{0}", so it is left out.', `links: ${link}`));
    }
  }

  for (const path of [...draft.pathsOf('container_name'), ...draft.pathsOf('links')]) yaml.remove(path);
}
