import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();
const helpers = `docker network create n > /dev/null; d() { docker run -dq --network n -h $1 --name "$@" > /dev/null; }
  x() { docker exec -i "$@" 2>&1; }; r() { docker run -q --rm --network n "$@" 2>&1; }`;
const lines = async (script: string) => (await run(`${helpers}\n${script}`)).out.trimEnd().split('\n');

it('RabbitMQ nodes join a cluster, share their users, and reject commands while stopped', async () => {
  const said = await lines(`c() { x $1 rabbitmqctl "\${@:2}"; }; code() { c "$@" > /dev/null; echo -n "$? "; }
    printf 'FROM rabbitmq:4\\nENTRYPOINT ["sh", "-c", "rabbitmq-server -detached; rabbitmqctl add_vhost v && sleep 999"]' | docker build -qt own - > /dev/null
    d aa -e RABBITMQ_ERLANG_COOKIE=k --network-alias other -p 15672:15672 rabbitmq:4-management; d bb -e RABBITMQ_ERLANG_COOKIE=k own
    code bb wait /pid; code bb await_online_nodes 2 -t 2; code bb stop_app; code bb list_users; code bb join_cluster rabbit@other
    code bb join_cluster rabbit@aa; code aa set_policy ha . '{"ha-mode":"all"}'; code aa enable_feature_flag all; echo
    x bb rabbitmq-diagnostics -q check_running | head -1; docker restart -t 0 bb > /dev/null; sleep 9; x bb rabbitmq-diagnostics -q ping
    c aa add_user bob pw > /dev/null; c bb -s list_users | tail -1; c aa -n rabbit@bb cluster_status --formatter json | jq -c .running_nodes
    curl -su guest:guest localhost:15672/api/users/bob; curl -su bob:pw localhost:15672/api/whoami | jq -r .reason`);
  expect(said).toEqual([
    ...['0 70 0 64 69 0 69 0 ', 'Error:', 'Ping succeeded', 'bob\t[]', '["rabbit@aa","rabbit@bb"]'],
    ...['{"name":"bob","tags":[]}', 'Not management user'],
  ]);
});

it('Consul reads its JSON settings, needs a leader to store keys, and parses flags as Go does', async () => {
  const said =
    await lines(`agent() { d $1 -e CONSUL_LOCAL_CONFIG='{"server":true,"bootstrap_expect":2,"retry_join":["aa:8301"]}' consul:1.15 agent; }
    agent aa; sleep 2; x aa consul kv put a 1 | grep -o 'No cl.*r'; agent bb; sleep 4; docker logs aa | grep -c 'New leader elected'
    { echo -n in | x aa consul kv put d/e/f -; x aa consul kv put -token t d/n -5; } > /dev/null
    x bb consul kv get -recurse; x bb consul kv get -keys -http-addr aa:8500 d/; x aa consul kv put -cas -modify-index=1 d/n 2`);
  expect(said).toEqual([
    ...['No cluster leader', '1', 'd/e/f:in', 'd/n:-5', 'd/e/', 'd/n'],
    'Error! Did not write to d/n: CAS failed',
  ]);
});

it('Mosquitto delivers messages, checks passwords, and rejects remote clients if it has no listener', async () => {
  const said = await lines(`m=eclipse-mosquitto:2; r -v $PWD:/w $m mosquitto_passwd -b -c /w/pw bob pw
    printf 'listener 1883\\npassword_file /w/pw\\n' > m.conf; d aa -v $PWD:/w $m mosquitto -c /w/m.conf; d bb $m; sleep 1
    pub() { x bb mosquitto_pub "$@" | tail -1; }; pub -h aa -t a -m 0; pub -h aa -u bob -P no -t a -m 0; pub -h aa -u bob -P pw -t a/r -m 1 -r
    d sub $m mosquitto_sub -h aa -u bob -P pw -t 'a/+' -v; sleep 1; for t in b a/b; do pub -h aa -u bob -P pw -t $t -m 2; done; sleep 1; docker logs sub
    x aa mosquitto_pub -h bb -t a -m 3; x bb mosquitto_sub -t a -W 1; docker logs bb 2>&1 | grep -c running`);
  const refused = 'Error: The connection was refused.';
  expect(said).toEqual([refused, refused, 'a/r 1', 'a/b 2', 'Error: Connection refused', 'Timed out', '1']);
});

it('etcd, MinIO and NATS exit on invalid settings, and respond according to their flags', async () => {
  const said =
    await lines(`e=quay.io/coreos/etcd:v3.5.9; r $e etcd --name a --initial-cluster b=http://b:2380 | cut -c 1-34
    r -e MINIO_ROOT_USER=admin -e MINIO_ROOT_PASSWORD=short minio/minio server /data | head -c 6; r nats -c /none.conf
    d ee $e; d nn nats -js; d ss -e MC_HOST_m=http://minioadmin:minioadmin@localhost:9000 minio/minio server /data; sleep 2
    x ee etcdctl endpoint status --cluster -w table | cut -c 1-25 | grep '|'; x ee etcdctl put b 1; x ee etcdctl get a c --print-value-only
    x ss curl -s nn:8222/healthz; echo $?; x ss mc stat m/none > /dev/null; echo $?`);
  expect(said).toEqual([
    ...["etcdmain: couldn't find local name", 'FATAL nats-server: open /none.conf: no such file or directory'],
    ...['|       ENDPOINT        |', '| http://localhost:2379 |', 'OK', '1', '7', '1'],
  ]);
});

it("Mosquitto's clients print a note instead of failing on features that aren't simulated", async () => {
  const said =
    await lines(`m=eclipse-mosquitto:2; printf 'listener 1883\\nallow_anonymous true\\npassword_file /pw\\n' > m.conf
    d aa -v $PWD:/w $m mosquitto -c /w/m.conf; d s1 $m mosquitto_sub -h aa -t a -d; d s2 $m mosquitto_sub -h mq.example.org -t a; sleep 9
    docker ps -q | wc -l; c() { x aa mosquitto_"$@" | grep -c 'not simulated'; }
    c sub -t '$SYS/#' -C 2 -W 3; c sub -t a -C 1 -W 1; c pub --topic r --message kept --retain; x aa mosquitto_sub -t r -C 1
    c passwd -b /pw bob old; c passwd -b /pw eve pw; c passwd /pw bob
    SECONDS=0; c sub -t a -C 1 > sub & sleep 1; c pub -u bob -P new -t a -m 1; wait; cat sub; echo $((SECONDS < 9))`);
  expect(said).toEqual(['3', '1', '1', '0', 'kept', '0', '0', '1', '1', '1', '1']);
});

it("Consul, NATS and etcd start even if the simulation doesn't know their files or peers", async () => {
  const said = await lines(`c='consul:1.15 agent -server -bootstrap-expect 3'
    d c1 $c -retry-join 192.168.1.10 -config-file /consul/config; d nn nats:1.4.1 -c /gnatsd.conf
    d c2 -e CONSUL_LOCAL_CONFIG={} $c -hcl 'retry_join=["c1"]' -config-file /consul/config/local.json
    d ee -e ETCD_DATA_DIR=/d -e ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379 bitnami/etcd
    docker service create -qd --name own registry.example.com/nginx:1.0 /start.sh > /dev/null; sleep 20
    docker ps -aqf status=exited | wc -l; docker service ls --format '{{.Replicas}}'; x c1 consul kv put a 1; x c2 consul kv put a 2; x c2 consul kv get -detailed a | grep -x 2
    for p in nonsense services; do x c1 curl -so /dev/null -w '%{http_code}\\n' localhost:8500/v1/agent/$p; done`);
  expect(said).toEqual(['0', '1/1', ...Array(2).fill('Success! Data written to: a'), '2', '404', '200']);
});

it("rabbitmqctl lists users as JSON, and mosquitto_passwd's hash matches Python's pbkdf2_hmac", async () => {
  const said = await lines(`d aa rabbitmq:3.13; sleep 30; x aa rabbitmqctl list_users --formatter json
    r eclipse-mosquitto sh -c 'mosquitto_passwd -c -b /p bob sécret; cut -d$ -f5 /p'`);
  expect(said).toEqual([
    '[{"user":"guest","tags":["administrator"]}]',
    'YTjTiJ873QAibdaPs9MDUpijdWwF3ypjjMK3hReZGCtKD310E0qgjYYO4vJqlg2fVDqX/y9CJU0xpVV9JbWmkg==',
  ]);
});
