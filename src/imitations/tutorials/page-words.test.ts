// Tests which words in a tutorial are replaced with the reader's objects and machines, and which aren't.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

function page(text: string) {
  fs.writeFileSync(path.join(cwd, 'page'), text);
  return runShell(cwd, ['page']);
}

it("a container is picked by a placeholder's service name or a secret; table headers aren't placeholders", async () => {
  const { out, err } = await page(`echo pw | docker secret create pw - > /dev/null
cat > s.yml <<EOF
services:
  my-web: {image: nginx, hostname: web}
  my-db: {image: redis, hostname: db, secrets: [pw]}
secrets:
  pw: {external: true}
EOF
docker stack deploy -c s.yml a &> /dev/null
docker exec 062a97aec1dc cat /run/secrets/pw
docker stack deploy -c s.yml b &> /dev/null
docker exec <a_my-web-container> hostname
docker stack services NAME -q > /dev/null
stack=STACK_NAME
docker stack services $stack -q > /dev/null
docker stack ls | xargs -n1 docker stack ps -q > /dev/null
for one in $(docker stack ls); do docker stack ps -q $one; done > /dev/null
docker stack rm $(docker stack ls) > /dev/null`);
  expect(out).toBe('pw\nweb\n');
  expect(err.match(/\w*NAME(?= is a placeholder)/g)).toEqual(['NAME', 'STACK_NAME']);
  expect(err).toContain('Nothing found in stack: NAME');
});

it('docker commands are typed into a docker:dind container that is itself named docker', async () => {
  const { out } = await page(`docker run -qd --privileged --name docker docker:dind
docker exec -it docker sh
docker ps
docker ps -a`);
  expect(out).toMatch(/\/ # docker ps\n.*NAMES\n\/ # docker ps -a\n/);
});

it("a tutorial's comments name the joining managers, and placeholders and IDs map to unused nodes and services", async () => {
  const { out, err } = await page(`cat > hosts <<EOF
10.1.1.3 Box-3
EOF
# Go to Node1
docker swarm init > /dev/null
docker node rm <node-id>
# Go to node2
docker swarm join --token <manager-token> <ip>:2377 > /dev/null
# Go to Box-3
docker swarm join --token <manager-token> <ip>:2377 > /dev/null
docker node ls --format {{.Hostname}}
docker service create -q --constraint node.hostname==node2 nginx > /dev/null
docker service ps gentle_hopper -q > /dev/null
# Go to node2
docker node ps | grep -c nginx
docker service create -q redis > /dev/null
docker service ls > /dev/null
docker service ps qwrtzpsdf123 --format {{.Image}}
docker node update --availability drain <NODE-ID> > /dev/null
docker node ls | grep -v Leader | grep -c Drain`);
  expect(out).toBe('Box-3\nnode1\nnode2\n1\nredis:latest\n1\n');
  expect(err).toContain('write the name of a node there');
});

it('a token written as dots joins a worker, and <token from the manager command> joins a manager', async () => {
  const { out } = await page(`docker swarm init > /dev/null
docker swarm join --token .....
docker swarm join --token <token of your manager server> <ip>:2377
docker swarm join --token <token from the manager command> <ip>:2377`);
  expect(out.match(/(?<=joined a swarm as a )\w+/g)).toEqual(['worker', 'worker', 'manager']);
});

it('WordPress tags select the PHP version, Traefik 1 skips a portless service, and vagrant init works', async () => {
  const { out, err } = await run(`docker run -qd -p 81:80 wordpress:6.1-php7.4 > /dev/null
    docker run -q wordpress:6.1 printenv PHP_VERSION; docker run -q postgres printenv LANG
    docker service create -q --name t -p 80:80 --constraint node.role==manager \\
      --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:1.7 --docker --docker.swarmmode > /dev/null
    docker run -qd --name db -e MYSQL_ROOT_PASSWORD=p mysql:8.4 > /dev/null; sleep 40
    docker exec db mysql -pp -e 'desc table d'
    curl -s localhost; docker service logs t | grep -c 'port is missing'; curl -sI localhost:81 | grep -o 'PHP/[0-9.]*'
    vagrant init my/box > /dev/null; vagrant validate; grep -c my/box Vagrantfile; vagrant init`);
  expect(out).toBe('8.2.28\nen_US.utf8\n404 page not found\n0\nPHP/7.4.33\nVagrantfile validated successfully.\n1\n');
  expect(err).toMatch(/doesn't know this statement.*already exists/s);
});

it('the shell presses Ctrl-C twice to end a loop, and replaces a generated name passed to a function', async () => {
  const { out } = await page(`docker run -it --rm alpine sh
while true; do ping -q localhost; done
echo $((6 * 7))
exit
docker service create -d nginx
show() { docker service inspect -f {{.Spec.Mode.Replicated.Replicas}} "$1"; }
show gentle_hopper
`);
  expect(out).toMatch(/\n42\n.*\n1\n$/s);
});

it("waiting for a service doesn't use up timeout's limit, and git clone over ssh suggests scp", async () => {
  const { out, err } = await page(`echo 'curl -s localhost | grep -c title' > ask.sh
docker service create -q --name web -p 80:80 nginx > /dev/null
timeout 1 sh ask.sh
ssh swarm-2 git clone https://github.com/one/other`);
  expect(out).toBe('1\n');
  expect(err).toContain('in your project, then copy the folder to swarm-2 with scp -r');
});
