import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();
const registry = 'docker run -dq -p 5000:5000 registry:2 > /dev/null; sleep 2';

it('an image is the same after save and load', async () => {
  const { out } = await run(`mkdir a; cd a; echo page > index.html
    same() { printf "$1" > Dockerfile; docker build -q -t im . > /dev/null
      look='docker history -q im; docker images im --format {{.Size}}; docker run --rm im which bash curl'
      diff <(eval "$look") <(docker save im | ssh swarm-2 "docker load > /dev/null; $look") && echo same; }
    same 'FROM node:20-alpine\\nCOPY . /app'
    same 'FROM ubuntu\\nRUN apt-get update && apt-get install -y nginx\\nCOPY index.html /var/www/html/\\nCMD ["nginx","-g","daemon off;"]'
    ssh swarm-2 docker run -d -p 80:80 im > /dev/null; curl -s swarm-2
    same 'FROM postgres:15\\nENV POSTGRES_PASSWORD=x'
    ssh swarm-2 'docker run -d --name db im > /dev/null; sleep 20; docker exec db pg_isready -q'; echo $?`);
  expect(out).toBe('same\nsame\npage\nsame\n0\n');
});

it('a build with --no-cache makes a new image, which later builds reuse', async () => {
  const { out } = await run(`b() { printf 'FROM alpine\\nRUN date > /built' | docker build -q -t im "$@" -; }
    one=$(b); old=$(docker run --rm im cat /built); sleep 60; two=$(b --no-cache)
    [ $one != $two ] && [ $(b) = $two ] && [ "$old" != "$(docker run --rm im cat /built)" ] && echo renewed
    docker images -qf dangling=true | wc -l`);
  expect(out).toBe('renewed\n1\n');
});

it('a build copies symlinks, and fails on COPY --from with an unknown stage', async () => {
  const { out, err } = await run(`mkdir -p b/d; cd b; echo t > d/t; ln -s t d/l
    printf 'FROM alpine\\nCOPY d /d\\nCOPY d/l /one' > D; ln -s D Dockerfile; docker run $(docker build -q .) sh -c 'readlink /d/l; cat /one'
    printf 'FROM alpine AS builder\\nFROM alpine\\nCOPY --from=build /a /a' | docker build -q -; echo $?`);
  expect(out).toBe('t\nt\n1\n');
  expect(err).toContain('pull access denied for build');
});

it("push refuses a name without an account, images -f before= filters, and ps shows an untagged image's ID", async () => {
  const { out, err } = await run(`printf 'FROM alpine\\nRUN true' | docker build -q -t app:1 -t app:2 - > /dev/null
    docker push -q app:1; docker pull -q redis > /dev/null; docker images -f before=app:1 --format {{.Repository}}
    docker create app:1 > /dev/null; docker ps -a --format {{.Image}}; docker rmi app:1; docker ps -a --format {{.Image}}`);
  expect(err).toContain('denied: requested access');
  expect(out).toMatch(/^redis\napp:1\nUntagged: app:1\n[0-9a-f]{12}\n$/);
});

it('Compose builds one image for two services, pushes all its tags, and prefers pulling to building', async () => {
  const { out } = await run(`${registry}; mkdir c; cd c; echo one > f; printf 'FROM nginx\\nCOPY f /' > Dockerfile
    i=localhost:5000/app; echo "services: {web: {image: '$i:1', build: {context: ., tags: ['$i:2']}}, worker: {image: '$i:1'}}" > compose.yml
    { docker compose up -d --build && docker compose push && docker compose down && docker rmi $i:1 $i:2; } > /dev/null
    curl -s localhost:5000/v2/app/tags/list; echo two > f; docker compose up -d; docker compose exec worker cat /f`);
  expect(out).toBe('{"name":"app","tags":["1","2"]}\none\n');
});
