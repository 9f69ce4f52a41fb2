// Official images as people change them: with files, another user, or another command.
import { expect, it } from 'vitest';
import { scriptFolder } from './testing/run';

const { run } = scriptFolder();

let folders = 0;
/** Runs a script in a folder of its own. `start LINES OPTIONS` builds an image and runs it as `app`. */
async function printed(script: string): Promise<string> {
  const start = `start() { printf "$1" > Dockerfile; shift; docker rm -f app; docker build -qt app . && docker run -d --name app "$@" app; sleep 40; } > /dev/null`;
  return (await run(`mkdir ${++folders}; cd ${folders}; ${start}\n${script}`, '--nodes', '1')).out;
}

it('databases have a folder for first scripts, and MongoDB runs its own once', async () => {
  expect(
    await printed(`echo 'create table t(a int); insert into t values(1);' > a.sql
    start 'FROM postgres:16\\nCOPY a.sql /docker-entrypoint-initdb.d' -e POSTGRES_PASSWORD=p
    docker exec app psql -U postgres -Atc 'select * from t'
    echo 'db.createUser({user: "ann", pwd: "x", roles: ["readWrite"]}); db.c.insertOne({a: 1})' > a.js
    start 'FROM mongo:7\\nCOPY a.js /docker-entrypoint-initdb.d' -e MONGO_INITDB_DATABASE=shop -eMONGO_INITDB_ROOT_{USERNAME,PASSWORD}=r
    docker restart app > /dev/null; sleep 20; docker exec app mongosh --quiet -u ann -p x shop --eval 'db.c.countDocuments()'`),
  ).toBe('1\n1\n');
});

it("a database runs as its own user, and with a command that has only the server's arguments", async () => {
  expect(
    await printed(`start 'FROM postgres:16\\nCMD ["-c", "max_connections=200"]' -u postgres -e POSTGRES_PASSWORD=p
    docker exec app psql -c 'create table t(a int)'; echo 'requirepass x' > r.conf
    start 'FROM redis:7\\nCOPY r.conf /\\nCMD ["/r.conf"]' -u redis
    docker exec app redis-cli ping | cut -c1-6; docker exec app redis-cli -a x save`),
  ).toBe('CREATE TABLE\nNOAUTH\n\nOK\n');
});

it("PHP's Apache follows its site and ports, and a system's Apache runs PHP", async () => {
  expect(
    await printed(`mkdir public; echo '<?php echo 1 + 1;' > public/index.php; conf=/etc/apache2/sites-available/000-default.conf
    start "FROM php:8.2-apache\\nENV ROOT=/srv\\nCOPY public /srv\\nRUN sed -i 's/80/8080/; s,/var/www/html,\\\${ROOT},' $conf /etc/apache2/ports.conf" -p 80:8080
    curl -s localhost
    start 'FROM ubuntu\\nRUN apt-get update && apt-get install -y apache2 php\\nCOPY public /var/www/html\\nCMD ["apache2ctl", "-D", "FOREGROUND"]' -p 80:80
    curl -s localhost/index.php; curl -s localhost | grep -c '<h1>Apache2'`),
  ).toBe('221\n');
});

it('nginx writes its log into a mounted folder and into files of other names', async () => {
  expect(
    await printed(`lines() { curl -so /dev/null localhost; docker logs app 2>&1 | grep -c GET; }
    start 'FROM nginx' -p 80:80 -v $PWD/logs:/var/log/nginx; lines; grep -c GET logs/access.log
    start 'FROM nginx' -p 80:80 -v logs:/var/log/nginx; lines
    echo 'server { access_log /tmp/a.log; access_log /dev/stdout; return 200; }' > default.conf
    start 'FROM nginx\\nCOPY default.conf /etc/nginx/conf.d' -p 80:80; lines; docker exec app grep -c GET /tmp/a.log`),
  ).toBe('0\n1\n1\n1\n1\n');
});

it('Gunicorn reads its file of settings, and finds the application in another folder', async () => {
  expect(
    await printed(`printf 'from flask import Flask\\napp = Flask(__name__)\\n@app.route("/")\\ndef page(): return "ok "\\n' > main.py
    echo 'bind = "0.0.0.0:5000"' > plain.py; printf 'import os\\nbind = f"0.0.0.0:{os.getenv("PORT", 7000)}"\\nwsgi_app = "main:app"' > gunicorn.conf.py
    try() { start "FROM python:3.12\\nRUN pip install flask gunicorn\\nWORKDIR /app\\nCOPY *.py ./\\nCMD $1" "\${@:2}"; curl -s localhost; }
    try 'gunicorn -c plain.py main:app' -p 80:5000; try gunicorn -p 80:7000; try gunicorn -p 80:81 -e PORT=81
    try 'gunicorn --chdir /app main:app' -p 80:82 -w / -e GUNICORN_CMD_ARGS=--bind=:82`),
  ).toBe('ok ok ok ok ');
});

it('a server starts behind a link to its entry script, and behind su-exec', async () => {
  expect(
    await printed(`printf '#!/bin/sh\\necho mine > /usr/share/nginx/html/index.html\\nexec "$@"\\n' > e.sh; chmod +x e.sh
    start 'FROM nginx\\nCOPY e.sh /opt/\\nRUN ln -s /opt/e.sh /\\nENTRYPOINT ["/e.sh"]\\nCMD ["nginx", "-g", "daemon off;"]' -p 80:80; curl -s localhost
    echo 'require("http").createServer((_, answer) => answer.end("ok ")).listen(80)' > a.js
    start 'FROM node:alpine\\nRUN apk add su-exec\\nCOPY a.js /\\nCMD ["su-exec", "node", "node", "/a.js"]' -p 80:80; curl -s localhost
    docker run app su-exec node whoami`),
  ).toBe('mine\nok node\n');
});

it('mounted files and new folders have their age', async () => {
  expect(
    await printed(`mkdir kept; touch kept/new; touch -d '10 days ago' kept/old
    docker run -v $PWD/kept:/kept -v data:/data alpine sh -c 'mkdir -p /data/a/b; find /kept /data/a -mtime +7'`),
  ).toBe('/kept/old\n');
});

it('go build leaves its program in a mounted folder', async () => {
  expect(
    await printed(`printf 'package main\\nfunc main() {}\\n' > main.go
    docker run -v $PWD:/src -w /src golang go build -o app main.go; ls`),
  ).toBe('app\nmain.go\n');
});

it('a build gives a file to a user that only the makers of its base know', async () => {
  expect(
    await printed(`printf '#!/bin/sh\\necho mine\\n' > e.sh
    start 'FROM acme/base\\nCOPY e.sh /\\nRUN chmod 500 /e.sh && chown app:app /e.sh\\nUSER app\\nENTRYPOINT ["/e.sh"]'; docker logs app`),
  ).toBe('mine\n');
});

it("WordPress serves added files, and can't read a secret that is root's alone", async () => {
  expect(
    await printed(`{ printf pw | docker secret create pw -; docker network create -d overlay net
    docker service create --name mysql --network net -e MYSQL_ROOT_PASSWORD=pw -e MYSQL_DATABASE=wordpress mysql
    for mode in 400 444; do
      docker service create --name wp$mode --network net -p $mode:80 --secret source=pw,mode=0$mode -eWORDPRESS_DB_{USER=root,PASSWORD_FILE=/run/secrets/pw} wordpress
    done; } > /dev/null; sleep 60; curl -s -o /dev/null -o /dev/null -w '%{http_code} ' localhost:400 localhost:444
    docker exec $(docker ps -qf name=wp444) sh -c 'echo mine > a.html'; curl -s localhost:444/a.html`),
  ).toBe('500 302 mine\n');
});

it("Python's rotating handlers write their file", async () => {
  const program = `import logging.handlers as h, logging as l; l.root.addHandler(h.RotatingFileHandler("a", maxBytes=9)); l.error("x")`;
  expect(await printed(`docker run python sh -c 'python -c "$0"; cat a' '${program}'`)).toBe('x\n');
});
