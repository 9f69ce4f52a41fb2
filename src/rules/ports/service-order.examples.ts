import { readCluster } from '../../stack/checks/cluster/read-cluster';
import { loadStack } from '../../stack/compose/load';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { serviceOrder } from './service-order';

interface Input {
  /** The new published ports of the two services. Now `web` has port 80, and `api` port 81. */
  readonly web: number;
  readonly api: number;
  readonly refusal?: string;
}

function findRaces({ web: webPort, api, refusal }: Input): string[] {
  const publishing = (port: number) => ({ image: 'nginx', ports: [`${port}:80`] });
  const text = JSON.stringify({ services: { web: publishing(webPort), api: publishing(api) } });
  const loaded = loadStack({ files: [{ name: 'shop.yml', text }], folder: '/repo', env: {} });
  const cluster = readCluster('services: [{name: shop_web, ports: ["80:80"]}, {name: shop_api, ports: ["81:80"]}]');
  return onCopy(serviceOrder)({ isTried: true, services: [], stack: 'shop', loaded, cluster, refusal });
}

export const tables = [
  table(
    findRaces,
    [
      'Docker refuses a port that another service gives up',
      { web: 82, api: 80, refusal: "port '80' is already in use by service 'shop_web'" },
      /^doubt.*shop_web frees the port 80 before shop_api/,
    ],
    ['it refuses nothing', { refusal: undefined }],
    ['it refuses something else', { refusal: 'secret not found: key' }],
    ['the services swap their ports, which no order allows', { web: 81 }],
  ),
];
