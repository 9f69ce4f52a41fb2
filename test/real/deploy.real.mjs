// `swarmscope deploy` takes back a change of two services whose site fails, and another machine's release, on real engines.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { until } from '../ui/until.mjs';
import { tryRun } from './lib/machine.mjs';
import { curlOutside } from './lib/proxy-images.mjs';

const onManager = { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role==manager'] } };
const serve = (setUp) => [
  'sh',
  '-c',
  `trap exit TERM; mkdir -p /www/cgi-bin; ${setUp}; httpd -h /www; sleep 9999 & wait`,
];

/** The front page works only if the API has the page that it asks for, which no plan can know. */
const frontPage = `#!/bin/sh
if wget -T 2 -qO /dev/null "http://api/$ASKED" 2>/dev/null
then printf 'Content-Type: text/plain\\r\\n\\r\\nok\\n'
else printf 'HTTP/1.1 500 Internal Server Error\\r\\n\\r\\n'
fi
`;

function stackText(tag, asked, offered, more) {
  const front = {
    image: `acme/web:${tag}`,
    command: serve('cp /page /www/cgi-bin/index.cgi; chmod +x /www/cgi-bin/index.cgi'),
    environment: { ASKED: asked },
    configs: ['page'],
    ports: [{ target: 80, published: 8080, mode: 'host' }],
    deploy: onManager,
  };
  const api = { image: `acme/web:${tag}`, command: serve(`echo ok > /www/${offered}`), deploy: onManager };
  return JSON.stringify({
    services: { front, api, ...more },
    configs: { page: { file: './page' } },
    networks: { jobs: {} },
  });
}

export default async function test(swarm, step) {
  const url = `http://${swarm.nodes[0].address}:8080/`;
  const visit = async () => (await tryRun([...curlOutside(swarm), '--silent', '--max-time', '4', url])).out.trim();

  /** The machines share nothing but the swarm. */
  function deploy(machine, ...args) {
    const HOME = path.join(swarm.folder, machine);
    fs.mkdirSync(HOME, { recursive: true });
    const variables = { HOME, XDG_STATE_HOME: path.join(HOME, 'state'), XDG_CACHE_HOME: path.join(HOME, 'cache') };
    return swarm.swarmscopeOutsideWith(variables, 'deploy', '--yes', '--min-uptime', '3s', '--url', url, ...args);
  }
  const release = (text, ...args) => deploy('pipeline', '--stack', 'shop', swarm.write('shop.yml', text), ...args);

  async function readSpecs() {
    const ids = (await swarm.docker('service', 'ls', '--quiet')).trim().split('\n');
    return new Set(JSON.parse(await swarm.docker('service', 'inspect', ...ids)).map(({ Spec }) => Spec));
  }
  let first;

  await step('the first release runs, and its site answers', async () => {
    swarm.write('page', frontPage);
    const { status, out, err } = await release(
      stackText(1, 'v1', 'v1', { old: { image: 'acme/db:1', deploy: onManager } }),
    );
    assert.equal(status, 0, out + err);
    assert.equal(await visit(), 'ok');
    first = await readSpecs();
  });

  await step('a release whose site fails is taken back, with its new and its pruned service', async () => {
    const mailer = { image: 'acme/db:1', networks: ['jobs'], deploy: onManager };
    const text = stackText(2, 'v2', 'v3', { mailer });
    const { status, out, err } = await release(text, '--prune', '--failure-action', 'rollback');

    assert.equal(status, 1, out + err);
    assert.match(out, /site-failed[\s\S]*Plan for the rollback[\s\S]*The stack shop is well/, out + err);
    assert.deepEqual(await readSpecs(), first);
    assert.equal(await visit(), 'ok');
    await until(async () => !(await swarm.docker('network', 'ls')).includes('shop_jobs'), 'the new network to go');
  });

  await step('a bare --rollback leaves a release that works', async () => {
    const good = await release(stackText(2, 'v2', 'v2'));
    assert.equal(good.status, 0, good.out + good.err);
    const second = await readSpecs();
    assert.notDeepEqual(second, first);

    const { status, out, err } = await deploy('pipeline', '--rollback', '--stack', 'shop');
    assert.equal(status, 1, out + err);
    assert.match(err, /--to previous/);
    assert.deepEqual(await readSpecs(), second);
  });

  await step('another machine takes that release back, without its files', async () => {
    for (const name of ['shop.yml', 'page', 'pipeline']) fs.rmSync(path.join(swarm.folder, name), { recursive: true });

    const { status, out, err } = await deploy('laptop', '--rollback', '--to', 'previous', '--stack', 'shop');
    assert.equal(status, 0, out + err);
    assert.deepEqual(await readSpecs(), first);
    assert.equal(await visit(), 'ok');
  });
}
