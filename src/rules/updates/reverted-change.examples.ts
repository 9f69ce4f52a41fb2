import type { Service, ServiceSpec } from '../../api';
import { serviceOf } from '../../diagnosis/testing/timeline';
import { changedFields } from '../../stack/compare/compare-stack';
import { imageLabel } from '../../stack/convert/namespace';
import type { ReleaseResult } from '../../stack/releases/facts';
import { factsOfResults } from '../../stack/releases/facts';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { revertedChange } from './reverted-change';
import type { FileServices } from './testing/deployment';
import { convertServices, loadServices, recordReleases } from './testing/deployment';

/** The versions of the service `web`, each as in a stack file. */
interface Versions {
  readonly files: FileServices;
  /** Absent if the service doesn't exist. */
  readonly running?: FileServices;
  readonly previous?: FileServices;
  readonly releases?: readonly { readonly web?: FileServices; readonly result?: ReleaseResult }[];
  /** The image of the last `docker stack deploy`, if it isn't the running one. It is false if the label is missing. */
  readonly deployedImage?: string | false;
  /** True if the running spec has the empty section that `docker service update` leaves. */
  readonly isRewritten?: boolean;
  /** True if the previous spec has it too. */
  readonly wasRewritten?: boolean;
  readonly isDeployment?: boolean;
  readonly isRolledBack?: boolean;
  /** Another service, and the seconds by which its last update precedes that of `web`. */
  readonly other?: { readonly stack: string; readonly earlierBy: number };
}

const image = 'acme/web:1';
const specsOf = (web: FileServices | undefined) => (web ? convertServices('shop', { web: { image, ...web } }) : []);

const rewrite = (spec: ServiceSpec, isRewritten = false): ServiceSpec =>
  isRewritten ? { ...spec, TaskTemplate: { ...spec.TaskTemplate, Resources: { Limits: {} } } } : spec;

function storeService(
  spec: ServiceSpec,
  { previous, deployedImage, isRewritten, wasRewritten, isRolledBack }: Versions,
): Service {
  const Labels = { ...spec.Labels, ...(deployedImage && { [imageLabel]: deployedImage }) };
  if (deployedImage === false) delete Labels[imageLabel];

  const Spec = rewrite({ ...spec, Labels }, isRewritten);
  const [PreviousSpec] = specsOf(previous).map((earlier) => rewrite(earlier, wasRewritten));
  const update = [isRolledBack ? 'rollback_completed' : 'completed', 0] as const;
  return { ...serviceOf(spec.Name, { update }), Spec, PreviousSpec };
}

function find(versions: Versions): string[] {
  const { files, running, releases = [], other, isDeployment = true } = versions;
  const own = specsOf(running).map((spec) => storeService(spec, versions));
  const others = other ? convertServices(other.stack, { db: { image: 'postgres:17' } }) : [];
  const services = [
    ...own,
    ...others.map((spec) => serviceOf(spec.Name, { ...spec, changed: -(other?.earlierBy ?? 0) })),
  ];
  const records = recordReleases(
    releases.map(({ web, result = 'succeeded' }) => ({ services: specsOf(web), ...factsOfResults[result] })),
  );

  const loaded = loadServices({ web: { image, ...files } });
  const fields = own.flatMap(({ Spec }) =>
    specsOf(files).flatMap((wanted) => changedFields(Spec, wanted, loaded.config, 'shop', new Map(), true)),
  );

  const edits = [{ service: 'shop_web', fields }];
  return onCopy(revertedChange)({
    isTried: true,
    services: [],
    ...(isDeployment && { stack: 'shop', loaded }),
    givenCluster: { services, records },
    edits,
  });
}

const app = { user: 'app' };
const root = { user: 'root' };
const mode = (value: string) => ({ user: undefined, environment: { MODE: value } });
const onNode = (name: string) => ({
  user: undefined,
  deploy: { placement: { constraints: [`node.hostname==${name}`] } },
});
const spread = (label: string) => ({ deploy: { placement: { preferences: [{ spread: `node.labels.${label}` }] } } });
const replicas = (count: number) => ({ ...app, deploy: { replicas: count } });
const unset = { user: undefined };
const pinned = (letter: string) => ({ ...app, image: `${image}@sha256:${letter.repeat(64)}` });
const noTraces = { isRewritten: false };

export const tables = [
  table(
    find,
    [
      'the swarm differs from a release with which the files agree',
      { releases: [{ web: app }], running: root, files: app },
      /^harm: .*made to shop_web by hand: shop_web user: root → app/,
    ],
    ['the swarm runs the release, and the files change it', { running: app, files: root }],
    ['the files have adopted the change', { files: root }],
    ['the files have a third value', { files: { user: 'other' } }],
    ['the files change another setting too', { files: { hostname: 'web' } }, /user: root → app\n/],
    [
      'a failed release has left that value',
      { releases: [{ web: app }, { web: { ...root, hostname: 'web' }, result: 'failed' }], running: { init: true } },
      /^(?!.*user)/,
    ],
    ['someone has removed the service', { running: undefined }, 'has removed shop_web by hand'],
    [
      'the first release stopped before it created the service',
      { releases: [{ web: app, result: 'unfinished' }], running: undefined },
    ],
    ['someone has created the service, which no release has', { releases: [{}] }],
    [
      'the release has the digest of the files’ tag',
      { releases: [{ web: pinned('a') }], running: { ...app, image: 'acme/web:fix' } },
      'image: acme/web:fix',
    ],
    [
      'the files have that digest too',
      { releases: [{ web: pinned('a') }], running: pinned('b'), files: pinned('a') },
      'image',
    ],
    [
      'four variables were added',
      { running: { ...app, environment: { A: '1', B: '2', C: '3', D: '4' } } },
      /variable C=\S+; environment\.D\n/,
    ],
  ),
  table(
    find,
    [
      'without a release, the image isn’t the deployed one',
      { previous: {}, running: { image: 'acme/web:fix' }, deployedImage: image, files: {} },
      /^harm: .*by hand: shop_web image: acme\/web:fix → acme\/web:1\n/,
    ],
    ['the files have a newer image', { files: { image: 'acme/web:2' } }, /^note: .*someone made to shop_web by hand/],
    ['a deployment has set the image', { deployedImage: undefined }],
    ['no label names the deployed image', { deployedImage: false }],
    ['the service is new', { running: undefined }],
  ),
  table(
    find,
    [
      'the latest update left traces of docker service update',
      { previous: app, running: root, isRewritten: true, files: app },
      /^note: .*may have made by hand: shop_web user: root → app/,
    ],
    ['it left no traces', noTraces],
    ['the traces are older than that update', { wasRewritten: true }],
    ['it only set a limit', { ...noTraces, running: { deploy: { resources: { limits: { memory: '1G' } } } } }],
    ['the change isn’t a deployment', { isDeployment: false }],
    ['the files set another setting to the earlier value', { files: { hostname: 'app' } }, 'user: root → app'],
    [
      'the files replace a preference that the update has added',
      { running: { ...app, ...spread('zone') }, files: spread('rack') },
      'zone',
    ],
    ['the service was never updated', { previous: undefined }],
    ['that update deployed another image', { running: { image: 'acme/web:2' } }],
    ['that update was a rollback', { isRolledBack: true }],
    [
      'it only scaled the service',
      { ...noTraces, previous: replicas(1), running: replicas(2), files: replicas(1) },
      'replicas',
    ],
    [
      'it scaled the service, and changed its tasks',
      { ...noTraces, previous: replicas(1), running: { deploy: { replicas: 2 } }, files: replicas(1) },
    ],
    ['it touched no other service of the stack', { ...noTraces, other: { stack: 'shop', earlierBy: 600 } }, 'note'],
    ['it touched the other service too', { ...noTraces, other: { stack: 'shop', earlierBy: 1 } }],
    ['the other service is in another stack', { ...noTraces, other: { stack: 'blog', earlierBy: 600 } }],
    ['the files have a third value', { files: { user: 'other' } }],
    ['the files change another setting too', { files: { hostname: 'web' } }, /user: root → app\n/],
    ['the files have a new image too', { files: { image: 'acme/web:2' } }, /user: root → app\n/],
    ['the files restore a variable', { previous: mode('a'), running: mode('b'), files: mode('a') }, 'MODE'],
    ['the files remove a variable that both versions have', { previous: mode('a'), running: mode('b'), files: unset }],
    [
      'the files remove a constraint that the update has replaced',
      { previous: onNode('a'), running: onNode('b'), files: unset },
      'node.hostname==b',
    ],
    [
      'the files remove a port that the update has replaced',
      { previous: { ports: ['80:80'] }, running: { ...app, ports: ['81:81'] } },
      '81:81',
    ],
  ),
];
