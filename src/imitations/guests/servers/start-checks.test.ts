import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();
const helpers = `d() { docker run -dq --name "$@" > /dev/null; }`;

it("servers that run as their own user exit if they can't write their data folder", async () => {
  fs.mkdirSync(path.join(cwd, 'real'));
  const { out } =
    await run(`${helpers}; mkdir plain given open group mine; chown 472 given; chmod 777 open; chmod g+w group
    for name in plain given open group; do d $name -v $PWD/$name:/var/lib/grafana grafana/grafana; done
    d root -u root -v $PWD/plain:/var/lib/grafana grafana/grafana; d volume -v data:/prometheus prom/prometheus
    d prometheus -v $PWD/plain:/prometheus prom/prometheus; d loki -v $PWD/plain:/loki grafana/loki
    d elsewhere -v $PWD/plain:/prometheus prom/prometheus --storage.tsdb.path=/var/tmp
    for name in mine made; do d $name -v $PWD/$name:/usr/share/elasticsearch/data elasticsearch:8.18.0; done
    d jenkins -v $PWD/home:/var/jenkins_home jenkins/jenkins
    echo 'common: { path_prefix: /var/tmp }' > loki.yml
    d other -v $PWD/plain:/loki -v $PWD/loki.yml:/etc/loki/local-config.yaml grafana/loki
    chmod o+w real; d real -v $PWD/real:/prometheus prom/prometheus
    { apt-get install -y nfs-kernel-server; mkdir /export /nfs; chown nobody /export; } > /dev/null
    echo '/export *(rw,all_squash)' >> /etc/exports; exportfs -ra; mount -t nfs swarm-1:/export /nfs
    d shared -v /nfs:/var/lib/grafana grafana/grafana
    sleep 2; docker ps -f status=exited --format '{{.Names}}' | sort | xargs; docker logs plain 2>&1 | head -n 1`);
  expect(out).toBe("jenkins loki made plain prometheus\nGF_PATHS_DATA='/var/lib/grafana' is not writable.\n");
});

it('Kafka logs its ID and mode, Traefik lists TCP routers, and omgwtfssl writes its certificates', async () => {
  const { out } = await run(`${helpers}; d raft -e KAFKA_NODE_ID=2 apache/kafka
    d kafka -e KAFKA_ADVERTISED_HOST_NAME=kafka -e KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181 wurstmeister/kafka
    d traefik -p 8080:8080 -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.3 --api.insecure --providers.docker --entryPoints.db.address=:6379
    d store -l 'traefik.tcp.routers.all.rule=HostSNI(\`*\`)' -l 'traefik.tcp.routers.named.rule=HostSNI(\`a\`)' redis
    sleep 10; for name in raft kafka; do docker logs $name | grep -o '\\[Kafka[^]]*]'; done
    api() { curl -s localhost:8080/api/$1 | jq -r "$2"; }
    api tcp/routers '.[] | "\\(.name) \\(.service) \\(.status)"'; api overview .tcp.routers.errors
    api tcp/services/store@docker '.loadBalancer.servers[0].address' | cut -d : -f 2
    docker run -q --rm -e SILENT=1 -e SSL_KEY=my.key -v $PWD/certs:/certs paulczar/omgwtfssl; ls certs | xargs`);
  expect(out).toBe(`[KafkaRaftServer nodeId=2]
[KafkaServer id=1001]
all@docker store enabled
named@docker store disabled
1
6379
ca-key.pem ca.pem ca.srl cert.pem key.csr my.key openssl.cnf
`);
});
