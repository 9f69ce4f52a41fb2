// Mistakes and edge cases from courses, with the responses recorded from a real engine 28.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

const linesOf = async (script: string, ...options: string[]) =>
  (await run(`{ ${script}\n} 2>&1`, ...options)).out
    .replaceAll('Error response from daemon: ', '')
    .trimEnd()
    .split('\n');

it('swarm init and swarm join accept and reject the same addresses as a real engine', async () => {
  const lines = await linesOf(
    `own=192.168.99.101; docker swarm init --advertise-addr $own --data-path-addr $own:4789; docker swarm init --advertise-addr $own:2377:2377
    docker swarm init --advertise-addr $own --listen-addr docker0:2377 > /dev/null; token=$(docker swarm join-token -q worker)
    join() { docker -H ssh://swarm-2 swarm join --token $token "$@" && ssh swarm-2 docker swarm leave > /dev/null; }
    join http://$own:2377; join $own:2377:2377; join $own:2377/; join tcp://$own:2377; join $own:; join $own --advertise-addr worker.example`,
    '--no-init',
    '--nodes=2',
  );
  const dial = 'could not find local IP address: dial udp:';
  expect(lines).toEqual([
    'data path address must be a non-zero IP address or network interface (without a port number)',
    'advertise address must be a non-zero IP address or network interface (with optional port number)',
    `${dial} address http://192.168.99.101:2377: too many colons in address`,
    `${dial} lookup 192.168.99.101:2377: no such host`,
    `${dial} lookup udp/2377/: unknown port`,
    ...Array(3).fill('This node joined a swarm as a worker.'),
  ]);
});

it("a committed image's parent can't be deleted until the child image is removed", async () => {
  const lines = await linesOf(`
    make() { docker run -q --name one $1 touch /$2; docker commit one $2 > /dev/null; docker rm one > /dev/null; }
    count() { docker images -aq | wc -l; }
    make alpine base; make base kid; docker rmi -f $(docker images -q base); docker rmi base; docker image prune -f; count
    docker rmi kid > /dev/null; count; make alpine base; make base kid; docker image prune -af > /dev/null; count`);
  expect(lines).toEqual([
    expect.stringMatching(/\(cannot be forced\) - image has dependent child images$/),
    ...['Untagged: base:latest', 'Total reclaimed space: 0B', '3', '1', '0'],
  ]);
});

it('tmpfs volumes, log options, logs --tail and loading an export behave as on a real engine', async () => {
  const lines = await linesOf(`
    for o in size=1m uid=1000,gid=5,mode=750; do
      docker run -q --rm -v $(docker volume create -o type=tmpfs -o device=tmpfs -o o=$o):/d alpine stat -c '%u %g %a' /d
    done
    logged() { docker run --rm --log-driver "$@" alpine echo ran 2>&1 | grep -o -e ^ran -e 'driver: .*'; }
    logged splunk; logged local --log-opt max-file=1; logged local --log-opt max-file=1 --log-opt compress=false
    docker run -d --name one alpine sh -c 'echo first; echo second; printf part; sleep 99' > /dev/null; sleep 1; docker logs --tail 1 one
    docker export one | docker load`);
  expect(lines).toEqual([
    ...['0 0 1777', '1000 5 750', 'driver: splunk: splunk-url is expected'],
    ...['driver: compression cannot be enabled when max file count is 1', 'ran', 'second'],
    expect.stringMatching(/^open \/var\/lib\/docker\/tmp\/docker-import-\d+\/bin\/json: no such file or directory$/),
  ]);
});

it('a pending docker stop blocks no other command, and a node that left gets no new certificate', async () => {
  const lines = await linesOf(
    `docker run -dq --name one alpine sleep 99 > /dev/null; timeout 2 docker stop one; docker ps > /dev/null; docker kill one
    ssh swarm-2 docker swarm leave > /dev/null; docker swarm ca --rotate -d; sleep 8; docker node ls --format {{.TLSStatus}}`,
    '--nodes=2',
  );
  expect(lines).toEqual(['one', 'Ready', 'Needs Rotation']);
});

it("a container can't publish a port that the swarm uses, and vice versa", async () => {
  const lines = await linesOf(
    `publish() { docker run -dq --name one -p $1 nginx 2>&1 | grep -o 'address already in use' || echo free; }
    publish 2377:80; docker swarm init; docker rm -f one > /dev/null; docker swarm init --data-path-port 7777 > /dev/null
    for port in 2377:80 7946:80/udp 7777:80/udp 4789:80/udp; do publish $port; docker rm -f one > /dev/null; done
    token=$(docker swarm join-token -q worker); export DOCKER_HOST=ssh://swarm-2
    docker swarm join --token $token 192.168.99.101 > /dev/null; publish 2377:80`,
    '--no-init',
    '--nodes=2',
  );
  expect(lines).toEqual([
    'free',
    'manager stopped: failed to listen on remote API address: listen tcp 0.0.0.0:2377: bind: address already in use',
    ...Array(3).fill('address already in use'),
    'free',
    'free',
  ]);
});

it('task names, a custom ingress network and network filters work as on a real engine', async () => {
  const lines = await linesOf(
    `{ echo y | docker network rm ingress; docker network create -d overlay --ingress my-ingress; docker network create -d overlay far
    docker service create -q --name web -p 80:80 nginx; docker network create used; docker run -dq --network used nginx; } > /dev/null
    docker inspect --type task -f '{{.Slot}}' web.1.$(docker service ps -q --no-trunc web)
    docker network inspect docker_gwbridge -f '{{(index .Containers "my-ingress-sbox").Name}}'; curl -so /dev/null localhost && echo served
    docker network ls -f dangling=true -f name=used --format '{{.Name}}'; docker network disconnect -f far one`,
    '--nodes=1',
  );
  expect(lines).toEqual(['1', 'gateway_ingress_sbox', 'served', 'used', 'network far not found']);
});

it('inspect templates treat pointers and lists as Go does, with the same type errors', async () => {
  const lines = await linesOf(
    `docker service create -d --name web --replicas 0 -p 80:80 nginx > /dev/null; count=.Spec.Mode.Replicated.Replicas
    docker service inspect web -f "{{$count}} {{json $count}} {{not $count}} {{print $count}}"
    for text in "eq $count 0" "gt $count 0" 'join .Endpoint.Ports ","'; do docker service inspect web -f "{{$text}}" 2>&1 | grep -o '>: .*'; done
    docker inspect web -f "{{eq $count \\"0\\"}} {{json $count}}"`,
    '--nodes=1',
  );
  expect(lines).toEqual([
    expect.stringMatching(/^0 0 false 0xc/),
    '>: error calling eq: incompatible types for comparison',
    '>: error calling gt: invalid type for comparison',
    '>: wrong type for value; expected []string; got []swarm.PortConfig',
    'true 0',
  ]);
});

it('a service update rolls back if the new entrypoint has a name such as /nonexistent', async () => {
  const { out } =
    await run(`docker service create -q --name broken --update-failure-action rollback nextcloud > /dev/null
    for file in /nonexistent /does-not-exist.sh /badge.sh; do
      docker service update -q --entrypoint $file broken &> /dev/null; docker service inspect -f '{{.UpdateStatus.State}}' broken
    done`);
  expect(out).toBe('rollback_completed\nrollback_completed\ncompleted\n');
});
