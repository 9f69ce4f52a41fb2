import type { NetworkResource } from '../../api/network';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { differingKeys } from '../../stack/change/specs';
import { stackLabel } from '../../stack/convert/namespace';
import { convertNetwork, joinedNetworks } from '../../stack/convert/objects';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const ignoredNetworkEdit: Cause = {
  code: 'ignored-network-edit',
  isRemark: true,
  page: {
    title: 'Docker ignores changes to an existing network',
    what: 'A deployment creates missing networks, but never changes one that exists.',
    fix: 'Give the network a new name, so that Docker creates it with the new settings.',
  },
  onCopy: findNetworkEdits,
};

function* findNetworkEdits({ stack = '', loaded, cluster, isTried }: ChangeFacts): Generator<Problem> {
  if (!loaded || !isTried) return;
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
      ...differingKeys('driver_opts', present.Options, wanted.Options),
      ...differingKeys('labels', present.Labels, wanted.Labels),
    ];
    if (edits.length === 0) continue;
    const message = say(
      'The network {0} already exists, so Docker ignores changes to these settings: {1}. Give the network a new name to apply the changes.',
      wanted.Name,
      edits.join(', '),
    );
    yield effectOf(ignoredNetworkEdit, [], message);
  }
}
