import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { run } = emptyFolder();

it('a RUN step can read its build secrets, and the image contains none of them', async () => {
  const { out } = await run(`mkdir secret; cd secret; echo hush > ../key
    cat > Dockerfile <<'END'
FROM alpine
COPY . /all
RUN --mount=type=secret,id=a --mount=type=secret,id=b,env=B,required --mount=type=secret,id=c \\
  --mount=type=secret,id=a,target=/opt/a,mode=0440 echo $(cat /run/secrets/*) $B $(stat -c %a /opt/a) | tr a-z A-Z > /saw
END
    look() { docker run --rm $1 sh -c 'cat /saw; ls -A /all /opt; test -e /run/secrets || echo gone$B' | xargs; docker save $1 | grep -ac -e hush -e quiet; }
    docker build -q --secret id=a,src=../key . 2>&1 | tail -1
    T=quiet docker build -q --secret id=a,src=/dev/stdin --secret id=b,env=T -t one . < ../key > /dev/null; look one
    echo '{services: {two: {image: two, build: {secrets: [a, {source: t, target: b}]}}}, secrets: {a: {file: ../key}, t: {environment: TOKEN}}}' > compose.yml
    echo TOKEN=quiet > .env; docker compose build -q; docker run --rm two cat /saw`);
  expect(out.split('\n')).toEqual([
    'ERROR: failed to build: failed to solve: secret b: not found',
    ...['HUSH QUIET 440 /all: Dockerfile /opt: gone', '0', 'HUSH QUIET 440', ''],
  ]);
});

it('a build can tag its image with the name of its base image', async () => {
  const { out } = await run(`printf 'FROM alpine\\nRUN echo hi > /x' | docker build -q -t alpine - > /dev/null
    docker images -a --format {{.Repository}}:{{.Tag}}; docker run alpine cat /x`);
  expect(out).toBe('alpine:latest\nhi\n');
});

it("COPY with a wildcard fails if the pattern's directory doesn't exist", async () => {
  const { out } = await run(`mkdir b; cd b; printf 'FROM alpine\\nCOPY target/*.jar /a/' > Dockerfile
    docker build . >/dev/null; echo $?; mkdir target; docker build . >/dev/null; echo $?`);
  expect(out).toBe('1\n0\n');
});

it('get.docker.com installs the docker client in a build, and rabbitmq-plugins works with --offline', async () => {
  const { out } =
    await run(`printf 'FROM ubuntu\nRUN apt update && apt install -y curl\nRUN curl -fsSL https://get.docker.com | sh' | docker build -qt own - >/dev/null
    docker run own bash -c 'docker --version'; docker run rabbitmq sh -c 'rabbitmq-plugins enable --offline rabbitmq_prometheus && echo on'`);
  expect(out).toMatch(/^Docker version .*\nOffline change.*\non\n$/);
});

it('BuildKit skips a large file that no COPY names, and apk fetches the indexes of its Alpine release', async () => {
  const { out } = await run(`mkdir -p /data/c/d; cd /data/c; echo hi > d/a; truncate -s 300M unused
    printf 'FROM alpine:3.18\\nCOPY ./d/a /\\n' > Dockerfile; docker build -q -t x . > /dev/null
    docker run --rm x sh -c 'cat /a; apk update' | sed -n 1,2p
    echo 'COPY . /' >> Dockerfile; docker build -q . 2>&1 | grep -c '256 MB'`);
  expect(out).toBe('hi\nfetch alpine/v3.18/main/x86_64/APKINDEX.tar.gz\n1\n');
});

it("docker build and docker buildx build make images and print BuildKit's or the classic builder's output", async () => {
  const { out, err } = await run(`
    mkdir app; cd app; echo hi > a; printf 'FROM alpine AS one\\nRUN echo made; echo it > /b\\nFROM alpine\\nCOPY --from=one /b /\\nCOPY a /\\nCMD ["cat", "/a", "/b"]\\n' > Dockerfile
    docker build -t new . && docker run --rm new; docker images --format '{{.Repository}}'; DOCKER_BUILDKIT=0 docker build -t old . | tail -1
    docker buildx create --name own --use; docker buildx build -t gone .; docker images -q gone
    printf 'FROM alpine\\nRUN exit 4' | docker build -q -; echo $?; cd ..; rm -r app`);
  expect(out).toBe('hi\nit\nnew\nSuccessfully tagged old:latest\nown\n1\n');
  expect(err).toMatch(/#(\d) \[one 2\/2\] RUN echo made; echo it > \/b\n#\1 0\.\d+ made\n#\1 DONE/);
  expect(err).toMatch(/writing image sha256:\w{64} done\n#\d+ naming to docker.io\/library\/new done/);
  expect(err).toContain('No output specified with docker-container driver');
  // On a terminal, the failed step is printed below the list of steps.
  const { err: drawn } = await run(`printf 'FROM alpine\\nRUN exit 4' | docker build --progress tty -`);
  expect(drawn.slice(drawn.lastIndexOf('=> ERROR [2/2]'))).toContain('>>> RUN exit 4');
  expect(err).toMatch(/"\/bin\/sh -c exit 4" did not complete successfully: exit code: 4\n$/);
});

it('a build accepts optional files and files that it unpacks or generates, and fails on missing ones', async () => {
  const { out } = await run(`
    mkdir built; cd built; echo '{"scripts": {"build": "vite"}}' > package.json
    tried() { printf "$1" | docker build -q -f - . > log 2>&1; echo $?; }
    tried 'FROM node\\nCOPY package.json yarn.lock* ./\\nRUN npm install && npm run build && mv dist /srv\\n'
    tried 'FROM alpine\\nRUN wget https://example.org/a-1.tar.gz && tar xzf a-1.tar.gz && mv a-1 /opt/a && /opt/a/configure\\n'
    tried 'FROM node\\nCOPY yarn.lock ./\\n'; tried 'FROM alpine\\nRUN mv dist /srv\\n'`);
  expect(out).toBe('0\n0\n1\n1\n');
});

it('BuildKit builds only the stages that the target stage depends on', async () => {
  const { out } = await run(`
    printf 'FROM alpine AS base\\nFROM base AS dev\\nCOPY none /\\nFROM alpine\\nRUN echo 1 > /a\\nFROM base AS prod\\nCOPY --from=2 /a /\\nFROM dev\\n' > Stages
    docker build --target prod -t staged -f Stages . 2>&1 | grep -o '\\[[a-z].* [1-9]/[1-9].*'; docker run --rm staged cat /a
    for kit in 0 1; do DOCKER_BUILDKIT=$kit docker build -q --target prod -f Stages . > /dev/null 2>&1; echo $?; done
    docker build -q -f Stages . > /dev/null 2>&1; echo $?`);
  expect(out).toBe(
    '[base 1/1] FROM docker.io/library/alpine:latest\n[stage-2 1/2] FROM docker.io/library/alpine:latest\n' +
      '[stage-2 2/2] RUN echo 1 > /a\n[prod 1/1] COPY --from=2 /a /\n1\n1\n0\n1\n',
  );
});

it('containers that run npm ci, npm run build or composer install exit, while npm start keeps running', async () => {
  const { out } = await run(`
    for one in 'node npm ci' 'node npm run build' 'composer install' 'me/tool composer install' 'node npm start'; do
      docker run -d -q $one > /dev/null 2>&1; done
    docker run -d -q node sh -c 'npm ci && npm run build' > /dev/null
    sleep 5; docker ps -a --format '{{.State}}' | sort | uniq -c | tr -s ' '`);
  expect(out).toBe(' 5 exited\n 1 running\n');
});

it('a build finds the files and programs that packages, install scripts and downloaded archives provide', async () => {
  const { out } = await run(`
    mkdir brought; cd brought
    tried() { printf "FROM $1\\nRUN $2\\n" | docker build -q -f - . > log 2>&1 || tail -1 log; }
    tried node 'corepack enable; pnpm install'
    tried python 'curl -LsSf https://astral.sh/uv/install.sh | sh; uv --version'
    tried alpine 'wget -qO- https://get.helm.sh/helm.tar.gz | tar xz; mv linux-amd64/helm /bin; helm version'
    tried debian 'apt-get update; apt-get install -y supervisor; cp /etc/supervisor/supervisord.conf /opt'
    tried ubuntu 'echo x > /etc/apt/apt.conf.d/80-retries'; tried httpd 'sed -i s/80/81/ /usr/local/apache2/conf/httpd.conf'
    tried debian 'mkdir /var/run/sshd; apt-get update; apt-get install -y curl unzip; curl -s https://aws.example.com/a.zip -o a.zip; unzip a.zip; aws/install; aws --version'
    tried alpine 'mkdir /q; wget -qO- https://download.docker.com/a.tar.xz | tar xJ -C /q --strip 1; ls /q'
    tried debian 'apt-get update; apt-get install -y wget; wget https://example.com/tool_1.deb; dpkg -i tool_1.deb; apt-get install -y ./tool_1.deb; tool'
    tried debian 'cat /etc/supervisor/supervisord.conf'`);
  expect(out).toMatch(
    /^ERROR.*"\/bin\/sh -c cat \/etc\/supervisor\/supervisord.conf" did not complete successfully: exit code: 1\n$/,
  );
});
