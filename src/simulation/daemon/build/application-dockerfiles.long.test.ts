import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

const build = (...lines: readonly string[]) =>
  `cat > Dockerfile <<'END'\n${lines.join('\n')}\nEND\ndocker build -q -t app . > /dev/null; echo $?\n`;

it('a multi-stage build of a front end gives an nginx that serves its index page and public files', async () => {
  const { out } =
    await run(`mkdir -p pages/public; cd pages; echo '<title>Shop</title>' > index.html; echo 1 > public/a.txt
    echo '{"scripts": {"build": "tsc && vite build"}}' > package.json; touch tsconfig.json
    ${build('FROM node AS made', 'WORKDIR /app', 'COPY . .', 'RUN npm run build', 'FROM nginx', 'COPY --from=made /app/dist /usr/share/nginx/html')}
    docker run -d -p 8000:80 app > /dev/null; curl -s localhost:8000 localhost:8000/a.txt; npm run build; ls dist`);
  expect(out).toBe('0\n<title>Shop</title>\n1\na.txt\nindex.html\n');
});

it('a build can use programs and files that mounts, install scripts or application images may provide', async () => {
  const { out } = await run(`echo '{}' > package-lock.json
    ${build('FROM node', 'WORKDIR /app', 'RUN --mount=type=bind,source=package-lock.json,target=package-lock.json npm ci')}
    docker tag app base; ${build('FROM alpine', 'COPY --from=base /app/node_modules /modules')}
    ${build('FROM python', 'RUN curl -sSL https://install.example.com | python3 -', 'RUN poetry install')}
    ${build('FROM wordpress', 'RUN pecl install redis')}
    ${build('FROM rabbitmq', 'RUN rabbitmq-plugins enable --offline rabbitmq_mqtt')}
    ${build('FROM fluent/fluentd:v1.16-debian', 'USER root', 'RUN apt-get update')}
    ${build('FROM alpine', 'RUN poetry install')}`);
  expect(out).toBe('0\n0\n0\n0\n0\n0\n1\n');
});

it('a build stage can use the programs and modules of Python packages copied from another stage', async () => {
  const { out } = await run(
    `${build(
      'FROM python:3-slim AS made',
      'RUN pip install --prefix=/install alembic httpx',
      'FROM python:3-slim',
      'COPY --from=made /install /usr/local',
      `CMD alembic upgrade head && python -c 'import httpx' && echo done`,
    )} docker run --rm app 2> /dev/null`,
  );
  expect(out).toBe('0\ndone\n');
});

it('a build finds system files and unpacked files, and its user can write to home and WORKDIR', async () => {
  const { out } = await run(`${build('FROM python', 'RUN cp /usr/share/zoneinfo/UTC /etc/localtime')}
    ${build('FROM alpine AS one', 'RUN sed -i s/a/b/ /etc/apk/repositories', 'FROM busybox', 'COPY --from=one /etc/ssl/certs/ca-certificates.crt /')}
    ${build('FROM alpine', 'RUN wget -q https://example.com/a.zip && unzip a.zip && mv tool /usr/bin')}
    ${build('FROM node', 'USER node', 'RUN mkdir ~/app')}
    ${build('FROM alpine', 'RUN cp /etc/mine /')}
    ${build('FROM debian', 'RUN useradd -m app', 'USER app', 'WORKDIR /work', 'RUN mkdir logs ~/.cache')} docker run --rm app printenv HOME`);
  expect(out).toBe('0\n0\n0\n0\n1\n0\n/home/app\n');
});

it("a service can't use the image of a failed build, unless the build failed on an unsimulated feature", async () => {
  const { out } = await run(`mkdir failed; cd failed
    try() {
      printf "$2" > Dockerfile; docker build -q -t $1 . 2> /dev/null
      docker service create -d --name $1 --restart-condition none $1 > /dev/null 2>&1; sleep 20
      docker service ps --no-trunc --format '{{.Error}}' $1 | head -1
    }
    try step 'FROM alpine\\nRUN false'; try copy 'FROM alpine\\nCOPY none /'; try beyond 'FROM alpine\\nCOPY --parents . /'`);
  expect(out).toBe('"No such image: step:latest"\n"No such image: copy:latest"\n\n');
});

it('a RUN step sees the files of a bind mount, and the image keeps none of them', async () => {
  const steps = ['RUN --mount=source=list,target=/l cat /l > /seen', 'RUN --mount=target=.,rw ls >> /seen; touch made'];
  const { out, err } = await run(`mkdir bound; cd bound; echo one > list
    ${build('FROM alpine', 'WORKDIR /s', ...steps)} docker run --rm app sh -c 'cat /seen; ls /s /l'
    ${build('FROM alpine', 'RUN --mount=type=bind,src=other,dst=/o true')}`);
  expect(out).toBe('0\none\nDockerfile\nlist\n/s:\n1\n');
  expect(err).toContain('"/other": not found');
});

it('a container fails to start with a missing user or script, unless an installed package may provide it', async () => {
  const start = (...lines: string[]) => `${build('FROM alpine', ...lines)} docker run --rm app; echo $?\n`;
  const { out } = await run(
    start('USER app', 'CMD id -u') +
      start('CMD ["./start.sh"]') +
      start('RUN apk add redis', 'USER redis', 'CMD id -u'),
  );
  expect(out).toBe('0\n125\n0\n127\n0\n1000\n0\n');
});

it("npm install doesn't add curl or bash to an image, but apk add curl adds curl", async () => {
  const check = `docker run --rm app sh -c 'for one in curl bash; do which $one > /dev/null && echo $one; done'\n`;
  const { out } = await run(
    build('FROM node:22-alpine', 'RUN npm install express') +
      check +
      build('FROM python:3-slim', 'RUN apt-get update && apt-get install -y libpq-dev && pip install flask') +
      check +
      build('FROM node:22-alpine', 'RUN npm install express && apk add curl') +
      check,
  );
  expect(out).toBe('0\n0\nbash\n0\ncurl\n');
});

it('a Maven container keeps running after spring-boot:run, and exits after package', async () => {
  const { out } = await run(`docker run -d --name a1 maven mvn clean spring-boot:run > /dev/null
    docker run -d --name a2 maven mvn clean package > /dev/null; sleep 30; docker inspect -f '{{.State.Status}}' a1 a2`);
  expect(out).toBe('running\nexited\n');
});

it.each([
  [
    'FROM python:3-slim\nRUN pip install flask',
    '["python", "app.py"]',
    "1 ModuleNotFoundError: No module named 'redis'",
  ],
  ['FROM python:3-slim\nRUN pip install flask rq', '["python", "app.py"]', '0 '],
  ['FROM python:3-slim', 'pip install redis && python app.py', '0 '],
  [
    'FROM python:3-slim\nRUN pip install gunicorn',
    'gunicorn main:app',
    "3 ModuleNotFoundError: No module named 'main'",
  ],
  ['FROM python:3-slim\nRUN pip install redis', '["gunicorn", "app:app"]', '127 '],
  ['FROM node\nRUN npm install cors', '["node", "s.js"]', "1 Error: Cannot find module 'express'"],
  ['FROM node\nRUN npm install express', '["node", "dist/s.js"]', "1 Error: Cannot find module '/dist/s.js'"],
  ['FROM node\nRUN npm install express && npx tsc', '["node", "dist/s.js"]', '0 '],
  ['FROM node\nRUN echo \'require("./db")\' > t.js', 'node t.js', "1 Error: Cannot find module './db'"],
  [
    'FROM node\nRUN echo \'require("fs").readFileSync("/run/secrets/k")\' > t.js',
    'node t.js',
    "1 Error: ENOENT: no such file or directory, open '/run/secrets/k'",
  ],
  [
    'FROM node\nRUN echo \'require("fs").writeFileSync("/k", "")\' > t.js\nUSER node',
    'node t.js',
    "1 Error: EACCES: permission denied, open '/k'",
  ],
  ['FROM node', '["npm", "start"]', '1 npm error Missing script: "start"'],
  ['FROM eclipse-temurin', 'java -jar a.jar', '1 Error: Unable to access jarfile a.jar'],
  ['FROM alpine', '["node", "s.js"]', '127 '],
  ['FROM alpine\nRUN apk add aria2', 'cd /; aria2c', '0 '],
])('an image built from %j with CMD %s has the exit code and error "%s"', async (start, command, end) => {
  const { out } = await run(`mkdir -p lacking; cd lacking; echo '{}' > package.json
    echo 'import redis' > app.py; echo "require('express')" > s.js
    ${build(start, 'COPY . .', `CMD ${command}`)} docker run -d --name app app > /dev/null; sleep 9
    echo $(docker inspect -f '{{.State.ExitCode}}' app) "$(docker logs app 2>&1 | grep -i error)"`);
  expect(out).toBe(`0\n${end}\n`);
});

it('npm start keeps running when an import is optional or listed in package.json', async () => {
  const { out } = await run(`mkdir -p bare; cd bare; printf '%s\\n' "require('./app')" "require('koa')" > index.js
    printf '%s\\n' 'try {' "require('./local')" '} catch {}' > app.js
    echo '{"scripts": {"start": "node index.js"}, "dependencies": {"koa": "1"}}' > package.json
    ${build('FROM node', 'WORKDIR /app', 'COPY . .')} docker run -d --name app app npm start > /dev/null; sleep 9
    docker inspect -f '{{.State.Status}}' app`);
  expect(out).toBe('0\nrunning\n');
});

it('sha256sum -c in a build accepts any digest for a download, but checks a file that the build made', async () => {
  const check = (file: string) => `echo '${'0'.repeat(64)}  ${file}' | sha256sum -c -`;
  const { out } = await run(
    build(
      'FROM node:22-alpine',
      `RUN deluser --remove-home node && wget https://example.org/a.tgz && ${check('a.tgz')}`,
    ) + build('FROM alpine', `RUN touch a && ${check('a')}`),
  );
  expect(out).toBe('0\n1\n');
});

it('building Go code without go.mod fails from Go 1.16 on', async () => {
  const { out } = await run(`for tag in 1.15 1.16; do
    printf "FROM golang:$tag\\nRUN echo package main > m.go && go build ." | docker build -q - 2>&1 | grep -c 'go.mod file not found'; done
    for step in '1.17 get -d ./...' '1.18 get -d ./...' '1.22 mod download' '1.22 mod init a && go mod download'; do
    printf "FROM golang:\${step%% *}\nRUN go \${step#* }" | docker build -q - &> /dev/null; echo $?; done`);
  expect(out).toBe('0\n1\n0\n1\n1\n0\n');
});
