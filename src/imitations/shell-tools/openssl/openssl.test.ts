import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { expect, it } from 'vitest';
import { runScript, testMachine } from '../../../terminal/shell/testing/testbed';
import { openssl } from '.';

const run = (script: string) => runScript(testMachine({ programs: { openssl } }), `cd /tmp\n${script}`);

it("openssl x509 prints a certificate's fields as OpenSSL 3 does", async () => {
  const { out } = await run(`
    openssl req -x509 -newkey rsa:1024 -nodes -keyout k -out c -days 9 -subj /C=US/CN=web -addext subjectAltName=DNS:web,IP:10.0.0.1 -addext keyUsage=critical,digitalSignature
    openssl x509 -in c -noout -text | grep -v '^ *[0-9a-f:]*$'; openssl x509 -in c -noout -ext subjectAltName
    openssl x509 -in c -noout -checkend 86400; echo $?; openssl x509 -noout -dates < /dev/null; echo $?
    [ "$(openssl x509 -in c -noout -modulus | openssl md5)" = "$(openssl rsa -in k -noout -modulus | openssl md5)" ] && echo fit`);
  expect(
    out.replace(/\d\d:\d\d:\d\d \d{4}/g, 'TIME').replace(/(?:[0-9A-F]{2}:){19}[0-9A-F]{2}/g, 'HASH'),
  ).toBe(`Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number:
        Signature Algorithm: sha256WithRSAEncryption
        Issuer: C = US, CN = web
        Validity
            Not Before: Jan  1 TIME GMT
            Not After : Jan 10 TIME GMT
        Subject: C = US, CN = web
        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (1024 bit)
                Modulus:
                Exponent: 65537 (0x10001)
        X509v3 extensions:
            X509v3 Subject Key Identifier: 
                HASH
            X509v3 Authority Key Identifier: 
                HASH
            X509v3 Basic Constraints: critical
                CA:TRUE
            X509v3 Subject Alternative Name: 
                DNS:web, IP Address:10.0.0.1
            X509v3 Key Usage: critical
                Digital Signature
    Signature Algorithm: sha256WithRSAEncryption
    Signature Value:
X509v3 Subject Alternative Name: 
    DNS:web, IP Address:10.0.0.1
Certificate will not expire
0
1
fit
`);
});

it('openssl encrypts files and keys with a password, and decrypts them only with that password', async () => {
  const { out } = await run(`
    echo secret | openssl enc -aes-256-cbc -pbkdf2 -pass pass:one -a > x; head -c 10 x; echo
    openssl enc -d -aes-256-cbc -pbkdf2 -pass pass:one -a -in x; openssl enc -d -aes-256-cbc -pbkdf2 -pass pass:two -a -in x | grep -c secret
    openssl genrsa -aes256 -passout pass:word -out k 1024; head -1 k; P=word openssl rsa -in k -passin env:P | head -1
    openssl rsa -in k -passin pass:other; echo $?; printf a | openssl dgst -sha256 -r; printf a | openssl base64`);
  expect(out).toBe(
    'U2FsdGVkX1\nsecret\n0\n-----BEGIN ENCRYPTED PRIVATE KEY-----\n-----BEGIN PRIVATE KEY-----\n1\n' +
      'ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb *stdin\nYQ==\n',
  );
});

it.each([
  ['genrsa -traditional 1024', 'RSA PRIVATE KEY'],
  ['ecparam -genkey -noout -name secp384r1', 'EC PRIVATE KEY'],
  ['genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-521 -aes256 -pass pass:word', 'ENCRYPTED PRIVATE KEY'],
  ['genpkey -algorithm ed25519', 'PRIVATE KEY'],
])('Node.js can read the key from `openssl %s` and the certificate signed with it', async (command, label) => {
  const { out } = await run(`
    openssl ${command} | tee k; echo =:=
    openssl req -x509 -key k -passin pass:word -sha384 -days 20000 -set_serial 200 -subj '/O=a, b/CN=web' -addext subjectAltName=IP:::1`);
  const [key = '', pem = ''] = out.split('=:=');
  const certificate = new X509Certificate(pem);
  expect(key).toContain(`BEGIN ${label}-`);
  expect(certificate.checkPrivateKey(createPrivateKey({ key, passphrase: 'word' }))).toBe(true);
  expect(certificate.verify(certificate.publicKey)).toBe(true);
  expect(certificate).toMatchObject({
    subject: 'O=a\\, b\nCN=web',
    serialNumber: 'C8',
    validTo: 'Oct  4 00:00:00 2080 GMT',
  });
  expect(certificate.checkIP('::1')).toBe('::1');
});

/** Commands that create a root CA, an intermediate CA and a server certificate. */
const chain = `
  new() { openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1.key -subj /CN=$1 "\${@:2}"; }
  new root -x509 -out root
  new mid | openssl x509 -req -CA root -CAkey root.key -extfile <(echo basicConstraints=CA:TRUE) -out mid
  new web -addext 'subjectAltName=DNS:*.a.test' | openssl x509 -req -CA mid -CAkey mid.key -copy_extensions copy -days 2 -out web`;

it('openssl verify follows a certificate chain and reports where it breaks', async () => {
  const { out } = await run(`${chain}
    check() { openssl verify "$@" 2>&1 | grep -e OK -e lookup; }
    check -CAfile root -untrusted mid -verify_hostname www.a.test web
    check -CAfile root web; check -CAfile mid web; check root
    check -CAfile root -untrusted mid -verify_hostname web web
    check -CAfile root -untrusted mid -attime $(($(date +%s) + 200000)) web
    new low | openssl x509 -req -CA web -CAkey web.key -out low; check -CAfile root -untrusted mid -untrusted web low
    new root -x509 -config /dev/null -out twin; check -CAfile twin mid`);
  expect(out).toBe(`web: OK
error 20 at 0 depth lookup: unable to get local issuer certificate
error 2 at 1 depth lookup: unable to get issuer certificate
error 18 at 0 depth lookup: self-signed certificate
error 62 at 0 depth lookup: hostname mismatch
error 10 at 0 depth lookup: certificate has expired
error 79 at 1 depth lookup: invalid CA certificate
error 7 at 0 depth lookup: certificate signature failure
`);
});

it('openssl pkcs12 exports a key and its certificates in a file that Node.js can open', async () => {
  const { out } = await run(`${chain}
    openssl pkcs12 -export -in web -inkey web.key -certfile mid -name site -passout pass:word -out p; stat -c %a p web.key web
    openssl pkcs12 -in p -passin pass:word -nodes | grep -e ^subject -e Name -e BEGIN.P
    openssl pkcs12 -in p -passin pass:other 2>&1; openssl pkcs12 -export -in web -inkey mid.key 2>&1; echo =:=; base64 p`);
  const [text, packed = ''] = out.split('=:=');
  expect(text).toBe(`600\n600\n644
    friendlyName: site\nsubject=CN = web\nsubject=CN = mid\n    friendlyName: site\n-----BEGIN PRIVATE KEY-----
Mac verify error: invalid password?\nNo cert in -in file 'web' matches private key\n`);
  expect(() => createSecureContext({ pfx: Buffer.from(packed, 'base64'), passphrase: 'word' })).not.toThrow();
});

it("openssl req uses a config file's variables and prompts, and x509 increments the serial file", async () => {
  const { out } = await run(`${chain}
    printf '%s\\n' 'base = test' '[req]' 'distinguished_name = dn' 'req_extensions = more' '[dn]' 'O = Firm' 'O_default = Acme' 'CN = Host' \\
      '[more]' 'subjectAltName = @names # all' '[names]' 'DNS.1 = \${ENV::HOST}.$base' 'email = a@b' > c
    echo 0F > root.srl; export HOST=db
    printf '\\nme\\n' | openssl req -new -key web.key -config c |
      openssl x509 -req -CA root -CAkey root.key -extfile c -extensions more -noout -subject -serial -ext subjectAltName; cat root.srl
    openssl req -new -key web.key -subj /CN=x -reqexts none 2>&1; openssl req -new -key web.key -subj /C=USA 2>&1`);
  expect(
    out,
  ).toBe(`subject=O = Acme, CN = me\nserial=10\nX509v3 Subject Alternative Name: \n    DNS:db.test, email:a@b\n10
Error checking request extension section none\nreq: Error adding subject name attribute "/C=USA"\n`);
});

it("openssl prompts for a key's password, and says so when it falls back to its default", async () => {
  const { out, err } = await run(`
    printf 'word\\nword\\n' | openssl req -newkey ed25519 -keyout k -subj /CN=x -noout; openssl pkey -in k -passin pass:word -noout -check
    openssl genrsa -aes256 -out k 1024; openssl rsa -in k -noout -check; openssl rand -base64 -out r 756; wc -c < r`);
  expect(out).toBe('Key is valid\nRSA key ok\n1024\n');
  expect(err).toContain('the password is "swarmscope": name your own with -passout');
});
