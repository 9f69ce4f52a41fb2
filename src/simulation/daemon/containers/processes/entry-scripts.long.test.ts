import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

it('an application gets the variables that its entrypoint script exports, also through a nested script', async () => {
  const { out } =
    await run(`echo 'exec "$@"' > last.sh; printf '#!/bin/sh\\nexport KEY=$(cat /etc/hostname)\\nexec sh last.sh php -S 0.0.0.0:80\\n' > start.sh; chmod +x start.sh
    echo '<?= getenv("KEY") ?>' > index.php; echo 'console.log(1); require("http").createServer((_, to) => to.end(process.env.KEY)).listen(80)' > app.js
    printf 'FROM php:8-cli\\nWORKDIR /app\\nCOPY . .\\nENTRYPOINT ["./start.sh"]\\n' > Dockerfile; docker build -q -t php . > /dev/null
    printf 'FROM node:22\\nWORKDIR /app\\nCOPY . .\\nCMD sh run.sh\\n' > Dockerfile; printf 'export KEY=two\\nnode app.js' > run.sh; docker build -q -t node . > /dev/null
    docker run -d -h one -p 8000:80 php > /dev/null; docker run -d -p 8001:80 node > /dev/null; sleep 1; curl -s localhost:8000; curl -s localhost:8001`);
  expect(out).toBe('onetwo');
});

it('the FastAPI image serves the application in /app/app/main.py, on port 80 or on PORT', async () => {
  const image = path.join(cwd, 'fastapi');
  fs.mkdirSync(path.join(image, 'app'), { recursive: true });
  fs.writeFileSync(
    path.join(image, 'Dockerfile'),
    'FROM tiangolo/uvicorn-gunicorn-fastapi:python3.11\nCOPY app /app/app\n',
  );
  fs.writeFileSync(
    path.join(image, 'app/main.py'),
    'from fastapi import FastAPI\napp = FastAPI()\n@app.get("/")\ndef root():\n    return {"message": "OK"}\n',
  );
  const { out } = await run(`docker build -q -t api fastapi > /dev/null; docker run -d -p 8100:80 api > /dev/null
    docker run -d -e PORT=8000 -p 8101:8000 api > /dev/null; sleep 3; curl -s localhost:8100; curl -s localhost:8101`);
  expect(out).toBe('{"message":"OK"}{"message":"OK"}');
});

it("entrypoint scripts run in images with installed packages or tini, and can start the base's server", async () => {
  const { out } =
    await run(`mkdir own; cd own; printf '#!/bin/sh\\necho started\\nexec "$@"\\n' > start.sh; chmod +x start.sh
    try() { printf "$1" > Dockerfile; docker build -q -t own . > /dev/null; id=$(docker run -d own); sleep 2; docker logs $id | head -1; docker inspect -f '{{.State.Status}}' $id; }
    try 'FROM python:3-slim\\nRUN pip install flask\\nCOPY start.sh /\\nENTRYPOINT ["/start.sh"]\\nCMD ["sleep", "99"]'
    try 'FROM alpine\\nRUN apk add ca-certificates && update-ca-certificates && apk add tini\\nENTRYPOINT ["/sbin/tini", "--"]\\nCMD ["echo", "behind"]'
    try 'FROM php:8-fpm\\nCOPY start.sh /\\nENTRYPOINT ["/start.sh"]\\nCMD ["php-fpm"]'
    try 'FROM node\\nCOPY start.sh /usr/local/bin/docker-entrypoint.sh\\nCMD ["sleep", "99"]'`);
  expect(out).toBe('started\nrunning\nbehind\nexited\nstarted\nrunning\nstarted\nrunning\n');
});

it('a build treats mvnw as Maven itself, without running the wrapper script', async () => {
  const { out } = await run(`mkdir wrapped; cd wrapped; printf '#!/bin/sh\\nexit 1\\n' > mvnw; chmod +x mvnw
    printf 'FROM eclipse-temurin\\nCOPY mvnw .\\nRUN ./mvnw package' > Dockerfile; docker build -q . > /dev/null; echo $?`);
  expect(out).toBe('0\n');
});

it('nginx keeps the config that a custom entrypoint wrote, and a script blocks on a foreground server', async () => {
  const { out } = await run(`mkdir filled; cd filled; echo 'server { return 200 WORD; }' > default.conf.template
    printf '#!/bin/sh\\nsed s/WORD/own/ /etc/nginx/templates/* > /etc/nginx/conf.d/default.conf\\nexec nginx -g "daemon off;"' > start.sh; chmod +x start.sh
    printf 'FROM nginx\\nCOPY *.template /etc/nginx/templates/\\nCOPY start.sh /docker-entrypoint.sh' > Dockerfile; docker build -q -t filled . > /dev/null
    docker run -d -p 8200:80 filled > /dev/null; curl -s localhost:8200
    docker run -d --name waits node sh -c 'npm start; echo ended' > /dev/null; sleep 9; docker logs waits`);
  expect(out).toBe('own');
});

it('uwsgi serves a Flask application over HTTP', async () => {
  const { out } = await run(`mkdir wsgi; cd wsgi
    printf 'from flask import Flask\\napp = Flask(__name__)\\n@app.route("/")\\ndef page():\\n    return "hi"\\n' > site.py
    printf 'FROM python:3.12\\nRUN pip install flask uwsgi\\nWORKDIR /app\\nCOPY site.py web.py\\n' > Dockerfile
    docker run -d -p 8102:5000 $(docker build -q .) uwsgi --http :5000 --wsgi-file /app/web.py --callable app > /dev/null
    curl -s localhost:8102`);
  expect(out).toBe('hi');
});

it('a mounted script runs in an application image, and a missing script is assumed to come with the image', async () => {
  const { out } = await run(`mkdir mounted; echo 'echo ran' > mounted/job.sh
    docker run -q -v $PWD/mounted:/jobs redis sh /jobs/job.sh; docker run -q -v $PWD/mounted:/jobs -w /jobs acme/shop sh job.sh
    docker run -dq --name own -v html:/var/www/html nextcloud sh /var/www/html/work.sh > /dev/null; sleep 5; docker ps --format '{{.Names}}'`);
  expect(out).toBe('ran\nran\nown\n');
});

it('busybox runs the applet named by its first argument, and git clone says that it fetches no files', async () => {
  const { out } =
    await run(`docker run -dq --name site -p 8300:80 -w /www busybox sh -c 'echo page > index.html; exec busybox httpd -f' > /dev/null
    curl -s localhost:8300; docker run -q alpine /bin/busybox echo applet; docker run -q busybox busybox none; echo $?
    docker run -q alpine sh -c 'apk add -q git; git clone https://example.com/a.git; ls' 2>&1 | grep -o 'no files'`);
  expect(out).toBe('page\napplet\n127\nno files\n');
});

it('nginx runs the scripts in /docker-entrypoint.d, and exits if one fails', async () => {
  const { out } = await run(`printf '#!/bin/sh\\necho $WORD > /usr/share/nginx/html/index.html; test -n "$WORD"' > a.sh
printf 'FROM nginx\\nCOPY a.sh /docker-entrypoint.d/\\nRUN chmod +x /docker-entrypoint.d/a.sh' | docker build -q -t web -f - . > /dev/null
docker run -d -p 80:80 -e WORD=mine web > /dev/null; curl -s localhost; docker run web; echo $?`);
  expect(out).toBe('mine\n/docker-entrypoint.sh: Launching /docker-entrypoint.d/a.sh\n1\n');
});

it('an entrypoint script found on PATH can start dockerd, and docker:cli runs a mounted script', async () => {
  const { out } =
    await run(`mkdir named; cd named; printf '#!/bin/sh\\ndockerd & sleep 5; docker info -f {{.Swarm.LocalNodeState}}' > entry.sh; chmod +x entry.sh
    printf 'FROM docker:dind\\nCOPY entry.sh /usr/local/bin/\\nENTRYPOINT ["entry.sh"]' > Dockerfile; docker run --privileged $(docker build -q .)
    printf '#!/bin/sh\\necho inside' > entry.sh; docker run -q -v $PWD/entry.sh:/entry.sh docker:cli /entry.sh`);
  expect(out).toBe('inactive\ninside\n');
});
