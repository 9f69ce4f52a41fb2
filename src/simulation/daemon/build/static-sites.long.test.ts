import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();
let projects = 0;

/** Builds the image `app` from the files, then runs a script. */
async function built(files: Readonly<Record<string, string>>, script: string): Promise<string> {
  const writes = Object.entries(files).map(([name, text]) => `cat > ${name} <<'END'\n${text}\nEND`);
  const { out } = await run(`mkdir p${++projects}; cd p${projects}\n${writes.join('\n')}
    docker build -qt app . > /dev/null\n${script}`);
  return out;
}
const runs = `docker run -d --name app app > /dev/null; sleep 20; docker inspect -f '{{.State.Status}}' app`;

it.each([
  ['python -m pip', 'FROM python:3.12-slim\nRUN python -m pip install celery\nCMD celery worker'],
  [
    'jlink',
    `FROM eclipse-temurin:21 AS b\nRUN jlink --output /jre\nFROM debian\nENV PATH=/jre/bin:$PATH
    COPY --from=b /jre /jre\nRUN touch /app.jar\nCMD java -jar /app.jar`,
  ],
  [
    'tini and su-exec as its entrypoint',
    `FROM node:22-alpine\nRUN npm i -g pm2 && apk add tini su-exec
    ENTRYPOINT ["tini","--","su-exec","node"]\nCMD ["pm2-runtime","server.js"]`,
  ],
  [
    'nest build',
    'FROM node:22\nRUN npm i && npx nest build && test -f dist/main.js && cp /etc/passwd dist/\nCMD ["node","dist/main.js"]',
  ],
])('the server of an image that was built with %s keeps running', async (_, Dockerfile) => {
  expect(await built({ Dockerfile }, runs)).toBe('running\n');
});

it('Vite, Next.js and Hugo builds each write an index.html', async () => {
  const scripts = { build: 'run-p "only {@}" --', only: 'vite build --', next: 'next build' };
  const files = {
    Dockerfile: 'FROM node:22\nWORKDIR /a\nCOPY . .\nRUN npm i && npm run build && npm run next && hugo -d site',
    'package.json': JSON.stringify({ scripts }),
    'next.config.js': "module.exports = { output: 'export' }",
    'index.html': 'hi',
  };
  expect(await built(files, `docker run app sh -c 'ls */index.html'`)).toBe(
    'dist/index.html\nout/index.html\nsite/index.html\n',
  );
});

it('Apache routes requests to index.php only if mod_rewrite or FallbackResource and .htaccess allow it', async () => {
  const files = {
    Dockerfile: 'FROM php:8.3-apache\nRUN a2enmod rewrite\nCOPY . .',
    'index.php': `<?php echo $_SERVER['SCRIPT_NAME'], ' ', $_SERVER['REQUEST_URI'], ' ', $_SERVER['QUERY_STRING'];`,
    '.htaccess': 'RewriteEngine On\nRewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule ^(.*)$ index.php?u=$1 [QSA,L]',
  };
  const out = await built(
    files,
    `docker run -d --name app app > /dev/null; sleep 2
    ask() { docker exec app sh -c "$1; curl -sf localhost/up?a=1 || echo -n none; echo"; }
    ask true; ask 'a2dismod rewrite'; ask 'echo FallbackResource /index.php > .htaccess'
    ask "printf '<Directory /var/www/html>\\nAllowOverride None\\n</Directory>' > /etc/apache2/sites-enabled/a.conf"`,
  );
  expect(out).toBe('/index.php /up?a=1 u=up&a=1\nnone\n/index.php /up?a=1 a=1\nnone\n');
});
