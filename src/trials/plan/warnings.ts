// A surprising effect of a deployment that doesn't make it fail.

import type { Labels, NetworkResource } from '../../api';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import { withWantedValues } from '../../stack/compare/hidden-values';
import { scopedName, stackLabel } from '../../stack/convert/namespace';
import { convertNetwork, joinedNetworks } from '../../stack/convert/objects';
import { taggedImage } from '../../stack/deploy/image';
import { portHolder } from './deployment';
import type { ChangeContext, TrialService } from './evidence';

export interface Warning {
  readonly code: string;
  readonly message: Message;
  readonly services?: readonly string[];
  readonly fix?: Message;
}

export const warningsOf = (options: ChangeContext, services: readonly TrialService[]): Warning[] => [
  ...ignoredNetworkEdits(options),
  ...ignoredVolumeEdits(options, services),
  ...missingLogins(options, services),
  ...heldPorts(options, services),
];

/** Returns the keys whose values differ, without the values, which may be credentials. */
function differing(section: string, present: Labels | null | undefined, wanted: Labels | null | undefined): string[] {
  const known = withWantedValues(present, wanted);
  return Object.keys({ ...present, ...wanted })
    .filter((key) => known?.[key] !== wanted?.[key] && !key.endsWith('vxlanid_list'))
    .map((key) => `${section}.${key}`);
}

function* ignoredNetworkEdits({ stack = '', loaded, cluster }: ChangeContext): Generator<Warning> {
  if (!loaded) return;
  const { config } = loaded;
  const networks = new Map<string, NetworkResource>(cluster?.networks?.map((network) => [network.Name, network]));
  for (const key of joinedNetworks(config)) {
    const wanted = convertNetwork(stack, key, config.networks[key]);
    const present = networks.get(wanted.Name);
    if (config.networks[key]?.external || present?.Labels?.[stackLabel] !== stack) continue;
    const subnets = present.IPAM.Config?.map(({ Subnet }) => Subnet);
    const edits = [
      ...(['Driver', 'Internal', 'Attachable'] as const).flatMap((field) =>
        present[field] === wanted[field] || present[field] === '' ? [] : `${field.toLowerCase()}: ${wanted[field]}`,
      ),
      ...(wanted.IPAM?.Config ?? []).flatMap(({ Subnet }) =>
        !Subnet || subnets?.includes(Subnet) ? [] : `subnet: ${Subnet}`,
      ),
      ...differing('driver_opts', present.Options, wanted.Options),
      ...differing('labels', present.Labels, wanted.Labels),
    ];
    if (edits.length === 0) continue;
    const message = say(
      'The network {0} already exists, so Docker ignores changes to these settings: {1}. Give the network a new name to apply the changes.',
      wanted.Name,
      edits.join(', '),
    );
    yield { code: 'ignored-network-edit', message };
  }
}

/**
 * Warns of volume edits that Docker ignores. Only the manager's volumes can be listed, so other nodes' options are
 * inferred from the current mounts.
 */
function* ignoredVolumeEdits(
  { stack = '', loaded, cluster }: ChangeContext,
  services: readonly TrialService[],
): Generator<Warning> {
  if (!loaded) return;
  const mounts = services.flatMap(({ before }) => before?.Spec.TaskTemplate.ContainerSpec?.Mounts ?? []);
  const present = groupBy(
    [
      ...(cluster?.volumes ?? []),
      ...mounts.map(({ Source, VolumeOptions: { DriverConfig } = {} }) => ({
        Name: Source,
        Driver: DriverConfig?.Name || 'local',
        Options: DriverConfig?.Options,
      })),
    ],
    ({ Name }) => Name,
  );
  const plain = (driver = 'local') => driver.replace(/:latest$/, '');
  for (const [key, { external, driver, driver_opts, name = scopedName(stack, key) }] of Object.entries(
    loaded.config.volumes,
  )) {
    const [volume] = present.get(name) ?? [];
    if (external || !volume) continue;
    const edits = [
      ...(plain(volume.Driver) === plain(driver) ? [] : ['driver']),
      ...differing('driver_opts', volume.Options, driver_opts),
    ];
    if (edits.length === 0) continue;
    const message = say(
      'Nodes that already have the volume {0} ignore changes to these settings: {1}. Give the volume a new name to apply the changes.',
      name,
      edits.join(', '),
    );
    yield { code: 'ignored-volume-edit', message };
  }
}

function* missingLogins(
  { logins, withRegistryAuth, registry: answers }: ChangeContext,
  services: readonly TrialService[],
): Generator<Warning> {
  // Skip images that the registry found: its answer shows whether they are private, which the plan lists under "Not
  // checked".
  const isOpen = ({ starts, image }: TrialService) => starts && answers?.get(taggedImage(image))?.kind !== 'found';
  const pulling = withRegistryAuth ? [] : services.filter(isOpen);
  for (const [registry, users] of groupBy(pulling, ({ image }) => logins?.get(taggedImage(image)))) {
    if (registry === undefined) continue;
    const message = say(
      'You have a login for {0}, and the nodes get this login only with --with-registry-auth. Without a login they can’t pull {1}, unless the registry allows anonymous pulls.',
      registry,
      shortList(users.map(({ image }) => image)),
    );
    yield { code: 'registry-auth', message };
  }
}

function* heldPorts({ cluster }: ChangeContext, services: readonly TrialService[]): Generator<Warning> {
  for (const { name, after } of services) {
    for (const port of after.Spec.EndpointSpec?.Ports ?? []) {
      const held = portHolder(port, cluster);
      if (!held) continue;
      yield {
        code: 'held-port',
        message: say(
          'The service {0} publishes the port {1}, which the container {2} already uses on the manager.',
          name,
          held.port,
          held.container,
        ),
      };
    }
  }
}
