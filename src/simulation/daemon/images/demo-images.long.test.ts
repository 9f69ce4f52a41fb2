import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

it("an image's entrypoint script runs a given command such as echo instead of the server", async () => {
  const { out } = await run(
    'for image in jenkins/jenkins registry:2 elasticsearch:2; do timeout 99 docker run -q --rm $image echo hi; done',
  );
  expect(out).toBe('hi\nhi\nhi\n');
});

it('a container serves requests when its shell runs a setup command and then starts the server', async () => {
  const { out } =
    await run(`docker run -dq -p 5000:5000 registry:2 sh -c 'echo go; registry serve /etc/docker/registry/config.yml' > /dev/null
    sleep 1; curl -s localhost:5000/v2/_catalog; docker run --rm registry:2 sh -c 'echo a | grep a; pwd'`);
  expect(out).toBe('{"repositories":[]}\na\n/\n');
});

it('cat of a missing file fails in a volume, but only prints a note if the real image may have the file', async () => {
  const { out, err } = await run(`docker run -q -v vv:/vol nginx cat /vol/none; echo $?
    docker run -q nginx cat /usr/share/doc/nginx/copyright; echo $?`);
  expect(out).toBe('1\n0\n');
  expect(err).toMatch(/^cat: \/vol\/none: No such file.*\n# The simulation doesn't have all files/);
});

it('httpenv, whoami and http-echo serve their usual responses and log their requests', async () => {
  const { out } = await run(`d() { docker run -dq --name "$@" > /dev/null; }
    d aa -p 81:8888 -e COLOR=red bretfisher/httpenv; d bb -p 82:8000 -h box jwilder/whoami; d cc -p 83:5678 hashicorp/http-echo
    sleep 1; curl -s localhost:81 | jq -r .COLOR; curl -s localhost:82 localhost:83/health localhost:83/a; docker logs bb
    docker logs cc | grep -o '"GET.* 200 12'`);
  expect(out).toBe(
    `red\nI'm box\n{"status":"ok"}\nhello-world\nListening on :8000\nI'm box\n"GET /a HTTP/1.1" 200 12\n`,
  );
});

/** Each demo has the arguments of `docker run`, a port with a path, and an expected part of the response or the log. */
const demos = [
  ['russmckendrick/cluster', '80/', '<p class="centered">box</p>'],
  ['schoolofdevops/vote', '80/', 'Emacs vs Vi!'],
  ['hypriot/rpi-whoami', '8000/', "I'm box\nListening on :8000\n"],
  ['adongy/hostname-docker', '3000/a?b', /^Hostname: boxStarting...\nbox - \[.* UTC\] [\d.]+:\d+ GET \/a\?b\n/],
  ['ehazlett/docker-demo', '8080/ping', '{"instance":"box","version":"0.1"}\n'],
  ['-e VERSION=2 -e METADATA=eu ehazlett/docker-demo', '8080/ping', '"version":"2","metadata":"eu"}\n'],
  ['ehazlett/docker-demo', '8080/info', "doesn't know the pages"],
  ['-e HAPPYHEALTHCHECK=false bretfisher/browncoat', '80/healthz', '"happyhealthcheck":false'],
  ['stenote/nginx-hostname', '80/', /^box\n/],
  ['fundamentalsofdocker/ch11-web:2.0', '3000/pet', 'container box'],
  ['extsoft/counting-hits:v1', '5000/', 'I have been seen 1 times. My hostname is: box \n'],
  ['nigelpoulton/ddd-book:web0.1', '8080/', /doesn't know the pages.*this log lacks/s],
  ['ann/get-started:part2', '80/', '<b>Hostname:</b> box<br/><b>Visits:</b> 1'],
  ['jpetazzo/clock', '80/', /^(?:.* UTC \d+\n){3}/],
] as const;

it('the demo images of tutorials answer and log as the real ones do', async () => {
  const { out } = await run(`docker network create demo > /dev/null
    docker run -dq --network demo --name redis redis > /dev/null
    ask() {
      docker run -dq --network demo --name demo -h box -p "9000:\${1%%/*}" "\${@:2}" > /dev/null; sleep 3
      curl -s "localhost:9000/\${1#*/}"; docker logs demo 2>&1; docker rm -f demo > /dev/null; echo ===
    }
    ${demos.map(([words, place]) => `ask '${place}' ${words}`).join('\n')}
    for image in cirros nginx:1.10 nginx:1.12 nginxproxy/nginx-proxy:1.6; do
      docker pull -q $image > /dev/null; docker inspect -f '{{index .Config.Cmd 0}} {{.Config.ExposedPorts}}' $image
    done`);
  const parts = out.split('===\n');
  for (const [at, [words, , expected]] of demos.entries()) expect(parts[at], words).toMatch(expected);
  expect(parts.at(-1)).toBe(
    '/sbin/init map[]\nnginx map[443/tcp:{} 80/tcp:{}]\nnginx map[80/tcp:{}]\nforego map[80/tcp:{}]\n',
  );
});
