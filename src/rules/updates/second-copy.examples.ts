import { serviceOf } from '../../diagnosis/testing/timeline';
import type { ChangeFacts } from '../on-copy';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { secondCopy } from './second-copy';
import type { FileServices } from './testing/deployment';
import { convertServices, loadServices } from './testing/deployment';

interface TwoStacks extends Partial<ChangeFacts> {
  /** The services of the running stack `shop`. */
  readonly running: FileServices;
  /** The services that are deployed, by default as `store`. Absent if the change isn’t a deployment. */
  readonly files?: FileServices;
  readonly volumes?: FileServices;
}

function find({ running, files, volumes = {}, ...facts }: TwoStacks): string[] {
  const services = convertServices('shop', running, { volumes }).map((spec) => serviceOf(spec.Name, spec));
  const deployed = files && { stack: 'store', loaded: loadServices(files, { volumes }) };
  return onCopy(secondCopy)({ isTried: true, services: [], ...deployed, givenCluster: { services }, ...facts });
}

const inBoth = (web: object) => ({ running: { web }, files: { web } });
const web = { image: 'acme/web:1' };
const rule = (text: string) => ({ deploy: { labels: { 'traefik.http.routers.web.rule': text } } });
const onVolume = (volume: object) => ({ ...inBoth({ volumes: ['rows:/data'] }), volumes: { rows: volume } });
const others = { db: { image: 'postgres:17' }, cache: { image: 'redis:8' } };
const alone = serviceOf('web', { task: { ContainerSpec: { Image: 'acme/web:1' } } });

export const tables = [
  table(
    find,
    [
      'a running stack with a port is deployed under another name',
      inBoth({ ...web, ports: ['80:80'] }),
      /^harm: store would be a second copy of shop, and both would use :80/,
    ],
    ['it is deployed under its own name', { stack: 'shop' }],
    ['the image has another tag', { files: { web: { image: 'acme/web:2' } } }, 'harm'],
    ['the image is another one', { files: { web: { image: 'acme/blog:1' } } }],
    ['the files add a service', { files: { db: others.db } }, 'harm'],
    ['most of the services differ', { files: others }],
    ['the running service belongs to no stack', { givenCluster: { services: [alone] } }],
    ['the swarm is simulated', { state: [] }],
    ['the swarm only stands for an earlier commit', { isPresumedWorking: true }],
    ['the change isn’t a deployment', { files: undefined }],
    ['the copy has its own port', { files: { web: { ports: ['81:80'] } } }, 'note'],
  ),
  table(
    find,
    ['the copies share nothing', inBoth(web), /^note: .*which goes on running/],
    [
      'their variables differ',
      { running: { web: { environment: ['MODE=live'] } }, files: { web: { environment: ['MODE=test'] } } },
    ],
    [
      'both have a route of Traefik',
      inBoth(rule('Host(`Shop.example`) && PathPrefix(`/api`)')),
      'use shop.example/api.',
    ],
    ['both have a route for any host', inBoth(rule('HostSNI(`*`)')), 'note'],
    ['both have a virtual host', inBoth({ environment: ['VIRTUAL_HOST=shop.example'] }), 'use shop.example.'],
    ['both have a site of Caddy', inBoth({ deploy: { labels: { caddy: 'shop.example' } } }), 'use shop.example.'],
    ['both write to a folder', inBoth({ volumes: ['/srv/rows:/data'] }), 'use /srv/rows.'],
    ['each has a database without a named volume', inBoth({ image: 'postgres:17' }), 'note'],
    ['each has its own volume', onVolume({}), 'note'],
    [
      'their volumes are on one file server',
      onVolume({ driver_opts: { type: 'nfs', o: 'addr=nas,rw', device: ':/rows' } }),
      'use :/rows addr=nas.',
    ],
    ['their volumes are in memory', onVolume({ driver_opts: { type: 'tmpfs', device: 'tmpfs' } }), 'note'],
  ),
];
