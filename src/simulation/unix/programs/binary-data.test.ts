// Tests of binary data, and of random values that must be unpredictable.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

// A byte-order mark, all 256 byte values, and an incomplete UTF-8 character at the end.
const bytes = Buffer.from([0xef, 0xbb, 0xbf, ...Array.from({ length: 256 }, (_, byte) => byte), 0xe2, 0x82]);

it('binary data passes unchanged through docker run, exec, volumes, tar and secrets', async () => {
  fs.writeFileSync(path.join(cwd, 'given'), bytes);
  const { out, err } =
    await run(`docker pull -q alpine > /dev/null; docker run -d --name box alpine sleep 100 > /dev/null
    docker run --rm -i alpine cat < given > run
    docker exec -i box cat < given > exec
    docker exec -i box sh -c 'cat >&2' < given 2> errors
    docker run --rm -i -v one:/v alpine sh -c 'cat > /v/file' < given
    docker run --rm -v one:/v alpine tar cz -C /v . > backup.tgz
    docker run --rm -i -v two:/v alpine tar xz -C /v < backup.tgz
    docker run --rm -v two:/v alpine cat /v/file > restored
    docker secret create key given > /dev/null
    docker service create -q --name app --mode global --secret key alpine sleep 100 > /dev/null
    docker exec $(docker ps -qf name=app) cat /run/secrets/key > secret`);
  expect(out + err.replace(/^tar: .*\n/gm, '')).toBe('');
  for (const name of ['run', 'exec', 'errors', 'restored', 'secret'])
    expect(fs.readFileSync(path.join(cwd, name)), name).toEqual(bytes);
});

it('docker logs replaces invalid UTF-8 with U+FFFD, as a JSON log file does', async () => {
  const { out } = await run(`docker run -q --name said alpine printf 'a\\377\\n' > /dev/null; docker logs said`);
  expect(out).toBe('a\ufffd\n');
});

it('compose run passes piped input to the command, and then closes its stdin', async () => {
  const { out } =
    await run(`echo 'services: {job: {image: alpine}}' > docker-compose.yml; docker pull -q alpine > /dev/null
    printf 'a\\nb\\n' | docker compose run --rm -T job wc -l 2> /dev/null
    printf 'a\\nb\\nc\\n' | docker-compose run --rm -T job wc -l 2> /dev/null`);
  expect(out).toBe('2\n3\n');
});

it('the shell generates different passwords, salts and UUIDs on each run', async () => {
  const script = `uuidgen; pwgen -s 20 1; openssl passwd -apr1 word
    python3 -c 'import secrets, uuid; print(secrets.token_hex(8)); print(uuid.uuid4()); print(secrets.randbelow(10**18))'
    node -e 'console.log(require("crypto").randomBytes(8).toString("hex"))'`;
  const [first, second] = [(await run(script)).out.split('\n'), (await run(script)).out.split('\n')];
  expect(first).toHaveLength(8);
  expect(first.filter((line) => second.includes(line))).toEqual(['']);
});
