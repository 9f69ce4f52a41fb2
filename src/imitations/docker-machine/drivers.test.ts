import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';
import type { ScriptResult } from '../../program/sh/testing/run';
import { runShell } from '../../program/sh/testing/run';

const { cwd, run, runText, write } = emptyFolder();
/** Runs a script from a file, so that the simulation starts with the machines that the script expects. */
function runFile(text: string, ...words: string[]): Promise<ScriptResult> {
  fs.writeFileSync(path.join(cwd, 'file.sh'), text);
  return runShell(cwd, ['file.sh', ...words]);
}
function script(text: string) {
  write({ 'main.sh': `#!/bin/bash\n${text}\n` });
  return runShell(cwd, ['main.sh']);
}

it('a docker-machine manager that joins its own swarm is refused, and no other machine joins instead', async () => {
  const { out, err } =
    await runText(`docker-machine create -d virtualbox one > /dev/null; eval $(docker-machine env one)
docker swarm init --advertise-addr eth1 > /dev/null
docker swarm join --token $(docker swarm join-token -q manager) $(docker-machine ip one):2377
docker node ls --format {{.Hostname}}`);
  expect(out).toBe('one\n');
  expect(err).toContain('This node is already part of a swarm');
});

it('multipass transfer copies a folder only with -r', async () => {
  const { out } = await run(`multipass launch -n vm > /dev/null; mkdir -p deep/app; touch deep/app/a
    for flag in '' -r; do multipass transfer $flag deep/app vm:; multipass exec vm -- test -f /home/ubuntu/app/a; echo $?; done`);
  expect(out).toBe('1\n0\n');
});

it("docker-machine create finds the machine's name among options with and without values", async () => {
  const { out } = await run(
    `
    docker-machine create --driver amazonec2 --amazonec2-region eu-west-1 --amazonec2-monitoring one > /dev/null
    docker-machine create -d virtualbox --virtualbox-boot2docker-url https://example.com/boot2docker.iso two > /dev/null
    docker-machine create --engine-label a=b --swarm three > /dev/null; docker-machine ls -q`,
    '--no-init',
  );
  expect(out).toBe('one\nthree\ntwo\n');
});

it("docker-machine can remove every machine, even the shell's own, and then create new ones", async () => {
  const { out, err } = await run(`
    docker-machine stop swarm-1 > /dev/null; docker-machine ls -f '{{.Name}} {{.State}} {{.DockerVersion}}'
    for name in swarm-1 swarm-2 swarm-3; do docker-machine rm -f $name | tail -1; done; docker-machine ls -q; docker ps
    docker-machine create one > /dev/null; docker-machine ssh one docker swarm init --advertise-addr eth1 | head -1 | cut -c1-17`);
  expect(out).toMatch(/^swarm-1 Stopped Unknown\nswarm-2 Running v\d/);
  expect(out).toMatch(
    /Successfully removed swarm-1\nSuccessfully removed swarm-2\nSuccessfully removed swarm-3\nSwarm initialized\n$/,
  );
  expect(err).toMatch(/^Cannot connect to the Docker daemon at [^\n]*\n$/);
});

it('multipass supports launch --mount, exec -d, and transfer from stdin and to stdout', async () => {
  const { out, err } = await run(`mkdir given; echo 1 > given/a; multipass launch -n vm --mount given:/mnt/given
    multipass exec vm -d /mnt/given -- cat a; multipass transfer - vm:b <<< 2; multipass transfer vm:b -; multipass exec vm -- id
    multipass exec vm -- sudo snap install docker; multipass stop vm; multipass exec vm -- echo on`);
  expect(out).toBe(
    "Launched: vm\nMounted 'given' into 'vm:/mnt/given'\n1\n2\nuid=1000(ubuntu) gid=1000(ubuntu) groups=1000(ubuntu),27(sudo),998(docker)\non\n",
  );
  expect(err).toContain('"docker" is already installed');
});

it('docker-machine create applies the options for CPUs, memory and engine flags', async () => {
  const { out } = await run(`
    docker-machine create --virtualbox-cpu-count 4 --virtualbox-memory=2048 --engine-insecure-registry hub:5000 one > /dev/null
    docker-machine --native-ssh ssh one "echo 'EXTRA_ARGS=\\"--insecure-registry two:5000\\"' >> /var/lib/boot2docker/profile
      sudo /etc/init.d/docker restart"; eval $(docker-machine env one)
    docker info -f '{{.NCPU}} {{.MemTotal}}{{range .RegistryConfig.IndexConfigs}} {{.Name}}{{end}}'`);
  expect(out).toBe('4 2147483648 docker.io hub:5000 two:5000\n');
});

it('docker-machine ls applies --format and --filter, and start fails for a running machine', async () => {
  const { out, err } = await runFile(`for name in n10 n9 m1; do docker-machine create $name > /dev/null; done
    docker-machine ls --filter name=9 --filter name=10 -f 'table {{.Name}}\\t{{.State}}'; docker-machine start m1 || echo no`);
  expect(out).toBe('NAME   STATE\nn9     Running\nn10    Running\nStarting "m1"...\nno\n');
  expect(err).toMatch(/^# The machines have names and addresses that fit .*\nMachine "m1" is already running\.\n$/);
});

it('docker-machine env points at certificates that exist in the simulation, not in the real home', async () => {
  const { out } =
    await run(`docker-machine create keyed > /dev/null; docker-machine env keyed | head -4 | sed "s|$HOME|~|"
    eval $(docker-machine env keyed); ls $DOCKER_CERT_PATH; docker info -f {{.Name}}`);
  expect(out).toMatch(
    /^export DOCKER_TLS_VERIFY="1"\nexport DOCKER_HOST=.*\nexport DOCKER_CERT_PATH="~\/.docker\/machine\/machines\/keyed"\n.*\nca.pem\ncert.pem\nkey.pem\nkeyed\n$/,
  );
  expect(fs.existsSync(path.join(os.homedir(), '.docker/machine/machines/keyed'))).toBe(false);
});

it('in a script that creates its machines, docker-machine refuses unknown names and logins take time', async () => {
  const { out } = await script(`docker-machine ssh old true; echo $?
docker-machine create a > /dev/null; start=$SECONDS; eval $(docker-machine env a); docker-machine ssh a true; echo $((SECONDS - start))
docker swarm init --advertise-addr eth1 > /dev/null`);
  expect(out).toBe('1\n2\n');
});
