import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { run } = emptyFolder();
const helpers = `docker network create n > /dev/null; d() { docker run -dq --network n --name "$@" > /dev/null; }
  x() { docker exec "$@" 2>&1; }; r() { docker run -q --rm "$@" 2>&1; }`;
const lines = async (script: string) => (await run(`${helpers}\n${script}`)).out.trimEnd().split(/\r?\n/);
const begin = 'docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }';

it('MySQL images from March 2021 on exit for MYSQL_USER=root, unless they already have data', async () => {
  const said = await lines(`for i in mysql:{5.5,5.6.50,5.6,5.7.32,5.7,8.0.22,8.0.23} percona:5.7; do
      d \${i/:/} -e MYSQL_ROOT_PASSWORD=s -e MYSQL_USER=root $i; done
    d first -v data:/var/lib/mysql -e MYSQL_ROOT_PASSWORD=s mysql:5.7; sleep 9; docker rm -f first > /dev/null
    d again -v data:/var/lib/mysql -e MYSQL_USER=root mysql:5.7; sleep 2; docker ps -f status=exited --format '{{.Image}}' | sort`);
  expect(said).toEqual(['mysql:5.6', 'mysql:5.7', 'mysql:8.0.23']);
});

it('go install accepts ./..., mongo:xenial is MongoDB 4.0, and MariaDB has its own files and databases', async () => {
  const { out } = await run(`
    mkdir all; printf 'package main\\nimport "fmt"\\nfunc main() { fmt.Println("installed") }\\n' > all/main.go
    printf 'FROM golang:1.10\\nWORKDIR /go/src/app\\nCOPY . .\\nRUN go install ./...\\nCMD ["app"]\\n' > all/Dockerfile
    docker build -q -t all all > /dev/null; docker run --rm all; docker run -q --rm mongo:xenial printenv MONGO_MAJOR
    docker run -dq --name maria -e MARIADB_ROOT_PASSWORD=r -e MARIADB_USER=u -e MARIADB_PASSWORD=p -e MARIADB_DATABASE=shop mariadb > /dev/null; sleep 30
    docker exec maria ls /var/lib/mysql | grep 'aria_log_c\\|auto.cnf'; docker exec maria mariadb -uu -pp -Ne 'show databases'`);
  expect(out).toBe('installed\n4.0\naria_log_control\ninformation_schema\nshop\n');
});

it("MySQL's system variables reflect its flags, and the last of a repeated flag wins", async () => {
  const { out } = await run(`${begin}
    d my -e MYSQL_ROOT_PASSWORD=x mysql:8.4 --performance-schema=0 --skip-log-bin --server-id=2 --server-id 3 --report-host=r --binlog-format=mixed
    sleep 40; docker exec my mysql -px -Ne 'select @@performance_schema, @@log_bin, @@server_id, @@report_host, @@binlog_format, @@sync_binlog, @@gtid_mode'`);
  expect(out).toBe('0\t0\t3\tr\tMIXED\t1\tOFF\n');
});

it('MySQL shows sizes in bytes, and Prometheus reports an unknown exporter image as up', async () => {
  const { out } =
    await run(`docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }
    echo 'scrape_configs: [{job_name: a, static_configs: [{targets: ["ex:9613"]}]}]' > p.yml
    d db -e MYSQL_ALLOW_EMPTY_PASSWORD=1 mysql:8.4 --innodb-buffer-pool-size=64M; d ex acme/exporter
    d pp -p 80:9090 -v $PWD/p.yml:/etc/prometheus/prometheus.yml prom/prometheus; sleep 90
    docker exec db mysql -Ne 'select @@innodb_buffer_pool_size'; curl -s localhost/api/v1/targets | jq -r '.data.activeTargets[].health'`);
  expect(out).toBe('67108864\nup\n');
});
