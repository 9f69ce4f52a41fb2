// A small shop of real programs: Traefik, a page that BusyBox's httpd serves, and Debian's PostgreSQL.
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../../../scripts/lib.mjs';
import { unpackPackages } from '../../../scripts/test/debian.mjs';
import { until } from '../../ui/until.mjs';
import { addBusybox } from './engine.mjs';
import { run, tryRun } from './machine.mjs';
import { addWithLibraries, curlOutside, loadProxyImages, proxyImages } from './proxy-images.mjs';

const packagesRoot = path.join(root, '.vscode-test', 'postgres-bookworm');
const postgres = 'usr/lib/postgresql/15';

const startDatabase = `#!/bin/sh
set -e
export PGDATA=/var/lib/postgresql/data/15
initdb --username postgres --auth-host scram-sha-256 --locale C >/dev/null
echo 'host all all all scram-sha-256' >> $PGDATA/pg_hba.conf
postgres --single postgres >/dev/null <<SQL
create role shop login password '$POSTGRES_PASSWORD'
create table orders (note text)
alter table orders alter note set storage plain
alter table orders owner to shop
SQL
exec postgres -c listen_addresses='*' -c unix_socket_directories=/tmp -c shared_buffers=16MB
`;

/** Each visit stores an order that fills a page of the table. */
const page = `#!/bin/sh
if psql "$DATABASE_URL" -qc "insert into orders values (repeat('x', 7000))" >&2
then printf 'Content-Type: text/plain\\r\\n\\r\\nthanks\\n'
else printf 'HTTP/1.1 500 Internal Server Error\\r\\n\\r\\n'
fi
`;

const startSite = `#!/bin/sh
trap 'exit 0' TERM
[ -z "$WEBHOOK" ] || while sleep 4; do
  error=$(wget -q -T 2 -O /dev/null "$WEBHOOK" 2>&1) || echo "ERROR webhook $WEBHOOK failed, will retry: $error"
done &
httpd -f -p 80 -h /www &
wait $!
`;

export async function loadShopImages(swarm) {
  if (!fs.existsSync(packagesRoot)) unpackPackages(packagesRoot, 'bookworm', ['postgresql-15']);

  const top = path.join(swarm.folder, 'shop');
  const files = {
    'bin/start-database': startDatabase,
    'bin/start-site': startSite,
    'www/cgi-bin/index.cgi': page,
    'etc/passwd': 'root:x:0:0::/:/bin/sh\npostgres:x:999:999::/:/bin/sh\n',
    'etc/group': 'root:x:0:\npostgres:x:999:\n',
  };
  for (const [file, text] of Object.entries(files)) swarm.write(path.join('shop', file), text, 0o755);
  addBusybox(top);
  for (const name of ['postgres', 'initdb', 'psql'])
    addWithLibraries(top, `${postgres}/bin/${name}`, packagesRoot, `${postgres}/bin/${name}`);
  for (const part of [
    'usr/share/postgresql/15',
    'usr/share/zoneinfo',
    `${postgres}/lib/plpgsql.so`,
    `${postgres}/lib/dict_snowball.so`,
  ])
    fs.cpSync(path.join(packagesRoot, part), path.join(top, part), { recursive: true, verbatimSymlinks: true });
  await run(['tar', '-C', top, '-cf', `${top}.tar`, '.']);

  const load = (node, image, ...changes) => {
    const options = [`ENV PATH=/bin:/${postgres}/bin`, ...changes].map((change) => `--change=${change}`);
    return swarm.node(node).docker('import', ...options, `${top}.tar`, image);
  };
  await Promise.all([
    load('swarm-2', 'postgres:15', 'CMD ["start-database"]', 'USER postgres'),
    load('swarm-3', 'acme/shop:1', 'CMD ["start-site"]'),
  ]);
}

const on = (node) => ({ endpoint_mode: 'dnsrr', placement: { constraints: [`node.hostname==${node}`] } });

/** The stack `shop`, with each service on a node of its own. A test may change `services`, and deploy again. */
export class Shop {
  services = {
    traefik: {
      image: proxyImages.traefik,
      command: [
        '--entrypoints.web.address=:80',
        '--accesslog=true',
        '--providers.swarm.exposedbydefault=false',
        '--providers.swarm.refreshseconds=2',
      ],
      ports: [{ target: 80, published: 80, mode: 'host' }],
      volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
      deploy: on('swarm-1'),
    },
    site: {
      image: 'acme/shop:1',
      environment: { DATABASE_URL: 'postgres://shop:plum-jam-77@db:5432/postgres' },
      deploy: {
        ...on('swarm-3'),
        labels: [
          'traefik.enable=true',
          'traefik.http.routers.site.rule=Host(`shop.test`)',
          'traefik.http.services.site.loadbalancer.server.port=80',
        ],
      },
    },
    db: {
      image: 'postgres:15',
      environment: { POSTGRES_PASSWORD: 'plum-jam-77' },
      // A small disk that a test can fill.
      volumes: [{ type: 'tmpfs', target: '/var/lib/postgresql/data', tmpfs: { size: 100_000_000 } }],
      deploy: on('swarm-2'),
    },
  };
  #isOpen = true;

  constructor(swarm) {
    this.swarm = swarm;
  }

  /** Deploys the shop, and lets a visitor come each second until `close`. */
  async open() {
    await loadProxyImages(this.swarm);
    await loadShopImages(this.swarm);
    await this.deploy();
    await this.untilAnswer('200');

    void (async () => {
      for (; this.#isOpen; await sleep(1_000)) void this.visit();
    })();
  }

  close() {
    this.#isOpen = false;
  }

  deploy() {
    return this.swarm.deploy('shop', JSON.stringify({ services: this.services }));
  }

  /** Returns the status of one request, which is 000 if the visitor has given up after four seconds. */
  async visit() {
    const options = ['--silent', '--max-time', '4', '--output', '/dev/null', '--write-out', '%{http_code}'];
    const url = `http://${this.swarm.nodes[0].address}/?visitor=anna`;
    return (await tryRun([...curlOutside(this.swarm), ...options, '--header', 'Host: shop.test', url])).out.trim();
  }

  untilAnswer(status) {
    return until(async () => (await this.visit()) === status, `the answer ${status}`, 180_000);
  }

  /** Runs `docker exec` in the database's container. */
  async inDatabase(options, ...command) {
    const node = this.swarm.node('swarm-2');
    const id = await node.docker('ps', '--quiet', '--filter', 'name=shop_db');
    return node.docker('exec', ...options, id.trim(), ...command);
  }

  sql(statement, ...options) {
    return this.inDatabase(options, 'psql', '--host', '/tmp', '--command', statement);
  }
}
