// Tests official images as users change them: with files, another user or another command.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

let folders = 0;
/** Runs a script in its own folder. `start LINES OPTIONS` builds an image and runs it as `app`. */
async function printed(script: string): Promise<string> {
  const start = `start() { printf "$1" > Dockerfile; shift; docker rm -f app; docker build -qt app . && docker run -d --name app "$@" app; sleep 40; } > /dev/null`;
  return (await run(`mkdir ${++folders}; cd ${folders}; ${start}\n${script}`, '--nodes', '1')).out;
}

it('PostgreSQL runs the scripts in /docker-entrypoint-initdb.d, and MongoDB runs them only once', async () => {
  expect(
    await printed(`echo 'create table t(a int); insert into t values(1);' > a.sql
    start 'FROM postgres:16\\nCOPY a.sql /docker-entrypoint-initdb.d' -e POSTGRES_PASSWORD=p
    docker exec app psql -U postgres -Atc 'select * from t'
    echo 'db.createUser({user: "ann", pwd: "x", roles: ["readWrite"]}); db.c.insertOne({a: 1})' > a.js
    start 'FROM mongo:7\\nCOPY a.js /docker-entrypoint-initdb.d' -e MONGO_INITDB_DATABASE=shop -eMONGO_INITDB_ROOT_{USERNAME,PASSWORD}=r
    docker restart app > /dev/null; sleep 20; docker exec app mongosh --quiet -u ann -p x shop --eval 'db.c.countDocuments()'`),
  ).toBe('1\n1\n');
});

it("PostgreSQL and Redis run as their own user, with a CMD that holds only the server's arguments", async () => {
  expect(
    await printed(`start 'FROM postgres:16\\nCMD ["-c", "max_connections=200"]' -u postgres -e POSTGRES_PASSWORD=p
    docker exec app psql -c 'create table t(a int)'; echo 'requirepass x' > r.conf
    start 'FROM redis:7\\nCOPY r.conf /\\nCMD ["/r.conf"]' -u redis
    docker exec app redis-cli ping | cut -c1-6; docker exec app redis-cli -a x save`),
  ).toBe('CREATE TABLE\nNOAUTH\n\nOK\n');
});

it('php:apache obeys an edited site and ports.conf, and Apache installed with apt runs PHP', async () => {
  expect(
    await printed(`mkdir public; echo '<?php echo 1 + 1;' > public/index.php; conf=/etc/apache2/sites-available/000-default.conf
    start "FROM php:8.2-apache\\nENV ROOT=/srv\\nCOPY public /srv\\nRUN sed -i 's/80/8080/; s,/var/www/html,\\\${ROOT},' $conf /etc/apache2/ports.conf" -p 80:8080
    curl -s localhost
    start 'FROM ubuntu\\nRUN apt-get update && apt-get install -y apache2 php\\nCOPY public /var/www/html\\nCMD ["apache2ctl", "-D", "FOREGROUND"]' -p 80:80
    curl -s localhost/index.php; curl -s localhost | grep -c '<h1>Apache2'`),
  ).toBe('221\n');
});

it('nginx writes its access log to a mounted directory, or to the files that access_log names', async () => {
  expect(
    await printed(`lines() { curl -so /dev/null localhost; docker logs app 2>&1 | grep -c GET; }
    start 'FROM nginx' -p 80:80 -v $PWD/logs:/var/log/nginx; lines; grep -c GET logs/access.log
    start 'FROM nginx' -p 80:80 -v logs:/var/log/nginx; lines
    echo 'server { access_log /srv/a.log; access_log /dev/stdout; return 200; }' > default.conf
    start 'FROM nginx\\nCOPY default.conf /etc/nginx/conf.d' -p 80:80; lines; docker exec app grep -c GET /srv/a.log`),
  ).toBe('0\n1\n1\n1\n1\n');
});

it('Gunicorn reads its config file, and finds the application with --chdir', async () => {
  expect(
    await printed(`printf 'from flask import Flask\\napp = Flask(__name__)\\n@app.route("/")\\ndef page(): return "ok "\\n' > main.py
    echo 'bind = "0.0.0.0:5000"' > plain.py; printf 'import os\\nbind = f"0.0.0.0:{os.getenv("PORT", 7000)}"\\nwsgi_app = "main:app"' > gunicorn.conf.py
    try() { start "FROM python:3.12\\nRUN pip install flask gunicorn\\nWORKDIR /app\\nCOPY *.py ./\\nCMD $1" "\${@:2}"; curl -s localhost; }
    try 'gunicorn -c plain.py main:app' -p 80:5000; try gunicorn -p 80:7000; try gunicorn -p 80:81 -e PORT=81
    try 'gunicorn --chdir /app main:app' -p 80:82 -w / -e GUNICORN_CMD_ARGS=--bind=:82`),
  ).toBe('ok ok ok ok ');
});

it('a server starts through a symlink to its entrypoint script, and through su-exec', async () => {
  expect(
    await printed(`printf '#!/bin/sh\\necho mine > /usr/share/nginx/html/index.html\\nexec "$@"\\n' > e.sh; chmod +x e.sh
    start 'FROM nginx\\nCOPY e.sh /opt/\\nRUN ln -s /opt/e.sh /\\nENTRYPOINT ["/e.sh"]\\nCMD ["nginx", "-g", "daemon off;"]' -p 80:80; curl -s localhost
    echo 'require("http").createServer((_, answer) => answer.end("ok ")).listen(80)' > a.js
    start 'FROM node:alpine\\nRUN apk add su-exec\\nCOPY a.js /\\nCMD ["su-exec", "node", "node", "/a.js"]' -p 80:80; curl -s localhost
    docker run app su-exec node whoami`),
  ).toBe('mine\nok node\n');
});

it('find -mtime sees the right age of bind-mounted files and of new directories', async () => {
  expect(
    await printed(`mkdir kept; touch kept/new; touch -d '10 days ago' kept/old
    docker run -v $PWD/kept:/kept -v data:/data alpine sh -c 'mkdir -p /data/a/b; ln -s a /data/last; find /kept /data -mtime +7'`),
  ).toBe('/kept/old\n');
});

it('go build writes its binary into a bind-mounted directory', async () => {
  expect(
    await printed(`printf 'package main\\nfunc main() {}\\n' > main.go
    docker run -v $PWD:/src -w /src golang go build -o app main.go; ls`),
  ).toBe('app\nmain.go\n');
});

it('a build can chown a file to a user that its unknown base image may have', async () => {
  expect(
    await printed(`printf '#!/bin/sh\\necho mine\\n' > e.sh
    start 'FROM acme/base\\nCOPY e.sh /\\nRUN chmod 500 /e.sh && chown app:app /e.sh\\nUSER app\\nENTRYPOINT ["/e.sh"]'; docker logs app`),
  ).toBe('mine\n');
});

it("WordPress serves added files, and can't read a secret that only root may read", async () => {
  expect(
    await printed(`{ printf pw | docker secret create pw -; docker network create -d overlay net
    docker service create --name mysql --network net -e MYSQL_ROOT_PASSWORD=pw -e MYSQL_DATABASE=wordpress mysql
    for mode in 400 444; do
      docker service create --name wp$mode --network net -p $mode:80 --secret source=pw,mode=0$mode -eWORDPRESS_DB_{USER=root,PASSWORD_FILE=/run/secrets/pw} wordpress
    done; } > /dev/null; sleep 60; curl -s -o /dev/null -o /dev/null -w '%{http_code} ' localhost:400 localhost:444
    docker exec $(docker ps -qf name=wp444) sh -c 'echo mine > a.html'; curl -s localhost:444/a.html`),
  ).toBe('500 302 mine\n');
});

it("Python's RotatingFileHandler writes its log file", async () => {
  const program = `import logging.handlers as h, logging as l; l.root.addHandler(h.RotatingFileHandler("a", maxBytes=9)); l.error("x")`;
  expect(await printed(`docker run python sh -c 'python -c "$0"; cat a' '${program}'`)).toBe('x\n');
});

it('nginx, HAProxy and Prometheus reload their config on SIGHUP, unless it has an error', async () => {
  expect(
    await printed(`mkdir n h p; write() {
      echo "server { return 200 $1; }$2" > n/a.conf; printf "scrape_configs: [{job_name: $1}]$2" > p/prometheus.yml
      printf "defaults\\n mode http\\nfrontend f\\n bind *:80\\n$2 http-request return status 200 content-type text/plain string $1\\n" > h/haproxy.cfg; }
    ask() { sleep 5; curl -s localhost:81 localhost:82; curl -s localhost:83/api/v1/status/config | grep -o 'v[0-9]'; }
    reload() { docker kill -s HUP $(docker ps -q) > /dev/null; }
    write v1; { docker run -d -p 81:80 -v $PWD/n:/etc/nginx/conf.d nginx; docker run -d -p 82:80 -v $PWD/h:/usr/local/etc/haproxy haproxy
    docker run -d -p 83:9090 -v $PWD/p:/etc/prometheus prom/prometheus; } > /dev/null
    ask; write v2; ask; reload; ask; write v3 ' }}'; reload; ask`),
  ).toBe('v1v1v1\nv1v1v1\nv2v2v2\nv2v2v2\n');
});

it('nginx supports split_clients, and Traefik matches HeaderRegexp rules and logs in JSON', async () => {
  expect(
    await printed(`echo 'split_clients $arg_id $side { 30% a; * b; } server { return 200 "$side\\n"; }' > default.conf
    start 'FROM nginx\\nCOPY default.conf /etc/nginx/conf.d' -p 80:80 -l 'traefik.http.routers.r.rule=HeaderRegexp(\`Cookie\`, \`new=[12]\`)'
    curl -s 'localhost?id=[1-200]' | sort | uniq -c | awk '{ print $2, int($1 / 50) }'
    docker run -d --name edge -p 81:80 -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.1 --providers.docker --accesslog --accesslog.format=json > /dev/null
    sleep 9; for n in 1 3; do curl -so /dev/null -b new=$n localhost:81; done; docker logs edge 2>&1 | grep '^{' | jq .DownstreamStatus`),
  ).toBe('a 1\nb 2\n200\n404\n');
});

it('psql reads its password from PGPASSFILE, and DROP SCHEMA CASCADE drops the tables', async () => {
  expect(
    await printed(`start 'FROM postgres' -p 5432:5432 -e POSTGRES_PASSWORD=a:b; export PGPASSFILE=kept PGHOST=127.0.0.1 PGUSER=postgres
    printf '%s\\n' '*:*:*:ann:x' '*:5432:*:postgres:a\\:b' > kept; psql -wc 'select 1' || echo open; chmod 600 kept
    psql -qc 'create table t(a int); drop schema public cascade; create schema public'; psql -c 'create table t(a int)'`),
  ).toBe('open\nCREATE TABLE\n');
});

it('mongoimport reads JSON lines and arrays, and mongoexport prints the documents again', async () => {
  expect(
    await printed(`start 'FROM mongo'; tool() { docker exec -i app mongo$1 -d shop -c items "\${@:2}"; }
    printf '{"a": 1}\\n{"a": 2}\\n' | tool import; echo '[{"a": 3}]' | tool import --jsonArray; echo '[]' | tool import || echo array
    tool export | jq -j .a`),
  ).toBe('array\n123');
});

it('htpasswd -v checks a password without changing the file', async () => {
  expect(await printed('htpasswd -bc f ann x; for p in y x; do htpasswd -vb f ann $p; echo $?; done')).toBe('3\n0\n');
});

it('apt installs the PostgreSQL and MariaDB clients, and cron jobs get the variables in /etc/environment', async () => {
  expect(
    await printed(`echo '* * * * * root echo $DB $(which pg_dump mariadb-dump | wc -l) >> /log' > job
    start 'FROM debian\\nRUN apt-get update && apt-get install -y cron postgresql-client-16 mariadb-client\\nCOPY job /etc/cron.d\\nCMD printenv > /etc/environment; cron -f' -e DB=shop
    sleep 60; docker exec app head -1 /log`),
  ).toBe('shop 2\n');
});

it('PostgreSQL applies the settings in config_file, and skips initialization after a restart', async () => {
  expect(
    await printed(`printf "max_connections = 222 # many\\nwork_mem = '9MB'\\n" > p.conf
    start 'FROM postgres\\nCOPY p.conf /\\nCMD ["postgres", "-c", "config_file=/p.conf", "--work-mem=1MB"]' -e POSTGRES_PASSWORD=p
    docker exec app psql -U postgres -Atc 'show max_connections' -c 'show work_mem'
    docker restart app > /dev/null; sleep 9; docker logs app 2>&1 | grep -c 'Skipping initialization'`),
  ).toBe('222\n1MB\n1\n');
});

it("nginx's try_files redirects a directory's URL to the one with a trailing slash", async () => {
  expect(
    await printed(`echo 'server { root /usr/share/nginx; try_files $uri $uri/ =404; }' > default.conf
    start 'FROM nginx\\nCOPY default.conf /etc/nginx/conf.d' -p 80:80
    for path in html html/; do curl -so /dev/null -w '%{http_code} ' localhost/$path; done`),
  ).toBe('301 200 ');
});

it('whoami reads its port from a variable, and pulling a version without dots (redis:306) fails', async () => {
  expect(
    await printed(`docker run -d -p 80:81 -e WHOAMI_PORT_NUMBER=81 traefik/whoami > /dev/null; curl -s localhost | grep -c Hostname
    docker pull -q redis:306 || echo none`),
  ).toBe('1\nnone\n');
});

it('MySQL exits on an unknown setting in the [mysqld] section, but not in [client]', async () => {
  expect(
    await printed(`for section in mysqld client; do
      printf "[$section]\\nquery_cache_size = 0\\n" > a.cnf; start 'FROM mysql:8\\nCOPY a.cnf /etc/mysql/conf.d' -e MYSQL_ROOT_PASSWORD=p
      docker logs app 2>&1 | grep -o 'unknown variable.*'; docker inspect -f {{.State.Status}} app
    done`),
  ).toBe("unknown variable 'query_cache_size=0'.\nexited\nrunning\n");
});

it('usermod in a build accepts an unknown user only after a package that may have added it', async () => {
  expect(
    await printed(`for step in true 'apt-get update && apt-get install -y proftpd-core'; do
      printf "FROM debian\\nRUN $step\\nRUN usermod -aG ftp proftpd" | docker build -q - &> /dev/null; echo $?
    done`),
  ).toBe('1\n0\n');
});

it('the image webdevops/php-apache serves /app', async () => {
  expect(
    await printed(`echo '<?php echo 1 + 1;' > index.php
    start 'FROM webdevops/php-apache:alpine-php7\\nCOPY index.php /app/' -p 80:80; curl -s localhost`),
  ).toBe('2');
});

it('Traefik 3 refuses swarmMode in its config file, and MySQL 8.4 refuses mysql_native_password', async () => {
  expect(
    await printed(`echo 'providers: {docker: {swarmMode: true}}' > traefik.yml
    for tag in v2.11 v3.3; do start "FROM traefik:$tag\\nCOPY traefik.yml /"; docker logs app 2>&1 | grep -c 'has been removed in v3'; done
    try() { start "FROM mysql:$1" -e MYSQL_ROOT_PASSWORD=p -e MYSQL_PWD=p; docker exec app mysql -e "create user a identified with mysql_native_password by 'x'" 2>&1; }
    try 8.0; try '8.4\\nCMD ["--mysql-native-password=ON"]'; try 8.4`),
  ).toBe("0\n1\nERROR 1524 (HY000) at line 1: Plugin 'mysql_native_password' is not loaded\n");
});

it('a shell runs a script without #!, even in an image with an unknown package', async () => {
  expect(
    await printed(`echo 'echo ran' > a.sh; chmod +x a.sh
    start 'FROM alpine\\nRUN apk add sshpass\\nCOPY a.sh /\\nCMD /a.sh; echo next'; docker logs app`),
  ).toBe('ran\nnext\n');
});

it("a catalogue image without known pages responds with a note that the simulation doesn't know them", async () => {
  expect(await printed(`start 'FROM netdata/netdata' -p 80:19999; curl -s localhost`)).toContain(
    "doesn't know the pages",
  );
});
