import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

it.each([
  [`alpine nc -lk -p 80 -e sh -c 'printf "HTTP/1.0 200 OK\\n\\n"; hostname'`, 'here\n'],
  [`php:8 sh -c 'echo "<?php echo gethostname();" > index.php; php -S 0.0.0.0:80'`, 'here'],
  ["caddy caddy respond --listen :80 'a b'", 'a b'],
  [
    `debian sh -c 'apt-get update; apt-get install -y nginx; nginx; echo later > /var/www/html/index.html; sleep 99'`,
    'later\n',
  ],
])('a container started as %s serves its page on port 80', async (command, page) => {
  const { out } = await run(`docker run -qd -h here -p 80:80 ${command} > /dev/null; sleep 20; curl -s localhost`);
  expect(out).toBe(page);
});

it('a container exits if its nginx runs without "daemon off"', async () => {
  const { out } = await run(`printf 'daemon off;\\nevents {}\\n' > nginx.conf
    docker run -qd --name gone nginx nginx > /dev/null
    docker run -qd --name stays -v $PWD/nginx.conf:/etc/nginx/nginx.conf nginx nginx > /dev/null
    sleep 2; docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' gone stays`);
  expect(out).toBe('exited 0\nrunning 0\n');
});

it.each([
  `python:3 python -c 'kept = []\nwhile True: kept.append(" " * 10**6)'`,
  "node:22 node -e 'const kept = []; setInterval(() => kept.push(new Array(1e6).fill(1)), 100)'",
])('%s exceeds its memory limit and is OOM-killed', async (command) => {
  const { out } = await run(
    `docker run -q --name hog -m 10m ${command}; docker inspect -f '{{.State.OOMKilled}} {{.State.ExitCode}}' hog`,
  );
  expect(out).toBe('true 137\n');
});

it("a PHP page that needs unsimulated features responds with a note that it can't be run", async () => {
  const { out } = await run(`mkdir slim; echo '<?php Slim\\Factory\\AppFactory::create()->run();' > slim/index.php
    docker run -qd -h box -p 8080:80 -v $PWD/slim:/var/www/html php:8.3-apache > /dev/null; curl -s localhost:8080`);
  expect(out).toBe("Hostname: box (the simulation can't run /var/www/html/index.php)\n");
});

it.each(["python:3 python -c 'while True: pass'", "node:22 node -e 'while (true) {}'"])(
  '%s uses all the CPU time that --cpus allows',
  async (command) => {
    const { out } = await run(
      `docker run -qd --cpus 0.5 ${command} > /dev/null; sleep 9; docker stats --no-stream --format '{{.CPUPerc}}'`,
    );
    expect(out).toMatch(/^50\./);
  },
);

it('Python can allocate 130 MB under a memory limit of 200 MB', async () => {
  const { out } = await run("docker run -q -m 200m python:3 python -c 'print(len(bytearray(130 * 2**20)))'");
  expect(out).toBe('136314880\n');
});

it("PHP's built-in server serves each directory's index page, logs requests, and binds only its address", async () => {
  const { out } = await run(`mkdir -p site/a; echo top > site/index.php; echo inner > site/a/index.html
    serve() { docker run -qd --name php$1 -p $1:80 -w /srv -v $PWD/site:/site php:8 php -S $2:80 -t /site > /dev/null; }
    serve 81 0.0.0.0; serve 82 localhost; sleep 5; curl -s localhost:81/a/ localhost:81; curl -s localhost:82 || echo closed
    docker logs php81 2>&1 | grep -o -e 'Development Server .*' -e '.200.: GET /a/'`);
  expect(out).toBe('inner\ntop\nclosed\nDevelopment Server (http://0.0.0.0:80) started\n[200]: GET /a/\n');
});
