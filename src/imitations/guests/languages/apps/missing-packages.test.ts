import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

it('a bind mount hides the npm packages of a build, unless they are installed again or elsewhere', async () => {
  const { out } = await run(`mkdir app; cd app
    echo '{"scripts":{"dev":"nodemon a.js"},"dependencies":{"express":"4","nodemon":"3"}}' > package.json
    echo 'require("express")().listen(80)' > a.js
    build() { printf "FROM node:18-alpine\\nWORKDIR $2\\nCOPY . .\\nRUN $3\\nWORKDIR /s/app\\nCOPY . .\\n" | docker build -q -t $1 -f - . > /dev/null; }
    build own /s/app 'npm install'; build outer /s 'npm install'; build global /s/app 'npm install && npm i -g nodemon'
    try() { docker run -d --name cc -v $PWD:/s/app "$@" > /dev/null; sleep 4
      echo $(docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' cc) $(docker logs cc 2>&1 | grep -E 'not found|Cannot find'); docker rm -f cc > /dev/null; }
    try own npm run dev; try own node a.js
    try -v /s/app/node_modules own npm run dev; try outer node a.js; try global npm run dev
    cp -r . ../second; cp -r . ../third
    try own sh -c 'npm install && node a.js'; try own node a.js
    cd ../second; npm install > /dev/null; try own npm run dev
    cp -r ../third ../fourth; cd ../fourth; build started /s/app 'npm install\nCMD ["npm", "run", "dev"]'
    build apart /s/app 'yarn install --modules-folder /node_modules'; try apart node a.js
    docker run --rm -v $PWD:/s/app started npm ci > /dev/null; try started
    cd ../third; mkdir -p node_modules/express; try own node a.js
    docker run -q --rm -w /a node:18-alpine sh -c 'npm init -y && npm i express && grep -c express package.json' | tail -2`);
  expect(out.trimEnd().split('\n')).toEqual([
    'exited 127 sh: nodemon: not found',
    "exited 1 Error: Cannot find module 'express'",
    ...Array.from({ length: 9 }, () => 'running 0'),
    ...['added 1 package', '1'],
  ]);
});

it('npm install saves nothing with --no-save or an unknown option, and keeps existing versions', async () => {
  const { out } = await run(`mkdir saved; cd saved; echo '{"dependencies":{"express":"4"}}' > package.json
    for words in '--registry http://r --omit dev cors' '--no-save pg' '--before 2020 pg' 'express ./lib'; do npm install $words > /dev/null; done
    jq -c .dependencies package.json`);
  expect(out).toBe('{"express":"4","cors":"latest"}\n');
});

it('PHP reports exceptions and missing includes with their line, and PHP-FPM and nginx log warnings', async () => {
  const { out } = await run(`mkdir web; cd web
    printf 'a\\n<?php\\nrequire_once "./none.php";' > a.php
    echo '<?php require "PEAR.php";' > c.php; echo '<?php require "./vendor/autoload.php";' > d.php
    echo '<?php error_reporting(0); include "./none.php"; echo "quiet";' > e.php
    printf '<?php\\nfunction f() {\\n  throw new Exception("x");\\n}' > lib.php; printf '<?php require "lib.php"; f();' > b.php
    printf 'FROM php:8.2-apache\\nRUN docker-php-ext-install mysqli\\nCOPY . /var/www/html\\n' > Dockerfile; docker build -q -t plain . > /dev/null
    printf 'COPY --from=composer /usr/bin/composer /usr/bin/\\nRUN composer install\\n' >> Dockerfile; echo {} > composer.json; docker build -q -t whole . > /dev/null
    echo 'server { location / { rewrite ^ / break; set $u a; proxy_pass http://$u; } }' > a.conf
    { docker run -d -p 80:80 plain; docker run -d -p 81:80 whole; docker run -dq --name fpm -u 1000 php:8.3-fpm
      docker run -dq --name proxy -p 82:80 -v $PWD/a.conf:/etc/nginx/conf.d/default.conf nginx; sleep 3; curl -s localhost:82; } > /dev/null
    curl -s localhost/a.php localhost/{b,c,d,e}.php localhost:81/a.php; docker logs fpm 2>&1; docker logs proxy 2>&1`);
  expect(out).toMatch(/^a\n<br \/>\n<b>Warning.*on line <b>3<.*\n.*\n.*Failed opening required .*a\.php:3\n/);
  expect(out).toContain('Uncaught Exception: x in /var/www/html/lib.php:3');
  expect(out).toMatch(/can't run \S+c\.php\)\n.*can't run \S+d\.php\)\nquiet.*can't run \S+a\.php/);
  expect(out).toMatch(/'user' directive is ignored.*\n.*'group' directive.*\n\[01-Jan.*fpm is running/);
  expect(out).toContain('invalid URL prefix in "http://"');
});
