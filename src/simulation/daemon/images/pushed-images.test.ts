import fs from 'node:fs';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();
const file = `f() { printf 'FROM alpine\\nCMD echo %s' $1 > Dockerfile; }`;

it('a registry keeps the earlier image of a tag, which other nodes pull by its digest', async () => {
  const { out } = await run(`${file}
    f v1; docker buildx build -q --push -t acme/app --metadata-file m.json . > /dev/null
    old=$(jq -r '."containerimage.digest"' m.json); jq -r '."containerimage.config.digest"' m.json | grep -c $(docker images -q acme/app)
    f v2; docker build -q --push -t acme/app . > /dev/null
    ssh swarm-2 docker run -q acme/app:latest@$old; ssh swarm-3 docker run -q acme/app@$old; ssh swarm-3 docker run -q acme/app`);
  expect(out).toBe('1\nv1\nv1\nv2\n');
});

it("a docker-container builder is used only by buildx, and doesn't change the engine's images", async () => {
  const { out, err } = await run(`${file}; docker buildx create --name ci --use
    f v1; docker build -q -t acme/app . > /dev/null
    echo 'services: {web: {image: web, build: .}}' > compose.yml; BUILDX_BUILDER=ci docker compose build -q; docker run web
    f v2; docker buildx build -q --platform linux/amd64,linux/arm64 -o 'type=image,"name=acme/app,acme/two",push=true' . > /dev/null
    docker images -q | wc -l; docker run acme/app; docker run -q acme/two
    docker buildx build -q --platform linux/amd64,linux/arm64 --load .`);
  expect(out).toBe('ci\nv1\n2\nv1\nv2\n');
  expect(err).toContain('does not currently support exporting manifest lists');
});

it('a registry started by a script checks the password on push, and refuses a login while it is stopped', async () => {
  const script = `#!/bin/bash
    htpasswd -Bbn ci one > ht; l() { docker login -u ci -p $1 localhost:5000; }
    docker run -dq --name reg -p 5000:5000 -v $PWD/ht:/ht -e REGISTRY_AUTH=htpasswd -e REGISTRY_AUTH_HTPASSWD_PATH=/ht registry:2 > /dev/null
    l one; docker tag $(docker images -q) localhost:5000/app; docker push -q localhost:5000/app
    docker stop reg > /dev/null; l one; htpasswd -Bbn ci two > ht; docker start reg > /dev/null; sleep 2; docker push -q localhost:5000/app`;
  fs.writeFileSync(`${cwd}/login.sh`, script);
  const { out, err } = await runShell(cwd, ['login.sh']);
  expect(out).toBe('Login Succeeded\nlocalhost:5000/app:latest\n');
  expect(err).toMatch(/connection refused\nunauthorized: authentication required\n$/);
});

it('apt-get install needs -y in a build, and nginx -g needs a closing semicolon', async () => {
  const { out, err } =
    await run(`b() { printf "FROM $1\\nRUN apt-get update; apt-get install $2" | docker build -q - > /dev/null; echo $?; }
    b debian git; b debian '-qq git curl'; b openjdk:11 git; timeout 20 docker run -q nginx nginx -g 'daemon off' > /dev/null; echo $?`);
  expect(out).toBe('1\n0\n0\n1\n');
  expect(err).toContain('unexpected end of parameter, expecting ";" in command line');
});
