import { expect, it } from 'vitest';
import { shownOption, shownText, shownVariable, shownWords, withoutCredentials } from '.';

const lines = (text: string) => text.trim().split('\n');
const filled = (text: string, value: string) => text.replaceAll('§', () => value);

it.each(
  `A= A=5 A=0.25 A=True A=512M A=1h30m A=production A=eu-west-1 A=v1.2.3 A=/var/lib/app/db.sqlite3 A=/bin:/usr/bin A=db1:5432
A=10.0.0.1 A=tasks.shop_db A=k1:9092,k2:9092 A=https://api.example.com/v1/items A=redis://cache:6379/0 A={{.Node.Hostname}}
DB_HOST=db1 DB_PASSWORD_FILE=/run/secrets/db ALLOW_EMPTY_PASSWORD=yes TOKEN_TTL=15m TLS_KEY=/certs/site.key
POSTGRES_HOST_AUTH_METHOD=trust KEYCLOAK_URL=http://keycloak:8080 UNSET`.split(/\s/),
)('shows the variable %s', (variable) => expect(shownVariable(variable)).toBe(variable));

it.each(
  `A=hunter2 A=Summer A=0f3a9c1b77de A=4111111111111111 A=correct-horse-battery-staple A=/k7Md3NgbPx+Rf1CY A=admin:letmein
A=postgres://me:pw@db/x A=https://me@example.com A=https://example.com/?k=v A=https://example.com/hooks/Zx81kQp0Lm3vB7aa
A={"a":"b"} A=123e4567-e89b-42d3-a456-426614174000 DB_PASSWORD=example DBPASS=1234 smtpPw=word STRIPE_KEY=word PIN=1234
ERLANG_COOKIE=word PASSWORD_FILE=Zx81kQp0 DB_USER=Zx81kQp0`.split(/\s/),
)('hides the variable %s', (variable) => expect(shownVariable(variable)).toBe(variable.replace(/=.*/, '=(hidden)')));

it.each(
  lines(`
redis-server --requirepass § --appendonly yes
redis-cli --no-auth-warning -a § ping | grep PONG
test $(mysqladmin ping -u root -p§) && mkdir -p /a
mongosh -u root -p '§' --eval 1
curl -fsu admin:§ http://localhost/health
curl -H "Authorization: Bearer §" -H 'X-Api-Key: §' localhost
java -Xmx1g -Dx.password=§ -jar app.jar
PGPASSWORD=§ psql; echo done
jdbc:postgresql://db/shop?user=me&password=§&ssl=true
Server=db;Password=§;User Id=sa
addr=10.0.0.1,username=me,password=§,rw
can't reach amqp://me:§@queue:5672/ or me:§@tcp(db)/shop
{"user":"me","clientSecret":"§"}
CREATE USER me IDENTIFIED BY '§'
FATAL: password authentication failed for user "me"
mongod --auth --keyFile /keys/a --password-file /a --token $TOKEN --password "$(cat /run/secrets/a)"`),
)('hides only the credentials of %s', (text) => {
  for (const password of ['word', 'p@ssW0rd!', '(hidden)'])
    expect(shownText(filled(text, password))).toBe(filled(text, '(hidden)'));
});

it('hides a whole word of a command that has no shell', () => {
  const words = ['app', '--password', '§', '--token=§', '--port', '80'];
  expect(shownWords(words.map((one) => filled(one, 'a b;"c')))).toEqual(words.map((one) => filled(one, '(hidden)')));
});

it.each([
  ['traefik.http.middlewares.a.basicauth.users', 'a:§,b:§', '$apr1$abc$defghi'],
  ['caddy.basicauth.admin', '§', '$2a$14$abcdefghijkl'],
  ['splunk-token', '§', 'word'],
  ['notify', 'https://example.com/hooks/§', 'Zx81kQp0Lm3vB7aa'],
  ['traefik.http.routers.secret-shop.rule', 'Host(`shop.example.com`)', ''],
])('hides only the credentials of the label %s', (name, value, secret) =>
  expect(shownOption(name, filled(value, secret))).toBe(filled(value, '(hidden)')),
);

it("hides credentials all over a service, and keeps the nodes' labels", () => {
  const json = JSON.stringify({
    node: { Availability: 'active', Labels: { secrets: 'vault' } },
    ContainerSpec: {
      Env: ['A=§'],
      Command: ['redis-cli'],
      Args: ['-a', '§'],
      Healthcheck: { Test: ['CMD-SHELL', 'mysqladmin -p§ ping'] },
      Mounts: [{ VolumeOptions: { DriverConfig: { Options: { o: 'password=§,vers=3' } } } }],
    },
    LogDriver: { Options: { 'loki-url': 'https://me:§@logs/push' } },
    Status: { Err: 'mount failed, data: password=§' },
  });
  expect(JSON.stringify(withoutCredentials(JSON.parse(filled(json, 'Zx81'))))).toBe(filled(json, '(hidden)'));
});
