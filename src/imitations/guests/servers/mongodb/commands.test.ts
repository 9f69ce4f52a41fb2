import { expect, it } from 'vitest';
import { emptyFolder } from '../../../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();
const helpers = `docker network create n > /dev/null; d() { docker run -dq --network n --name "$@" > /dev/null; }
  x() { docker exec "$@" 2>&1; }; r() { docker run -q --rm "$@" 2>&1; }`;
const lines = async (script: string) => (await run(`${helpers}\n${script}`)).out.trimEnd().split(/\r?\n/);
const begin = 'docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }';

it("rs.status() returns the fields of the server's MongoDB version", async () => {
  const said = await lines(`for v in 3.4 4.2 4.4; do d m$v mongo:$v --replSet r; sleep 9
    x m$v mongo --quiet --eval 'rs.initiate(); rs.status()' | grep -oE 'majorityVote|votingMembers|configTerm|syncingTo' | xargs; done`);
  expect(said).toEqual(['syncingTo', 'majorityVote syncingTo', 'majorityVote votingMembers configTerm']);
});

it("MongoDB enforces unique indexes, and rejects query operators that aren't simulated", async () => {
  expect(
    await printed(`start mongo:7; m() { docker exec app mongosh --quiet a --eval "$1" 2>&1; }
    m 'db.t.createIndex({n: 1}, {unique: true}); db.t.insertMany([{n: "Ann"}, {n: "Bob"}, {n: "Cy"}]); db.t.getIndexes().length'
    m 'db.t.updateOne({n: "Bob"}, {$set: {n: "Ann"}})' | grep -o 'E11000.*'
    m 'db.t.countDocuments({n: {$regex: /^a/i}}) + db.t.countDocuments({$nor: [{n: "Ann"}]})'
    m 'db.t.countDocuments({n: {$mod: [2, 0]}})' | grep -o 'the simulated.*'`),
  ).toBe(
    `2\nE11000 duplicate key error collection: a.t index: n_1 dup key: { n: "Ann" }\n3\nthe simulated MongoDB doesn't know $mod\n`,
  );
});

it('mongosh reports the database after use, and prints an empty line if find has no results', async () => {
  expect(
    await printed(`start mongo:7; printf 'use a\\nuse a\\ndb.t.find()\\n' | docker exec -i app mongosh --quiet`),
  ).toBe('test> switched to db a\na> already on db a\na> \na> \n');
});

it('mongosh reports that sharding is not simulated', async () => {
  const { out } = await run(`${begin}; d router mongo:6 mongos --configdb c/c:27017; sleep 15
    for one in 'sh.status()' 'db.adminCommand({listShards: 1})'; do docker exec router mongosh --quiet --eval "$one" 2>&1 || echo failed; done`);
  expect(out).toMatch(/^(?:MongoshUnimplementedError: sharding isn't simulated.*\nfailed\n){2}$/);
});
