// Tests that a machine's engine follows the settings and networks that a user gives it.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

it("dockerd --validate prints the real engine's errors, and an invalid daemon.json fails a restart", async () => {
  const { out } = await run(`
    check() { echo "$1" > settings.json; dockerd --validate --config-file settings.json 2>&1 | sed 's/.*settings.json: //'; }
    check '{"log-opts": {"max-file": "3"}, "proxies": {"no-proxy": "a"}, "features": {"cdi": true}}'
    check '{"log-opt": {"max-size": "1m"}, "Debug": true}'
    check '{"debug": true,}'; check '{"debug": true'; check '{}{}'; check '[]'
    check '{"labels": "a=b"}'; check '{"log-opts": {"max-file": 3}}'
    dockerd --validate --config-file absent 2>&1; echo $?
    ssh swarm-3 'echo {\\"debugs\\":true} > /etc/docker/daemon.json; systemctl restart docker; echo $?; rm /etc/docker/daemon.json; systemctl start docker'`);
  expect(out.split('\n')).toEqual([
    'configuration OK',
    "the following directives don't match any configuration option: max-size, Debug",
    "invalid JSON: invalid character '}' looking for beginning of object key string",
    'invalid JSON: unexpected end of JSON input',
    "invalid JSON: invalid character '{' after top-level value",
    'invalid JSON: json: cannot unmarshal array into Go value of type map[string]interface {}',
    'invalid JSON: json: cannot unmarshal string into Go struct field Config.labels of type []string',
    'invalid JSON: json: cannot unmarshal number into Go struct field Config.log-opts of type string',
    'unable to configure the Docker daemon with file absent: open absent: no such file or directory',
    '1',
    '1',
    '',
  ]);
});

it('an engine loses its past events when it restarts', async () => {
  const { out } = await run(`
    count() { docker events --since 1h --until 0s --filter type=volume | wc -l; }
    docker volume create before > /dev/null; sleep 1; count; systemctl restart docker; count`);
  expect(out).toBe('1\n0\n');
});

it('a swarm uses a docker_gwbridge network that the user created beforehand', async () => {
  const { out } = await run(
    `docker network create --subnet 10.11.0.0/16 -o com.docker.network.driver.mtu=1400 docker_gwbridge > /dev/null
    docker swarm init > /dev/null; docker service create -q --name web -p 80:80 nginx:alpine > /dev/null
    docker network ls | grep -c gwbridge; ip link show docker_gwbridge | grep -o 'mtu [0-9]*'
    docker exec $(docker ps -q) ip addr show eth1 | grep -o 'mtu [0-9]*\\|inet [0-9.]*'; curl -s localhost | grep -c '<title>'`,
    '--no-init',
  );
  expect(out).toBe('1\nmtu 1400\nmtu 1400\ninet 10.11.0.3\n1\n');
});

it("removing docker_gwbridge closes a node's published ports until its engine restarts", async () => {
  const { out } = await run(`
    docker service create -q --name far -p 81:80 --constraint node.role==worker nginx > /dev/null
    ask() { curl -so /dev/null -w '%{http_code}\\n' $1:81; }; ask localhost
    docker network disconnect -f docker_gwbridge gateway_ingress-sbox; docker network rm docker_gwbridge; ask localhost; ask swarm-2
    docker network create --subnet 10.12.0.0/24 docker_gwbridge > /dev/null; systemctl restart docker; sleep 20; ask localhost
    docker network inspect -f '{{range .Containers}}{{.IPv4Address}}{{end}}' docker_gwbridge`);
  expect(out).toBe('200\ndocker_gwbridge\n000\n200\n200\n10.12.0.2/24\n');
});

it('bridge networks get their subnets from bip and default-address-pools', async () => {
  const { out } = await run(`
    use() { echo "$1" > /etc/docker/daemon.json; systemctl restart docker; }
    subnet() { docker network inspect -f '{{range .IPAM.Config}}{{.Subnet}} {{.Gateway}}{{end}}' "$@"; }
    docker run -dq --name kept --restart always nginx > /dev/null
    use '{"default-address-pools": [{"base": "10.201.0.0/16", "size": 24}]}'; docker network create own > /dev/null; subnet bridge own
    use '{"bip": "10.200.0.5/24", "mtu": 1400}'; docker network create usual > /dev/null; subnet bridge usual
    docker inspect -f {{.NetworkSettings.IPAddress}} kept; docker exec kept cat /sys/class/net/eth0/mtu
    use '{"bip": "10.201.1.1/24"}'; subnet bridge`);
  expect(out.split('\n')).toEqual([
    '10.201.0.0/24 10.201.0.1',
    '10.201.1.0/24 10.201.1.1',
    '10.200.0.0/24 10.200.0.5',
    '172.17.0.0/16 172.17.0.1',
    '10.200.0.1',
    '1400',
    '10.200.0.0/24 10.200.0.5',
    '',
  ]);
});

it("systemctl enables a user's socket unit, and docker reports an unknown flag before an unknown command", async () => {
  const { out } = await run(`
    printf '[Socket]\\nListenStream=2375\\n[Install]\\nWantedBy=sockets.target\\n' > /etc/systemd/system/docker-tcp.socket
    systemctl enable docker-tcp.socket; ls /etc/systemd/system/sockets.target.wants
    docker deploy --compose-file a 2>&1 | head -1; docker deploy a 2>&1 | head -1`);
  expect(out).toBe('docker-tcp.socket\nunknown flag: --compose-file\ndocker: unknown command: docker deploy\n');
});

it("docker service logs reports that a removed node's logs aren't available", async () => {
  const { out } = await run(`
    docker service create -q --name far --constraint node.hostname==swarm-2 alpine sh -c 'echo said; sleep 1d' > /dev/null
    docker node rm -f swarm-2 > /dev/null; docker service logs far 2>&1 | grep -o 'said\\|is not available'`);
  expect(out).toBe('is not available\n');
});

it("ping -M do reveals the MTU of a machine's network and of an overlay network", async () => {
  const { out } = await run(`
    docker network create -d overlay --attachable wide > /dev/null; docker run -dq --name other --network wide nginx > /dev/null
    for size in 1472 1473; do ping -c1 -M do -s $size swarm-2 2>&1 | grep -o 'mtu=.*\\|[01] received.*loss'; done
    for size in 1422 1423; do docker run -q --rm --network wide nicolaka/netshoot ping -c1 -M do -s $size other 2>&1 | grep -o 'mtu=.*\\|[01] received'; done`);
  expect(out).toBe(
    '1 received, 0% packet loss\nmtu=1500\n0 received, +1 errors, 100% packet loss\n1 received\nmtu=1450\n0 received\n',
  );
});

it('machines and containers reach an engine on the TCP address given with -H', async () => {
  const { out } = await run(`
    ask() { curl -s $1:2375/info | jq -r .Name; }; ask swarm-2
    open() { ssh $1 "sed -i 's|-H fd://|& -H tcp://$2:2375|' /lib/systemd/system/docker.service; systemctl restart docker"; }
    open swarm-2 0.0.0.0; open swarm-3 127.0.0.1
    ask swarm-2; ask swarm-3; ssh swarm-3 curl -s localhost:2375/_ping; echo
    docker run -q --rm curlimages/curl -s 192.168.99.102:2375/info | jq -r .Name`);
  expect(out).toBe('swarm-2\nOK\nswarm-2\n');
});

it('firewall-cmd shows its zone and panic mode, and "docker create network" fails to pull an image', async () => {
  const { out, err } = await run(`
    firewall-cmd --get-zone-of-interface=eth0; firewall-cmd --query-panic; firewall-cmd --panic-on; firewall-cmd --query-panic
    firewall-cmd --panic-off; firewall-cmd --remove-port=81/tcp; docker create network mine; echo $?`);
  expect(out).toBe('public\nno\nsuccess\nyes\nsuccess\nsuccess\n1\n');
  expect(err).toMatch(/NOT_ENABLED: 81:tcp.*pull access denied for network/s);
});
