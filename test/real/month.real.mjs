// A month of one site on real engines. Each change is one edit and the same command, and a visitor comes each second.
import assert from 'node:assert/strict';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { tryRun } from './lib/machine.mjs';
import { curlOutside } from './lib/proxy-images.mjs';
import { Shop } from './lib/shop.mjs';

/** The page fails if the table lacks its column, so a site that is updated before its migration fails visitors. */
const page = `#!/bin/sh
if psql "$DATABASE_URL" -qc "insert into orders ($COLUMN) values ('x')" >&2
then printf 'Content-Type: text/plain\\r\\n\\r\\n%s %s %s\\n' "$COLUMN" "$(cat /greeting)" "$(cat /run/secrets/key)"
else printf 'HTTP/1.1 500 Internal Server Error\\r\\n\\r\\n'
fi
`;

/** An old task goes on serving until Traefik has noticed that it is leaving. */
const serveAndDrain = 'trap "sleep 2; exit 0" TERM; httpd -p 80 -h /www; sleep 9999 & wait';

const projectFile = (url) => `stacks:
  shop: {files: shop.yml, swarm: prod}
swarms:
  prod: {context: prod, url: "${url}", prune: true, failure-action: rollback}
`;

/** The shop of the other tests, with a migration, a config, a secret and a mailer. Only `swarmscope deploy` changes it. */
class OwnShop extends Shop {
  answers = [];
  #visits = [];

  constructor(swarm) {
    super(swarm);
    this.url = `http://${swarm.nodes[0].address}/`;
    const { traefik, site, db } = this.services;
    const { environment, deploy } = site;

    traefik.command = traefik.command.map((option) => option.replace('refreshseconds=2', 'refreshseconds=1'));
    const ownAddress = environment.DATABASE_URL.replace('@db:', '@127.0.0.1:');
    db.environment.POSTGRES_USER = 'shop';
    db.healthcheck = { test: ['CMD', 'psql', ownAddress, '--command', 'select 1'], interval: '2s', retries: 30 };
    this.services.mailer = { image: 'acme/db:1', deploy: { endpoint_mode: 'dnsrr' } };
    this.services.migrate = {
      image: site.image,
      environment,
      depends_on: ['db'],
      deploy: { ...deploy, labels: [], mode: 'replicated-job', restart_policy: { condition: 'none' } },
    };
    this.services.site = {
      ...site,
      command: ['sh', '-c', serveAndDrain],
      depends_on: ['migrate'],
      configs: [{ source: 'page', target: '/www/cgi-bin/index.cgi', mode: 0o555 }, 'greeting'],
      secrets: ['key'],
      deploy: {
        ...deploy,
        labels: deploy.labels.map((label) => label.replace('Host(`shop.test`)', 'PathPrefix(`/`)')),
        update_config: { order: 'start-first' },
        rollback_config: { order: 'start-first' },
      },
    };
    this.storeIn('note');
  }

  /** Edits the site so that it needs this column, and the migration so that it adds it, which takes a while. */
  storeIn(column, type = 'text') {
    const { site, migrate } = this.services;
    const statements = `select pg_sleep(3); alter table if exists orders add column if not exists ${column} ${type}`;
    site.environment = { ...site.environment, COLUMN: column };
    migrate.command = ['sh', '-c', `psql "$$DATABASE_URL" --quiet --command '${statements}' >/dev/null`];
  }

  async swarmscope(command, ...args) {
    const { hub, folder, processOptions } = this.swarm;
    const program = [
      'nsenter',
      `--target=${hub.pid}`,
      '--net',
      process.execPath,
      path.join(root, 'dist/swarmscope.js'),
    ];
    const result = await tryRun([...program, command, '--context', 'prod', ...args], {
      cwd: path.join(folder, 'project'),
      env: { ...processOptions.env, XDG_STATE_HOME: path.join(folder, 'state') },
    });
    return { ...result, text: result.out + result.err };
  }

  async deploy(expected = 0, ...options) {
    const objects = {
      configs: { page: { file: './page' }, greeting: { file: './greeting' } },
      secrets: { key: { file: './key' } },
    };
    this.swarm.write('project/shop.yml', JSON.stringify({ services: this.services, ...objects }, null, 2));

    const { status, text } = await this.swarmscope('deploy', '--yes', '--min-uptime', '3s', ...options);
    assert.equal(status, expected, text);
    return text;
  }

  /** Returns the status, and keeps it with the page's text. */
  visit() {
    const request = [
      ...curlOutside(this.swarm),
      '--silent',
      '--max-time',
      '4',
      '--write-out',
      '%{http_code}',
      this.url,
    ];
    const visit = tryRun(request).then(({ out }) => {
      this.answers.push(out.replace('\n', ' '));
      return out.slice(-3);
    });
    this.#visits.push(visit);
    return visit;
  }

  /** Asserts that the visitors since the last call got only these pages, and that the next one gets the last of them. */
  async assertPages(...pages) {
    await Promise.all(this.#visits.splice(0));
    await this.visit();

    const answers = this.answers.splice(0);
    const expected = pages.map((text) => `${text} 200`);
    assert.deepEqual(new Set(answers), new Set(expected), answers.join('\n'));
    assert.equal(answers.at(-1), expected.at(-1));
  }
}

export default async function test(swarm, step) {
  const shop = new OwnShop(swarm);
  const listServices = async () => (await swarm.docker('service', 'ls', '--format', '{{.Name}}')).trim().split('\n');
  const readSpec = async (name) => JSON.parse(await swarm.docker('service', 'inspect', name))[0].Spec;
  const listTasks = (...names) => swarm.docker('service', 'ps', '--quiet', ...names);
  let firstSite;
  let firstTasks;

  try {
    await step('the first release migrates a new database, and then starts the site', async () => {
      await tryRun(['docker', 'context', 'create', 'prod', '--docker', `host=${swarm.host}`], swarm.processOptions);
      const files = { 'swarmscope.yml': projectFile(shop.url), page, greeting: 'hello', key: 'first-key' };
      for (const [name, text] of Object.entries(files)) swarm.write(`project/${name}`, text);

      await shop.open();
      await shop.assertPages('note hello first-key');
      firstSite = await readSpec('shop_site');
      firstTasks = await listTasks('shop_db', 'shop_traefik');
    });

    await step('a release updates the site only after its migration', async () => {
      shop.storeIn('coupon');
      await shop.deploy();
      await shop.assertPages('note hello first-key', 'coupon hello first-key');
    });

    await step("a failed migration leaves the site alone, and the report has the database's error", async () => {
      const tasks = await listTasks('shop_site');
      // No plan can know that the table has rows.
      shop.storeIn('gift', 'text not null');
      const text = await shop.deploy(1, '--show-values');

      assert.match(text, /column "gift" of relation "orders" contains null values/, text);
      assert.match(text, /shop is back at release 2/, text);
      assert.equal(await listTasks('shop_site'), tasks);
      await shop.assertPages('coupon hello first-key');
      shop.storeIn('coupon');
    });

    await step('an edited config rolls out', async () => {
      swarm.write('project/greeting', 'welcome');
      await shop.deploy();
      await shop.assertPages('coupon hello first-key', 'coupon welcome first-key');
    });

    await step('a rotated secret rolls out', async () => {
      swarm.write('project/key', 'second-key');
      assert.doesNotMatch(await shop.deploy(), /first-key|second-key/);
      await shop.assertPages('coupon welcome first-key', 'coupon welcome second-key');
    });

    await step('a service that the file no longer has is removed, and the site keeps its task', async () => {
      const tasks = await listTasks('shop_site');
      delete shop.services.mailer;
      assert.match(await shop.deploy(), /shop_mailer/);

      assert.ok(!(await listServices()).includes('shop_mailer'));
      assert.equal(await listTasks('shop_site'), tasks);
      await shop.assertPages('coupon welcome second-key');
    });

    await step('one rollback takes all of that back, and runs no migration', async () => {
      const runs = await listTasks('shop_migrate');
      assert.match(await shop.deploy(1, '--rollback', '--to', '1'), /replaced-secret/);
      assert.match(await shop.deploy(0, '--rollback', '--to', '1', '--accept', 'replaced-secret'), /job-not-undone/);

      await shop.assertPages('coupon welcome second-key', 'note hello first-key');
      assert.deepEqual(await readSpec('shop_site'), firstSite);
      assert.ok((await listServices()).includes('shop_mailer'));
      assert.equal(await listTasks('shop_migrate'), runs);
      assert.equal(await listTasks('shop_db', 'shop_traefik'), firstTasks);
    });
  } finally {
    shop.close();
  }
}
