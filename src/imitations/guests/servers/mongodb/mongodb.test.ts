import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

it('mongosh creates a replica set, which elects a new primary when the first one stops', () => {
  const { daemon, sim } = testNode({ preload: ['mongo:7'] });
  const nodes = ['one', 'two', 'three'].map((name) =>
    run(daemon, 'mongo:7', ['--replSet', 'rs0'], { Hostname: name }, {}, name),
  );
  sim.runFor(5 * second);
  const ask = (at: number, program: string) => exec(daemon, nodes[at]!, ['mongosh', '--quiet', '--eval', program]);
  expect(ask(0, 'db.items.insertOne({a: 1})').err).toContain('not primary');
  const members = ['one', 'two', 'three'].map((name, _id) => ({ _id, host: `${name}:27017` }));
  expect(ask(0, `rs.initiate(${JSON.stringify({ _id: 'rs0', members })})`).out).toBe('{ ok: 1 }\n');
  sim.runFor(12 * second);
  expect(ask(1, 'rs.status().members.map((one) => one.stateStr).join()').out).toBe('PRIMARY,SECONDARY,SECONDARY\n');
  expect(ask(0, 'db.items.aggregate([])').err).toContain("aggregate isn't simulated");
  expect(ask(0, 'rs.add("two")').err).toContain('same host field');
  expect(ask(0, 'rs.remove("four")').err).toContain("Couldn't find four");
  expect(ask(0, 'rs.remove("one:27017")').err).toContain('maps to this node');
  expect(ask(1, 'rs.stepDown()').err).toBe("MongoServerError: not primary so can't step down\n");
  expect(ask(0, 'c = rs.conf(); c.members[1].hidden = true; rs.reconfig(c)').err).toContain('priority must be 0');
  ask(0, "for (let i = 0; i < 3; i++) db.items.insertOne({a: i, text: 'number ' + i})");
  daemon.containers.stop(nodes[0]!, undefined, () => {});
  sim.runFor(12 * second);
  expect(ask(2, 'db.hello().primary').out).toBe('two:27017\n');
  expect(ask(2, 'db.items.find({a: {$gte: 1}}, {_id: 0}).sort({a: -1})').out).toBe(
    "[ { a: 2, text: 'number 2' }, { a: 1, text: 'number 1' } ]\n",
  );
  daemon.containers.stop(nodes[1]!, undefined, () => {});
  sim.runFor(12 * second);
  const alone = JSON.stringify({ _id: 'rs0', members: members.slice(2) });
  expect(ask(2, `rs.reconfig(${alone})`).err).toContain('not primary');
  expect(ask(2, `rs.reconfig(${alone}, {force: true}).ok;;`).out).toBe('1\n');
  sim.runFor(12 * second);
  expect(ask(2, 'db.hello().primary').out).toBe('three:27017\n');
});

it('MongoDB rejects commands without a login, and accepts root and a newly created user', () => {
  const { daemon, sim } = testNode({ preload: ['mongo:4.4'] });
  const Env = ['MONGO_INITDB_ROOT_USERNAME=root', 'MONGO_INITDB_ROOT_PASSWORD=pw'];
  const server = run(daemon, 'mongo:4.4', [], { Env });
  sim.runFor(5 * second);
  const ask = (...words: string[]) => exec(daemon, server, ['mongo', '--quiet', ...words]);
  expect(ask('--eval', 'db.items.count()')).toMatchObject({
    code: 252,
    out: expect.stringContaining('requires authentication'),
  });
  const user = '{user: "app", pwd: "x", roles: ["readWrite"]}';
  expect(ask('-u', 'root', '-p', 'pw', '--eval', `db.createUser(${user})`).out).toContain('Successfully added user');
  expect(ask('mongodb://app:x@localhost/test', '--eval', 'db.items.insert({a: 1}); db.items.count()').out).toBe('1\n');
});

it('mongorestore restores folders and archives that mongodump wrote', () => {
  const { daemon, sim } = testNode({ preload: ['mongo:7'] });
  const server = run(daemon, 'mongo:7', []);
  sim.runFor(5 * second);
  const { out, err } = exec(daemon, server, [
    'sh',
    '-c',
    `mongosh --quiet shop --eval 'db.items.insertMany([{a: 1}, {a: 2}]); 0'
    mongodump -d shop -o /tmp/d; ls /tmp/d/shop; mongorestore -d copy /tmp/d/shop
    mongodump --archive --gzip > /tmp/all; mongorestore --archive=/tmp/all --gzip --nsInclude 'shop.*'
    mongosh --quiet copy --eval 'db.items.countDocuments()'; mongodump -u none -p x; echo $?`,
  ]);
  expect(out).toBe('0\nitems.bson\nitems.metadata.json\n2\n1\n');
  expect(err).toContain('\tdone dumping shop.items (2 documents)\n');
  expect(err).toContain('\t0 document(s) restored successfully. 2 document(s) failed to restore.\n');
  expect(err).toContain('\tFailed: ');
});
