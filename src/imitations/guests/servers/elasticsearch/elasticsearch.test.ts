import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { run } = emptyFolder();
const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; r() { docker run -q --rm "$@" 2>&1; }; gone() { docker rm -f "$@" > /dev/null; }`;
const status = 'c() { curl -so /dev/null -w "%{http_code} " "$@"; }';

it('Elasticsearch logs that it has started, and enables security by default from version 8 on', async () => {
  const { out } = await run(`${helpers}; c() { curl -sko /dev/null -w ' %{http_code}' "$@"; }
    e() { d es -p 9200:9200 -e discovery.type=single-node "$@"; sleep 15; echo -n $(docker logs es | grep -c started)
      c localhost:9200; c https://localhost:9200; c -u elastic:x https://localhost:9200; echo; gone es; }
    e elasticsearch:8.18.0; e -v ev:/usr/share/elasticsearch/data elasticsearch:8.18.0; e elasticsearch:7.17.28
    e -e ES_SETTING_XPACK_SECURITY_ENABLED=false elasticsearch:8.18.0`);
  expect(out).toBe('1 000 401 200\n1 401 401 200\n1 200 000 000\n1 200 000 000\n');
});

it("Elasticsearch needs no login if its tag has no version, and CockroachDB's SQL client exits", async () => {
  const { out } = await run(`docker run -dq -p 9200:9200 elasticsearch:alpine > /dev/null; sleep 60
    curl -so /dev/null -w '%{http_code}\\n' localhost:9200
    timeout 60 docker run -q cockroachdb/cockroach sql -e 'select 1' > /dev/null; echo $?`);
  expect(out).toBe('200\n0\n');
});

it('Elasticsearch requires its password, and deletes comma-separated lists of indices', async () => {
  const { out } =
    await run(`docker run -d -p 80:9200 -e ELASTIC_PASSWORD=pw -e xpack.security.enabled=true elasticsearch:8.16.4 >/dev/null
    sleep 60; ${status}; c localhost; c -u elastic:bad localhost; c -u ann:pw localhost
    for r in 'PUT a' 'DELETE a,b' 'DELETE b?ignore_unavailable=true' 'PUT b' 'DELETE a*' 'DELETE a,b' 'GET b'; do c -u elastic:pw -X\${r% *} "localhost/\${r#* }"; done`);
  expect(out).toBe('401 401 401 200 404 200 200 400 200 404 ');
});

it("OpenSearch requires admin's password, Apache logs its unresolved host name, and iptables names ports", async () => {
  const { out } = await run(`${status}; o() { docker run -qd -e OPENSEARCH_INITIAL_ADMIN_PASSWORD=pw "$@" > /dev/null; }
    o -p 80:9200 opensearchproject/opensearch:2.12.0; o -p 81:9200 opensearchproject/opensearch:2.11.1
    o -p 82:9200 -e DISABLE_SECURITY_PLUGIN=true opensearchproject/opensearch:2.12.0
    docker service create -q --name w -p 8080:80 httpd > /dev/null; sleep 60
    for login in '' -uadmin:admin -uadmin:pw; do c -k $login https://localhost:80; c -k $login https://localhost:81; done; c localhost; c localhost:82
    docker service logs w 2>&1 | grep -c 'AH00557: httpd'; iptables -t nat -L DOCKER-INGRESS | grep -o 'dpt:[^ ]*'`);
  expect(out).toBe('401 401 401 200 200 401 000 200 2\ndpt:http-alt\n');
});
