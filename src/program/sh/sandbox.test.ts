// Runs scripts for a real swarm on a simulated one, and checks that a stand-in for the real engine and the user's home
// stay untouched.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { writeTar } from '../../simulation/unix/archive/tar';
import { sh } from '.';
import { runScript } from './testing/run';

let folder: string;
let home: string;
let socket: string;
let tcp: string;
const asked: string[] = [];
const engines: http.Server[] = [];

/** Starts a fake engine that accepts and records every request. Only a simulated engine has `/lab` routes. */
async function engine(place: string | number, builds = '{}'): Promise<http.Server> {
  const server = http.createServer(({ method, url = '' }, response) => {
    asked.push(`${method} ${url}`);
    const status = builds !== '{}' && url.includes('/lab/') ? 404 : 200;
    const info = '{"Swarm":{"LocalNodeState":"inactive"}}';
    const other = /\/(images|containers)\/json/.test(url) ? '[]' : url.endsWith('/info') ? info : '{}';
    const text = url.includes('/build?') ? builds : other;
    response.writeHead(status, { 'content-type': 'application/json', 'api-version': '1.50' }).end(text);
  });
  await new Promise<void>((resolve) =>
    typeof place === 'string' ? server.listen(place, resolve) : server.listen(place, '127.0.0.1', resolve),
  );
  engines.push(server);
  return server;
}

beforeAll(async () => {
  folder = folderWith({});
  home = path.join(folder, 'home');
  socket = `unix://${folder}/real.sock`;
  await engine(`${folder}/real.sock`);
  tcp = `tcp://127.0.0.1:${((await engine(0)).address() as AddressInfo).port}`;
  const context = path.join(home, '.docker/contexts/meta', createHash('sha256').update('prod').digest('hex'));
  fs.mkdirSync(context, { recursive: true });
  const meta = { Name: 'prod', Metadata: {}, Endpoints: { docker: { Host: tcp, SkipTLSVerify: false } } };
  fs.writeFileSync(path.join(context, 'meta.json'), JSON.stringify(meta));
  const auths = { 'registry.test': { auth: btoa('me:the real password') } };
  fs.writeFileSync(path.join(home, '.docker/config.json'), JSON.stringify({ auths, currentContext: 'prod' }));
  fs.mkdirSync(path.join(folder, 'work'));
  vi.stubEnv('HOME', home);
  vi.stubEnv('DOCKER_CONFIG', undefined);
  vi.stubEnv('DOCKER_HOST', tcp);
});
beforeEach(() => void asked.splice(0));
afterAll(() => {
  vi.unstubAllEnvs();
  for (const server of engines) {
    server.closeAllConnections();
    server.close();
  }
});

async function run(script: string, ...options: string[]): Promise<{ readonly status: number; readonly said: string }> {
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const place = { cwd: path.join(folder, 'work'), stdout: write, stderr: write };
  return { status: await sh([...options, '-c', script], place), said };
}

/** Lists every file and folder in the home folder, with its content and modification time. */
function picture(place = home): string[] {
  return fs.readdirSync(place, { withFileTypes: true }).flatMap((entry) => {
    const one = path.join(place, entry.name);
    const { mtimeMs, mode } = fs.lstatSync(one);
    const text = entry.isFile() ? fs.readFileSync(one, 'utf8') : '';
    return [`${one} ${mtimeMs} ${mode} ${text}`, ...(entry.isDirectory() ? picture(one) : [])];
  });
}

it.each([
  ['-H with a socket', () => `docker -H ${socket} service rm web`],
  ['-H with an address', () => `docker -H ${tcp} service rm web`],
  ['DOCKER_HOST', () => `DOCKER_HOST=${tcp} docker service rm web`],
  ['an exported DOCKER_HOST', () => `export DOCKER_HOST=${socket}; docker service rm web`],
  ['a context', () => 'docker --context prod service rm web'],
  ['docker context use', () => 'docker context use prod && docker service rm web'],
  ['docker-compose -H', () => `echo 'services: {a: {image: nginx}}' > c.yml; docker-compose -H ${tcp} -f c.yml up -d`],
  [
    'the address of a removed machine',
    () =>
      `docker-machine create gone >/dev/null; a=$(docker-machine url gone); docker-machine rm -y gone >/dev/null; docker -H $a ps`,
  ],
])("a script in the simulation can't reach a real engine through %s", async (_, script) => {
  const before = picture();
  const { status, said } = await run(script());
  expect(said).toContain('swarmscope sh --host');
  expect(status).not.toBe(0);
  expect(asked).toEqual([]);
  expect(picture()).toEqual(before);
});

it("curl in the simulation doesn't reach a real engine, even with DOCKER_HOST set", async () => {
  const { status } = await run(`DOCKER_HOST=${tcp} curl -s ${tcp.replace('tcp', 'http')}/info`);
  expect({ status, asked }).toEqual({ status: 7, asked: [] });
});

it.each([
  ['a login', 'docker login -u ci -p x registry.test; docker logout registry.test'],
  [
    'contexts',
    'docker context create two --docker host=tcp://swarm-2:2376; docker context use two; docker context rm -f prod',
  ],
  [
    'a redirection',
    "mkdir -p ~/.docker; echo '{}' > ~/.docker/config.json; echo x >> ~/.docker/notes; rm -rf ~/.docker",
  ],
  [
    '--config or DOCKER_CONFIG',
    'docker --config ~/.docker login -u ci -p x registry.test; DOCKER_CONFIG=$HOME/.docker docker logout',
  ],
  [
    'a symbolic link',
    'ln -sfn ~/.docker link; docker --config $PWD/link login -u ci -p x registry.test; mv link/config.json .',
  ],
])("a script doesn't change the user's real Docker settings through %s", async (_, script) => {
  const before = picture();
  await run(script);
  expect(picture()).toEqual(before);
  expect(asked).toEqual([]);
});

it('the simulation has its own Docker settings, with contexts that point to its machines', async () => {
  const script = `docker login -u ci -p x registry.test > /dev/null 2>&1; grep -c registry.test ~/.docker/config.json
    docker context create two --docker host=ssh://root@swarm-2 > /dev/null 2>&1; docker context use two 2> /dev/null
    docker info --format '{{.Name}}'; docker -H unix:///var/run/docker.sock info --format '{{.Name}}'`;
  expect((await run(script)).said).toBe('1\ntwo\nswarm-2\nswarm-1\n');
});

it('sh --host sends docker commands to the real engine that it names', async () => {
  await run('docker ps', '--host', tcp);
  expect(asked).not.toEqual([]);
});

it('with a real engine, nsenter containers, swarm join and swarm leave are sent to it unchanged', async () => {
  const server = await engine(0, '');
  const script = `docker run --privileged -v /var/run/docker/netns:/n alpine nsenter --net=/n/ingress_sbox ip a
    docker swarm join --token SWMTKN-1-xxx 10.0.0.9:2377; docker swarm leave`;
  await run(script, '--host', `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const changes = asked.filter((one) => !/^(?:GET|HEAD)/.test(one)).join();
  expect(changes.match(/containers\/create|swarm\/\w+|lab/g)).toEqual([
    'containers/create',
    'swarm/join',
    'swarm/leave',
  ]);
});

it('with a real engine, the shell refuses commands that only work on simulated machines', async () => {
  const server = await engine(0, '');
  const host = `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`;
  // These commands only read, so they change no real file even if the refusal is broken.
  const refused = ['systemctl is-active docker', 'sudo ufw status', 'env /bin/df', 'hostname -I', 'git -C . pull'];
  const allowed = ['hostname -s', 'sudo ls', 'git --version'];
  const script = [...refused, ...allowed].map((command) => `${command} >/dev/null; echo $?`).join('\n');
  const why = 'works on simulated machines only; this engine is a real one: use a terminal of your own';
  const names = ['systemctl', 'ufw', 'df', 'hostname -I', 'git pull'];
  expect((await run(script, '--host', host)).said).toBe(
    `${names.map((name) => `${name}: ${why}\n126\n`).join('')}0\n0\n0\n`,
  );
});

it('with a real engine, the shell reads real files and sockets, and refuses imitated programs', async () => {
  const server = await engine(0, '');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const refused = [
    `date -s 0|echo > /dev/tcp/${address.replace(':', '/')}|nc -z ${address.replace(':', ' ')}|psql --version`,
    'python3 -m venv venv|node -v|git config user.name me|flock lock true|docker buildx create --use',
    `curl -s https://${address}/secret`,
    'touch a; shred -u a|ln a b|cp -al a b|rm a; false',
  ].flatMap((line) => line.split('|'));
  const files = ['/etc/group', `/proc/${process.pid}/cmdline`].filter((file) => fs.existsSync(file));
  const script = `${refused.map((command) => `(${command}) &> /dev/null && echo '${command}'`).join('\n')}
    cat ${files.join(' ')} | cksum; ls /run/docker/netns/none 2>&1 | grep simul
    curl -s --unix-socket ../real.sock http://localhost/own | python3 -m json.tool
    echo 'services: {a: {build: ., image: own}}' > compose.yml; echo FROM alpine > Dockerfile
    docker-compose ls 2>&1 | grep 'Compose 2'; docker compose build --push &> /dev/null; rm compose.yml Dockerfile`;
  const before = picture();
  const { said } = await run(script, '--host', `tcp://${address}`);
  const size = Buffer.concat(files.map((file) => fs.readFileSync(file))).length;
  expect(said).toMatch(new RegExp(`^# .* wasn't asked.*\n\\d+ ${size}\n{}\n$`));
  expect(asked.filter((one) => !/lab\/clock|_ping/.test(one)).map((one) => one.replace(/\?.*/, ''))).toEqual([
    'GET /own',
    'POST /v1.50/build',
    'POST /v1.50/images/docker.io/library/own/push',
  ]);
  expect(picture()).toEqual(before);
});

it('a build on a real engine deletes no images there', async () => {
  const lines = [
    { status: 'Status: Downloaded newer image for alpine:latest' },
    { aux: { ID: `sha256:${'1'.repeat(64)}` } },
  ];
  const server = await engine(0, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  const host = `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`;
  await run("printf 'FROM alpine\\n' | docker build -t own -", '--host', host);
  expect(asked.filter((one) => one.includes('/build?'))).toHaveLength(1);
  expect(asked.filter((one) => one.startsWith('DELETE'))).toEqual([]);
});

it('Docker contexts are saved with a served simulation, and the shell reaches its nodes by their sockets', async () => {
  const simulation = await openSimulation();
  const listeners = await Promise.all(
    ['swarm-1', 'swarm-2'].map(async (name) => {
      const place = { kind: 'unix', path: `${folder}/${name}.sock` } as const;
      const listener = await listenHttp(place, (request) => simulation.live.request(name, request));
      simulation.live.hosts.set(name, listener.address);
      return listener;
    }),
  );
  const [host, other] = listeners.map(({ address }) => address) as [string, string];
  const before = picture();
  await run('docker context create kept --docker host=tcp://swarm-2:2376', '--host', host);
  const again = await openSimulation({ journal: simulation.live.journal });
  expect(Object.values(again.cluster.dockerFolder).join()).toContain('"kept"');
  const script = `docker --context kept info --format '{{.Name}}'; docker -H ${other} info --format '{{.Name}}'; docker -H ${tcp} ps`;
  expect((await run(script, '--host', host)).said).toMatch(
    /^swarm-2\nswarm-2\nCannot connect to the Docker daemon at .*\n.*swarmscope sh --host/,
  );
  await run('echo x > ~/note', '--host', host);
  expect((await run('cat ~/note', '--host', host)).said).toBe('x\n');
  expect(picture()).toEqual(before);
  expect(asked).toEqual([]);
  await Promise.all(listeners.map((listener) => listener.close()));
  await Promise.all([simulation.close(), again.close()]);
});

it('a script can change real files only inside its own folder', async () => {
  const base = folderWith({});
  const [own, other] = [path.join(base, 'own'), path.join(base, 'other')];
  for (const folder of [own, path.join(other, 'deep')]) fs.mkdirSync(folder, { recursive: true });
  for (const file of ['own/a', 'other/a', 'other/b', 'other/deep/c']) fs.writeFileSync(path.join(base, file), 'old\n');
  const { out, err } = await runScript(
    own,
    `o=${other}; echo more >> $o/a; cat $o/a; chmod 600 $o/b; mv $o/b $o/moved; cat $o/moved; echo new > $o/new; mkdir -p $o/x/y; echo z > $o/x/y/z
    rm -rf $o/deep; ls $o; rm -rf $o/x ${base}/oth*; ls $o 2>&1 | wc -l; echo over > a; rm -f $o/a; mkdir -p $o; echo again > $o/a; cat $o/a`,
  );
  const left = fs.readdirSync(other, { recursive: true }).sort();
  const texts = ['own/a', 'other/a', 'other/b', 'other/deep/c'].map((file) =>
    fs.readFileSync(path.join(base, file), 'utf8'),
  );
  const { mode } = fs.statSync(path.join(other, 'b'));
  fs.rmSync(base, { recursive: true });
  expect(err.match(/the real one stays/g)).toHaveLength(1);
  expect(out).toBe('old\nmore\nold\na\nmoved\nnew\nx\n1\nagain\n');
  expect(texts).toEqual(['over\n', 'old\n', 'old\n', 'old\n']);
  expect(left).toEqual(['a', 'b', 'deep', 'deep/c']);
  expect(mode & 0o777).not.toBe(0o600);
});

it('no kind of change reaches a real path outside the folder or in .git, and the script sees each', async () => {
  const own = path.join(home, 'project');
  for (const name of ['.git/hooks', 'inner/.git', '../other']) fs.mkdirSync(path.join(own, name), { recursive: true });
  for (const name of ['mine', '.git/config', '../other/old']) fs.writeFileSync(path.join(own, name), 'old\n');
  const links = { out: '../other', hooks: '.git/hooks', old: '../other/old', nowhere: '../other/absent' };
  for (const [name, target] of Object.entries(links)) fs.symlinkSync(target, path.join(own, name));

  const changes = [
    'echo x > @',
    'echo x >> @',
    'mkdir -p @/a/b && echo x > @/a/b/c',
    'cp mine @',
    'ln -s mine @',
    'touch @ && chmod +x @ && test -x @',
    'echo x | tee @ >/dev/null',
  ];
  const places = ['~/.', '../other/', '.git/hooks/', 'out/', 'hooks/', 'inner/.git/', `${folder}/scratch`];
  const lines = places.flatMap((place) =>
    changes.map((change, index) => `${change} && ls -d @ >/dev/null`.replaceAll('@', `${place}new${index}`)),
  );
  const script = `#!/bin/bash\nset -e\n${lines.join('\n')}
    for file in old nowhere .git/config .GIT; do echo x >> $file; chmod 600 $file; done; cat old
    mv mine ~/moved; rm -r inner .git; cat ~/moved; ls -A`;
  const before = picture(folder);

  const { out, err, status } = await runScript(own, script);
  expect([status, out]).toEqual([0, 'old\nx\nold\n.GIT\nhooks\nnowhere\nold\nout\n']);
  expect(err).toMatch(/^# \S+new0: the real one stays as it is.*\n$/);
  expect(picture(folder)).toEqual(before);

  expect((await runScript(home, 'echo x > .bash_profile; cat .bash_profile')).out).toBe('x\n');
  expect(picture(folder)).toEqual(before);

  await runScript(own, 'echo x > ~/draft; mv ~/draft made; rm out');
  expect(['made', 'out'].map((name) => fs.existsSync(path.join(own, name)))).toEqual([true, false]);
  fs.rmSync(own, { recursive: true });
});

it('on a real engine, a change outside the folder or in .git fails, and one inside it is real', async () => {
  const host = `tcp://127.0.0.1:${((await engine(0, '')).address() as AddressInfo).port}`;
  const own = path.join(home, 'project');
  for (const name of ['.git/hooks', '../outside']) fs.mkdirSync(path.join(own, name), { recursive: true });
  for (const name of ['mine', '.git/hooks/old', '../outside/old', '../old', '../../old'])
    fs.writeFileSync(path.join(own, name), 'old\n');
  fs.symlinkSync('../outside', path.join(own, 'out'));

  const ofAny = ['echo x > @', 'echo x >> @', 'cp mine @', 'ln -sf mine @', 'echo x | tee @', 'mv mine @', 'touch @'];
  const ofOld = ['rm @', 'mv @ taken', 'chmod 600 @', 'sed -i s/o/x/ @'];
  const ofNew = ['mkdir -p @/a', 'tar cf @ mine'];
  const fill = (changes: string[], file: string) => changes.map((change) => change.replaceAll('@', file));
  const lines = ['~/', '../outside/', '.git/hooks/', 'out/'].flatMap((place) => [
    ...fill([...ofAny, ...ofOld], `${place}old`),
    ...fill([...ofAny, ...ofNew], `${place}new`),
  ]);
  lines.push(...fill([...ofAny, ...ofOld], `${folder}/old`), `mv mine ${folder}/new`, 'rm -r .git');
  const script = `#!/bin/bash\n${lines.map((line) => `(${line}) &> /dev/null && echo '${line}'`).join('\n')}; true`;
  const before = picture(folder);

  expect((await runScript(own, script, '--host', host)).out).toBe('');
  expect((await runScript(own, 'echo x > ~/new', '--host', host)).err).toContain('only in its own folder');
  expect((await runScript(home, 'echo x > .bash_profile', '--host', host)).status).toBe(1);
  expect(picture(folder)).toEqual(before);

  // New temporary files and Docker's settings last as long as the shell.
  const steps = `set -e; d=$(mktemp -d -p ${folder}); echo x > $d/a; echo y >> $d/a; mv $d/a $d/b; cp $d/b $d/c; ls $d
    docker context create two --docker host=${host} &> /dev/null; docker context ls -q; docker context rm -f prod
    echo z > /dev/null; mv $d/b made; rm -r $d; test ! -e $d; echo z >> made`;
  const { out, err } = await runScript(own, steps, '--host', host);
  expect([out, err]).toEqual(['b\nc\ndefault\nprod\ntwo\nprod\n', expect.stringContaining('only this shell has')]);
  expect(fs.readFileSync(path.join(own, 'made'), 'utf8')).toBe('x\ny\nz\n');
  const isElsewhere = (entry: string) => !entry.startsWith(own);
  expect(picture(folder).filter(isElsewhere)).toEqual(before.filter(isElsewhere));
  fs.rmSync(own, { recursive: true });
});

it('docker cp refuses an archive from the engine whose paths lead outside the target folder', async () => {
  const entry = { mode: 0o755, time: 0, data: new Uint8Array() };
  const top = { ...entry, name: 'd', kind: 'folder' } as const;
  const archives = [
    writeTar([top, { ...entry, name: 'd/../stray', kind: 'file' }]),
    writeTar([top, ...['d/up', 'd/up/stray'].map((name) => ({ ...entry, name, kind: 'link' as const, target: '..' }))]),
  ];
  const server = await engine(0);
  server.removeAllListeners('request');
  server.on('request', ({ method, url = '' }, response) => {
    const isArchive = method === 'GET' && url.includes('/archive');
    response
      .writeHead(url.includes('/lab/') ? 404 : 200, { 'api-version': '1.50' })
      .end(isArchive ? archives.shift() : '{}');
  });
  const host = `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { said } = await run('docker cp box:/d out; docker cp box:/d out', '--host', host);
  expect(said.match(/invalid path.*/g)?.map((line) => line.split(': ')[1])).toEqual(['d/../stray', 'd/up/stray']);
  expect(fs.readdirSync(path.join(folder, 'work'))).not.toContain('stray');
});
