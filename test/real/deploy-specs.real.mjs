// `swarmscope deploy` gives a real engine the same specs and logins as `docker stack deploy`.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { tryRun } from './lib/machine.mjs';

const stack = `services:
  web:
    image: acme/web:1
    env_file: web.env
    environment: {MODE: live}
    secrets: [{source: key, target: api-key, mode: 0400}]
    configs: [{source: page, target: /page.html}]
    volumes: ["files:/files"]
    networks: {back: {aliases: [site]}}
    healthcheck: {test: "true", interval: 1s}
    deploy:
      endpoint_mode: dnsrr
      labels: {team: shop}
      resources: {limits: {memory: 64M}}
      update_config: {order: start-first, monitor: 1s}
  private:
    image: registry.example.test/acme/app:1
    deploy: {replicas: 0, endpoint_mode: dnsrr}
networks: {back: {}}
volumes: {files: {}}
secrets: {key: {file: ./key, labels: {owner: shop}}}
configs: {page: {file: ./page}}
`;

const digest = `sha256:${'ab'.repeat(32)}`;
const manifest = { Descriptor: { digest, size: 1 }, Platforms: [{ architecture: 'amd64', os: 'linux' }] };
const decodeLogin = (header = '') => JSON.parse(Buffer.from(header, 'base64url').toString() || '{}');

/** Passes requests on to the manager, and notes the login of each service. The nodes reach no registry, so it answers for one. */
async function listenBefore(swarm, socket, logins) {
  const server = http.createServer(async (request, response) => {
    const { method, url, headers } = request;
    const { username, password, serveraddress } = decodeLogin(headers['x-registry-auth']);
    if (url.includes('/distribution/registry.example.test')) {
      const isKnown = password === 'plum-jam';
      response.writeHead(isKnown ? 200 : 401, { 'content-type': 'application/json' });
      return response.end(JSON.stringify(isKnown ? manifest : { message: 'unauthorized' }));
    }

    const body = Buffer.concat(await request.toArray());
    if (method === 'POST' && url.includes('/services/') && username)
      logins[JSON.parse(body).Name] = { username, password, serveraddress };

    const passed = http.request({ socketPath: swarm.nodes[0].socket, method, path: url, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
    );
    passed.on('error', () => response.destroy()).end(body);
  });
  await once(server.listen(socket), 'listening');
  return server;
}

export default async function test(swarm, step) {
  const socket = path.join(swarm.folder, 'noted.sock');
  const logins = {};
  const server = await listenBefore(swarm, socket, logins);

  const auths = { 'registry.example.test': { auth: btoa('anna:plum-jam') } };
  const DOCKER_CONFIG = path.dirname(swarm.write('login/config.json', JSON.stringify({ auths })));
  const options = { ...swarm.processOptions, env: { ...swarm.processOptions.env, DOCKER_CONFIG } };
  for (const [name, text] of Object.entries({ 'shop.yml': stack, 'web.env': 'A=1\n', key: 'secret', page: 'hello' }))
    swarm.write(name, text);

  const host = ['--host', `unix://${socket}`];
  const ours = [process.execPath, path.join(root, 'dist/swarmscope.js'), 'deploy', ...host, '--yes'];
  const dockers = ['docker', ...host, 'stack', 'deploy', '--detach'];

  /** Returns what the engine has after a deployment. */
  async function deploy(command, ...flags) {
    delete logins.shop_private;
    const { status, out, err } = await tryRun([...command, ...flags, '-c', 'shop.yml', 'shop'], options);
    assert.equal(status, 0, out + err);

    const read = async (kind, ...names) =>
      JSON.parse(await swarm.docker(kind, 'inspect', ...names)).map(({ Spec }) => Spec);
    return {
      services: await read('service', 'shop_private', 'shop_web'),
      objects: [await read('secret', 'shop_key'), await read('config', 'shop_page')],
      tasks: await swarm.docker('service', 'ps', '--quiet', 'shop_web'),
      logins: { ...logins },
    };
  }

  try {
    await step('with a login, Docker changes nothing in what we have created or updated', async () => {
      const created = await deploy(ours, '--with-registry-auth');
      assert.ok(created.services[0].TaskTemplate.ContainerSpec.Image.endsWith(digest));
      assert.equal(created.logins.shop_private.password, 'plum-jam');

      assert.deepEqual(await deploy(dockers, '--with-registry-auth'), created);
      assert.deepEqual(await deploy(ours, '--with-registry-auth'), created);
    });

    for (const flags of [['--resolve-image', 'never'], []])
      await step(`both send the same without a login, with ${flags.join(' ') || 'no option'}`, async () => {
        await deploy(dockers, '--with-registry-auth');
        // An unchanged stack would get no request.
        swarm.write('shop.yml', stack.replace('team: shop', `team: shop-${flags.length}`));
        const sent = await deploy(ours, ...flags);
        assert.deepEqual(sent.logins, {});

        await deploy(dockers, '--with-registry-auth');
        assert.deepEqual(await deploy(dockers, ...flags), sent);
      });
  } finally {
    server.closeAllConnections();
    server.close();
  }
}
