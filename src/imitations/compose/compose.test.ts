import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();
const project = (name: string, compose: string) =>
  `mkdir ${name}; cd ${name}; c() { ${compose} "$@"; }; up() { echo "{services: {db: {$1}}, volumes: {data: }}" > docker-compose.yml; c up -d "\${@:2}" > /dev/null; }`;
const mounts = `m() { docker inspect -f '{{.Name}}{{range .Mounts}} {{len .Name}}:{{.Destination}}{{end}}' $(c ps -q); }`;

it('docker-compose config fills in passed-through variables, and prints null for unset ones', async () => {
  const { out } =
    await run(`printf 'services:\\n  web:\\n    image: nginx\\n    environment: [SET, UNSET]\\n' > passed.yml
    SET=a docker-compose -f passed.yml config | grep SET`);
  expect(out).toBe('      SET: a\n      UNSET: null\n');
});

it('docker compose recreates a container with the mounts and container_name of the changed file', async () => {
  const { out } = await run(`${project('p', 'docker compose')}; ${mounts}
    up 'image: redis, volumes: [/x]'; up "image: redis, volumes: ['data:/data'], container_name: one"; m
    up 'image: redis'; m; up 'image: nginx'; m
    up 'image: nginx, volumes: [/x]'; c exec db touch /x/f; up 'image: nginx, volumes: [/x]' -V; c exec db ls /x
    up 'image: prom/prometheus, entrypoint: [], command: echo hi'; sleep 2; c logs`);
  expect(out).toBe('/one 6:/data\n/p-db-1 6:/data\n/p-db-1\ndb-1  | hi\n');
});

it("Compose 1 keeps an image's anonymous volume instead of a newly named one, and warns about it", async () => {
  const { out, err } = await run(`${project('o', 'docker-compose')}; ${mounts}
    up 'image: redis'; up "image: redis, volumes: ['data:/data'], container_name: one"; m
    up "image: redis, volumes: ['data:/data'], container_name: one" -V; m`);
  expect(out).toBe('/one 64:/data\n/one 6:/data\n');
  expect(err).toContain('Host mapping "o_data" has no effect');
});

it('Compose 1 recreates a container when its image is rebuilt', async () => {
  const { out } = await run(`${project('n', 'docker-compose')}; printf 'FROM nginx\\nCOPY f /' > Dockerfile
    for n in 1 2; do echo $n > f; up 'build: .' --build; done; c exec -T db cat /f`);
  expect(out).toBe('2\n');
});

it("docker compose keeps containers, networks and volumes that have an earlier release's config hash", async () => {
  const { out } = await run(`mkdir /opt/pj; cd /opt/pj; l=--label=com.docker.compose
    echo '{services: {web: {image: nginx, volumes: [data:/d], environment: {A: b}}}, volumes: {data: {labels: {x: y}}}}' > compose.yml
    { docker pull nginx; docker volume create --label x=y $l.project=pj $l.config-hash=927669bb pj_data
      docker network create $l.project=pj $l.network=default $l.config-hash=29a8349769ada1ea015f4786cb61228b781191ddaab541f59540835fa41526bc pj_default
      docker run -d --name pj-web-1 --network pj_default -v pj_data:/d $l.project=pj $l.service=web $l.oneoff=False $l.container-number=1 \\
        $l.image=$(docker inspect -f {{.Id}} nginx) $l.config-hash=205c8e87ecfff2066725ece4d10f0ae99dde15e2d13db70c5d0b346914c55884 nginx
    } > /dev/null
    docker compose up -dy 2>&1; sed -i 's/x: y/x: z/' compose.yml; docker compose up -dy 2>&1 | grep -c 'Volume.*Created'`);
  expect(out).toBe(' Container pj-web-1  Running\n1\n');
});

it.each([
  ['a key', 'name: shop', 'ps'],
  ['an option', '', 'up -d --wait'],
  ['a command', '', 'ls'],
])('docker-compose switches to Compose 2 when it meets %s that only Compose 2 knows', async (_, line, words) => {
  expect(
    await printed(`printf 'services: {web: {image: nginx, colour: red}}\\n' > wrong.yaml
    { docker-compose -f wrong.yaml ps; docker-compose ps --colour; } &> /dev/null; docker-compose version --short
    printf '${line}\\nservices: {web: {image: nginx}}\\n' > compose.yaml
    docker-compose ${words} &> /dev/null && docker-compose version --short`),
  ).toBe('1.29.2\n2.36.2\n');
});

it('docker-compose reads the Compose file from stdin', async () => {
  expect(
    await printed(
      `for f in - /dev/stdin; do echo 'services: {web: {image: nginx}}' | docker-compose -f $f config --services; done`,
    ),
  ).toBe('web\nweb\n');
});

it('docker compose builds a lowercase dockerfile, and declare -xf exports a function', async () => {
  const { out } = await run(`
    mkdir low; cd low; printf 'FROM alpine\\nCMD ["echo", "built"]\\n' > dockerfile; echo 'services: {app: {build: .}}' > compose.yaml
    docker compose build > /dev/null; docker run --rm low-app; cd ..; rm -r low
    f() { echo exported; }; declare -xF f; bash -c f; declare -fx g; echo $?`);
  expect(out).toBe('built\nexported\n1\n');
});

it('docker-compose warns about an external secret', async () => {
  const { err } = await run(
    `echo '{services: {a: {image: nginx, secrets: [s]}}, secrets: {s: {external: true}}}' >s.yml; docker-compose -f s.yml up -d`,
  );
  expect(err).toContain('Service "a" uses secret "s" which is external.');
});

it("docker-compose names the service that fails to start, and systemctl shows dockerd's PID", async () => {
  const { out, err } = await run(`mkdir c; cd c; docker run -dq -p 90:80 nginx >/dev/null
    echo 'services: {aa: {image: nginx, ports: ["90:80"]}}' > docker-compose.yml; docker-compose up -d
    [ $(systemctl show docker -p MainPID --value) = $(pidof dockerd) ] && echo same`);
  expect(err).toMatch(/ERROR: for aa {2}Cannot start service aa: .*allocated\n.*Encountered errors while bringing/s);
  expect(out).toBe('same\n');
});

it('Compose 1 warns when a scaled service publishes a fixed host port', async () => {
  const { err } = await run(`mkdir s; cd s; echo 'services: {w: {image: nginx, ports: ["80:80"]}}' > docker-compose.yml
    docker-compose up -d --scale w=2`);
  expect(err).toContain('The "w" service specifies a port on the host');
});

it('Compose 1 builds services in file order, and mounting a VirtualBox share prints a warning', async () => {
  const { out, err } = await run(
    `mkdir app; printf 'FROM alpine\\nCMD sleep 999\\n' > app/Dockerfile
cat > s.yml <<EOF
version: "3.8"
services:
  web:
    build: app
  api:
    build: app
EOF
    docker-compose -f s.yml build 2>&1 | grep ^Building
    sudo mount -t vboxsf share /mnt`,
    '--nodes',
    '1',
  );
  expect(out).toBe('Building web\nBuilding api\n');
  expect(err).toContain("share isn't mounted");
});

it('docker compose mounts a secret from a file into the container', async () => {
  const { out } = await run(`
    echo hidden > tok.txt
    echo 'services: {a: {image: alpine, command: cat /run/secrets/tok, secrets: [tok]}}' > compose.yml
    echo 'secrets: {tok: {file: ./tok.txt}}' >> compose.yml
    docker compose up 2>/dev/null`);
  expect(out).toContain('hidden');
});

it('docker compose up builds an unpublished image, and pulls one whose build folder is missing', async () => {
  const { out, err } = await run(`
    mkdir -p own/web; cd own; printf 'FROM nginx\nRUN echo mine > /usr/share/nginx/html/index.html\n' > web/Dockerfile
    echo 'services: {web: {build: ./web, image: me/own, ports: ["8080:80"]}, far: {build: ./gone, image: me/far}}' > compose.yaml
    docker compose up -d; sleep 1; curl -s localhost:8080; docker compose down; cd ..; rm -r own`);
  expect(out).toContain('mine\n');
  expect(err).toContain(' web Warning pull access denied for me/own, repository does not exist');
  expect(err).toContain(' far Pulled \n');
});

it("docker-compose builds with BuildKit and copies files into the image's working directory", async () => {
  const { out } = await run(`
    mkdir app; cd app; echo '<?php echo "mine";' > index.php
    printf 'FROM php:8-apache\\nCOPY index.php /var/www/html\\nRUN touch /var/www/html/x && ls /var/www/html > /list\\n' > Dockerfile
    echo 'services: {web: {build: ., image: me/web, ports: ["8080:80"]}}' > docker-compose.yml
    DOCKER_BUILDKIT=1 docker-compose up -d > /dev/null 2>&1; sleep 2; curl -s localhost:8080; docker exec app_web_1 cat /list
    apt-get install -y bridge-utils | grep -c 'Setting up'; cd ..; rm -r app`);
  expect(out).toBe('mineindex.php\nx\n1\n');
});
