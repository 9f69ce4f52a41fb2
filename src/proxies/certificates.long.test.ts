// Tests for the TLS certificates that users give to servers.
import { expect, it } from 'vitest';
import { scriptFolder } from '../program/sh/testing/run';

const { run } = scriptFolder();

it('openssl s_client shows the certificates of nginx and the registry, and whether they are trusted', async () => {
  const { out, err } = await run(`
    new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1 -out $1 -subj /CN=$1 "\${@:2}" 2> /dev/null; }
    new root; new shop -CA root; new blog
    for name in shop blog; do
      docker secret create $name $name > /dev/null
      echo "server { listen 80; listen 443 ssl; server_name $name; ssl_certificate /run/secrets/$name; ssl_certificate_key /run/secrets/$name; }"
    done | docker config create sites - > /dev/null
    docker service create -q --secret shop --secret blog --config src=sites,target=/etc/nginx/conf.d/default.conf -p 3000:443 -p 80:80 nginx > /dev/null
    docker service create -q --secret blog --env=REGISTRY_HTTP_TLS_{CERTIFICATE,KEY}=/run/secrets/blog -p 5000:5000 registry:2 > /dev/null
    show() { openssl s_client -connect "$@" | grep -e ^subject -e 'return code' -e PRIVATE; }
    show localhost:3000 -CAfile root; show localhost:3000; show swarm-2:3000 -servername blog
    echo | openssl s_client -connect localhost:5000 | openssl x509 -noout -issuer
    show localhost:80; show localhost:81`);
  expect(out).toBe(`subject=CN = shop\nVerify return code: 0 (ok)
subject=CN = shop\nVerify return code: 21 (unable to verify the first certificate)
subject=CN = blog\nVerify return code: 18 (self-signed certificate)\nissuer=CN = blog\n`);
  expect(err).toContain(
    'knows no certificate at localhost:80: only nginx, Traefik, Caddy and the registry show theirs\nconnect:errno=111\n',
  );
});

it("curl and wget on a machine check a certificate's issuer, host name and expiry", async () => {
  const { out } = await run(
    `
    new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1 -out $1 -subj /CN=$1 "\${@:2}" 2> /dev/null; }
    new root; new localhost -CA root -days 1; new other
    docker secret create site localhost > /dev/null
    echo 'server { listen 443 ssl; ssl_certificate /run/secrets/site; ssl_certificate_key /run/secrets/site; return 200 "$hostname\\n"; }' |
      docker config create site - > /dev/null
    docker service create -q --replicas 2 --secret site --config src=site,target=/etc/nginx/conf.d/default.conf -p 443:443 nginx > /dev/null
    ask() { curl -sS -o /dev/null -w '%{http_code}\\n' "$@" 2>&1 | head -1; }
    ask https://localhost; ask -k https://localhost; ask --cacert root https://localhost; ask --cacert other https://localhost
    ask --cacert root https://127.0.0.1; ask --cacert nothing https://localhost; CURL_CA_BUNDLE=localhost ask https://localhost
    for option in -q --no-check-certificate --ca-certificate=root; do wget -qO /dev/null $option https://localhost; echo $?; done
    for turn in 1 2; do curl -s --cacert root https://localhost; done | uniq | wc -l
    curl -skv https://localhost 2>&1 | grep -e issuer: -e result
    cp root /usr/local/share/ca-certificates/root.crt; ask https://localhost
    sleep 25h; ask https://localhost`,
    '--limit',
    '48h',
  );
  expect(out.split('\n')).toEqual([
    'curl: (60) SSL certificate problem: unable to get local issuer certificate',
    '200',
    '200',
    'curl: (60) SSL certificate problem: unable to get local issuer certificate',
    "curl: (60) SSL: certificate subject name 'localhost' does not match target host name '127.0.0.1'",
    'curl: (77) error setting certificate file: nothing',
    ...['200', '5', '0', '0', '2'],
    '*  issuer: CN=root',
    '*  SSL certificate verify result: unable to get local issuer certificate (20), continuing anyway.',
    '200',
    'curl: (60) SSL certificate problem: certificate has expired',
    '',
  ]);
});
