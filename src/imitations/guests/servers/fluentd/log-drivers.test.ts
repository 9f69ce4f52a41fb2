// Tests Docker's log drivers, which send container logs to servers in the swarm.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

it('Logstash prints lines from the gelf log driver and forwards them to Elasticsearch', async () => {
  const { out } = await run(`docker network create -d overlay --attachable logging > /dev/null
    docker service create -q --name es --network logging elasticsearch:7.17.0 > /dev/null
    docker service create -q --name logstash --network logging -p 12201:12201/udp logstash:7.17.0 -e '
      input { gelf { } heartbeat { interval => 30 } } # comment
      output { stdout { codec => rubydebug } elasticsearch { hosts => ["es:9200"] index => "logs-%{+YYYY}" } }' > /dev/null
    sleep 40
    docker run --rm --log-driver gelf --log-opt gelf-address=udp://127.0.0.1:12201 --log-opt tag=one alpine echo hello > /dev/null 2>&1
    docker service logs --raw logstash | grep -e message -e ' "tag"'
    docker run --rm --network logging curlimages/curl -s 'es:9200/logs-2026/_search?q=message:hello' 2> /dev/null | jq -r '.hits.hits[]._source.image_name'`);
  expect(out).toMatch(/^ +"message" => "ok",\n +"tag" => "one",\n +"message" => "hello",\nalpine\n$/);
});

it('Fluentd routes lines from the fluentd log driver by tag, as its configuration says', async () => {
  const { out } =
    await run(`printf '%s\\n' '<source>' '@type forward' '</source>' '<match app.**>' '@type stdout' '</match>' > fluent.conf
    docker run -d --name fluentd -p 24224:24224 -v $PWD/fluent.conf:/fluentd/etc/fluent.conf fluent/fluentd > /dev/null 2>&1; sleep 3
    docker service create -q -d --name web --restart-condition none --log-driver fluentd --log-opt tag=app.{{.Name}} alpine echo there > /dev/null
    docker run --log-driver fluentd --log-opt tag=other alpine echo hidden > /dev/null 2>&1; sleep 9
    docker logs fluentd`);
  expect(out).toMatch(
    /^\S+ \S+ \+0000 app\.web\.1\.\w+: {"container_id":"\w+","container_name":"\/web\.1\.\w+","source":"stdout","log":"there"}\n$/,
  );
});

it("a container with the syslog driver over TCP starts only if the server's port is open", async () => {
  const { out } = await run(`to='--log-driver syslog --log-opt syslog-address'
    docker service create -qd --name web --restart-condition none $to=tcp://127.0.0.1:5140 nginx > /dev/null; sleep 20
    docker service ps --no-trunc --format '{{.Error}}' web
    docker run -q $to=udp://127.0.0.1:5140 alpine echo udp
    docker run -qd -p 5140:514 alpine nc -lk -p 514 > /dev/null; docker run $to=tcp://localhost:5140 alpine echo open`);
  expect(out).toMatch(
    /failed to initialize logging driver: dial tcp 127.0.0.1:5140: connect: connection refused"\nudp\nopen\n$/,
  );
});

it("a log driver can't resolve a service's name unless the machine's /etc/hosts lists it", async () => {
  const { out } = await run(`docker service create -d --name logs nginx > /dev/null
    run() { docker run -q --log-driver gelf --log-opt gelf-address=udp://$1:12201 alpine echo ran 2>&1 | grep -Eo 'dial.*|^ran'; }
    run logs; run elsewhere; echo 127.0.0.1 logs >> /etc/hosts; run logs`);
  expect(out).toBe('dial udp: lookup logs: no such host\nran\nran\n');
});

it('the fluentd and gelf log drivers need an open TCP port, unless fluentd-async is set', async () => {
  const { out } =
    await run(`run() { docker run -q --log-driver "$@" alpine echo ran 2>&1 | grep -o -e ^ran -e 'driver: .*'; }
    run fluentd; run fluentd --log-opt fluentd-address=swarm-2; run fluentd --log-opt fluentd-async=true
    run gelf --log-opt gelf-address=tcp://localhost:12201; run gelf --log-opt gelf-address=udp://localhost:12201`);
  expect(out.replaceAll(': connect: connection refused', '')).toBe(
    'driver: dial tcp 127.0.0.1:24224\ndriver: dial tcp 192.168.99.102:24224\nran\n' +
      'driver: gelf: cannot connect to GELF endpoint: localhost:12201 dial tcp 127.0.0.1:12201\nran\n',
  );
});

it("the json-file driver writes log files on the machine, and truncating one empties the container's log", async () => {
  const { out } =
    await run(`docker run -dq --name one alpine sh -c 'echo "a<b"; sleep 5; echo c >&2; sleep 99' > /dev/null
    file=$(docker inspect -f {{.LogPath}} one); [ -f $file ] && sudo cat $file; sleep 6; jq -r .stream < $file
    truncate -s 0 $file; docker logs one; docker rm -f one; ls /var/lib/docker/containers
    ssh swarm-2 'docker run -q alpine echo far > /dev/null; for f in /var/lib/docker/containers/*/*.log; do jq .log < $f; done'`);
  expect(out).toMatch(/^{"log":"a\\u003cb\\n","stream":"stdout","time":"2026-\S+Z"}\nstdout\nstderr\none\n"far\\n"\n$/);
});

it("the voting app's worker waits for PostgreSQL and Redis", async () => {
  const { out } =
    await run(`docker network create back > /dev/null; start() { docker run -dq --net back --name "$@" > /dev/null; sleep 9; }
    start worker dockersamples/examplevotingapp_worker; start db -e POSTGRES_PASSWORD=postgres postgres; start redis redis
    docker logs worker | uniq`);
  expect(out).toBe(
    'Waiting for db\nConnected to db\nWaiting for redis\nFound redis at 172.19.0.4\nConnecting to redis\n',
  );
});

it('service logs shows a starting task only if an older one ran on its node, and ping ignores a port', async () => {
  const { out } = await run(`
    docker service create -d --name w --constraint node.role==manager --health-cmd true --health-interval 30s \\
      --update-order start-first -e V=old alpine sh -c 'ping -c1 127.0.0.11:53 > /dev/null; echo $V $?; sleep 999' > /dev/null
    sleep 15; echo first; docker service logs --raw w; sleep 40
    docker service update -d --env-add V=new w > /dev/null; sleep 15; echo then; docker service logs --raw w | sort`);
  expect(out).toBe('first\nthen\nnew 0\nold 0\n');
});
