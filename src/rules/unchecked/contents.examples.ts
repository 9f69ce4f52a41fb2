import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { ChangeFacts } from '../on-copy';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { loadServices } from '../updates/testing/deployment';
import { unreadContents } from './contents';

interface DeployedObject extends Pick<ChangeFacts, 'isOwnDeployment' | 'state' | 'versions'> {
  readonly kind: 'configs' | 'secrets';
  /** The entry `site` of the stack file. Absent if the change isn’t a deployment. */
  readonly entry?: { readonly file?: string; readonly external?: boolean; readonly name?: string };
  /** The swarm's object. */
  readonly stored?: { readonly Name: string; readonly Data?: string };
  readonly fingerprints?: Readonly<Record<string, string>>;
}

function find({ kind, entry, stored, fingerprints, ...facts }: DeployedObject): string[] {
  const files = entry && {
    stack: 'shop',
    loaded: loadServices({ web: { image: 'nginx' } }, { [kind]: { site: entry } }),
  };
  const cluster = { [kind]: stored ? [{ Spec: stored }] : [], fingerprints } as ClusterView;
  return onCopy(unreadContents)({ isTried: true, services: [], cluster, ...files, ...facts });
}

export const tables = [
  table(
    find,
    [
      'a snapshot has a config without its contents',
      { kind: 'configs', entry: { file: 'site.conf' }, stored: { Name: 'shop_site' } },
      'deployed config shop_site',
    ],
    ['it has the contents', { stored: { Data: 'YQ==' } }],
    ['it has a fingerprint', { fingerprints: { shop_site: 'a' } }],
    ['the config isn’t deployed', { stored: undefined }],
    ['the config is external', { entry: { file: undefined, external: true, name: 'shop_site' } }],
    ['the object is a secret', { kind: 'secrets' }, 'deployed secret shop_site'],
    ['swarmscope deploy keeps versions of the contents', { isOwnDeployment: true }],
    [
      'its plan can’t ask the engine about a secret',
      { isOwnDeployment: true, versions: [{ kind: 'secrets', key: 'a', declared: 'a', name: 'a', isAssumed: true }] },
      'A plan only reads',
    ],
    ['the swarm is simulated', { state: [] }],
    ['the change isn’t a deployment', { entry: undefined }],
  ),
];
