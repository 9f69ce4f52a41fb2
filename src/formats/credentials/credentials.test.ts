import { expect, it } from 'vitest';
import {
  credentialContextOf,
  shownOption,
  shownOutput,
  shownText,
  shownVariable,
  shownWords,
  withoutCredentials,
} from '.';

const lines = (text: string) => text.trim().split('\n');
const filled = (text: string, value: string) => text.replaceAll('§', () => value);

it.each(
  `A= A=5 A=0.25 A=True A=512M A=1h30m A=production A=eu-west-1 A=v1.2.3 A=/var/lib/app/db.sqlite3 A=/bin:/usr/bin A=db1:5432
A=10.0.0.1 A=tasks.shop_db A=k1:9092,k2:9092 A=https://api.example.com/v1/items A=redis://cache:6379/0 A={{.Node.Hostname}}
DB_HOST=db1 DB_PASSWORD_FILE=/run/secrets/db ALLOW_EMPTY_PASSWORD=yes TOKEN_TTL=15m TLS_KEY=/certs/site.key
POSTGRES_HOST_AUTH_METHOD=trust KEYCLOAK_URL=http://keycloak:8080 UNSET
JAVA_OPTS=-Xmx512m LOG_FORMAT=JSON STORAGE=s3 SCHEDULE=@daily`.split(/\s/),
)('redaction keeps the harmless variable %s', (variable) => expect(shownVariable(variable)).toBe(variable));

it.each(
  `A=hunter2 A=Summer A=0f3a9c1b77de A=4111111111111111 A=correct-horse-battery-staple A=/k7Md3NgbPx+Rf1CY A=admin:letmein
A=postgres://me:pw@db/x A=https://me@example.com A=https://example.com/?k=v A=https://example.com/hooks/Zx81kQp0Lm3vB7aa
A={"a":"b"} A=123e4567-e89b-42d3-a456-426614174000 DB_PASSWORD=example DBPASS=1234 smtpPw=word STRIPE_KEY=word PIN=1234
ERLANG_COOKIE=word PASSWORD_FILE=Zx81kQp0 DB_USER=Zx81kQp0`.split(/\s/),
)('redaction hides the value of the variable %s', (variable) =>
  expect(shownVariable(variable)).toBe(variable.replace(/=.*/, '=(hidden)')),
);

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
)('redaction hides only the credentials in %s', (text) => {
  for (const password of ['word', 'p@ssW0rd!', '(hidden)'])
    expect(shownText(filled(text, password))).toBe(filled(text, '(hidden)'));
});

it.each(['A=*/5 * * * *', 'A=0 0 3 ? * MON-FRI', 'A=-Xms256m -Xmx1g -XX:+UseG1GC'])(
  'redaction keeps a harmless value with spaces: %s',
  (variable) => expect(shownVariable(variable)).toBe(variable),
);

it.each(['DB_PASSWORD:§', 'DB_PASSWORD §', 'DB_PASSWORD =§'])(
  'redaction hides the value of the mistyped variable %s',
  (text) => expect(shownVariable(filled(text, 'word='))).toBe(filled(text, '(hidden)')),
);

it.each(
  lines(`
config {Host:db Password:§ Name:shop} {Token:§}
db.Config{Host:"db", Password:"§"}
{:host=>"db", :password=>"§"} {"secret" => "§"} ['api_key'] = '§'
map[Authorization:[Basic §]] {"token":["§"]}
<user>me</user><password>§</password>
password: § user: bob host: db
password: §, retrying
Login failed, password: §
pwd=§ was refused
DB_PASSWORD := §`),
)("redaction hides any value that follows a credential's name in %s", (text) => {
  for (const password of ['swordfish', 'p@ssW0rd!'])
    expect(shownText(filled(text, password))).toBe(filled(text, '(hidden)'));
});

it.each(['bad password § for me', 'the token is §', 'set aws_secret_access_key §', 'password: § was refused'])(
  "redaction hides a word with digits after a credential's name in %s",
  (text) => expect(shownText(filled(text, 'hunter2'))).toBe(filled(text, '(hidden)')),
);

it.each(
  `Zq7xKv9w S3cr3tP4ss k3j5h2g8d9 aB3$dE6&gH9 Zq7x-Kv9w 9f86d081884c7d659a2feaa0c55ad015 123e4567-e89b-42d3-a456-426614174000
dXNlcjpodW50ZXIyMg== qPzRtWxKbNmVcLdF mK3jalrXUtnFE/K7MD/bPx9fiCYq2`.split(/\s/),
)('redaction hides the random-looking word %s', (word) => {
  for (const text of ['echo § | login', 'me:§:1001', "can't use '§'."])
    expect(shownText(filled(text, word))).toBe(filled(text, '(hidden)'));
});

it.each(
  lines(`
KeyError: 'DATABASE_URL'
cat: /run/secrets/db_password: Permission denied
line 3: DB_PASSWORD: parameter not set
NoCredentialsError: Unable to locate credentials
failed to read secret: open /run/secrets/db: no such file
missing key: STRIPE_API_KEY
failed to fetch token: 401 Unauthorized
api_key: required
get secret: rpc error: code = NotFound
read password: ENOENT: no such file
refresh token: invalid_grant
Unexpected token: '}'
Access denied for user 'me'@'10.0.1.7' (using password: YES)
dial tcp auth:8080: refused, pull acme/token:1.2
secret shop_pw_v2 not found, token expired 5m ago
org.apache.Log4j2Impl OAuth2Client IPv6Address getUserByIdOrNull XMLHttpRequest PBKDF2WithHmacSHA256 NoSuchBeanDefinitionException
ECDHE-RSA-AES128-GCM-SHA256 TLS_AES_256_GCM_SHA384 utf8mb4_0900_ai_ci SQLSTATE[HY000] ERR_OSSL_EVP_UNSUPPORTED x86_64-linux-gnu
2031-04-05T10:11:12.123456789Z 20310405T101112Z 1h30m15s pc=0x4a5f3c sp=0xc000a1f2b8 date +%Y%m%d%H%M%S
/usr/lib/python3.11/site-packages/psycopg2/_psycopg.cpython-311-x86_64-linux-gnu.so libssl.so.1.1 -Xmx2048m
web.1.k3j5h2g8d9k3j5h2g8d9k3j5h on 3f2a9c1b77de, veth1a2b3c4, gateway_3f2a9c1b77de, vx-001001-k3j5h
nginx@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08`),
)('redaction keeps the harmless text %s', (text) => expect(shownText(text)).toBe(text));

const unescaped = [
  'sun@shine/rain',
  '2024/sunshine',
  'sun shine7',
  'a@b c',
  '2024 sun',
  'x#y?z',
  'a:b@c@d',
  'sun,shine',
];

it.each(unescaped)(
  'redaction hides the whole URL password %s, and log redaction also hides the user name',
  (password) => {
    const text = 'no way to mysql://app:§@db/app, amqp://bob@corp:§@mq:5672/x?to=a@b or {"u":"redis://:§@c","m":"a@b"}';
    expect(shownText(filled(text, password))).toBe(filled(text, '(hidden)'));
    expect(shownOutput(filled(text, password))).toBe(text.replace(/(?:app|bob@corp|):§/g, '(hidden)'));
  },
);

it("log redaction hides a URL's user name even if it has no password", () => {
  expect(shownOutput('clone https://sesame@git/a')).toBe('clone https://(hidden)@git/a');
});

it.each(
  lines(`
error: Server=db;User Id=sa;Password=§;Database=shop
Password=§; User Id=sa
can't open "Server=db; Pwd=§" now
Server=db;UID=sa;PWD=§
jdbc:postgresql://db/shop?password=§&ssl=true
cache:6379,password=§,ssl=True`),
)('redaction hides a password with spaces up to the next separator in %s', (text) => {
  for (const password of ['sun shine7', "it's a|b", 'a+ b c'])
    expect(shownText(filled(text, password))).toBe(filled(text, '(hidden)'));
});

it.each([
  ['Server=db;PWD=§;UID=sa', '{a;b=c}'],
  ['10:11:12 error: app:§@tcp(db)/shop', 'sun shine'],
  ['influx ping -t § --host db', 'sesame'],
  ['influx setup -u me -p § -t=§', 'sesame'],
  ['smbclient -U me%§ //files/a', 'sesame'],
  ["create user me identified by '§'", '3f9a2c1b7d4e'],
  ['PGPASSWORD=§ psql shop; A=1', 'sesame'],
])('redaction hides only the credential in %s', (text, password) =>
  expect(shownText(filled(text, password))).toBe(filled(text, '(hidden)')),
);

it('redaction hides the token after `influx -t` in an array of arguments', () => {
  expect(shownWords(['influx', 'ping', '-t', 'sesame'])).toEqual(['influx', 'ping', '-t', '(hidden)']);
});

it.each(
  lines(`
error: no revision identified by '3f9a2c1b7d4e'
Can't locate revision identified by '9f86d081884c7d659a2feaa0c55ad015'
migration 9f86d081884c7d659a2feaa0c55ad015 failed after 20310405101112_AddUsersTable
GET http://npm:4873/@acme/ui and http://hub:5000/v2/a@sha256:1 and http://api:80/find?mail=a@b.org
http://api.example.com:8080/users/bob@example.com
http://db:5432 refused the user bob@example.com
http://db: no route for bob@example.com
influx write -p ns`),
)('redaction keeps the harmless log line %s', (text) => expect(shownOutput(text)).toBe(text));

it('log redaction strips colour codes before it looks for credentials', () => {
  expect(shownOutput('\x1b[31mpassword\x1b[0m=word \\u001b[1;32mok')).toBe('password=(hidden) ok');
});

const template = {
  ContainerSpec: {
    Image: 'postgres:k3j5h2g8d9',
    Env: ['A_PASSWORD=open sesame/1', 'B_PASSWORD=postgres', 'C_PASSWORD=pass', 'URL=amqp://me:s%40fe@queue'],
    Secrets: [{ SecretName: 'key_Zq7xKv9w' }],
    Args: ['run', 'open sesame/1'],
  },
};

it("redaction hides a spec's passwords in any text, but keeps its image and secret names", () => {
  const shown = (text: string) => shownOutput(text, credentialContextOf(template));
  expect(shown('tried open sesame/1, open%20sesame%2F1, s@fe and pass')).toBe(
    filled('tried §, §, § and §', '(hidden)'),
  );
  const names = 'postgres:k3j5h2g8d9 has a bypass, and lacks key_Zq7xKv9w';
  expect(shown(names)).toBe(names);
  expect(shown('password=postgres')).toBe('password=(hidden)');
});

it("redaction hides a service's passwords in its other fields, but not in another service", () => {
  const other = { ContainerSpec: { Args: ['open sesame/1'] } };
  const task = { Spec: template, Status: { Err: 'exec: open sesame/1' } };
  const shown = withoutCredentials({ Spec: { Labels: { note: 'open sesame/1' }, TaskTemplate: template }, task });
  expect(JSON.stringify(shown)).not.toContain('sesame');
  expect(shown.task.Spec).toEqual(shown.Spec.TaskTemplate);
  expect(withoutCredentials([template, other])[1]).toEqual(other);
});

it('redaction hides a whole password argument, even with spaces and quotes in it', () => {
  const words = ['app', '--password', '§', '--token=§', '--port', '80'];
  expect(shownWords(words.map((one) => filled(one, 'a b;"c')))).toEqual(words.map((one) => filled(one, '(hidden)')));
});

it.each([
  ['traefik.http.middlewares.a.basicauth.users', 'a:§,b:§', '$apr1$abc$defghi'],
  ['caddy.basicauth.admin', '§', '$2a$14$abcdefghijkl'],
  ['splunk-token', '§', 'word'],
  ['notify', 'https://example.com/hooks/§', 'Zx81kQp0Lm3vB7aa'],
  ['traefik.http.routers.secret-shop.rule', 'Host(`shop.example.com`)', ''],
])('redaction hides only the credentials in the label %s', (name, value, secret) =>
  expect(shownOption(name, filled(value, secret))).toBe(filled(value, '(hidden)')),
);

it("redaction hides credentials in all parts of a service, and keeps the nodes' labels", () => {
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
