// Tests Redis servers that work together: clusters, replicas and sentinels.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

const network = `docker network create -d overlay --attachable net > /dev/null
  docker run -qd --name cli --network net redis sleep infinity > /dev/null; cli() { docker exec -i cli redis-cli "$@"; }`;
const node = '--cluster-enabled yes --cluster-node-timeout 5000';
const six = `${network}
  for n in 1 2 3 4 5 6; do docker run -qd --name r$n --network net redis ${node} $more; done > /dev/null; sleep 1`;
const create = 'cli --cluster create r{1..6}:6379 --cluster-replicas 1';

it("a service's Redis tasks form a cluster, which redirects each key to its node", async () => {
  const { out } = await run(`${network}
    docker service create -q --name store --replicas 6 --network net redis ${node} > /dev/null
    all=$(docker exec cli getent hosts tasks.store | awk '{print $1 ":6379"}')
    cli -h store set foo 1; echo yes | cli --cluster create $all --cluster-replicas 1 | grep -E '^Master|OK'
    cli -h store cluster info | grep -E 'state|known|size' | tr -d '\\r'; cli -h store cluster keyslot '{foo}.bar'
    set -- $all; cli -h \${1%:*} set foo 1 | sed "s/$3/third/"; cli -c -h \${1%:*} set foo 1; cli -h \${3%:*} get foo
    cli -c -h store mget a b; cli --cluster info $1 | grep OK; cli --cluster create $all | cut -d ' ' -f 4-6`);
  expect(out).toBe(`CLUSTERDOWN Hash slot not served

Master[0] -> Slots 0 - 5460
Master[1] -> Slots 5461 - 10922
Master[2] -> Slots 10923 - 16383
[OK] All nodes agree about slots configuration.
[OK] All 16384 slots covered.
cluster_state:ok
cluster_known_nodes:6
cluster_size:3
12182
MOVED 12182 third

OK
1
CROSSSLOT Keys in request don't hash to the same slot

[OK] 1 keys in 3 masters.
is not empty.
`);
});

it('a Redis Cluster replica replaces a lost master, which returns as its replica; losing both stops the cluster', async () => {
  const { out } = await run(`${six}; ${create} --cluster-yes > /dev/null; role() { cli -h $1 role | head -n 1; }
    cli -c -h r1 set foo kept; docker kill r3 > /dev/null; sleep 3; role r4; sleep 5; role r4; cli -c -h r1 get foo
    cli -h r2 cluster nodes | grep -c master,fail; cli -c -h r1 set foo new
    docker start r3 > /dev/null; sleep 2; role r3; cli -h r3 cluster failover; role r4; cli -h r3 get foo
    docker kill r3 r4 > /dev/null; sleep 8; cli -c -h r1 get b; cli --cluster check r1:6379 | grep ERR`);
  expect(out).toBe(
    'OK\nslave\nmaster\nkept\n1\nOK\nslave\nOK\nslave\nnew\nCLUSTERDOWN The cluster is down\n\n[ERR] Not all 16384 slots are covered by nodes.\n',
  );
});

it('a Redis Cluster replica without masterauth has no keys when it takes over', async () => {
  const { out } = await run(`more='--requirepass pw'; ${six}; ${create} | tail -n 1
    cli() { docker exec -e REDISCLI_AUTH=pw cli redis-cli "$@"; }; ${create} --cluster-yes | tail -n 1
    cli -c -h r1 set foo lost; docker kill r3 > /dev/null; sleep 8; cli -c -h r1 exists foo`);
  expect(out).toBe('NOAUTH Authentication required.\n[OK] All 16384 slots covered.\nOK\n0\n');
});

it('CLUSTER commands build a Redis Cluster by hand, and redis-cli adds and removes nodes', async () => {
  const { out } = await run(`${six}; ip() { docker exec $1 hostname -i | cut -d ' ' -f 1; }
    cli -h r1 cluster meet r2 6379 | head -n 1; cli -h r1 cluster meet $(ip r2) 6379; cli -h r3 cluster meet $(ip r2) 6379
    cli -h r1 cluster addslots {0..8000}; cli -h r2 cluster addslots 8000 | head -n 1; cli -h r2 cluster addslotsrange 8001 16383
    cli -h r3 cluster replicate $(cli -h r1 cluster myid); cli --cluster add-node r4:6379 r1:6379 --cluster-slave | tail -n 1
    cli -h r3 cluster nodes | cut -d ' ' -f 3,9 | sort
    cli --cluster del-node r1:6379 $(cli -h r4 cluster myid) | tail -n 1; cli -h r2 cluster nodes | wc -l
    cli --cluster fix r1:6379 2>&1; cli -h r1 cluster shards 2>&1`);
  expect(out).toBe(`ERR Invalid node address specified: r2:6379
OK
OK
OK
ERR Slot 8000 is already busy
OK
OK
[OK] New node added correctly.
master 0-8000
master 8001-16383
myself,slave
slave
>>> Sending CLUSTER RESET SOFT to the deleted node.
3
redis-cli: the simulated program doesn't know --cluster fix
ERR the simulated Redis doesn't know CLUSTER shards
`);
});

it('Redis Cluster nodes that meet at service addresses join only if they announce their own addresses', async () => {
  const services = (name: string, more: string) => `for n in 1 2 3; do
    docker service create -q --name ${name}$n --network net redis sh -c 'exec redis-server ${node} ${more}'; done > /dev/null
    cli --cluster create ${name}{1..3}:6379 --cluster-yes 2>&1 | tail -n 1 | cut -c -47`;
  const { out } = await run(
    `${network}; ${services('a', '')}; ${services('b', '--cluster-announce-ip $(hostname -i)')}`,
  );
  expect(out).toBe('redis-cli: the real program waits here for ever\n[OK] All 16384 slots covered.\n');
});

it('Redis nodes on the host networks of their machines form a cluster', async () => {
  const { out } =
    await run(`docker service create -q --name store --mode global --network host redis ${node} > /dev/null
    cli() { docker run -q --network host redis redis-cli "$@"; }
    cli --cluster create $(docker node inspect -f '{{.Status.Addr}}:6379' $(docker node ls -q)) --cluster-yes | tail -n 1
    cli -c set foo 1; cli -c set b 1; cli cluster nodes | grep -c ' 192.168'`);
  expect(out).toBe('[OK] All 16384 slots covered.\nOK\nOK\n3\n');
});

it('a Redis replica keeps its keys without its master, and accepts writes after REPLICAOF NO ONE', async () => {
  const { out } = await run(`${network}; docker run -qd --name main --network net redis > /dev/null
    docker run -qd --name copy --network net redis --replicaof main 6379 > /dev/null; sleep 2
    printf 'set a 1\\r\\n*2\\r\\n$4\\r\\nincr\\r\\n$1\\r\\na\\r\\n' | cli -h main --pipe | tail -n 1; docker rm -f main > /dev/null
    cli -h copy get a; cli -h copy incr a | cut -c -8; cli -h copy replicaof no one; cli -h copy incr a; cli -h copy cluster info`);
  expect(out).toBe('errors: 0, replies: 2\n2\nREADONLY\n\nOK\n3\nERR This instance has cluster support disabled\n');
});

const settings = `printf 'sentinel resolve-hostnames yes\\nsentinel monitor one main 6379 2\\nsentinel down-after-milliseconds one 5000\\n' > s.conf`;

it('Redis sentinels promote a replica only if a majority of them agree', async () => {
  const { out } = await run(`${network}; ${settings}; start() { docker run -qd --network net --name "$@" > /dev/null; }
    start main redis; start copy redis --replicaof main 6379; for n in 1 2 3; do start s$n -v $PWD/s.conf:/settings redis redis-sentinel /settings; done
    ask() { cli -h s1 -p 26379 "$@"; }; lead() { docker exec cli getent hosts $(ask sentinel get-master-addr-by-name one | head -n 1) | grep -oE 'main|copy'; }
    sleep 5; lead; ask info sentinel | grep -o 'slaves.*3'; ask set a 1 | cut -c -25; cli -h main set a 1
    docker pause main > /dev/null; sleep 3; ask sentinel master one | grep master,; sleep 5; lead; cli -h copy incr a; docker logs s1 | grep -c +switch-master
    docker unpause main > /dev/null; sleep 12; cli -h main role | head -n 1; cli -h main get a
    docker kill s2 s3 copy > /dev/null; sleep 20; cli -h main role | head -n 1; ask sentinel ckquorum one | cut -c -10`);
  expect(out).toBe(
    "main\nslaves=1,sentinels=3\nERR unknown command 'set'\n\nOK\nmaster,disconnected\ncopy\n2\n1\nslave\n2\nslave\nNOQUORUM 1\n\n",
  );
});

it("a Redis sentinel exits if its master's name doesn't resolve or its configuration file is read-only", async () => {
  const { out } = await run(`${network}; ${settings}
    try() { docker run -q --network net -v $PWD/s.conf:/s.conf:ro redis redis-server /s.conf --sentinel 2>&1 | tail -n 1; }
    try; docker run -qd --network net --name main redis > /dev/null; try`);
  expect(out).toMatch(/^Can't resolve instance hostname.\n.* \/s.conf is not writable: Read-only file system/);
});

it("Bitnami's Redis images become master, replica or sentinel according to their variables", async () => {
  const { out } = await run(`${network}
    make() { docker service create -q --network net -e ALLOW_EMPTY_PASSWORD=yes -e REDIS_MASTER_HOST=main --name "$@" > /dev/null; }
    make watch --replicas 3 -e REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=3000 bitnami/redis-sentinel
    make main --endpoint-mode dnsrr bitnami/redis; make copy --endpoint-mode dnsrr -e REDIS_REPLICATION_MODE=slave bitnami/redis
    sleep 25; cli -h main set a 1; cli -h copy role | head -n 1; docker service rm main > /dev/null; sleep 15; cli -h copy incr a`);
  expect(out).toBe('OK\nslave\n2\n');
});

it("Redis doesn't treat --cluster-config-file as its configuration file", async () => {
  const { out } = await run(`${network}
    docker run -qd --name one --network net redis redis-server ${node} --cluster-config-file nodes.conf > /dev/null; sleep 1
    cli -h one cluster nodes | cut -d ' ' -f 3`);
  expect(out).toBe('myself,master\n');
});

it("Redis sentinels discover each other through a master behind a service's virtual IP", async () => {
  const { out } = await run(`${network}; ${settings}
    docker service create -q --name main --network net redis > /dev/null
    for n in 1 2 3; do docker run -qd --name s$n --network net -v $PWD/s.conf:/settings redis redis-sentinel /settings; done > /dev/null
    sleep 5; cli -h s1 -p 26379 info sentinel | grep -o 'sentinels=.'`);
  expect(out).toBe('sentinels=3\n');
});

it('a Python 2 program finds its Redis master through a sentinel, and sends a pipeline', async () => {
  const { out } = await run(`${network}; ${settings}; start() { docker run -qd --network net --name "$@" > /dev/null; }
    start main redis; start s1 -v $PWD/s.conf:/settings redis redis-sentinel /settings; sleep 2
    docker run -q --network net python:2 python -c "from redis.sentinel import Sentinel
all = Sentinel([('none', 26379), ('s1', 26379)])
print all.master_for('one').pipeline().hmset('h', {'a': 1}).hget('h', 'a').execute()
try: all.master_for('two').ping()
except Exception, e: print e"`);
  expect(out).toBe("[True, '1']\nNo master found for 'two'\n");
});

it("redis-cli --cluster rebalance moves slots with their keys, and the simulation's data file stays hidden", async () => {
  const { out } = await run(`${six}; cli --cluster create r{1..3}:6379 --cluster-yes > /dev/null
    for key in a b c d e f; do cli -c -h r1 set $key $key; done > /dev/null; cli --cluster add-node r4:6379 r1:6379 > /dev/null
    even() { cli --cluster rebalance r1:6379 "$@" | grep -E '^Moving|eeded|weight' | cut -d ' ' -f 1-4; }
    keys() { for key in a b c d e f; do cli -c -h r1 get $key; done | xargs; cli -h r4 dbsize; }
    even; even --cluster-use-empty-masters; cli -h r2 cluster nodes | cut -d ' ' -f 9- | sort -n; keys
    even --cluster-weight $(cli -h r4 cluster myid)=0 | wc -l; keys > keys; head -n 1 keys; cli -h r4 role | head -n 1
    docker exec r1 sh -c 'ls -A $(dirname $(mktemp -u))'; docker diff r1`);
  expect(out).toBe(`*** No rebalancing needed!
>>> Rebalancing across 4
Moving 1366 slots from
Moving 1365 slots from
Moving 1365 slots from
0-1364 5461-6826 10923-12287
1365-5460
6827-10922
12288-16383
a b c d e f
1
4
a b c d e f
slave
`);
});
