// These inputs are large enough that a quadratic algorithm would take minutes.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

it('the shell handles long strings and arrays, and refuses an argument list that is too long', async () => {
  const { out, err } =
    await run(`s=$(seq 20000); a=\${s//1/xy} b=\${s#*zz} c=\${s%%9*} d=\${s//+([0-9])/n}; echo \${#a} \${#b} \${#c} \${#d}
    list=({1..30000}); for i in {1..500}; do IFS= read -r x <<< $i; list+=($x); n=\${#list[@]}; done; unset 'list[-1]'; list+=(z); echo $n "\${list[30499]}"
    (echo {1..2000000}); docker run -q --rm bash bash -c 'echo {1..30000}'
    docker run -q --rm alpine sh -c 'x=$(seq 100000); f() { local y="$x"; }; for i in $(seq 30); do f; done; echo fits'`);
  expect(out).toBe('126893 108893 16 39999\n30500 z\nfits\n');
  expect(err.match(/Argument list too long/g)).toHaveLength(2);
});

it('jq, grep and awk handle thousands of lines, and jq stops endless recursion', async () => {
  const { out, err } =
    await run(`seq 10000 > a; seq 2 10000 > b; grep -vxFf b a; seq 30 60 > c; grep -owf c <<< '130 31'
    jq -n '[inputs | {a: ., b: 1}] | .[].a |= . + 1 | del(.[].b) | INDEX(.a) | with_entries(.) | add.a' a
    jq -nc '(0 | until(. > 5000; . + 1)), ({a: [[1]]} | (.a[0][0], .a, .a[0][0]) |= [., .])'
    jq -n 'def f: 1 + f; f'; awk '{ print > "copy" }' a; cmp a copy; tail -n 2 copy`);
  expect(out).toBe('1\n31\n10001\n5001\n{"a":[[[[[1,1]],[[1,1]]]],[[[1,1]]]]}\n9999\n10000\n');
  expect(err).toContain('too deep or too large for the simulation');
});

it('tar, zip, ls and scp terminate when symbolic links form a loop', async () => {
  const { out } = await run(`mkdir loop; cd loop; ln -s . one; ln -s . two; touch f
    tar chf ../l.tar . 2>&1 | grep -c 'Too many levels'; zip -r ../l.zip . | grep -c warning; ls -RL 2>&1 | grep -c already-listed
    scp -qr . swarm-2:/opt/loop; ssh swarm-2 ls /opt/loop`);
  expect(out).toBe('2\n2\n2\nf\n');
});

it('a build copies only the .dockerignore exceptions from an ignored folder', async () => {
  const { out } = await run(`mkdir -p app/{one,two,three}/in; cd app; touch {one,two,three}/in/{a.md,b}
    printf 'one\\ntwo\\nthree\\n!*.md\\n!t?o/in/b\\n!./three/**/*.md\\n' > .dockerignore; printf 'FROM alpine\\nCOPY . /app\\n' > Dockerfile
    docker run --rm -w /app $(docker build -q .) find . -mindepth 2 -type f | sort`);
  expect(out).toBe('./three/in/a.md\n./two/in/b\n');
});

it('the shell runs a script with a very long JSON line and a long here-document', async () => {
  const rows = Array.from({ length: 3_000 }, (_, id) => ({ id, name: 'a b' }));
  const page = `echo '${JSON.stringify(rows)}' | wc -l\ncat <<'END' | wc -l\n${JSON.stringify(rows, null, 1)}\nEND\n}\necho on\n`;
  fs.writeFileSync(path.join(cwd, 'page'), page);
  expect((await runShell(cwd, ['page'])).out).toBe('1\n12002\non\n');
});

it("an automatic Ctrl-C stops a script's endless for loop, and docker logs -f of an endless container", async () => {
  const { out, err } =
    await run(`docker run -dq --name loop bash bash -c 'for ((;;)); do echo a; sleep 1; done' > /dev/null
    [ $(docker logs -f loop | wc -l) -lt 100 ] && echo short; for ((;;)); do sleep 5; done; echo on`);
  expect(out).toBe('short\non\n');
  expect(err).toContain('"for" goes on until Ctrl-C');
});
