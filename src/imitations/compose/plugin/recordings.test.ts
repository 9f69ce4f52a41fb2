// The expected output was recorded from Compose 2.33 and 2.38 with Docker Engine 28.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

/** Writes a Compose file and runs commands, in which `c` is `docker compose` and `q` is the same without output. */
const project = (file: string, commands: string) =>
  run(`export COMPOSE_PROJECT_NAME=app; cat > compose.yaml <<'END'\n${file}\nEND
    c() { docker compose "$@"; }; q() { c "$@" > /dev/null 2>&1; }; edit() { sed -i "$1" compose.yaml; }
    ${commands}`);

it('compose up also recreates a service with network_mode: service:db, and restarts one that links to db', async () => {
  const { out } = await project(
    `services:
  db: {image: nginx, environment: [A=1]}
  side: {image: redis, network_mode: "service:db"}
  web: {image: nginx, links: [db]}`,
    `q up -d; edit s/A=1/A=2/; c up -d 2>&1 | grep -E 'Recreated|Stopped|Started' | sort
    q up -d --force-recreate db; c up -d 2>&1 | grep Recreated`,
  );
  expect(out.match(/\w+-1 +\w+/g)).toEqual([
    ...['db-1  Recreated', 'db-1  Started', 'side-1  Recreated', 'side-1  Started', 'side-1  Stopped'],
    ...['web-1  Started', 'web-1  Stopped', 'side-1  Recreated'],
  ]);
});

it('compose up applies changes to networks and volumes, and asks before it recreates a volume', async () => {
  const { out } = await project(
    `services: {web: {image: nginx, networks: [back], volumes: ["data:/d"]}}
networks: {back: {}}
volumes: {data: {}}`,
    `q up -d; edit 's/back: {}/back: {internal: true}/'; q up -d; docker network inspect -f '{{.Internal}}' app_back
    c exec web touch /d/old; edit 's/data: {}/data: {name: other}/'; q up -d; c exec web touch /d/new
    edit 's/other/other, labels: [a=b]/'; echo n | c up -d; c exec web ls /d; q up -d -y; c exec web ls /d`,
  );
  expect(out).toMatch(/^true\nVolume "other" exists but doesn't match .* \(data will be lost\)\?new\n$/);
});

it('compose up refuses missing secrets, a scaled container_name and an invalid image name', async () => {
  const { out, err } = await project(
    `services:
  a: {image: nginx, secrets: [{source: file, mode: 0400}]}
  b: {image: nginx, secrets: [variable]}
  c: {image: nginx, container_name: one}
  d: {image: "nginx:"}
secrets: {file: {file: ./absent}, variable: {environment: ABSENT}}
networks: {old: {external: {name: older}}}`,
    'for s in a b "c --scale c=2" d; do c up -d $s; echo $?; done',
  );
  expect(out).toBe('1\n1\n1\n1\n');
  for (const text of [
    'secrets `uid`, `gid` and `mode` are not supported',
    'secret file app_file does not exist',
    'bind source path does not exist',
    'environment variable "ABSENT" required by secret "app_variable" is not set',
    'The "c" service is using the custom container name "one"',
    "unable to get image 'nginx:'",
    'networks.old: external.name is deprecated',
  ])
    expect(err).toContain(text);
});

it("compose exec ignores -t, and compose down SERVICE removes only that service's network", async () => {
  const { out } = await project(
    `services:
  a: {image: nginx, deploy: {restart_policy: {delay: 5s}}}
  b: {image: nginx, networks: [own]}
networks: {own: {}}`,
    `c start 2>&1; q up -d; c exec -it a echo inside; docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' app-a-1
    c down b 2>&1 | grep Network; q run -d a; q down --remove-orphans; docker ps -aq`,
  );
  expect(out).toBe(
    'service "a" has no container to start\ninside\nno\n Network app_own  Removing\n Network app_own  Removed\n',
  );
});

it('with the log driver none, compose up still shows the output and compose logs warns', async () => {
  const { out, err } = await project(
    'services: {a: {image: alpine, command: echo hello, logging: {driver: none}}}',
    'c up; c logs; echo $?',
  );
  expect(out).toMatch(/a-1 {2}\| hello\n.*a-1 exited with code 0\n0\n$/s);
  expect(err).toContain("Can't retrieve logs for");
});

it('compose build follows depends_on, and compose pull fails for an image that must be built', async () => {
  const { out } = await project(
    `services:
  a: {build: {dockerfile_inline: "FROM localhost:5000/base\\nRUN test ! -f /fail"}, depends_on: [b]}
  b: {build: {dockerfile_inline: "FROM alpine\\nARG F=ok\\nRUN touch /$$F"}, image: "localhost:5000/base"}`,
    `docker run -d -p 5000:5000 registry:2 > /dev/null; sleep 3
    c pull 2>&1 | grep -A1 WARNING; q pull; echo $?; c build -q --push 2>&1; q pull; echo $?
    docker push localhost:5000/base:2 2>&1 | tail -1
    c build b 2> /dev/null | head -1; c build --build-arg F=fail 2>&1 > /dev/null`,
  );
  expect(out.split('\n')).toEqual([
    'WARNING: Some service image(s) must be built from source by running:',
    '    docker compose build b',
    '1',
    '0',
    'tag does not exist: localhost:5000/base:2',
    '#0 building with "default" instance using docker driver',
    'failed to solve: process "/bin/sh -c test ! -f /fail" did not complete successfully: exit code: 1',
    '',
  ]);
});

it('docker update refuses a CPU quota after --cpus, and docker save names a missing folder as typed', async () => {
  const { err } = await run(`docker run -d --name web --cpus 0.5 nginx; docker update --cpu-quota 5000 web
    docker save -o absent/a.tar nginx`);
  expect(err).toContain('CPU Quota cannot be updated as NanoCPUs has already been set');
  expect(err).toContain('stat absent: no such file');
});

it('compose writes an inline config with its owner and target, and warns about $ in an env_file', async () => {
  const { out, err } = await project(
    `services: {a: {image: nginx, env_file: a.env, configs: [{source: c, target: own, uid: "7"}], expose: [1-2]}}
configs: {c: {content: text}}`,
    "echo 'A=pa$word' > a.env; c up -d; c exec a stat -c %u /own; docker ps --format {{.Ports}}",
  );
  expect(out).toBe('7\n0/tcp, 80/tcp\n');
  expect(err).toContain("the value of A uses a variable that isn't set");
});

it("a container publishes its ports only while it is on a network that isn't internal", async () => {
  const { out } = await run(`{ docker network create --internal in; docker network create out
    docker run -d --name web --network in -p 8080:80 nginx; } > /dev/null
    look() { sleep 3; curl -so /dev/null localhost:8080; echo $? $(docker ps --format {{.Ports}}); }
    look; docker network connect out web; look; docker network disconnect out web; look`);
  expect(out).toBe('7\n0 0.0.0.0:8080->80/tcp, [::]:8080->80/tcp\n7\n');
});

it('compose up --wait fails with a one-line error when a container has exited', async () => {
  const { err } = await project('services: {a: {image: alpine, command: "true"}}', 'c up --wait');
  expect(err).toMatch(/Waiting\ncontainer app-a-1 exited \(0\)\n$/);
});

it('compose config --no-normalize adds neither the default network nor object names', async () => {
  const { out } =
    await run(`printf 'services: {w: {image: a, environment: [A], volumes: [data:/v]}}\\nvolumes: {data: }' > bare.yml
    A=1 docker compose -p p -f bare.yml config --no-normalize`);
  expect(out).toBe(
    'name: p\nservices:\n  w:\n    environment:\n      A: "1"\n    image: a\n    volumes:\n      - type: volume\n        source: data\n        target: /v\n        volume: {}\nvolumes:\n  data: {}\n',
  );
});
