import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();
const begin = `u=localhost:5000/v2; v2='Accept: application/vnd.docker.distribution.manifest.v2+json'
  up() { docker rm -f reg 2> /dev/null; docker run -dq --name reg -p 5000:5000 -v data:/var/lib/registry "$@"; sleep 1; } > /dev/null
  push() { printf 'FROM alpine\\nLABEL n=%s' $2 | docker build -q --push -t localhost:5000/app:$1 - > /dev/null; }
  digest() { curl -sI "$@" $u/app/manifests/v1 | grep -o -m1 'sha256:[0-9a-f]*'; }
  code() { curl -sD - "$@" | head -1 | cut -d' ' -f2; }`;

it('registry 2 deletes a manifest only by its schema 2 digest, and collects garbage', async () => {
  const { out } = await run(`${begin}; up -e REGISTRY_STORAGE_DELETE_ENABLED=true registry:2; push v1 a; push v1 b
    curl -s $u/app/manifests/v1 | jq -r '.history[0].v1Compatibility | fromjson | .config.Labels.n'
    curl -s $u/app/blobs/$(curl -s -H "$v2" -H 'Accept: text/plain' $u/app/manifests/v1 | jq -r .config.digest) | jq -r .os
    code -X DELETE $u/app/manifests/$(digest); code "$u/_catalog?n=5000"; docker logs reg 2> /dev/null | grep -c '"DELETE .* 404'
    gc() { "$@" /etc/docker/registry/config.yml | grep marked; }
    gc docker exec reg bin/registry garbage-collect -m --dry-run; gc docker run -v data:/var/lib/registry registry:2 garbage-collect -m
    ssh swarm-1 docker pull -q localhost:5000/app:v1
    code -X DELETE $u/app/manifests/$(digest -H "$v2"); gc docker exec reg registry garbage-collect`);
  const marked = (kept: number, blobs: number, manifests: number) =>
    `${kept} blobs marked, ${blobs} blobs and ${manifests} manifests eligible for deletion\n`;
  expect(out).toBe(`b\nlinux\n404\n400\n1\n${marked(3, 2, 1).repeat(2)}localhost:5000/app:v1\n202\n${marked(0, 3, 0)}`);
});

it('registry 3 paginates and deletes tags, and rejects pushes when it is read-only', async () => {
  const { out } = await run(`${begin}; up registry:3; push v1 a; push v2 a; curl -s "$u/app/tags/list?n=1"
    code -X DELETE $u/app/manifests/v2; code -X DELETE $u/app/manifests/$(digest)
    up -e REGISTRY_STORAGE_MAINTENANCE_READONLY='{"enabled":true}' registry:3; docker push -q localhost:5000/app:v1; echo $?`);
  expect(out).toBe('{"name":"app","tags":["v1"]}\n202\n202\n1\n');
});

it("a comment in a registry's configuration doesn't enable read-only mode", async () => {
  const { out } = await run(`${begin}
    printf 'version: 0.1\\nstorage:\\n  maintenance:\\n    readonly:\\n      enabled: false # or true\\n' > own.yml
    up -v $PWD/own.yml:/etc/docker/registry/config.yml registry:2; push v1 a; echo $?`);
  expect(out).toBe('0\n');
});
