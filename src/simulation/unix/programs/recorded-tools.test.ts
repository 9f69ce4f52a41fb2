// The expected output comes from curl 7.88, Wget 1.21, yq 4.53, GNU Make 4.3 and GNU tar 1.34.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

it('curl and wget send bodies, follow redirects and write files as the real ones do', async () => {
  const { out } = await run(String.raw`cat > s.js <<'END'
require('http').createServer((request, response) => {
  let body = '';
  request.on('data', (part) => (body += part)).on('end', () => {
    const { method, url, headers } = request;
    response.writeHead(Number(url.split('/').pop()) || 200, { Location: 'next', 'Set-Cookie': 'id=1' });
    response.end([method, url, headers.cookie, body].filter(Boolean).join(' ') + '\n');
  });
}).listen(8000);
END
    node s.js & sleep 1; u=localhost:8000; echo 'a(1)' > f; echo '%{size_upload}\n' > format
    curl -sfI $u/404 | head -1 | cut -c 10-12; curl -sL -X POST -d a=1 $u/d/302; curl -sG -m .5 --data-urlencode q@f -- $u
    curl -s --data-binary @/dev/stdin -o /dev/null -w @format $u < f; curl -s -F up=@f $u | grep -c -e 'filename="f"' -e 'a(1)'
    curl -s --retry 9 --retry-delay 2 --retry-max-time 3 $u/503 | wc -l; curl -sO --output-dir o --create-dirs $u/x; ls o
    wget -qO- --post-data a=1 $u/d/302; wget -qO /dev/stdout --method PUT --body-data b $u; wget -qO two $u/a $u/b; cat two
    wget -qO two $u/404; echo $? $(wc -c < two); wget -q "$u/page?a=1" --save-cookies jar --keep-session-cookies; ls page*
    wget -qO- --load-cookies jar --content-on-error $u/500; kill %1`);
  expect(out).toBe(
    '404\nPOST /d/next\nGET /?q=a%281%29%0A\n5\n2\n3\nx\nGET /d/next id=1\nPUT / b\nGET /a\nGET /b id=1\n8 0\npage?a=1\nGET /500 id=1\n',
  );
});

it("yq prints keys, adds values of different types, and treats a scalar's field as null", async () => {
  const { out } = await run(String.raw`printf 'web: {port: 80, env: [A]}\ndb: {port: 5}\n---\nname: two\n' > conf
    yq 'select(documentIndex == "1")' conf; yq --no-doc '.[] | select(.port > 9) | key' conf; sed -i 3,4d conf
    yq '.[] | [":" + .port, .port.x // "none"] | @csv' conf; yq -i 'with(.web; .env += "B")' conf; yq conf | head -1
    echo '{"a": [1]}' | yq -p json .a`);
  expect(out).toBe('name: two\nweb\n:80,none\n:5,none\nweb: {port: 80, env: [A, B]}\n- 1\n');
});

it('make honours SHELL, .SHELLFLAGS, MAKEFLAGS and pattern-specific variables', async () => {
  const { out } = await run(String.raw`sed 's/^>/\t/' > Makefile <<'END'
SHELL = /usr/bin/env bash
.SHELLFLAGS = -ec
MAKEFLAGS += --silent
IP_1 =
IP_1 += $(shell echo a)
go-%: export NODE = n$*
go-%: TAG ?= latest
go-%:
>echo $$NODE $(TAG) "$(foreach one,$(filter IP_%,$(.VARIABLES)),$($(one)))"; false; echo passed
END
    make -j 2 go-1; make go-2 TAG=3; echo $?`);
  expect(out).toBe('n1 latest a\nn2 3 a\n2\n');
});

it('getopt, htpasswd, envsubst, tar, ssh-keygen and openssl accept options used by public scripts', async () => {
  const { out } = await run(`getopt -s bash --options a --longoptions b: -- --b=1; htpasswd -nbs a b | head -1
    htpasswd -nB a b; echo $?; envsubst --version | cut -c 1-8; mkdir -p d/m; touch d/m/f
    (cd d; tar c --exclude='*/m/' ../d | tar t | xargs); ssh-keygen -qt ed25519 -N '' -f k; ssh-keygen -E md5 -lf k | cut -c 1-8
    crypt() { openssl enc -aes-256-cbc -k p -iv 00ff "$@"; }; echo text | crypt | crypt -d`);
  expect(out).toBe(" --b '1' --\na:{SHA}6dcfXufJLW3J6S/9rRe4vUlBj5g=\n2\nenvsubst\nd/ d/m/ d/m/f\n256 MD5:\ntext\n");
});
