import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

it('node -e waits for its timers before it exits', async () => {
  const { out } =
    await run(`node -e 'let n = 0; const t = setInterval(() => ++n === 3 && clearInterval(t), 2000)'; echo $SECONDS
    docker run -q node:22 node -e 'setTimeout(() => { console.log("late"); process.exit(3); }, 5000)'; echo $?`);
  expect(out).toBe('6\nlate\n3\n');
});

it('a server started with node -e computes its responses', async () => {
  const { out } = await run(`docker run -qd -p 80:3000 -h here node:22 node -e \\
    "require('http').createServer(({ url }, answer) => answer.end('from ' + require('os').hostname() + url)).listen(3000)" > /dev/null
    curl -s localhost/a`);
  expect(out).toBe('from here/a');
});

it('Node and Flask servers run on the machine, and Ctrl-C stops one in the foreground', async () => {
  const { out } =
    await run(`echo 'let n = 0; require("http").createServer((_, answer) => answer.end(++n + " ")).listen(3000)' > a.js
    node a.js & sleep 1; curl -s localhost:3000 localhost:3000; kill $!; sleep 1; curl -s localhost:3000; echo $?
    node a.js; echo $?
    printf 'from flask import Flask\\nFlask(__name__).run()\\n' > a.py; python3 a.py > /dev/null; echo next`);
  expect(out).toBe('1 2 7\n130\nnext\n');
});

it('node -e exits with 1 on an unhandled promise rejection', async () => {
  const { out } = await run(`ask="fetch('http://localhost:1').then(() => process.exit(0))"
    docker run -q node:22 node -e "$ask"; echo $?; docker run -q node:22 node -e "$ask.catch(() => {})"; echo $?`);
  expect(out).toBe('1\n0\n');
});
