import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { run, runText, printed } = emptyFolder();
const overlay = `{ docker network create -d overlay --attachable n; docker service create -q --name w --network n --replicas 3 nginx; } >/dev/null`;

it('in a pasted session, docker commands after docker exec -it run on the machine, not in the container', async () => {
  const { out } = await runText(`docker network create -d overlay --attachable shop > /dev/null
docker run -qd --name web --network shop nginx > /dev/null\ndocker exec -it web sh\ncd\necho x | docker secret create s - | wc -c
docker network inspect <network-name> -f {{.Name}}
nsenter --net=$(docker inspect web -f {{.NetworkSettings.SandboxKey}}) netstat -tunlp | grep -c dockerd`);
  expect(out).toMatch(/\n26\nshop\n2\n$/);
});

it('containers resolve a nip.io name to the address embedded in it', async () => {
  const { out } = await run('docker run -q --rm alpine getent hosts shop.10.1.2.3.nip.io');
  expect(out).toMatch(/^10\.1\.2\.3 /);
});

it("a public DNS server resolves internet sites, but not the swarm's machines", async () => {
  expect(
    await printed(
      `dig +short @8.8.8.8 docker.com | grep -c '^[0-9.]*$'; nslookup swarm-1 1.1.1.1 | grep -o 'NXDOMAIN\\|^Server:.*' | uniq`,
    ),
  ).toMatch(/^1\nServer:\s+1\.1\.1\.1\nNXDOMAIN\n$/);
});

it('nc receives text from a server that sends first, and sends a last line without a newline', async () => {
  expect(
    await printed(`start -p 9000:9000 -h one alpine sh -c 'while true; do hostname | nc -l -p 9000; done'
    nc localhost 9000 < /dev/null; printf hi | nc localhost 9000; docker kill app > /dev/null; docker logs app`),
  ).toBe('one\none\nhi');
});

it('curl requests every URL of a glob, and reports an invalid glob', async () => {
  const { out, err } = await run(`
    docker service create -q --name web -p 8080:80 nginx > /dev/null; get() { curl -s -S -o /dev/null -w '%{url}\\n' "$@"; }
    get 'localhost:8080/[08-10:2]{,a}'; get 'http://localhost:{8080}/?a[]=1'; get -g 'localhost:8080/{"a":[1]}'; get 'localhost/{"a":[1]}' || echo $?`);
  expect(out.split('\n')).toEqual([
    ...['localhost:8080/08', 'localhost:8080/08a', 'localhost:8080/10', 'localhost:8080/10a'],
    ...['http://localhost:8080/?a[]=1', 'localhost:8080/{"a":[1]}', '3', ''],
  ]);
  expect(err).toBe('curl: (3) nested brace in URL position 16:\nlocalhost/{"a":[1]}\n               ^\n');
});

it('bash connects through /dev/tcp and /dev/udp, and nc -zu reaches a UDP port', async () => {
  const { out, err } = await run(`docker service create -q -p 80:80 nginx > /dev/null
    timeout 2 bash -c '< /dev/tcp/swarm-2/7946' && echo > /dev/udp/swarm-2/4789 && nc -zu swarm-2 4789 && echo open
    (echo > /dev/tcp/localhost/81) || echo closed
    exec 3<> /dev/tcp/localhost/80; printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3; head -1 <&3`);
  expect(out).toBe('open\nclosed\nHTTP/1.1 200 OK\r\n');
  expect(err).toContain('/dev/tcp/localhost/81: Connection refused');
});

it("another node's overlay load balancer answers ping until that node is powered off", async () => {
  const ping = 'docker run --network n busybox ping -c1 $ip >/dev/null; echo $?';
  const { out } = await run(`${overlay}
    ip=$(ssh swarm-2 docker network inspect n | jq -r '.[0].Containers["lb-n"].IPv4Address' | cut -d/ -f1)
    ${ping}; docker-machine kill swarm-2 >/dev/null; ${ping}`);
  expect(out).toBe('0\n1\n');
});

it('a published port with no listener resets connections on loopback, and refuses them elsewhere', async () => {
  const { out } = await run(`docker run -dq -p 8080:81 nginx >/dev/null; sleep 40
    for at in localhost:8080 https://localhost:8080 swarm-1:8080 localhost:8081; do curl -s $at; echo $?; done`);
  expect(out).toBe('56\n35\n7\n7\n');
});

it('iperf3 runs for its -t duration, cron logs its jobs, and bash expands its prompt', async () => {
  const { out } = await run(`docker run -dq --name ss nicolaka/netshoot iperf3 -s >/dev/null; sleep 2; SECONDS=0
    docker exec ss iperf3 -c localhost -t 30 >/dev/null; echo $SECONDS
    echo '* * * * * true' | crontab -; sleep 60; journalctl -u cron -o cat; whereis nope
    PS1='x> ' bash --norc -i </dev/null 2>&1; P='\\h> '; echo "\${P@P}"`);
  expect(out).toBe('30\n(root) CMD (true)\nnope:\nx> exit\nswarm-1> \n');
});

it('curl sees the outage after docker kill and during a detached service update', async () => {
  const { out } = await run(`ask() { curl -so /dev/null -w '%{http_code}\\n' "$@" 127.0.0.1; }
    docker service create -q --name web -p 80:80 --constraint node.hostname==swarm-1 nginx > /dev/null; ask
    docker kill $(docker ps -q) > /dev/null; ask; sleep 10
    docker service update -d --force web > /dev/null; for i in {1..20}; do ask; sleep .3; done | sort -u
    docker volume create vv > /dev/null; SECONDS=0; curl -sm 1 127.0.0.1:81; echo $((SECONDS < 3))`);
  expect(out).toBe('200\n000\n000\n200\n1\n');
});

it("curl prints the engine's event and log streams as they arrive, on a machine and in a container", async () => {
  const { out } = await run(`ask='curl -s --unix-socket /var/run/docker.sock http://localhost'
    docker run -dq --name ww -v /var/run/docker.sock:/var/run/docker.sock curlimages/curl $ask/events > /dev/null
    (sleep 1; docker volume create vv; sleep 1; docker volume rm vv) > /dev/null &
    $ask/events | grep -m1 -o '"volume"'; wait; sleep 1; docker logs ww | grep -c '"volume"'
    $ask/containers/none/stats -w '%{http_code}\\n'
    $ask'/containers/ww/logs?follow=1&stdout=1' -m 2 -w '%{size_download}' | tail -1 | grep -c '^[1-9]'
    $ask/events; echo $?`);
  expect(out).toBe('"volume"\n2\n{"message":"No such container: none"}\n404\n1\n130\n');
});

it('the first curl waits for a new server to start, even after another container was killed', async () => {
  const { out } =
    await run(`{ docker run -d --name old alpine sleep 99; docker run -d -p 8080:80 nginx; docker kill old; } > /dev/null
    curl -so /dev/null -w '%{http_code}' localhost:8080`);
  expect(out).toBe('200');
});

it('ip address show filters addresses by scope and by prefix', async () => {
  const { out } = await run(`
    ip -o -4 addr show scope global | awk '{print $2, $4}' | head -1; ip address show to 192.168.99.0/24 | grep inet | tr -s ' '
    ip address show to 10.9.0.0/16; ip -4 addr show scope host | grep -o 'inet [0-9.]*'`);
  expect(out).toBe(
    'eth0 192.168.99.101/24\n inet 192.168.99.101/24 brd 192.168.99.255 scope global eth0\ninet 127.0.0.1\n',
  );
});

it('ip netns lists no namespaces, and refuses to add or enter one', async () => {
  const { out } = await run('ip netns; ip netns add ns1 2>&1 || ip netns exec ns1 ip addr 2>&1; echo $?');
  expect(out).toBe(`ip netns add: namespaces other than Docker's aren't simulated
Cannot open network namespace "ns1": No such file or directory\n255\n`);
});

it('curl --unix-socket calls the Engine API, and fails for an unknown socket', async () => {
  const { out, err } = await run(`
    ask() { curl -sS --unix-socket /var/run/docker.sock -H 'Content-Type: application/json' "$@"; }
    ask http:/v1.24/nodes | jq length; docker pull -q alpine > /dev/null
    id=$(ask -d '{"Image": "alpine", "Cmd": ["false"]}' http://localhost/v1.41/containers/create | jq -r .Id)
    ask -X POST http://docker/containers/$id/start -w '%{http_code}\\n'; ask -X POST http://docker/containers/$id/wait; ask http://docker/_ping
    curl -sS --unix-socket /run/other.sock http://localhost/`);
  expect(out).toBe('3\n204\n{"StatusCode":1}\nOK');
  expect(err).toMatch(/^curl: \(7\)/);
});
