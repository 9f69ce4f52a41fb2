import { afterEach, describe, expect, it } from 'vitest';
import { writeTar } from '../../unix/archive/tar';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

const encoder = new TextEncoder();

async function build(files: Readonly<Record<string, string>>, query = 't=mine'): Promise<string> {
  const entries = Object.entries(files).map(([name, text]) => {
    return { name, kind: 'file', mode: 0o644, time: 0, data: encoder.encode(text) } as const;
  });
  const answer = lab.live.request('swarm-1', { method: 'POST', path: `/build?${query}`, body: writeTar(entries) });
  await lab.run(0);
  const { status, stream, json } = await answer;
  if (status !== 200) return (json as { message: string }).message;
  let said = '';
  stream!({ write: (chunk) => (said += String(chunk)), end: () => {}, onClose: () => {} });
  await lab.run(60);
  const lines = said.split('\r\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line).stream ?? JSON.parse(line).error ?? '').join('');
}

async function logsOf(image: string, seconds = 2): Promise<string> {
  const { Id } = await lab.must('POST', '/containers/create', { Image: image });
  await lab.askFor(seconds, 'POST', `/containers/${Id}/start`);
  const { daemon } = lab.live.cluster.machine('swarm-1');
  const { logs, status } = daemon.containers.get(Id);
  const lines = logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  return `${lines.join('\n')} (${status})`;
}

describe('docker build', () => {
  it('a repeated build uses the cache, unless a file changed or nocache is set', async () => {
    lab = await Lab.create({ nodes: 1 });
    const files = { Dockerfile: 'FROM alpine\nRUN sleep 1; date > /now\nCOPY a /\nCMD cat /now', a: '1' };
    const first = await build(files);
    const again = await build(files);
    const cached = (text: string) => text.match(/Using cache/g)?.length ?? 0;
    expect([cached(first), cached(again)]).toEqual([0, 3]);
    expect(again).toContain(first.slice(first.indexOf('Successfully built')));
    const idsIn = (text: string) => text.match(/^ ---> [0-9a-f]{12}$/gm);
    expect(idsIn(again)).toEqual(idsIn(first));
    expect(cached(await build({ ...files, a: '2' }))).toBe(0);
    expect(cached(await build(files, 't=mine&nocache=1'))).toBe(0);
  });

  it("an image's history shows each instruction and its values as a real engine does (recorded)", async () => {
    const instructions = [
      ...['FROM alpine', 'ARG A="x y"', 'ARG B', 'RUN echo a \\\n && echo b', 'RUN ["echo","q w"]'],
      ...['ENTRYPOINT ["echo"]', 'CMD x "y"', 'VOLUME /v /w', 'VOLUME ["/z"]', 'EXPOSE 80/udp 70', 'STOPSIGNAL INT'],
      ...['HEALTHCHECK --interval=5s --retries=3 CMD true', 'SHELL ["/bin/sh","-ec"]', 'ONBUILD RUN y', 'MAINTAINER z'],
      ...['ADD f /g/', 'COPY f d /h/', 'COPY d /i', 'COPY --chown=1:1 f /j', 'ENV a="b c" d=e', 'ENV k l m'],
      ...['LABEL q="r s"', 'WORKDIR w', 'WORKDIR u', 'COPY f .'],
    ];
    const files = { Dockerfile: `${instructions.join('\n')}\n`, f: 'f\n', 'd/1': '1\n' };
    const history = async (query: string) => {
      await build(files, `t=mine&labels={"x":"y"}${query}`);
      const steps: { CreatedBy: string; Comment: string }[] = await lab.get('/images/mine/history');
      const texts = steps.map(({ CreatedBy }) => CreatedBy.replace(/:[0-9a-f]{64}/, ''));
      return { texts: texts.slice(0, -2).reverse(), comment: steps[0]!.Comment };
    };
    const first = [
      '/bin/sh -c #(nop)  ARG A=x y',
      '/bin/sh -c #(nop)  ARG B',
      '|1 A=x y /bin/sh -c echo a  && echo b',
      '|1 A=x y echo q w',
      '/bin/sh -c #(nop)  ENTRYPOINT ["echo"]',
      '/bin/sh -c #(nop)  CMD ["/bin/sh" "-c" "x \\"y\\""]',
      '/bin/sh -c #(nop)  VOLUME [/v /w]',
      '/bin/sh -c #(nop)  VOLUME [/z]',
      '/bin/sh -c #(nop)  EXPOSE 70 80/udp',
      '/bin/sh -c #(nop)  STOPSIGNAL INT',
      '/bin/sh -c #(nop)  HEALTHCHECK &{[CMD-SHELL true] 5s 0s 0s 0s 3}',
      '/bin/sh -ec #(nop)  SHELL [/bin/sh -ec]',
      '/bin/sh -ec #(nop)  ONBUILD RUN y',
      '/bin/sh -ec #(nop)  MAINTAINER z',
      '/bin/sh -ec #(nop) ADD file in /g/ ',
      '/bin/sh -ec #(nop) COPY multi in /h/ ',
      '/bin/sh -ec #(nop) COPY dir in /i ',
      '/bin/sh -ec #(nop) COPY --chown=1:1 file in /j ',
      '/bin/sh -ec #(nop)  ENV a=b c d=e',
      '/bin/sh -ec #(nop)  ENV k=l m',
      '/bin/sh -ec #(nop)  LABEL q=r s',
      '/bin/sh -ec #(nop) WORKDIR /w',
      '/bin/sh -ec #(nop) WORKDIR /w/u',
      '/bin/sh -ec #(nop) COPY file in . ',
      '/bin/sh -ec #(nop)  LABEL x=y',
    ];
    lab = await Lab.create({ nodes: 1, profile: '28' });
    expect(await history('')).toEqual({ texts: first, comment: '' });
    expect(await lab.get('/images/mine/json')).toMatchObject({ Author: 'z', Config: { Shell: ['/bin/sh', '-ec'] } });
    const { texts, comment } = await history('&version=2');
    expect([texts[2], texts[15], comment]).toEqual([
      'RUN |1 A=x y /bin/sh -c echo a  && echo b # buildkit',
      'COPY f d /h/ # buildkit',
      'buildkit.dockerfile.v0',
    ]);
  });

  it('removing an image deletes its steps and layers, except those of another image (recorded)', async () => {
    lab = await Lab.create({ nodes: 1, profile: '28' });
    await build({ Dockerfile: 'FROM alpine\nENV a=b\nRUN echo 1 > /1' }, 't=below');
    await build({ Dockerfile: 'FROM below\nLABEL a=b\nCOPY Dockerfile /\nCMD x' }, 't=above');
    const [last, copy, label] = (await lab.get('/images/above/history')).map(({ Id }: { Id: string }) => Id);
    const deleted = (id: unknown) => ({ Deleted: id });
    expect(await lab.must('DELETE', '/images/above')).toEqual([
      ...[{ Untagged: 'above:latest' }, deleted(last), deleted(copy)],
      ...[deleted(expect.stringMatching(/^sha256:/)), deleted(label)],
    ]);
    const below = await lab.must('DELETE', '/images/below');
    expect(below).toHaveLength(4);
    expect(below).toContainEqual({ Untagged: 'below:latest' });
  });

  it('a multi-stage build produces an image with the files, user, variables and command of its Dockerfile', async () => {
    lab = await Lab.create({ nodes: 1 });
    const said = await build(
      {
        Dockerfile: `ARG TAG=3
FROM alpine:$TAG AS tools
WORKDIR /made
RUN <<EOF
adduser -D app
echo "by $(whoami)" > who
EOF
FROM tools
ARG WHO=nobody
ENV GREETING="hello $WHO" \\
    # Comments may stand here.
    OTHER=x
COPY --chown=app --chmod=755 *.sh bin/
COPY --from=0 /made/who /who
USER app
LABEL a=b
ENTRYPOINT ["bin/start.sh"]
CMD ["one", "two"]
`,
        'start.sh':
          '#!/bin/sh\necho $GREETING, $* as $(whoami) in $PWD\ncat /who; ls -l /made/bin | tail -n 1 | cut -c1-19\n',
      },
      `t=mine&t=other:1&buildargs=${encodeURIComponent('{"WHO":"me"}')}`,
    );
    expect(said).toMatch(/Step 6\/13 : ARG WHO[\s\S]*Successfully tagged mine:latest\nSuccessfully tagged other:1\n$/);
    expect(await logsOf('other:1')).toBe('hello me, one two as app in /made\nby root\n-rwxr-xr-x    1 app (exited)');
    const { Config, Id } = await lab.get('/images/mine/json');
    expect(Config).toMatchObject({ Labels: { a: 'b' }, Entrypoint: ['bin/start.sh'], WorkingDir: '/made' });
    await build({ Dockerfile: 'FROM mine\nCOPY a /\n', a: '1' });
    expect((await lab.get('/images/mine/json')).Id).not.toBe(Id);
  });

  it('a build parses quotes, backslashes and variables in ENV, LABEL, USER and options as a shell does', async () => {
    lab = await Lab.create({ nodes: 1 });
    const Dockerfile = String.raw`FROM alpine
ARG TWO="x y" OWNER=7
ENV A='' B='$TWO "z"' C=$TWO D=p\ q E="'$TWO' \d \$"
ENV F "old form"
ENV G="${'$'}{TWO#x }${'$'}{TWO%% *}${'$'}{TWO//?/.}"
EXPOSE 8080:80 53-54/UDP
LABEL "a.b"='c d'
COPY --chown=$OWNER a /
USER "nobody"
CMD stat -c %u /a`;
    await build({ Dockerfile, a: '' });
    const { Env, Labels, User, ExposedPorts } = (await lab.get('/images/mine/json')).Config;
    expect(Object.keys(ExposedPorts).sort()).toEqual(['53/udp', '54/udp', '80/tcp']);
    expect(Env.slice(1)).toEqual(['A=', 'B=$TWO "z"', 'C=x y', 'D=p q', "E='x y' \\d $", 'F=old form', 'G=yx...']);
    expect([Labels, User, await logsOf('mine')]).toEqual([{ 'a.b': 'c d' }, 'nobody', '7 (exited)']);
    expect(await build({ Dockerfile: 'FROM alpine\nENV A=1 b' })).toContain(
      `line 2: Syntax error - can't find = in "b"`,
    );
  });

  it('an Alpine image honours TZ only after the build installs tzdata', async () => {
    lab = await Lab.create({ nodes: 1 });
    await build({
      Dockerfile: 'FROM alpine\nENV TZ=Asia/Tokyo\nRUN date +%z > /a; apk add tzdata\nCMD cat /a; date +%z',
    });
    expect(await logsOf('mine')).toBe('+0000\n+0900 (exited)');
  });

  it('COPY skips Dockerfile and .dockerignore if they are ignored, although clients always send them', async () => {
    lab = await Lab.create({ nodes: 1 });
    const Dockerfile = 'FROM alpine\nWORKDIR /src\nCOPY . .\nCMD ["ls", "-A"]\n';
    await build({ Dockerfile, '.dockerignore': 'Docker*\n.dockerignore\n', a: '1' });
    expect(await logsOf('mine')).toBe('a (exited)');
    await build({ Dockerfile, '.dockerignore': '', a: '1' });
    expect(await logsOf('mine')).toBe('.dockerignore\nDockerfile\na (exited)');
  });

  it('a build prints stderr in red, and adds extra hosts to /etc/hosts', async () => {
    lab = await Lab.create({ nodes: 1 });
    const said = await build(
      { Dockerfile: 'FROM alpine\nRUN grep db /etc/hosts >&2' },
      't=mine&extrahosts=db:10.9.8.7',
    );
    expect(said).toContain('\x1b[91m10.9.8.7\tdb\n\x1b[0m');
  });

  it('a built image runs the server of its base image, and an unknown program just keeps running', async () => {
    lab = await Lab.create({ nodes: 1 });
    await build({
      Dockerfile: `FROM node:20 AS build
COPY package* ./
RUN npm ci && npm run build
FROM nginx:alpine
COPY --from=build /app/dist /usr/share/nginx/html
COPY run.sh /
CMD ["sh", "/run.sh"]
`,
      'run.sh': 'echo configured\nexec nginx -g "daemon off;"\n',
      'package.json': '{"scripts":{"build":"vite"}}',
      'package-lock.json': '{}',
    });
    expect(await logsOf('mine')).toMatch(/^configured\n[\s\S]*start worker processes[\s\S]* \(running\)$/);
    await build({ Dockerfile: 'FROM python:3-alpine\nRUN pip install flask\nEXPOSE 5000\nCMD flask run\n' }, 't=app');
    expect(await logsOf('app')).toBe(' (running)');
  });

  it('a built image can run a program that ADD or wget downloaded from the internet', async () => {
    lab = await Lab.create({ nodes: 1 });
    const address = 'https://example.test/v1/starter';
    const start = 'ENTRYPOINT ["/starter", "--"]\nCMD ["sleep", "9"]\n';
    await build({ Dockerfile: `FROM alpine\nADD --chmod=755 ${address}?x=1 /\n${start}` });
    expect(await logsOf('mine')).toBe(' (running)');
    await build({ Dockerfile: `FROM alpine\nRUN wget -q ${address} && chmod +x starter\n${start}` }, 't=other');
    expect(await logsOf('other')).toBe(' (running)');
  });

  it('a built image can be pulled by other nodes only after it is pushed to a registry', async () => {
    lab = await Lab.create({ nodes: 2 });
    await build({ Dockerfile: 'FROM alpine\nRUN echo made > /f\nCMD cat /f\n' }, 't=127.0.0.1:5000/my/app');
    const pull = (node: string) =>
      lab.askFor(5, 'POST', '/images/create?fromImage=127.0.0.1:5000/my/app&tag=latest', node);
    expect((await pull('swarm-2')).json.message).toContain('dial tcp 127.0.0.1:5000: connect: connection refused');
    const ports = [{ TargetPort: 5000, PublishedPort: 5000 }];
    await lab.service('registry', { Image: 'registry:2' }, { spec: { EndpointSpec: { Ports: ports } } });
    await lab.run(10);
    expect((await pull('swarm-2')).json.message).toContain('manifest unknown');
    await lab.must('POST', '/images/127.0.0.1:5000/my/app/push?tag=latest');
    expect((await pull('swarm-2')).status).toBe(200);
    const { Id } = await lab.get('/images/127.0.0.1:5000/my/app/json');
    expect((await lab.get('/images/127.0.0.1:5000/my/app/json', 'swarm-2')).Id).toBe(Id);
    const registry = await lab.container('registry.1');
    const { output } = await lab.exec(registry, ['wget', '-qO-', 'localhost:5000/v2/_catalog']);
    expect(output.trim()).toBe('{"repositories":["my/app"]}');
  });

  it.each([
    ['FROM alpine\nRUN true\nRUN crul x\n', "The command '/bin/sh -c crul x' returned a non-zero code: 127"],
    ['FROM alpine\n\nCOPY a /\n', 'COPY failed: file not found in build context'],
    ['FROM node\nRUN npm ci\n', 'The `npm ci` command can only install with an existing package-lock.json'],
    ['FROM python\nRUN pip install -r list.txt\n', "No such file or directory: 'list.txt'"],
    ['FROM node\nRUN echo {} > package.json\nRUN npm i && npm run x\n', 'npm error Missing script: "x"'],
    [
      `FROM node\nRUN echo '{"scripts":{"prepare":"npm run build","build":"tsc"}}' > package.json\nRUN yarn --prod\n`,
      'Compiles the current project (tsconfig.json in the working directory.)',
    ],
    ['FROM alpine\nFOO x\n', 'dockerfile parse error on line 2: unknown instruction: FOO'],
    ['RUN x\n', 'no build stage in current context'],
    ['', 'the Dockerfile (Dockerfile) cannot be empty'],
  ])('a build fails with the expected error for the Dockerfile %j', async (Dockerfile, why) => {
    lab = await Lab.create({ nodes: 1 });
    expect(await build({ Dockerfile })).toContain(why);
  });

  it('a build refuses an unknown platform', async () => {
    lab = await Lab.create({ nodes: 1 });
    const why = await build({ Dockerfile: 'FROM alpine\n' }, 'platform=foo');
    expect(why).toBe('"foo": unknown operating system or architecture: invalid argument');
  });

  it('pulling moby/buildkit is refused with the advice to run "docker buildx use default"', async () => {
    lab = await Lab.create({ nodes: 1 });
    const { json } = await lab.ask('POST', '/images/create?fromImage=moby%2Fbuildkit&tag=buildx-stable-1');
    expect(json.message).toContain('docker buildx use default');
  });

  it("a build from the docker command's built-in BuildKit client gets the advice to install buildx", async () => {
    lab = await Lab.create({ nodes: 1 });
    expect(await build({}, 'version=2&remote=client-session')).toContain('install the buildx plugin');
  });

  it('/session and /grpc upgrade only to h2c, and refuse other protocols', async () => {
    lab = await Lab.create({ nodes: 1 });
    const status = async (path: string, upgrade: string) =>
      (await lab.live.request('swarm-1', { method: 'POST', path, headers: { upgrade } })).status;
    expect([await status('/session', 'h2c'), await status('/grpc', 'h2c')]).toEqual([101, 101]);
    expect([await status('/session', 'tcp'), await status('/grpc', 'tcp')]).toEqual([400, 500]);
  });
});
