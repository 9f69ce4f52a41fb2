import fs from 'node:fs';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';

const { cwd, run, runText } = emptyFolder();
const helpers = `docker network create n > /dev/null; d() { docker run -dq --network n --name "$@" > /dev/null; }
  x() { docker exec "$@" 2>&1; }; r() { docker run -q --rm "$@" 2>&1; }`;
const lines = async (script: string) => (await run(`${helpers}\n${script}`)).out.trimEnd().split(/\r?\n/);
const dind = (name: string) =>
  `docker run -d --privileged --name ${name} -h ${name} -e DOCKER_TLS_CERTDIR= -p 12375:2375 docker:dind >/dev/null`;

it('rebooting a machine ends the ssh login to it', async () => {
  const { out } = await runText('ssh swarm-2\nhostname\nsudo reboot\nhostname\n');
  expect(out).toBe('swarm-2\nswarm-1\n');
});

it('scp and rsync expand wildcards on the remote machine, whose name resolves with any domain', async () => {
  const { out } = await run(`ssh swarm-2 'mkdir -p /old /new; echo a > /old/a.tgz; echo b > /old/b.gz'; mkdir got
    scp swarm-2:/old/*.tgz got; rsync -a swarm-2:/old/*.gz got; scp -r got/. swarm-2:/new; ssh swarm-2 cat /new/*
    docker -H ssh://swarm-2 run -qd -p 80:80 nginx > /dev/null; curl -s swarm-2.example.org | grep -c '<h1>'`);
  expect(out).toBe('a\nb\n1\n');
});

it('docker -H ssh:// with a fully qualified name reaches the same new machine each time', async () => {
  const { out } = await run(`for turn in 1 2; do docker -H ssh://ci@manager.example.com info -f '{{.Name}}'; done`);
  expect(out).toBe('manager\nmanager\n');
});

it('ssh-add prints the keys that it adds, lists and removes', async () => {
  const said =
    await lines(`ssh-keygen -q -t ed25519 -N '' -f k -C me; eval $(ssh-agent) > /dev/null; ssh-add -l; echo $?
    ssh-add k 2>&1; ssh-add -L | cmp - k.pub; [ "$(ssh-add -l)" = "$(ssh-keygen -lf k.pub)" ] && ssh-add -d k 2>&1; ssh-add absent; echo $?`);
  expect(said).toEqual([
    'The agent has no identities.',
    '1',
    'Identity added: k (me)',
    'Identity removed: k ED25519 (me)',
    '0',
  ]);
});

it("push fails after a refused docker login, and BuildKit's cache keeps a removed image's layers", async () => {
  const { out } = await run(`printf 'FROM alpine\\nRUN echo 1 > /1\\n' | docker build -qt me/a - > /dev/null
    for word in '<key>' password xxx; do docker login -u me -p $word; done; docker push -q me/a
    docker login -u me -p short; docker push -q me/a; echo $?; docker rmi me/a | grep -c Deleted`);
  expect(out).toBe('docker.io/me/a:latest\n1\n1\n');
});

it('ssh -tt reports the closed connection, yq -y prints YAML, and InfluxDB 2 answers /query with 401', async () => {
  const { out } =
    await run(`ssh -tt root@swarm-2 true 2>&1 | grep closed; printf 'a: 1 # one\\nb: 2\\n' | yq 'del(.b)' -y
    docker run -dq -p 8086:8086 influxdb:2 > /dev/null; sleep 9; curl -so /dev/null -w '%{http_code}' -d q=x localhost:8086/query`);
  expect(out).toBe('Connection to swarm-2 closed.\r\na: 1\n401');
});

it('an ssh login has its own variables and user, and ssh -L tunnels reach the remote engine', async () => {
  const { out, err } =
    await run(`export TAG=1 DOCKER_CONTEXT=none; ssh deploy@swarm-2 'echo "[$TAG]" $(id -u) $(id -un)'; unset DOCKER_CONTEXT
    ssh -fNL localhost:2374:/var/run/docker.sock swarm-2; ssh swarm-3 -L /run/far.sock:/run/docker.sock -L 80:web:80 true
    for host in :2374 unix:///run/far.sock; do docker -H $host info -f '{{.Name}}'; done; node -p -e 1+1`);
  expect(out).toBe('[] 1000 deploy\nswarm-2\nswarm-3\n2\n');
  expect(err).toContain("# ssh -L 80:web:80 isn't simulated");
});

it("rsync copies files inside a container, and restic says that it isn't simulated", async () => {
  const { out, err } = await run(`docker run -q alpine sh -c 'apk add -q rsync restic; mkdir /a /b; touch /a/f /b/old
    rsync -aH --delete --link-dest /c /a/ /b/; ls /b; restic backup /a; rsync /a/f host:; echo $?'`);
  expect(out).toBe('f\n1\n');
  expect(err).toMatch(/^restic: .*not simulated\nrsync: .*other hosts/);
});

it("scp and ssh from a remote machine back to the shell's machine use the user's home folder", async () => {
  const { out } = await run(`sudo mkdir -p /home/matt; cd /home/matt
    ssh swarm-2 'echo a > x; scp x matt@swarm-1:~/one; scp x matt@swarm-1:two; ssh matt@swarm-1 "echo b > ~/three"'
    cat one two three`);
  expect(out).toBe('a\na\nb\n');
});

it('an ssh login writes to the remote home folder, even if the local working folder has the same path', async () => {
  const { out } = await run('mkdir -p /home/own-9; cd /home/own-9; ssh own-9@swarm-2 "echo x > ~/a; ls"; ls');
  expect(out).toBe('a\n');
});

it('ssh and scp take the user from -l, -o and the Host patterns of a -F config file', async () => {
  const { out } = await run(`printf 'Host w\n HostName swarm-2\nHost * !swarm-3\n User ann\nHost *\n User bob\n' > cfg
    ssh -F cfg w 'whoami; hostname'; ssh -F cfg swarm-3 whoami; ssh -F cfg -qleve w whoami; ssh -oUser=tom swarm-2 whoami
    scp -F cfg cfg w:copy; ssh -F cfg w ls -F /home/ann/copy`);
  expect(out).toBe('ann\nswarm-2\nbob\neve\ntom\n/home/ann/copy\n');
});

it("in an ssh login, localhost means the remote machine's engine and ports", async () => {
  const name = (host: string) => `docker -H ${host} info -f {{.Name}}`;
  const { out } =
    await run(`docker run -d nginx >/dev/null; ${dind('near')}; ssh swarm-2 '${dind('far')}; sleep 9; ${name('localhost:12375')}; ${name('unix:///var/run/docker.sock')}'
    ${name('localhost:12375')}; ${name('swarm-2:12375')}; curl -s swarm-2:12375/info | jq -r .Name`);
  expect(out).toBe('far\nswarm-2\nnear\nfar\nfar\n');
});

it.each([
  ['<< EOF', 'EOF'],
  ['"', '"'],
])('swarm join in a multi-line command after ssh %s runs on the remote machine', async (start, end) => {
  const { out } = await runText(`#!/bin/bash\nT=$(docker swarm join-token -q worker)
ssh 192.168.0.120 ${start}\ndocker swarm leave --force\ndocker swarm join --token $T 192.168.0.40\n${end}\ndocker node ls -q | wc -l`);
  expect(out).toMatch(/This node joined a swarm as a worker.\n2\n$/);
});

it("parallel-ssh reports each machine's result, and docker works there without DOCKER_HOST", async () => {
  const { out } = await run(
    `echo swarm-2 > hosts; pssh -ih hosts -H swarm-3 'unset DOCKER_HOST; docker info -f {{.Name}} | grep 2'; echo $?`,
  );
  expect(out.replace(/ \d\d:\S+/g, '')).toBe(
    '[1] [SUCCESS] swarm-2\nswarm-2\n[2] [FAILURE] swarm-3 Exited with error code 1\n5\n',
  );
});

it("ssh in a wrapper function still reaches a manager, and listing an init script doesn't count as running it", async () => {
  fs.writeFileSync(`${cwd}/init.sh`, 'docker swarm init\n');
  const { status } = await runText(`#!/bin/bash -e\nls none.sh init.sh || true\nfar() { ssh "$1" "$2"; }
far 10.9.0.10 "docker node ls"\nssh 10.9.0.11 docker swarm leave --force`);
  expect(status).toBe(0);
});

it('nsenter through the netshoot image enters a network namespace over ssh', async () => {
  const { out } = await run(
    `ssh swarm-2 docker run --privileged -v /var/run/docker/netns:/n nicolaka/netshoot nsenter --net=/n/ingress_sbox ipvsadm`,
  );
  expect(out).toContain('IP Virtual Server');
});
