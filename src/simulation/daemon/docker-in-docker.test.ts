import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';

const { run } = emptyFolder();

it('docker connects over TLS with the certificates of docker:dind and of docker-machine config', async () => {
  const { out } =
    await run(`docker run -qd --privileged -h inner -v $PWD/certs:/certs -p 12376:2376 docker:dind > /dev/null; sleep 5
    DOCKER_TLS_VERIFY=1 DOCKER_CERT_PATH=$PWD/certs/client docker -H tcp://localhost:12376 info -f {{.Name}}
    docker-machine config swarm-2 | cut -d= -f1; docker $(docker-machine config swarm-2) info -f {{.Name}}`);
  expect(out).toBe('inner\n--tlsverify\n--tlscacert\n--tlscert\n--tlskey\n-H\nswarm-2\n');
});

it("docker -H in a container reaches another container's engine", async () => {
  const { out } = await run(`{ docker network create net
    docker run -qd --privileged --name inner -h inner --net net -e DOCKER_TLS_CERTDIR= docker:dind; } > /dev/null; sleep 20
    docker run -q --net net docker:cli docker -H tcp://inner:2375 info -f '{{.Name}}'`);
  expect(out).toBe('inner\n');
});

it("an engine in a container picks a bridge subnet that differs from that container's subnet", async () => {
  const { out } = await run(`docker run -qd --privileged --name outer docker:dind > /dev/null; sleep 15
    docker exec outer docker run -qd --privileged --name inner docker:dind > /dev/null; sleep 15
    docker exec outer docker exec inner docker swarm init | grep -o '172.*'`);
  expect(out).toBe('172.18.0.2:2377\n');
});

it('a lone dind manager keeps its swarm when its address changes, and still advertises the old address', async () => {
  const { out } =
    await run(`up() { docker run -dq --privileged --name mm -h mm --net lab --ip 172.30.0.$1 -v data:/var/lib/docker docker:dind; sleep 20; }
    { docker network create --subnet 172.30.0.0/24 lab; up 5; docker exec mm docker swarm init; docker rm -f mm; up 2; } > /dev/null
    docker exec mm docker node inspect -f '{{.Status.State}} {{.ManagerStatus.Addr}}' self`);
  expect(out).toBe('ready 172.30.0.5:2377\n');
});

it('two workers in docker:dind rejoin the swarm after swapping their addresses', async () => {
  const { out } =
    await run(`up() { docker run -dq --privileged --name $1 -h $1 --network lab --ip 172.30.0.$2 -v $1:/var/lib/docker docker:dind; sleep 9; }
    { docker network create --subnet 172.30.0.0/24 lab; up mm 2; up w1 3; up w2 4
      join=$(docker exec mm docker swarm init | grep -e --token); docker exec w1 $join; docker exec w2 $join
      docker rm -f w1 w2; up w1 4; up w2 3; } > /dev/null
    docker exec mm docker node inspect -f '{{.Status.State}} {{.Status.Addr}}' w1 w2`);
  expect(out).toBe('ready 172.30.0.4\nready 172.30.0.3\n');
});

it("docker -H in a container reaches an engine by its link alias or by its machine's name", async () => {
  const { out } = await run(`
    docker run -dq --privileged --name within -h own -e DOCKER_TLS_CERTDIR= docker:dind > /dev/null; sleep 3
    for host in docker swarm-2; do docker run -q --rm --link within:docker docker:cli docker -H tcp://$host:2375 info -f {{.Name}}; done`);
  expect(out).toBe('own\nswarm-2\n');
});
