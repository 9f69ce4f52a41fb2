import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

it.each([
  [
    "a pipe's reader waits for a child script's background jobs",
    `bash -c '(sleep 1; echo a) &' | cat; echo "$(bash -c 'sh -c "(sleep 1; echo b) &"')"
    bash -c 'exec > >(sort); echo d; (sleep 1; echo c) &' | cat`,
    'a\nb\nc\nd\n',
  ],
  [
    '$(...) does not wait for a job that has redirected its output',
    `x=$(bash -c '(exec > log; sleep 99) & (cd .; sleep 99 > log) &'); echo $SECONDS`,
    '0\n',
  ],
  [
    '<(...) runs in parallel with its command',
    `timeout 30 grep -m1 a <(sleep 1; echo a; sleep 99); timeout 1 diff <(sleep 99) /dev/null; echo $? $SECONDS
    diff <(sleep 2; echo a) <(sleep 2; echo a); echo $SECONDS`,
    'a\n124 2\n4\n',
  ],
  [
    'grep, jq, source and cmp wait for a slow <(...)',
    `s() { sleep 1; echo "$1"; }; seq 2 | grep -vf <(s 1); jq .a <(s '{"a":3}'); . <(s 'echo 4'); f() { echo $(< $1); }; f <(s 5)
    for i in 1 2; do cmp <(s $i) <(echo $i) && echo same & done; wait`,
    '2\n3\n4\n5\nsame\nsame\n',
  ],
  [
    'a command under timeout can read from a named pipe',
    'mkfifo f; timeout 1 cat f; echo $?; (sleep 1; echo a) > f & timeout 5 grep a f',
    '124\na\n',
  ],
  [
    'tee passes text to >(...) as it arrives',
    '(echo a; sleep 2) | tee >(sed s/a/b/) > /dev/null & sleep 1; echo mid; wait',
    'b\nmid\n',
  ],
  [
    'xargs runs its command for each line as it arrives',
    `for how in '-I{} echo {}' -n2 -L1; do (echo a b c; sleep 2; echo d) | xargs $how & sleep 1; echo mid; wait; done
    while sleep 1; do echo y; done | xargs -n1 | head -1`,
    'a b c\nmid\nd\na b\nmid\nc d\na b c\nmid\nd\ny\n',
  ],
  [
    'an ssh tunnel closes when its ssh process ends',
    `ask() { docker -H localhost:2374 ps > /dev/null 2>&1; echo $?; }; to='2374:/run/docker.sock swarm-2'
    ssh -NL $to & sleep 1; ask; kill $!; ask; ssh -fNL $to; ask; pkill -f '^ssh -fN'; ask
    ssh -MS ctl -fNL $to; for order in check exit check; do ssh -S ctl -O $order swarm-2; echo $?; done; ask`,
    '0\n1\n0\n1\n0\n0\n255\n1\n',
  ],
  [
    'nohup ignores HUP, STOP pauses a job, and timeout also ends background jobs',
    `nohup bash -c 'sleep 2; echo alive' & sleep 1; kill -HUP $!; wait
    (sleep 2; echo late) & sleep 1; kill -STOP $!; sleep 5; echo mid; kill -CONT $!; wait $!; echo $?
    timeout 1 bash -c '(sleep 2; echo leaked) & wait'; sleep 3`,
    'alive\nmid\nlate\n0\n',
  ],
])('%s', async (_, script, out) => {
  expect((await run(script)).out).toBe(out);
});
