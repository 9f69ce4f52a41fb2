import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();
const begin = 'docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }';

it('Alertmanager expires an alert at its endsAt time, or after five minutes if it has none', async () => {
  expect(
    await printed(`start -p 9093:9093 prom/alertmanager
    send() { curl -s -d "[{\\"labels\\":{\\"alertname\\":\\"$1\\"}\${2:+,\\"endsAt\\":\\"$(date -u -d "$2" +%FT%TZ)\\"}}]" localhost:9093/api/v2/alerts; }
    send over now; send open; send long '+1 hour'
    for i in 1 2; do curl -s localhost:9093/api/v2/alerts | jq -r 'map(.labels.alertname) | join(" ")'; sleep 301; done`),
  ).toBe('open long\nlong\n');
});

it('Alertmanager assigns a new start time to a resolved alert that fires again', async () => {
  expect(
    await printed(`start -p 9093:9093 prom/alertmanager; url=localhost:9093/api/v2/alerts
    send() { curl -s -d '[{"labels":{"alertname":"a"}'"$1"'}]' $url; }
    send; send ',"endsAt":"2020-01-01T00:00:00Z"'; sleep 1h; send; curl -s $url | jq -r '.[].startsAt' | cut -c12-13`),
  ).toBe('01\n');
});

it('the APIs of Loki, RabbitMQ and Traefik answer simulated requests and explain unsimulated ones', async () => {
  const { out } =
    await run(`${begin}; c() { curl -sw '%{http_code} ' "$@" | grep -oE 'simulat|[0-9]{3} $' | tr -d '\\n'; }
    d loki -p 3100:3100 grafana/loki:3.0.0; d mq -p 15672:15672 rabbitmq:3-management
    d web -l traefik.frontend.rule=PathPrefixStrip:/a -l traefik.port=80 nginx
    d edge -p 8080:8080 -v /var/run/docker.sock:/var/run/docker.sock traefik:1.7 --api --docker --docker.domain=test; sleep 30
    l=localhost:3100/loki/api/v1; curl -s $l/labels; c $l/rules; c localhost:3100/ready
    c $l/push -d '{"streams":[{"stream":{"job":"a"},"values":[["'$(date +%s%N)'","one"],["'$(date +%s%N)'","two"]]}]}'
    curl -s $l/labels; curl -sG $l/query_range --data-urlencode 'query={job=~"a|b"} != "one"' | jq -c '[.data.result[].values[][1]]'
    c -G $l/query_range --data-urlencode 'query={job="a"} | json'; d ship grafana/promtail; sleep 3; c $l/label/other/values
    curl -su guest:guest localhost:15672/api/overview | jq .product_name; c -u guest:guest -XPUT localhost:15672/api/queues/%2F/q
    curl -s localhost:8080/api/providers | jq -r '.docker.frontends[] | select(.backend == "backend-web") | .routes[].rule'`);
  expect(out).toBe(`{"status":"success"}\nsimulat200 200 204 {"status":"success","data":["job","service_name"]}\n["two"]
simulat200 simulat200 "RabbitMQ"\nsimulat200 PathPrefixStrip:/a\n`);
});

it('the Pushgateway stores groups of pushed metrics, and Prometheus scrapes them', async () => {
  const { out } =
    await run(String.raw`docker network create n >/dev/null; docker run -d --network n --name gw -p 80:9091 prom/pushgateway >/dev/null
    p() { printf "$3" | curl -s -X$1 --data-binary @- localhost/metrics/job/$2; }
    p POST j 'x 1\n'; p POST j '# TYPE y counter\ny{z="1",job="o"} 12345678\n'; p POST k/instance/i 'w 1\n'; p PUT k/instance/i 'x 2.50\n'
    p POST l 'v 1\n'; p DELETE l; p POST j 'x 1'; p POST j 'x a\n'; curl -s localhost/metrics | grep -v push_
    echo 'scrape_configs: [{job_name: a, static_configs: &s [{targets: ["gw:9091"]}]}, {job_name: b, honor_labels: true, static_configs: *s}]' > p.yml
    docker run -d --network n -p 81:9090 -v $PWD/p.yml:/etc/prometheus/prometheus.yml prom/prometheus >/dev/null
    curl -s localhost:81/api/v1/query?query=y | jq -c '[.data.result[].metric | .job, .exported_job]'`);
  expect(out).toBe(`text format parsing error in line 1: unexpected end of input stream
text format parsing error in line 1: expected float as value, got "a"
# TYPE x untyped
x{instance="",job="j"} 1
x{instance="i",job="k"} 2.5
# TYPE y counter
y{instance="",job="j",z="1"} 1.2345678e+07
["a","j","j",null]
`);
});
