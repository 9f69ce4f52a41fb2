import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();
const status = 'c() { curl -so /dev/null -w "%{http_code} " "$@"; }';
const start = (words: string) => `docker run -qd ${words} >/dev/null; sleep 5`;
/** Shell helpers: `g PATH [BODY]` calls Grafana's API as the administrator, and `s` prints only the status code. */
const grafana = `${status}; g() { curl -su admin:admin -H content-type:application/json localhost/api/"$1" \${2:+-d "$2"} $3; }
  s() { g "$1" "$2" "-o /dev/null -w %{http_code}, $3"; }`;
const query = 'q() { curl -s "localhost/query?db=a&$2" --data-urlencode "q=$1"; }';
const unknown = "The simulation doesn't know this part of the API";

it("Grafana keeps the password from its volume's first start, unless unsimulated settings may change it", async () => {
  const { out } = await run(`${status}; echo secret > pw
    ${start('--name app -p 80:3000 -v data:/var/lib/grafana -v $PWD/pw:/pw -e GF_SECURITY_ADMIN_USER=ann -e GF_SECURITY_ADMIN_PASSWORD__FILE=/pw grafana/grafana')}
    c localhost/api/health; c localhost/login; c localhost/api/org; c -u admin:admin localhost/api/org; c -H 'Authorization: Bearer x' localhost/api/org
    for p in bad secret; do c -H content-type:application/json -d '{"user":"ann","password":"'$p'"}' localhost/login; done
    docker rm -f app >/dev/null; ${start('--name app -p 80:3000 -v data:/var/lib/grafana grafana/grafana-oss:8.5.27')}
    curl -su admin:admin localhost/api/user; curl -su ann:secret localhost/api/user | jq .login
    docker exec app grafana-cli admin reset-admin-password new >/dev/null; c -u ann:secret localhost/api/org; c -u ann:new localhost/api/org
    ${start('-p 81:3000 -e GF_AUTH_ANONYMOUS_ENABLED=true grafana/grafana')}; c localhost:81/api/search; c -d '{}' localhost:81/api/folders
    ${start('-p 82:3000 -v $PWD/pw:/etc/grafana/grafana.ini grafana/grafana')}; c -u bob:any localhost:82/api/org`);
  expect(out).toBe('200 200 401 401 200 401 200 {"message":"Invalid username or password"}"ann"\n401 200 200 403 200 ');
});

it("Grafana's API creates and finds data sources, folders and dashboards, and rejects conflicts", async () => {
  const { out } = await run(`${grafana}; ${start('-p 80:3000 grafana/grafana:10.4.18')}
    p='{"Name":"a b","uid":"p","type":"prometheus","access":"proxy"}'; s datasources "$p"; s datasources "$p"; s datasources '{'
    s datasources/1; s datasources/uid/p; s datasources/name/a%20b '' -XDELETE; s datasources/1; s folders '{"title":"F","uid":"f"}'
    for d in '"uid":"x"' '"uid":"x"' '"uid":"x","version":1' '"id":9' '"uid":"y"'; do s dashboards/db '{"folderUid":"f","dashboard":{"title":"My X",'$d'}}'; done
    g dashboards/import '{"dashboard":{"uid":"i","title":"I","from":"\${DS}"},"inputs":[{"name":"DS","value":"p"}]}' | jq .importedUrl
    g dashboards/uid/i | jq .dashboard.from; g search | jq -c 'map(.url)'; g 'search?query=my&type=dash-db' | jq -c 'map(.folderTitle)'; g teams`);
  expect(out).toContain(`200,409,400,200,200,200,404,200,200,412,200,404,412,"/d/i/i"\n"p"
["/dashboards/f/f/f","/d/i/i","/d/x/my-x"]\n["F"]\n${unknown}`);
});

it('Grafana reads its provisioning files and skips invalid ones', async () => {
  const { out } = await run(`${grafana}; mkdir -p p/datasources p/dashboards
    echo 'datasources: [{name: P, type: prometheus, url: "http://$TO:9090"}, 7]' > p/datasources/a.yml
    echo '[: {' > p/datasources/b.yml; echo 'datasources: &a [*a]' > p/datasources/c.yml
    echo 'providers: [{folder: Ops, options: {path: /p/dashboards}}]' > p/dashboards/a.yaml
    echo '{"uid":"n","title":"Nodes","panels":[1]}' > p/dashboards/n.json; echo '{' > p/dashboards/bad.json
    ${start('-p 80:3000 -v $PWD/p:/p -e GF_PATHS_PROVISIONING=/p -e TO=prom grafana/grafana')}
    g datasources | jq -c 'map(.url)'; s datasources/1 '' -XDELETE; s dashboards/db '{"overwrite":true,"dashboard":{"uid":"n","title":"N"}}'
    g dashboards/uid/n | jq -c '[.meta.folderTitle, .dashboard.panels, .dashboard.version]'`);
  expect(out).toBe('["http://prom:9090"]\n403,400,["Ops",[1],1]\n');
});

it('InfluxDB 1 stores databases and points on its volume', async () => {
  const image = '--name app -p 80:8086 -v data:/var/lib/influxdb -e INFLUXDB_DB=a influxdb:1.8';
  const { out } = await run(String.raw`${status}; ${query}; ${start(image)}; c localhost/ping
    w() { printf "$1" | c "localhost/write?db=$2" --data-binary @-; }
    w 'm,host=b v=1.50,s="x y" 1700000000000000001\nm v=2i 5' a; w 'm v=' a; w 'm v=1' b; echo
    q 'create database b with duration 30d name month; show retention policies on b' | jq -c '.results[1].series[0].values'
    q 'drop database a; select mean(v) from m'; docker rm -f app >/dev/null; ${start(image)}
    q 'select v from m limit 1' | jq -c '.results[0].series[0].values'
    docker exec app influx -database a -execute 'select * from m' | sed 's/ *$//'
    docker exec app sh -c 'influx -host $HOSTNAME -execute "drop user u"' | head -1`);
  expect(out).toBe(`204 204 400 404 \n[["month","720h0m0s","24h0m0s",1,true]]
${unknown}: nothing was read or changed
[["1970-01-01T00:00:00.000000005Z",2]]
name: m
time                host s   v
----                ---- -   -
5                            2
1700000000000000001 b    x y 1.5
ERR: user not found
`);
});

it('InfluxDB 1 checks passwords, and returns errors for too much data and for a damaged data file', async () => {
  const login = '-e INFLUXDB_HTTP_AUTH_ENABLED=true -e INFLUXDB_ADMIN_USER=u -e INFLUXDB_ADMIN_PASSWORD=p';
  const { out } = await run(`${status}; ${start(`--name app -p 80:8086 -e INFLUXDB_DB=a ${login} influxdb:1.8-alpine`)}
    w() { c -u $1 localhost/write?db=a --data-binary "$2"; }; w u:bad 'm v=1'; w u:p 'm v=1'
    seq -f 'm v=1 %g' 20000 > many; w u:p @many; docker exec app influx -username u -password p -database a -format csv -execute 'select v from m' | wc -l
    docker exec app sh -c 'echo {} > /var/lib/influxdb/influxdb.simulated'; w u:p 'm v=1'`);
  expect(out).toBe('401 204 507 2\n500 ');
});

it('InfluxDB 2 can be set up only once, and then requires its token', async () => {
  const init = ['MODE=setup', 'USERNAME=u', 'PASSWORD=password', 'ORG=o', 'BUCKET=b', 'RETENTION=1d', 'ADMIN_TOKEN=t'];
  const { out } = await run(`${status}; ${start('-p 80:8086 influxdb')}; u=localhost/api/v2
    b='{"username":"u","password":"password","org":"o","bucket":"b"}'; curl -s $u/setup | jq .allowed; c -d '[' $u/setup
    t=$(curl -sd "$b" $u/setup | jq -r .auth.token); c -d "$b" $u/setup; c $u/orgs; c -H 'Authorization: Token x' $u/orgs
    curl -sH "Authorization: Token $t" $u/orgs | jq '.orgs[].name'
    ${start(`-p 81:8086 ${init.map((pair) => `-e DOCKER_INFLUXDB_INIT_${pair}`).join(' ')} influxdb:2.7`)}; u=localhost:81/api/v2
    curl -sH 'Authorization: Token t' "$u/buckets?org=o&name=b" | jq '.buckets[].retentionRules[0].everySeconds'
    curl -sH 'Authorization: Token t' -d 'm v=1' $u/write`);
  expect(out).toBe(`true\n400 422 401 401 "o"\n86400\n${unknown}: nothing was read or changed\n`);
});
