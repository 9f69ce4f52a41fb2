import fs from 'node:fs';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

it('httpd rejects an invalid configuration at startup and with httpd -t', async () => {
  fs.writeFileSync(`${cwd}/short.conf`, 'Listen 80\n');
  const { out } = await run(`t() { docker run -q httpd sh -c "printf '$1' >> conf/httpd.conf; $2" 2>&1 | tail -1; }
    t 'ProxyPass / http://web/' 'exec httpd-foreground'; t 'DocumentRot /' 'httpd -t'; t '<Location />' 'httpd -t'; t 'Include no.conf' 'httpd -t'
    t '<IfModule mod_ssl.c>\\nSSLEngine on\\n</IfModule>\\nInclude conf/extra/httpd-mpm.conf' 'httpd -t'
    docker run -v $PWD/short.conf:/usr/local/apache2/conf/httpd.conf httpd 2>&1; echo $?
    printf 'FROM httpd\\nRUN echo ServerName web >> conf/httpd.conf' | docker build -q -t named - > /dev/null
    docker run -d --name named named > /dev/null; sleep 1; docker logs named 2>&1 | grep -o 'AH00[45]..'`);
  expect(out).toMatch(
    /^Invalid command 'ProxyPass'.*\nInvalid command 'DocumentRot'.*\n.*<Location> was not closed.\n.*Could not open .*\nSyntax OK\n.*No MPM loaded.\n1\nAH00489\n$/,
  );
});

it('httpd applies redirects, aliases, headers, logins and proxying from its virtual hosts', async () => {
  fs.writeFileSync(
    `${cwd}/more.conf`,
    `${['proxy', 'proxy_http', 'proxy_balancer', 'slotmem_shm', 'lbmethod_byrequests'].map((name) => `LoadModule ${name}_module modules/mod_${name}.so`).join('\n')}
    <VirtualHost *:80>
      Redirect permanent /old /new
      Alias /closed /etc
      Header set X-Node one
      <Location /index.html>
        AuthType Basic
        AuthName Private
        AuthUserFile /users
        Require valid-user
      </Location>
    </VirtualHost>
    <VirtualHost *:80>
      ServerName front.test
      <Proxy balancer://b>
        BalancerMember http://127.0.0.1:81
        BalancerMember http://127.0.0.1:80
      </Proxy>
      ProxyPass / balancer://b/
    </VirtualHost>`,
  );
  const { out } =
    await run(`start='htpasswd -bc /users ann pw; cat /more.conf >> conf/httpd.conf; exec httpd-foreground'
    docker run -dq -p 80:80 -v $PWD/more.conf:/more.conf httpd sh -c "$start" > /dev/null; sleep 2
    for words in localhost/{old/x,older,closed/hosts,.htpasswd,index.html} '-u ann:pw localhost/index.html' '-H Host:front.test localhost/old'; do
      curl -so /dev/null -w '%{http_code} ' $words; done
    curl -sI -u ann:pw localhost | grep X-Node`);
  expect(out).toBe('301 404 403 403 401 200 301 X-Node: one\r\n');
});

it('Apache picks up changes to its configuration, and unsimulated access rules never deny a client', async () => {
  const cases = {
    '<IfModule mod_ssl.c>\nRequire all denied\n</IfModule>': 200,
    '<IfModule mod_headers.c>\nRequire all denied\n</IfModule>': 403,
    'RedirectMatch 404 /\\.git': 200,
    'RedirectMatch 403 html$': 403,
    '<RequireNone>\nRequire env bad\n</RequireNone>': 200,
    '<RequireAll>\nRequire all granted\nRequire not ip 172\n</RequireAll>': 403,
    'Require ip 172.16.0.0/255.240.0.0': 200,
    'Require all denied\n<FilesMatch "(?i)HTML$">\nRequire all granted\n</FilesMatch>': 200,
    'Require all denied\n<If "true">\nRequire all granted\n</If>': 200,
  };
  fs.mkdirSync(`${cwd}/site`);
  fs.writeFileSync(`${cwd}/site/404.html`, 'hi');
  for (const [at, text] of Object.keys(cases).entries()) fs.writeFileSync(`${cwd}/site/rule${at}`, text);
  const { out } = await run(`code() { curl -so /dev/null -w '%{http_code} ' localhost:$1; }
    docker run -dq --name php -p 81:80 -v $PWD/site:/var/www/html php:8.2-apache > /dev/null; sleep 2; docker exec php a2enmod headers
    for rule in site/rule*; do cp $rule site/.htaccess; code 81/404.html; done
    docker run -dq --name old -p 82:80 -v $PWD/site:/srv/a httpd:2.4.23 sh -c 'sed -i /mpm_/d conf/httpd.conf; exec httpd-foreground' > /dev/null
    add() { docker exec old sh -c "printf '$1' >> conf/httpd.conf"; code 82/404.html; }
    sleep 2; code 82/404.html; add 'DocumentRoot /srv/a\\n'; add '<DirectoryMatch ^/srv/>\\nRequire all granted\\n</DirectoryMatch>\\n'`);
  expect(out).toBe(`${Object.values(cases).join(' ')} 404 403 200 `);
});
