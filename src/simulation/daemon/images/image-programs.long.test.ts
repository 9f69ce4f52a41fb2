import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();
const helpers = `docker network create n > /dev/null; d() { docker run -dq --network n --name "$@" > /dev/null; }
  x() { docker exec "$@" 2>&1; }; r() { docker run -q --rm "$@" 2>&1; }`;
const lines = async (script: string) => (await run(`${helpers}\n${script}`)).out.trimEnd().split(/\r?\n/);

it('a Windows image finds no suitable node, and a mirrored image behaves like its original', async () => {
  const { out, err } = await run(`
    docker pull -q mcr.microsoft.com/windows/nanoserver:1809; docker service create -d --name w acme/app:nanoserver > /dev/null
    docker run -qd -p 81:80 registry.cn-hangzhou.aliyuncs.com/ann/nginx > /dev/null; docker run -qd -p 82:80 hub.example.com/traefik/whoami > /dev/null
    sleep 3; docker service ps --no-trunc --format {{.Error}} w; curl -s localhost:81 | grep -c '<h1>Welcome'; curl -s localhost:82 | grep -c RemoteAddr`);
  expect(err).toContain('no matching manifest for linux/amd64');
  expect(out).toBe('"no suitable node (unsupported platform on 3 nodes)"\n1\n1\n');
});

it('an image for a single CPU architecture runs only on nodes of that architecture', async () => {
  const images = 'arm64v8/nginx:1.27 docker.io/aarch64/redis s390x/nginx acme/app:arm64v8-2 amd64/nginx acme/arm64v8';
  const { out } = await run(`for image in ${images}; do
      id=$(docker service create -qd $image); sleep 20; docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' $id
    done`);
  expect(out.match(/^Running|unsupported platform on 3 nodes/gm)).toEqual([
    ...Array(4).fill('unsupported platform on 3 nodes'),
    'Running',
    'Running',
  ]);
});

it('images of Linux distributions have their own os-release and package manager', async () => {
  const said = await lines(`for i in archlinux opensuse/leap:15.5 photon kalilinux/kali-rolling; do
      r $i bash -c '. /etc/os-release; echo $ID $VERSION_ID $(command -v apt-get)'; done
    r archlinux bash -c 'pacman -Sy --noconfirm jq && echo 1 | jq .'
    r centos:7 bash -c 'rpm -i jq.rpm && alternatives --auto jq && echo 3 | jq .' | tail -1
    d su opensuse/leap sleep 1d; x su zypper -n in jq > /dev/null; x su jq -n 2`);
  expect(said).toEqual(['arch', 'opensuse-leap 15.5', 'photon 5.0', 'kali /usr/bin/apt-get', '1', '3', '2']);
});

it('an update to lucj/whoami:2.0, whose health check fails, is rolled back', async () => {
  expect(
    await printed(`{ docker service create --name w --update-failure-action rollback lucj/whoami:1.0
    docker service update --image lucj/whoami:2.0 w; } &> /dev/null; docker service inspect -f '{{.UpdateStatus.State}}' w`),
  ).toBe('rollback_completed\n');
});

it('a pull by digest, Portainer, MySQL 5.6, Tomcat and Redis print the same details as the real ones', async () => {
  const digest = `alpine@sha256:${'c5'.repeat(32)}`;
  const { out } = await run(`docker pull ${digest} | head -1
    docker run -q portainer/portainer --admin-password-file /run/secrets/none; echo $?
    docker inspect -f '{{len .Config.ExposedPorts}}' $(docker create -q mysql:5.6)
    docker run -dq --name tt tomcat:9 > /dev/null; docker run -dq --name rr redis > /dev/null; sleep 20
    docker logs tt 2>&1 | grep -o 'engine: .*'; docker exec rr redis-cli info server | grep -c 'uptime_in_seconds:2.'`);
  expect(out).toBe(
    `docker.io/library/${digest}: Pulling from library/alpine\n1\n1\nengine: [Apache Tomcat/9.0.105]\n1\n`,
  );
});

it("any program can be run in an unknown image: it succeeds, with a note that it isn't simulated", async () => {
  const { out, err } = await run(`
    docker service create -q --name app acme/app:1 > /dev/null; sleep 2; c=$(docker ps -qf name=app)
    docker exec $c python manage.py migrate; echo $?; docker exec $c ./bin/console cache:clear; echo $?
    docker exec $c sh -c 'cd /; rails db:migrate && echo done'`);
  expect(out).toBe('0\n0\ndone\n');
  expect(err).toBe(
    ['python', './bin/console', 'rails']
      .map((name) => `${name}: is in the image, but what it does is not simulated\n`)
      .join(''),
  );
});

it('unknown images exit if they look like jobs or migrations, and keep running if they look like servers', async () => {
  const { out } = await run(`
    once() { docker service create -d --restart-condition on-failure --name "$@" > /dev/null; }
    once a --mode replicated-job acme/report; once b acme/app npm run db:migrate; once c acme/migrator:2; once d_migrations acme/app
    once e acme/app sh -c './migrate && ./app'; once f acme/app ./app --migrate; once g -p 80 acme/migrator; once h --mode replicated-job nginx
    sleep 30; for s in a b c d_migrations e f g h; do docker service ps $s --format '{{.CurrentState}}' | cut -c1; done | xargs
    docker service logs --raw a 2>&1`);
  expect(out).toBe("C C C C R R R R\n# The simulation doesn't run this program, and takes it as done\n");
});

it('a -d after the image name goes to the program, and docker run still returns', async () => {
  const { out } = await run(`docker run --rm -q -e 'A=b c' acme/load -c2 -d2s http://shop; echo $?`);
  expect(out).toBe('0\n');
});

it('pulling a name that looks deliberately wrong, such as bad-image or nginx:v999, fails', async () => {
  const { out } = await run(
    'for name in bad-image fake/image imagen-inexistente nginx:v999 acme/fake-service; do docker pull -q $name; done',
  );
  expect(out).toBe('docker.io/acme/fake-service:latest\n');
});

it('pulling an image named like nonexistent-image or invalid/app fails', async () => {
  const { out } =
    await run(`for name in nonexistent-image invalid/app:1 acme/app:does-not-exist nginx:99.9 acme/invalidator:99; do
    docker pull -q $name 2> /dev/null; done`);
  expect(out).toBe('docker.io/acme/invalidator:99\n');
});

it('postgres:16-alpine has su-exec, and old Tomcat and CentOS images serve their pages', async () => {
  const { out } = await run(`docker run postgres:16-alpine su-exec postgres whoami
    { docker run -dp 81:8080 tomcat:8.5.49; docker run -dp 82:8000 centos:7 python -m SimpleHTTPServer; } >/dev/null; sleep 20
    for port in 81 82; do curl -so /dev/null -w '%{http_code}\n' localhost:$port; done`);
  expect(out).toBe('postgres\n200\n200\n');
});

it("an image's main program prints the version of the image's tag", async () => {
  const printed = async (script: string) => (await run(`exec 2>&1; ${script}`)).out.trimEnd().split('\n');
  const lines = await printed(`docker run -q registry:2 --version; docker run -q nats:2.10.1 -v
    docker run -q portainer/portainer-ce:2.21.4 --version > /dev/null; docker run -q consul --version
    docker exec $(docker run -qd registry:3) registry --version`);
  expect(lines).toEqual([
    ...['registry github.com/docker/distribution 2.8.3', 'nats-server: v2.10.1', '2.21.4', 'Consul v1.15.4'],
    'registry github.com/distribution/distribution/v3 3.0.0',
  ]);
});

it("an unknown image that runs redis-server listens on Redis's default port", async () => {
  const { out } = await run(`docker run -dq -p 1:1 --name rr acme/cache redis-server >/dev/null; sleep 3
    docker run -q --link rr alpine sh -c 'nc -z rr 6379; echo $?; nc -z rr 6380; echo $?'`);
  expect(out).toBe('0\n1\n');
});

it('a service whose image is in no registry still runs, with a warning that it has no digest', async () => {
  const { out, err } = await run(
    'docker service create -q --name w own-app >/dev/null; docker service ls --format {{.Replicas}}',
  );
  expect(out).toBe('1/1\n');
  expect(err).toContain('image own-app:latest could not be accessed on a registry');
});

it('containers of command-line tools such as minio/mc exit with 0 for any arguments', async () => {
  const { out, status } = await run(
    'docker run --rm minio/mc ls x 2> /dev/null; echo $?; docker run --rm docker/whalesay cowsay boo > /dev/null 2>&1; echo $?',
  );
  expect({ out, status }).toEqual({ out: '0\n0\n', status: 0 });
});

it('the docker:cli image runs docker subcommands, with or without the leading "docker"', async () => {
  const { out } = await run(`
    inner() { docker run --rm -q -v /var/run/docker.sock:/var/run/docker.sock docker:cli "$@"; }
    inner node ls -q | wc -l; inner ps --format '{{.Image}}'; inner docker stack ls; inner sh -c 'echo $0'; inner --version
    docker service create -–name web nginx 2>&1 | head -1`);
  expect(out).toBe(
    "3\ndocker:cli\nNAME      SERVICES\nsh\nDocker version 28.2.2, build e6534b4\nunknown shorthand flag: 'â' in -–name\n",
  );
});

it('a directory stays in an image after its files are removed, and docker:dind accepts dockerd flags', async () => {
  const { out } = await run(`
    printf 'FROM nginx\\nRUN rm -rf /usr/share/nginx/html/*\\nRUN echo 1 > /usr/share/nginx/html/a\\n' | docker build -q - > /dev/null 2>&1; echo $?
    docker run -d -q --privileged --name in docker:dind --insecure-registry=a:5000 > /dev/null; sleep 3; docker exec in docker ps -q | wc -l`);
  expect(out).toBe('0\n0\n');
});
