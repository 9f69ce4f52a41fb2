// A plan without a swarm judges labels with a Traefik that it assumes, or whose folder it can't read. Real Traefik
// has to agree.
import assert from 'node:assert/strict';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { until } from '../ui/until.mjs';
import { tryRun } from './lib/machine.mjs';
import { curlOutside, loadProxyImages, proxyImages } from './lib/proxy-images.mjs';

const networks = { edge: { external: true } };
const port = (name) => `services.${name}.loadbalancer.server.port=80`;

/** The labels of each site, besides its rule. */
const sites = {
  sound: [port('sound'), 'middlewares.zip.compress=true', 'routers.sound.middlewares=zip@swarm'],
  misspelt: [port('misspelt'), 'routers.misspelt.service=mispelt'],
  provider: [port('provider'), 'middlewares.small.compress=true', 'routers.provider.middlewares=small@docker'],
  portless: [],
  first: [port('first')],
  second: [port('second')],
  guarded: [port('guarded'), 'routers.guarded.middlewares=frames@file'],
};
const routerOf = (name) => (name === 'first' || name === 'second' ? 'doubled' : name);

function site(name) {
  const labels = [`routers.${routerOf(name)}.rule=Host(\`${name}.test\`)`, ...sites[name]];
  return {
    image: 'busybox',
    command: ['sh', '-c', `mkdir /www; echo ${name} > /www/index.html; exec httpd -f -p 80 -h /www`],
    networks: ['edge'],
    deploy: {
      endpoint_mode: 'dnsrr',
      labels: ['traefik.enable=true', 'traefik.swarm.network=edge', ...labels.map((label) => `traefik.http.${label}`)],
    },
  };
}

const proxy = (flags, volumes) => ({
  services: {
    traefik: {
      image: proxyImages.traefik,
      command: [
        '--entrypoints.web.address=:80',
        '--providers.swarm.exposedbydefault=false',
        '--providers.swarm.refreshseconds=2',
        ...flags,
      ],
      ports: [{ published: 80, target: 80, mode: 'host' }],
      networks: ['edge'],
      volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro', ...volumes],
      deploy: { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role==manager'] } },
    },
  },
  networks,
  volumes: { rules: { external: true } },
});

/** The transport of each route to a server with a self-signed certificate. The static one accepts any certificate. */
const transports = { usual: undefined, lenient: 'lenient@file', strict: 'strict@file' };
const transportsFile =
  'http: {serversTransports: {lenient: {insecureSkipVerify: true}, strict: {maxIdleConnsPerHost: 7}}}';

function secureStack() {
  const labels = Object.entries(transports).flatMap(([name, transport]) => [
    `routers.${name}.rule=Host(\`${name}.test\`) && Path(\`/ping\`)`,
    `routers.${name}.service=${name}`,
    `services.${name}.loadbalancer.server.port=443`,
    `services.${name}.loadbalancer.server.scheme=https`,
    ...(transport ? [`services.${name}.loadbalancer.serverstransport=${transport}`] : []),
  ]);
  // Another Traefik serves as the backend, because it makes its own certificate.
  const backend = {
    image: proxyImages.traefik,
    command: ['--entrypoints.tls.address=:443', '--entrypoints.tls.http.tls=true', '--ping.entrypoint=tls'],
    networks: ['edge'],
    deploy: {
      endpoint_mode: 'dnsrr',
      labels: ['traefik.enable=true', 'traefik.swarm.network=edge', ...labels.map((label) => `traefik.http.${label}`)],
    },
  };

  const flags = ['--serverstransport.insecureskipverify=true', '--providers.file.filename=/transports.yml'];
  const { traefik } = proxy(flags, []).services;
  return {
    services: { backend, traefik: { ...traefik, configs: [{ source: 'transports', target: '/transports.yml' }] } },
    networks,
    configs: { transports: { file: './transports.yml' } },
  };
}

export default async function test(swarm, step) {
  const names = Object.keys(sites);
  const write = (file, stack) => swarm.write(file, JSON.stringify(stack));
  const deploy = (file, name) => swarm.docker('stack', 'deploy', '--detach', '--resolve-image=never', '-c', file, name);

  async function answerOf(name, page = '') {
    const address = `http://${swarm.node('swarm-1').address}/${page}`;
    const { out } = await tryRun([
      ...curlOutside(swarm),
      '--silent',
      '--max-time',
      '2',
      '--header',
      `Host: ${name}.test`,
      address,
    ]);
    return out.trim();
  }

  const isServed = async (name) => (await answerOf(name)) === name;

  // `swarm.swarmscope` would name the real swarm.
  async function connectionsIn(folder) {
    const program = [process.execPath, path.join(root, 'dist/swarmscope.js')];
    const { out } = await tryRun([...program, 'connections', '--format=json', folder], swarm.processOptions);
    return JSON.parse(out);
  }

  /** Waits until real Traefik serves `expected`, and compares each site's answer with the plan of the repository. */
  async function compare(expected) {
    for (const name of expected) await until(() => isServed(name), `Traefik to serve ${name}`, 120_000);
    // Traefik serves a doubled router until it has seen the tasks of both services.
    const isDoubleServed = async () => (await isServed('first')) || (await isServed('second'));
    await until(async () => !(await isDoubleServed()), 'Traefik to drop the doubled router', 30_000);
    for (const name of names) assert.equal(await isServed(name), expected.includes(name), name);

    const { connections, assumed } = await connectionsIn('repository');
    const routes = connections.filter(({ kind }) => kind === 'route');
    const planned = routes.map(({ service, result, code }) => [
      service,
      code === 'unknown-setting' ? 'partly' : result,
    ]);
    const wanted = names.map((name) => [`sites_${name}`, expected.includes(name) ? 'works' : 'fails']);
    assert.deepEqual(Object.fromEntries(planned), { ...Object.fromEntries(wanted), sites_guarded: 'partly' });
    return assumed.join('\n');
  }

  await step('an assumed Traefik serves and drops the same routes as a real one', async () => {
    await loadProxyImages(swarm);
    await swarm.docker('network', 'create', '--driver=overlay', 'edge');
    write('repository/sites/stack.yml', {
      services: Object.fromEntries(names.map((name) => [name, site(name)])),
      networks,
    });
    write('elsewhere.yml', proxy([], []));
    await deploy('repository/sites/stack.yml', 'sites');
    await deploy('elsewhere.yml', 'proxy');
    for (const name of names) await swarm.replicas(`sites_${name}`, '1/1');

    assert.match(await compare(['sound']), /an ordinary Traefik 3/);
  });

  await step('a folder on the node decides only the route that names something from it', async () => {
    const rules = 'http: {middlewares: {frames: {headers: {frameDeny: true}}}}';
    await swarm.docker(
      'run',
      '--rm',
      '--network=none',
      '-v',
      'rules:/rules',
      'busybox',
      'sh',
      '-c',
      `echo '${rules}' > /rules/own.yml`,
    );
    write('repository/proxy/stack.yml', proxy(['--providers.file.directory=/etc/traefik'], ['rules:/etc/traefik']));
    await deploy('repository/proxy/stack.yml', 'proxy');

    assert.doesNotMatch(await compare(['guarded', 'sound']), /ordinary Traefik/);
  });

  await step('a route to an HTTPS backend is decided only if its transport accepts any certificate', async () => {
    swarm.write('secure/transports.yml', transportsFile);
    write('secure/stack.yml', secureStack());
    await deploy('secure/stack.yml', 'proxy');

    for (const name of ['usual', 'lenient'])
      await until(async () => (await answerOf(name, 'ping')) === 'OK', `Traefik to serve ${name}`, 120_000);
    assert.equal(await answerOf('strict', 'ping'), 'Internal Server Error');

    const { connections } = await connectionsIn('secure');
    const planned = connections
      .filter(({ kind }) => kind === 'route')
      .map((one) => [one.router, one.code ?? one.result]);
    assert.deepEqual(Object.fromEntries(planned), { usual: 'works', lenient: 'works', strict: 'unknown-setting' });
  });
}
