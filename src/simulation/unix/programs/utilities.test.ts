import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { run } = emptyFolder();
const printed = async (script: string) => (await run(`exec 2>&1; ${script}`)).out.trimEnd().split('\n');

it('watch exits with 0 on Ctrl-C, ssh-copy-id installs a key, and a refused push stores nothing', async () => {
  const { out } = await run(`
    set -e; watch -t -n 7 echo seen; ssh-keygen -q -t ed25519 -N '' -f key; ssh-copy-id -i key bob@swarm-2 &> /dev/null
    ssh bob@swarm-2 'cat ~/.ssh/authorized_keys' | cmp - key.pub; docker service create -q -p 5000:5000 registry:2 > /dev/null
    echo FROM nginx | docker build -q -t swarm-2:5000/a - > /dev/null; docker push -q swarm-2:5000/a || curl -s swarm-2:5000/v2/_catalog`);
  expect(out).toBe('seen\n{"repositories":[]}\n');
});

it("timeout stops endless commands with 124, and docker push resolves a machine's new host name", async () => {
  const { out, err } = await run(`
    timeout 250 bash -c 'while true; do echo tick; sleep 100; done'; echo $?; timeout 100 docker events > /dev/null; echo $?
    curl -s 'localhost/?up[2m]'; echo $?; hostnamectl set-hostname boss
    echo FROM alpine | docker build -q --secret id=a,env=HOME -t boss:5000/a - > /dev/null; docker push -q boss:5000/a`);
  expect(out).toBe('tick\ntick\ntick\n124\n124\n3\n');
  expect(err).toMatch(/^.*boss:5000.*connection refused\n$/);
});

it('timeout stops docker attach --sig-proxy=false, and a busy loop under timeout uses a full CPU', async () => {
  const { out } =
    await run(`docker run -qd --name box busybox sleep 999 > /dev/null; timeout 5 docker attach --sig-proxy=false box; echo $?
    docker exec -d box timeout -s KILL 100 sh -c 'while :; do :; done'; sleep 2; docker stats --no-stream --format {{.CPUPerc}} | cut -d. -f1`);
  expect(out).toBe('124\n100\n');
});

it("BusyBox's sh -c replaces itself with its only command, and dash doesn't", async () => {
  const { out } = await run(`for i in alpine debian; do docker run -q $i sh -c 'cat /proc/1/comm'; done`);
  expect(out).toBe('cat\nsh\n');
});

it('join -e fills in the missing fields of unpaired lines', async () => {
  const { out } = await run(`printf 'a\\nc\\n' > l; printf 'b 1\\nc 2\\n' > r; join -a1 -a2 -e 0 -o 0,2.2 l r`);
  expect(out).toBe('a 0\nb 1\nc 2\n');
});

it("the shell accepts $! in braces, and BusyBox's date -D parses a given format", async () => {
  const { out } = await run(`
    echo \${!:-none}; sleep 1 & [ "\${!}" = "$!" ] && echo same
    docker run -q --rm alpine sh -c 'date -d 2026-01-01T00:00:49.6Z -D %Y-%m-%dT%T -u +%s; date -D %d.%m.%Y -d 2.3.2026 +%F; date -D %F -d 2.3.2026 2>&1'`);
  expect(out).toBe("none\nsame\n1767225649\n2026-03-02\ndate: invalid date '2.3.2026'\n");
});

it("GNU grep -E and sed lack Perl regex syntax, and grep doesn't print matches in binary files", async () => {
  const { out, err } = await run(String.raw`echo 'a 1 d' > p; sed -E 's/\d+/x/' p; sed -E 's/(?:a)/x/' p; echo $?
    grep -cE '(?:a)' p; printf 'a\0b\na\n' > bin; grep a bin; echo $?; grep -I a bin; echo $?; grep -a '^a$' bin`);
  expect(out).toBe('a 1 x\n1\n0\n0\n1\na\n');
  expect(err).toContain('grep: bin: binary file matches\n');
});

it('yq reads and edits YAML files with jq-style expressions', async () => {
  const { out } =
    await run(`printf 'services:\\n  my-web: {image: nginx, ports: ["80:80"]}\\n  db: {image: redis} # kept\\n' > s.yml
    yq e '.services | keys | .[]' s.yml; yq '.services[].ports[]' s.yml; yq -o=json -I=0 '.volumes // []' < s.yml
    TAG=httpd yq -i '.services.my-web.image = strenv(TAG)' s.yml; yq .services.my-web.image s.yml; grep -o '#.*' s.yml; yq -e .none s.yml || echo none`);
  expect(out).toBe('my-web\ndb\n80:80\n[]\nhttpd\n# kept\nnull\nnone\n');
});

it("a distroless image runs a copied BusyBox's applets, and a jlink runtime prints its version", async () => {
  const lines = await printed(`docker build -qt dl - > /dev/null <<'END'
FROM eclipse-temurin:21 AS b
RUN jlink --output /jre
FROM gcr.io/distroless/base-debian12
COPY --from=b /jre /jre
COPY --from=busybox /bin/busybox /bin/
END
    docker run dl busybox echo ok; docker run dl busybox curl; docker run dl /jre/bin/java -version 2>&1 | grep -o 'version "21'`);
  expect(lines).toEqual(['ok', 'curl: applet not found', 'version "21']);
});

it("BusyBox's date rejects relative dates such as 1 day ago, which GNU date accepts", async () => {
  const { out } = await run(`d() { docker run -q $1 sh -c "$3 date -d '$2' +%F" 2>&1; }
    d alpine '1 day ago'; d alpine 2020-01-02; d debian '1 day ago'; d alpine yesterday 'apk add -q coreutils;'`);
  expect(out).toBe("date: invalid date '1 day ago'\n2020-01-02\n2025-12-31\n2025-12-31\n");
});

it('rmdir, tree, find -ls and df print the same as on a real machine', async () => {
  const { out } = await run(`mkdir -p /var/b/d /var/b/e/f; cd /var; echo x > b/d/f; head -c 20000 /dev/zero > b/g
    rmdir --ignore-fail-on-non-empty -p b/e/f b/d; echo $?; rmdir b/d 2>&1; LC_ALL=C tree --du -h b
    [ $(find b/g -ls | awk '{ print $1 }') = $(stat -c %i b/g) ] && echo same
    df /var/run/docker.sock | grep -o '/run$'; ls /var/lib/docker/volumes | xargs`);
  expect(out.split('\n')).toEqual([
    '0',
    "rmdir: failed to remove 'b/d': Directory not empty",
    ...['[ 28K]  b', '|-- [4.0K]  d', '|   `-- [   2]  f', '`-- [ 20K]  g', '', '  28K used in 2 directories, 2 files'],
    ...['same', '/run', 'backingFsBlockDev metadata.db', ''],
  ]);
});

it('jq accepts a trailing comma in an object, and Compose 1 converts a published port to a number', async () => {
  const { out } = await run(`jq -nc '{a:1,}'
    echo 'services: {a: {image: nginx, ports: [{target: 80, published: "\${P:-5000}"}]}}' | docker-compose -f - config | grep publ`);
  expect(out).toMatch(/^\{"a":1\}\n.*published: 5000\n$/);
});

it('watch -g exits on a change, ping -D prints timestamps, and root may run dmesg', async () => {
  const { out } = await run(`touch f; (sleep 5; echo new > f) & watch -t -g cat f | tail -1
    ping -D -c 1 swarm-2 | grep -c '^\\[[0-9.]*] 64 bytes'; sudo dmesg; echo $?`);
  expect(out).toBe('new\n1\n0\n');
});
