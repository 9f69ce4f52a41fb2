// These scripts repeat, in the simulation, experiments from a real swarm with IPVS.

import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { run } = emptyFolder();

/** Runs a script with a client on swarm-1, and returns its lines that begin with `=`. Tasks answer with their names. */
async function said(script: string): Promise<string[]> {
  const { out } = await run(`#!/bin/bash
    net=$(docker network create -d overlay --attachable net)
    echo 'server { listen 80; return 200 "$hostname\\n"; }' | docker config create who -
    docker run -d --name client --network net nicolaka/netshoot sleep 9d
    create() {
      docker service create -q --network net --hostname "$1{{.Task.Slot}}" \\
        --config src=who,target=/etc/nginx/conf.d/default.conf --name "$@"
    }
    vip() { docker service inspect -f "{{(index .Endpoint.VirtualIPs \${2:-0}).Addr}}" $1 | cut -d/ -f1; }
    inside() { docker exec client sh -c "$1"; }
    timed() { echo = $(docker exec client curl -sS -m 60 "$@" 2>&1 | grep -o '([0-9]*)\\|after [0-9]*'); }
    png() { inside "ping -c 1 -W 1 $1"; echo "= ping $?"; }
    lab() { curl -s --unix-socket /var/run/docker.sock --json "$2" localhost/lab/$1; echo; }
    request="printf 'GET / HTTP/1.1\\r\\nHost: x\\r\\n\\r\\n'"
    ${script}`);
  return out.match(/(?<=^= ).*/gm) ?? [];
}

it('DISC-110: while a task shuts down, an open connection still works and new ones are refused', async () => {
  const lines = await said(`create web --stop-grace-period 20s nginx sh -c 'nginx -g "daemon off;" & wait'; sleep 2
    docker exec -d client sh -c "for i in \\$(seq 60); do $request; sleep 1; done | nc web 80 >/log"
    sleep 2; docker service update -d --force web; sleep 5; timed web; timed web
    for kept in '' ',"kept":{"idle":5}'; do
      echo = $(lab http '{"from":"client","url":"http://web"'$kept'}' | jq -r .outcome)
    done
    sleep 60; echo = $(inside 'grep -c ^HTTP /log')`);
  expect(lines).toEqual(['(7) after 0', '(7) after 1000', 'refused', 'answer', expect.stringMatching(/^2[3-6]$/)]);
});

it("DISC-111: the client's node answers a ping to a virtual IP", async () => {
  const lines = await said(`create web --constraint node.hostname==swarm-2 nginx; address=$(vip web)
    ssh swarm-2 iptables -I INPUT -p udp --dport 4789 -j DROP; png web; png tasks.web; timed -m 5 web
    docker service scale web=0; sleep 10; png $address`);
  expect(lines).toEqual(['ping 0', 'ping 1', '(28) after 5000', 'ping 1']);
});

it('DISC-72, DISC-111: a virtual IP rotates through tasks newest first, and a ping does not advance it', async () => {
  const lines = await said(`create web nginx; docker service scale web=2; docker service scale web=3
    echo = $(inside 'for i in 1 2 3 4; do curl -s web; ping -c 1 web >/dev/null; done')`);
  expect(lines).toEqual(['web3 web2 web1 web3']);
});

it('DISC-112: connecting to a dead address hangs longer while the client still has its ARP entry', async () => {
  const lines = await said(`create web nginx; create unused nginx; create removed nginx
    task=$(inside 'dig +short tasks.web'); used=$(vip web); unused=$(vip unused); removed=$(vip removed)
    inside "curl web removed $task"; docker service scale web=0 unused=0; docker service rm removed; sleep 10
    for address in $unused $removed $used $task $task; do timed $address; done`);
  expect(lines).toEqual(['(7) after 3070', '(7) after 3070', '(7) after 10300', '(7) after 34000', '(7) after 3070']);
});

it("DISC-116: a task cannot reach a service's virtual IP on the ingress network", async () => {
  const lines = await said(`create web -p 8080:80 --constraint node.hostname==swarm-1 nginx
    for network in 0 1; do docker exec $(docker ps -q -f name=web) curl -s -m 5 $(vip web $network); echo "= $?"; done`);
  expect(lines).toEqual(['28', '0']);
});

it("DISC-117: a task sees the load balancer's, the client's or an ingress address as source, depending on the route", async () => {
  const lines = await said(`echo 'server { listen 80; return 200 "= $remote_addr\\n"; }' | docker config create from -
    docker service create -q --name web --network net -p 80:80 --config src=from,target=/etc/nginx/conf.d/default.conf nginx
    inside 'curl -s web tasks.web'; curl -s swarm-1 swarm-2`);
  expect(lines).toEqual(['10.0.1.3', '10.0.1.2', '10.0.0.2', '10.0.0.3']);
});

it("DISC-113, DISC-76: ipvsadm shows the load balancer's timeouts, and a lower one drops idle connections", async () => {
  const lines = await said(`create web nginx; balancer="nsenter --net=/var/run/docker/netns/lb_\${net:0:9}"
    twice() { echo = $(inside "($request; sleep 20; $request; sleep 1) | nc $1 80 | grep -c ^HTTP"); }
    echo = $($balancer ipvsadm -L --timeout; $balancer sysctl -n net.ipv4.vs.expire_nodest_conn); twice web
    $balancer ipvsadm --set 10 0 0; echo = $($balancer ipvsadm -L --timeout); twice web; twice tasks.web`);
  expect(lines).toEqual([
    'Timeout (tcp tcpfin udp): 900 120 300 1',
    '2',
    'Timeout (tcp tcpfin udp): 10 120 300',
    '1',
    '2',
  ]);
});

it('DISC-114: a node without IPVS refuses virtual IPs and the routing mesh until it loads the modules', async () => {
  const lines = await said(`create web -p 8080:80 nginx; create direct --endpoint-mode dnsrr nginx
    lab faults '{"kind":"no ipvs","node":"swarm-1"}'
    all() { echo = $(for to in web direct swarm-1:8080 swarm-2:8080; do
      case $to in *:*) curl -s $to;; *) inside "curl -s $to";; esac || echo $?; done; lsmod | grep -c ^ip_vs); }
    all; echo = $(lab dns '{"from":"client","name":"web"}' | jq -r '.troubles[].kind')
    modprobe overlay; all
    sudo modprobe -a ip_vs ip_vs_rr xt_ipvs && sudo systemctl restart docker; sleep 60; docker start client; sleep 5; all`);
  expect(lines).toEqual(['7 direct1 7 web1 0', 'no-ipvs', '7 direct1 7 web1 0', 'web1 direct1 web1 web1 2']);
});

it('an iptables ACCEPT rule for ESP restores traffic on an encrypted overlay after a fault has blocked it', async () => {
  const lines =
    await said(`docker network create -d overlay --attachable -o encrypted safe; docker network connect safe client
    docker service create -q --name vault --network safe --constraint node.hostname==swarm-2 nginx
    lab faults '{"kind":"cut","node":"swarm-2","plane":"esp"}'; timed -m 2 vault
    ssh swarm-2 sudo iptables -I INPUT -p esp -j ACCEPT; inside 'curl -s -m 2 vault'; echo "= $?"`);
  expect(lines).toEqual(['(28) after 2000', '0']);
});

it('DISC-112, DISC-115: nginx keeps using a dead address, unless it names the host only in a variable', async () => {
  const lines = await said(`web() { create web --network name=net,alias=other nginx; }
    create() { docker service create -q --name "$@"; }; web
    docker config create proxy - <<'END'
server { listen 80; resolver 127.0.0.11 valid=2s;
  location /tasks { proxy_connect_timeout 10s; proxy_pass http://tasks.web/; }
  location /vip { proxy_pass http://web/; }
  location /both { set $to web; proxy_pass http://$to/; }
  location /variable { set $to other; proxy_pass http://$to/; } }
END
    create proxy -p 80:80 --network net --config src=proxy,target=/etc/nginx/conf.d/default.conf nginx
    all() { echo = $(for path in tasks vip both variable; do
      curl -s -o /dev/null -w '%{http_code} %{time_total}\\n' 127.0.0.1/$path | cut -d. -f1; done); }
    all; docker service rm web; sleep 5; web; all
    docker service logs proxy 2>&1 | grep -o 'upstream timed out (110[^)]*)\\|failed (113[^)]*)' | uniq | sed 's/^/= /'`);
  expect(lines).toEqual([
    '200 0 200 0 200 0 200 0',
    '504 10 502 3 502 3 200 0',
    'upstream timed out (110: Connection timed out)',
    'failed (113: No route to host)',
  ]);
});
