// Tests our docker CLI in its mode for real engines, against a mock engine. The expected results are those of CLI 28
// with engine 28.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { sh } from '../../program/sh';
import { readTar, writeTar } from '../../simulation/unix/archive/tar';

const time = 1_000_000_000;
const folder = writeTar([
  { name: 'data', kind: 'folder', mode: 0o700, time, data: new Uint8Array() },
  { name: 'data/key', kind: 'file', mode: 0o640, time, data: Buffer.from('new\n') },
]);
const hash = createHash('sha256').update('{"name":"pj_data","driver":"local"}').digest('hex');
const volume = JSON.stringify({ Labels: { 'com.docker.compose.config-hash': hash } });
let asked: (Pick<http.IncomingMessage, 'method' | 'headers'> & { readonly url: string; readonly body: Buffer })[] = [];
let cwd = '';

const engine = http.createServer(async (request, response) => {
  const { url = '', method, headers } = request;
  asked.push({ url, method, headers, body: await buffer(request) });
  response.setHeader('content-type', 'application/json');
  if (url.includes('names=cut')) response.write('half', () => response.destroy());
  else if (method === 'GET' && /archive|images\/get/.test(url)) response.end(folder);
  else if (url.endsWith('/auth')) response.end('{"IdentityToken":"token"}');
  else if (url.includes('/volumes/')) response.end(volume);
  else if (url.includes('/images/app/json')) response.end('{"Id":"app"}');
  else if (url.includes('/containers/json')) response.end('[]');
  else if (method === 'PUT' || /_ping|build|images\/create/.test(url)) response.end();
  else response.writeHead(404).end('{"message":"page not found"}');
});

beforeAll(() => once(engine.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => engine.close().closeAllConnections());
beforeEach(() => {
  asked = [];
  cwd = folderWith({});
});

async function run(script: string): Promise<string> {
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const host = `tcp://127.0.0.1:${(engine.address() as AddressInfo).port}`;
  const start = `export DOCKER_CONFIG=$PWD/settings; engine=${host}`;
  await sh(['--host', host, '-c', `${start}; ${script}`], { cwd, stdout: write, stderr: write });
  return said.replaceAll(cwd, '.');
}

const sent = (part: string) => asked.filter(({ url }) => url.includes(part));
const decoded = (header: unknown): unknown => JSON.parse(Buffer.from(String(header), 'base64url').toString());

describe.skipIf(process.platform === 'win32')('the docker CLI with --host, against a mock of a real engine', () => {
  it('docker cp and docker save keep private file modes, and never write through a symbolic link', async () => {
    expect(
      await run(`mkdir -p out/data; echo mine > own; ln -s ../../own out/data/key
        docker cp web:/data out; docker cp web:/data own/; docker save -o own cut 2> /dev/null; docker save -o image app
        ln -s own link; docker save -o link app; cat own; stat -c '%a %Y' out/data out/data/key; stat -c %a image; ls -A`),
    ).toBe(`stat ./own/: not a directory
failed to save image: cannot write to a symbolic link directly
mine
700 ${time}
640 ${time}
600
image
link
out
own
`);
  });

  it('docker cp and docker build send file modes and times, and build omits ignored files', async () => {
    await run(`mkdir -p app/keys; chmod 700 app/keys; touch app/secret; touch -d @${time} app/keys
      echo ./keys/../secret > app/.dockerignore; echo 'FROM alpine' > recipe; docker cp app/keys web:keys; docker build -f recipe app`);
    const [copy, build] = [sent('/archive').at(-1)!, sent('/build')[0]!];
    expect(copy.url).toContain('path=%2F&');
    expect(readTar(copy.body)).toMatchObject([{ name: 'keys', mode: 0o700, time, uid: process.getuid?.() }]);
    const context = new Map(readTar(build.body).map((entry) => [entry.name, entry]));
    expect(context.get('keys')).toMatchObject({ mode: 0o700, time, uid: 0 });
    expect(context.has('secret')).toBe(false);
    expect(Buffer.from(context.get('.dockerignore')!.data).toString()).toMatch(/secret\s+\.dockerfile\.\w+\n$/);
  });

  it('docker login stores credentials with mode 0600, and each pull and build sends them', async () => {
    const said = await run(`echo 'services: {web: {image: reg.test/app}}' > compose.yml
      { echo word | docker login -u me --password-stdin reg.test; docker run reg.test/app; docker compose pull; docker-compose pull
      echo 'FROM reg.test/app' | docker build -; } &> /dev/null; stat -c %a settings/config.json`);
    expect(said).toBe('600\n');
    const login = { username: 'me', password: '', identitytoken: 'token' };
    const pulls = sent('/images/create').map(({ headers }) => decoded(headers['x-registry-auth']));
    expect(pulls).toMatchObject([login, login, login]);
    expect(decoded(sent('/build')[0]!.headers['x-registry-config'])).toMatchObject({ 'reg.test': login });
  });

  it("login and logout don't change config.json if it is invalid or names a credential helper", async () => {
    const said = await run(`mkdir settings; echo '{"auths":{"reg.test":{}},"credsStore":"pass"}' > settings/config.json
      docker logout reg.test; docker login -u me --password-stdin reg.test <<< word
      docker service create --with-registry-auth reg.test/app; cat settings/config.json
      echo '{"auths":{},}' > settings/config.json; docker login -u me -p word reg.test &> /dev/null; cat settings/config.json`);
    expect(said).toMatch(/^(?:docker-credential-pass keeps the login .*\n){3}.*reg.test.*\n\{"auths":\{\},\}\n$/);
  });

  it('compose up keeps a volume that the real Compose created', async () => {
    await run(`echo '{name: pj, services: {web: {image: app, network_mode: none, volumes: ["data:/d"]}}, volumes: {data: {}}}' > compose.yml
      docker compose up -dy`);
    expect(sent('/volumes').map(({ method }) => method)).toEqual(['GET']);
  });

  it('docker-compose connects to the engine of the selected docker context', async () => {
    const said =
      await run(`echo 'services: {web: {image: app}}' > compose.yml; docker context create other --docker host=$engine/other
      docker-compose --context other ps; docker context use other; unset DOCKER_CONTEXT; docker context use other; docker-compose ps`);
    expect(said).toContain('This shell stays with the engine of --host');
    expect(sent('/containers/json').map(({ url }) => url.split('/')[1])).toEqual(['other', 'other']);
  });
});
