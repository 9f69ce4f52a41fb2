import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();
const overlay = (options = '') => `{ docker network create -d overlay --attachable --subnet 10.9.0.0/24 ${options} n
  docker service create -q --name web --network n -p 8080:80 --constraint node.hostname==swarm-2 nginx
  docker run -d --name cc --network n --ip 10.9.0.99 alpine sleep 999; } >/dev/null 2>&1`;
const during = (capture: string, command: string) =>
  `${capture} & sleep 20; docker exec cc ${command} >/dev/null 2>&1; wait`;
const ping = 'ping -c1 tasks.web';
const dump = 'timeout 40 tcpdump -nt -i eth0';
const withoutPorts = (text: string) => text.replace(/\.\d{5}\b|, id \d+/g, '');

it.each(['sudo', 'ssh swarm-2', 'docker run --net host nicolaka/netshoot'])(
  'with the prefix "%s", tcpdump shows an overlay ping inside VXLAN packets',
  async (place) => {
    const { out, err } = await run(`${overlay()}; ${during(`${place} ${dump} udp port 4789`, ping)}`);
    expect(withoutPorts(out)).toBe(`IP 192.168.99.101 > 192.168.99.102.4789: VXLAN, flags [I] (0x08), vni 4097
IP 10.9.0.99 > 10.9.0.3: ICMP echo request, seq 0, length 64
IP 192.168.99.102 > 192.168.99.101.4789: VXLAN, flags [I] (0x08), vni 4097
IP 10.9.0.3 > 10.9.0.99: ICMP echo reply, seq 0, length 64\n\n`);
    expect(err).toContain('2 packets captured');
  },
);

it.each([
  ['a ping between two other nodes', `ssh swarm-3 ${dump}`, ping],
  ["a ping that the node's own balancer answers", dump, 'ping -c1 web'],
  ['a ping within the node', dump, 'ping -c1 10.9.0.99'],
  [
    "a ping that the sender's firewall drops",
    `ssh swarm-1 iptables -A OUTPUT -p udp --dport 4789 -j DROP; ssh swarm-2 ${dump}`,
    ping,
  ],
  ['a filter that matches only the inner packet', `${dump} icmp`, ping],
])('tcpdump on a node captures no packets for %s', async (_, capture, command) => {
  expect((await run(`${overlay()}; ${during(capture, command)}`)).err).toContain('\n0 packets captured');
});

it('tcpdump shows the requests on a plain overlay network, and only ESP packets on an encrypted one', async () => {
  const asks = during(`${dump} -A`, 'wget -qO- web/secret');
  const { out } = await run(`${overlay()}; ${asks}`);
  expect(out).toContain('GET /secret HTTP/1.1\nHost: web');
  expect(out.match(/\[S\]/g)).toHaveLength(1);
  expect(out).not.toContain('10.9.0.99');
  expect((await run(`${overlay('-o encrypted')}; ${asks}`)).out).toMatch(
    /^(?:IP [\d.]+ > [\d.]+: ESP\(spi=0x\w{8},seq=0x\d\), length \d+\n){10}\n$/,
  );
});

it('ngrep finds a request on a plain overlay, and none on an encrypted one', async () => {
  const asks = during(
    'docker run --net host nicolaka/netshoot timeout 40 ngrep -tpd eth0 -W byline secret',
    'wget -qO- web/secret',
  );
  expect((await run(`${overlay()}; ${asks}`)).out).toMatch(
    /\n####\nU .*:4789 #4\n\.+GET \/secret HTTP\/1.1.\n.*10 received, 1 matched\n$/s,
  );
  expect((await run(`${overlay('-o encrypted')}; ${asks}`)).out).toMatch(/\n#{10}exit\n10 received, 0 matched\n$/);
});

it("a container's interface and its veth peer on the host show each other's index", async () => {
  const { out } = await run(`${overlay()}; docker exec cc ip link show eth1
    nsenter -t $(docker inspect -f {{.State.Pid}} cc) -n ethtool -S eth1; ip link`);
  expect(out).toMatch(/^(\d+): eth1@if(\d+):.*peer_ifindex: \2\n.*\n\2: veth\w+@if\1:[^\n]*mode DEFAULT/s);
});

it("tcpdump in an overlay's namespace shows unencrypted packets, and ip shows the netnsid of each peer", async () => {
  const enter = 'nsenter --net=/var/run/docker/netns/';
  const { out } = await run(`${overlay('-o encrypted')}; id=$(docker network inspect -f {{.Id}} n)
    { sleep 5; curl -so /dev/null 127.0.0.1:8080; } &
    ${during(`timeout 40 ${enter}1-\${id:0:10} tcpdump -t -i vxlan0`, ping)}
    ${enter}ingress_sbox ip a | grep -o 'netnsid.*'`);
  expect(withoutPorts(out)).toBe(`IP 10.9.0.99 > 10.9.0.3: ICMP echo request, seq 0, length 64
IP 10.9.0.3 > 10.9.0.99: ICMP echo reply, seq 0, length 64\n\nnetnsid 0\nnetnsid 1\n`);
});

it('tcpdump shows routing mesh traffic on the ingress network', async () => {
  const { out } = await run(`${overlay()}; ${dump} -c1 & sleep 1; curl -so /dev/null 127.0.0.1:8080; wait`);
  expect(withoutPorts(out)).toMatch(/vni 4096\nIP 10\.0\.0\.2 > 10\.0\.0\.\d\.80: Flags \[S\]/);
});

it.each([ping, 'wget -T1 web', 'wget -T1 tasks.web'])(
  'tcpdump shows no reply to %s when a firewall drops the VXLAN port',
  async (command) => {
    const { out } = await run(
      `${overlay()}; ssh swarm-2 iptables -A INPUT -p udp --dport 4789 -j DROP; ${during(dump, command)}`,
    );
    expect(withoutPorts(out).match(/.*(?=: VXLAN)/)?.[0]).toBe('IP 192.168.99.101 > 192.168.99.102.4789');
    expect(out).not.toContain('101.4789');
  },
);

it("tcpdump in a script stops by itself, and refuses interfaces other than the node's own", async () => {
  const { out, err } = await run('sudo tcpdump -i ens33; echo $?; tcpdump -i docker0; echo $?');
  expect(out).toMatch(/\n1\n$/);
  expect(err).toMatch(/goes on until Ctrl-C.*0 packets captured.*only on a node's own card/s);
});
