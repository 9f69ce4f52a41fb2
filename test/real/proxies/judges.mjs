// Asks the real proxies whether they accept a configuration. They run without a swarm, and listen only on loopback.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { condaProgram } from '../../../scripts/test/conda.mjs';
import { until } from '../../ui/until.mjs';
import { tryRun } from '../lib/machine.mjs';
import { debianProxy } from '../lib/proxy-images.mjs';
import { filledText, traefikSetup } from './slips.mjs';

const checks = {
  nginx: (file, folder) => [
    'usr/sbin/nginx',
    '-t',
    '-e',
    'stderr',
    '-p',
    folder,
    '-c',
    file,
    '-g',
    `pid ${folder}/pid;`,
  ],
  haproxy: (file) => ['usr/sbin/haproxy', '-c', '-f', file],
  caddy: (file) => ['usr/bin/caddy', 'validate', '--adapter', 'caddyfile', '--config', file],
};

/** Returns `{ accepts, why }`. `folder` is empty, and takes the program's files. */
export async function judge(slip, folder) {
  if (slip.release) return judgeTraefik(slip, folder);

  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${folder};`);
  const text = filledText(slip, {
    server: '127.0.0.1',
    port: slip.kind === 'nginx' ? `127.0.0.1:${await freePort()}` : 80,
  });
  const file = path.join(folder, 'settings');
  // Even `nginx -t` creates its temporary folders.
  fs.writeFileSync(file, slip.kind === 'nginx' ? text.replace(/^http \{/m, `$& ${temporary.join(' ')}`) : text);

  const [program, ...args] = checks[slip.kind](file, folder);
  const { status, out, err } = await tryRun([...debianProxy(program), ...args], { cwd: folder, env: { HOME: folder } });
  return { accepts: status === 0, why: `${out}${err}`.trim().slice(0, 300) };
}

async function listening(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
}

async function freePort() {
  const server = http.createServer();
  const port = await listening(server);
  await once(server.close(), 'close');
  return port;
}

/** Answers Traefik as a manager with one labelled service would. */
function engineWith(Labels) {
  const network = { Id: 'n', ID: 'n', Name: 'edge', Spec: { Name: 'edge' } };
  const answers = {
    version: { Version: '28.0.0', ApiVersion: '1.47' },
    services: [
      {
        ID: 's',
        Spec: { Name: 'shop', Labels, EndpointSpec: { Mode: 'vip' } },
        Endpoint: { VirtualIPs: [{ NetworkID: 'n', Addr: '127.0.0.1/8' }] },
      },
    ],
    networks: [network],
    tasks: [
      {
        ID: 't',
        Slot: 1,
        Status: { State: 'running' },
        NetworksAttachments: [{ Network: network, Addresses: ['127.0.0.1/8'] }],
      },
    ],
  };
  return http.createServer((request, response) => {
    const name = new URL(request.url, 'http://engine').pathname.split('/').at(-1);
    response.writeHead(200, { 'content-type': 'application/json', 'api-version': '1.47' });
    response.end(JSON.stringify(answers[name] ?? {}));
  });
}

const loggedError = /ERR|level=error|"level":"error"/;

/** Traefik accepts a configuration if it starts and enables the router. */
async function judgeTraefik(slip, folder) {
  const line = slip.release.replace(/\.\d+$/, '');
  const program = await condaProgram(`traefik-${line}`, 'bin/traefik', `traefik=${slip.release}`);
  if (!program) throw new Error("micromamba couldn't fetch Traefik from conda-forge. See test/real/README.md.");

  const engine = engineWith(traefikSetup(slip, {}).labels);
  // The engine listens first, or it could get the port that was found free for the API.
  const enginePort = await listening(engine);
  const api = `127.0.0.1:${await freePort()}`;
  const place = { folder, api, web: '127.0.0.1:0', server: '127.0.0.1:1', engine: `tcp://127.0.0.1:${enginePort}` };
  const { flags, variables, files } = traefikSetup(slip, place);
  for (const [file, text] of Object.entries(files)) fs.writeFileSync(file, text);

  let log = '';
  let hasEnded = false;
  const traefik = spawn(program, flags, { cwd: folder, env: { HOME: folder, ...variables } });
  const ended = once(traefik, 'close').then(() => {
    hasEnded = true;
  });
  for (const stream of [traefik.stdout, traefik.stderr])
    stream.on('data', (text) => {
      log += text;
    });

  const verdict = async () => {
    const hadError = loggedError.test(log);
    await sleep(hadError ? 1_000 : 100);
    const routers = await fetch(`http://${api}/api/http/routers`)
      .then((answer) => answer.json())
      .catch(() => []);
    const router = routers.find(({ name }) => name.startsWith('shop@'));
    if (router) return { accepts: router.status === 'enabled', why: String(router.error ?? '') };
    return (hasEnded || hadError) && { accepts: false, why: log.trim().slice(-300) };
  };

  try {
    return await until(verdict, `Traefik to judge ${slip.kind}: ${slip.slip}`);
  } finally {
    traefik.kill('SIGKILL');
    await ended;
    engine.closeAllConnections();
    engine.close();
  }
}
