// Each option of a tool must either work, or be refused with an error that names it.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

it.each([
  ['grep -T a', '-T'],
  ['stat -f .', '-f'],
  ['stat -c %m .', '%m'],
  ['xargs -p', '-p'],
  ['xargs -s 5', '-s'],
  ['uniq --all-repeated=separate', '--all-repeated=separate'],
  ['cut -c1,3 --output-delimiter=:', '--output-delimiter'],
  ['sed F', 'F'],
  ["sed 'G;s/^/x/Mg'", 'M'],
  ['ip -j rule', '-j'],
  ['tar cjf - .', 'bzip2'],
  ['tar caf all.tar.xz .', 'xz'],
  ['jq --seq .', '--seq'],
  ['wget -x localhost', '--force-directories'],
])('%s fails with an error that names the unsimulated feature', async (command, name) => {
  const { status, out, err } = await run(`echo abc | ${command}`);
  expect({ failed: status > 0, out }).toEqual({ failed: true, out: '' });
  expect(err).toContain(name);
});

it('curl and wget honour their options for request bodies, headers, output files and logs', async () => {
  const { out } = await run(`
    docker run -d -p 8080:80 traefik/whoami >/dev/null; sleep 2
    echo hello | curl -sv -d @- -o /dev/null -w '%{method}\\n' localhost:8080 2>&1 | grep -E 'sent off|^POST'
    curl -s --create-dirs -o a/b/one localhost:8080 -o a/b/two localhost:8080; ls a/b
    curl -s --fail-early localhost:9 localhost:8080; echo $?
    echo localhost:8080 | wget -i - -o log -O - --method put --referer there | grep -oE '^(PUT|Referer: there)'
    grep -c '200 OK' log`);
  expect(out).toBe('* upload completely sent off: 5 bytes\nPOST\none\ntwo\n7\nPUT\nReferer: there\n1\n');
});

it.each([
  [
    'mktemp accepts a suffix and a target folder',
    `{ mktemp ./a.XXXX.json; mktemp --tmpdir=. b.XXXX; TMPDIR=. mktemp; } | sed -E 's/\\.\\w{4,}/.N/'; mktemp -d none/XXX`,
    './a.N.json\n./b.N\n./tmp.N\nmktemp: failed to create directory via template ‘none/XXX’: No such file or directory\n',
  ],
  [
    'chmod accepts options after the mode, and skips symbolic links inside a folder',
    `mkdir d; touch d/f out; chmod 600 out; ln -s ../out d/l; chmod 770 -R d; stat -c %a d/f out
    chmod -c go=u-w,-x d/f; chmod --reference=out d/f; chmod -v +X d/f; chmod -f 1 none; echo $?; chmod 9 out`,
    "770\n600\nmode of 'd/f' changed from 0770 (rwxrwx---) to 0644 (rw-r--r--)\nmode of 'd/f' retained as 0600 (rw-------)\n1\nchmod: invalid mode: ‘9’\n",
  ],
  [
    'GNU tar applies an option only to the names after it',
    `mkdir -p a/.git b; touch a/x a/y b/z; echo y > list; tar cf - -X list --exclude-vcs a -C b z | tar t | xargs
    tar cf t b --exclude=z 2>&1 | sed -n 2p; tar tf t | xargs`,
    'a/ a/x z\ntar: --exclude ‘z’ has no effect\nb/ b/z\n',
  ],
  [
    'hexdump -e and xxd print bytes in the requested format',
    `echo abcdefgh | hexdump -n 8 -e '2/4 "%08X" 1 "\\n"'; printf ab | hexdump -ve '/1 ":%02x"'; echo abc | xxd -s1 -g1 -c4`,
    '6463626168676665\n:61:6200000001: 62 63 0a     bc.\n',
  ],
  [
    'tr refuses a range that ends before it begins',
    `echo a-b | tr -d 'a-a_-'; echo a | tr -dc 'a-z_-.'`,
    "b\ntr: range-endpoints of '_-.' are in reverse collating sequence order\n",
  ],
  ['bc treats all capital letters as digits', 'echo 0.00FAIL | bc', '.009999\n'],
  [
    'a machine reports its idle CPU time in /proc/stat',
    `sleep 10; awk '{print $1, ($5 > 1000)}' /proc/stat`,
    'cpu 1\n',
  ],
  [
    'the jq and openssl images run their tool as the entrypoint',
    `echo '{"a":1}' | docker run -qi ghcr.io/jqlang/jq -r .a; docker run -q alpine/openssl rand -hex 4 | wc -c`,
    '1\n9\n',
  ],
  [
    "Caddy's basic_auth accepts a password hashed by caddy hash-password",
    `hash=$(docker run -q caddy caddy hash-password --plaintext pw); printf ':80\\nbasic_auth {\\nme %s\\n}\\nrespond in\\n' "$hash" > f
    docker run -d -p 80:80 -v $PWD/f:/etc/caddy/Caddyfile caddy > /dev/null; curl -su me:no localhost; curl -su me:pw localhost`,
    'in',
  ],
  ['sourcing /dev/null succeeds', '. /dev/null; echo $?', '0\n'],
  [
    'uptime -s prints the boot time, and systemctl show prints each requested property',
    'uptime -s | cut -c1-10; systemctl show docker -p LoadState -p SubState',
    '2026-01-01\nLoadState=loaded\nSubState=running\n',
  ],
])('%s', async (_, script, text) => {
  expect((await run(`exec 2>&1; cd "$(mktemp -dp .)"; ${script}`)).out).toBe(text);
});

it('diff -U and --context print the requested number of context lines', async () => {
  const { out } = await run(`seq 5 > five; sed s/3/x/ five > other
    diff -U0 five other | tail -n +3; diff -U 1 five other | tail -n +3; diff --context=0 five other | tail -n 2`);
  expect(out).toBe('@@ -3 +3 @@\n-3\n+x\n@@ -2,3 +2,3 @@\n 2\n-3\n+x\n 4\n--- 3 ----\n! x\n');
});

it("dos2unix converts a script's line endings, on the machine and in an image build", async () => {
  const { out, err } = await run(`printf '#!/bin/sh\\r\\necho hello\\r\\n' > start
    printf 'FROM alpine\\nCOPY start /\\nRUN dos2unix /start && chmod +x /start\\nCMD ["/start"]' | docker build -qt app -f - . > /dev/null
    docker run app; dos2unix start; wc -c < start; unix2dos < start | wc -c; dos2unix none 2> /dev/null; echo $?`);
  expect(out).toBe('hello\n21\n23\n2\n');
  expect(err).toBe('dos2unix: converting file start to Unix format...\n');
});

it("dpkg reports the version of the machine's Docker packages, and compares versions", async () => {
  const { out } =
    await run(`dpkg -l | awk '$2 == "docker-ce" {print $3, $4}' | sed "s/$(docker version -f '{{.Server.Version}}')/own/"
    dpkg-query -W -f='\${Package} \${Status}\\n' 'docker-ce*'; dpkg-query -W docker.io 2>&1; echo $?
    for test in '1.9 lt 1.10' '1.0~rc1 lt 1.0' '1:1 gt 2' '1.0-1 ne 1.00-1' '1.0 ge 1.0a'; do dpkg --compare-versions $test; printf $?; done`);
  expect(out).toBe(`5:own-1~debian.12~bookworm amd64
docker-ce install ok installed
docker-ce-cli install ok installed
dpkg-query: no packages found matching docker.io
1
00011`);
});

it('ip -j prints addresses, routes and links as JSON', async () => {
  const { out } = await run(`ip -j -4 address show eth0 | jq -r '.[0].addr_info[0].local'
    ip -json route get 192.168.99.102 | jq -r '.[0].prefsrc'; ip -j route | jq -r '.[] | select(.dst == "default").dev'; ip -j -br link show lo`);
  expect(out).toBe(`192.168.99.101\n192.168.99.101\neth0
[{"ifname":"lo","operstate":"UNKNOWN","address":"00:00:00:00:00:00","flags":["LOOPBACK","UP","LOWER_UP"]}]\n`);
});
