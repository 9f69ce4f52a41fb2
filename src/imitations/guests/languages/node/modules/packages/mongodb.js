/* The `mongodb` package, a client for the simulated MongoDB. */
const { randomBytes } = require('node:crypto');
const EventEmitter = require('node:events');
const callbackify = require('./_callback');
const server = require('./_servers');

/** Lets a function take a callback instead of returning a promise, as older programs expect. */
const eitherWay =
  (work) =>
  (...words) =>
    (typeof words.at(-1) === 'function' ? callbackify(work) : work)(...words);
const withCallbacks = (object) =>
  new Proxy(object, {
    get: (own, name) => (typeof own[name] === 'function' ? eitherWay(own[name].bind(own)) : own[name]),
  });

class ObjectId {
  constructor(id = randomBytes(12).toString('hex')) {
    this.id = String(id);
  }

  static isValid = (id) => /^[\da-f]{24}$/i.test(String(id));
  toString = () => this.id;
  toHexString = () => this.id;
  toJSON = () => this.id;
  equals = (other) => String(other) === this.id;
}

const deep = (value, leaf) => {
  const own = leaf(value);
  if (own !== undefined) return own;
  if (Array.isArray(value)) return value.map((one) => deep(one, leaf));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, deep(one, leaf)]));
};
/** `written` converts values to the server's Extended JSON, and `read` converts them back. */
const written = (value) =>
  deep(value, (one) => {
    if (one instanceof ObjectId) return { $oid: one.id };
    if (one instanceof RegExp) return { $regex: one.source, $options: one.flags };
    return one instanceof Date ? { $date: one.toISOString() } : undefined;
  });
const read = (value) =>
  deep(value, (one) => {
    if (one?.$oid) return new ObjectId(one.$oid);
    return one?.$date ? new Date(one.$date) : undefined;
  });

class Cursor {
  constructor(collection, filter, options = {}) {
    Object.assign(this, { collection, filter, options });
    for (const name of ['sort', 'limit', 'skip'])
      this[name] = (value, direction) => {
        options[name] = direction === undefined ? value : { [value]: direction };
        return this;
      };
  }

  project(projection) {
    this.options.projection = projection;
    return this;
  }

  toArray = eitherWay(async () => {
    const { collection, filter, options } = this;
    return collection.ask({ find: collection.name, filter, ...options }).cursor.firstBatch;
  });

  async *[Symbol.asyncIterator]() {
    yield* await this.toArray();
  }
}

class Collection {
  constructor(database, name) {
    this.collectionName = this.name = name;
    this.ask = (command) => database.ask(command);
  }

  async insertMany(documents) {
    for (const one of documents) one._id ??= new ObjectId();
    this.ask({ insert: this.name, documents });
    return { acknowledged: true, insertedCount: documents.length, insertedIds: documents.map(({ _id }) => _id) };
  }

  async insertOne(document) {
    const { insertedIds } = await this.insertMany([document]);
    return { acknowledged: true, insertedId: insertedIds[0] };
  }

  find = (filter = {}, options = {}) => new Cursor(this, filter, { ...options });
  findOne = async (filter, options) => (await this.find(filter, options).limit(1).toArray())[0] ?? null;
  countDocuments = async (query = {}) => this.ask({ count: this.name, query }).n;
  count = this.countDocuments;
  insert = (given) => this.insertMany([given].flat());
  estimatedDocumentCount = () => this.countDocuments();
  distinct = async (key, query = {}) => this.ask({ distinct: this.name, key, query }).values;
  createIndex = async (key, options) => this.ask({ createIndexes: this.name, key, options }).name;
  drop = async () => this.ask({ drop: this.name }) && true;

  async update(q, u, multi, { upsert = false } = {}) {
    const { n = 0, nModified = 0, upserted } = this.ask({ update: this.name, updates: [{ q, u, upsert, multi }] });
    const upsertedId = upserted?.[0] ?? null;
    return { acknowledged: true, matchedCount: upsertedId ? 0 : n, modifiedCount: nModified, upsertedId };
  }

  updateOne = (query, change, options) => this.update(query, change, false, options);
  updateMany = (query, change, options) => this.update(query, change, true, options);
  replaceOne = this.updateOne;

  async findOneAndUpdate(query, change, { returnDocument = 'before', ...options } = {}) {
    const before = await this.findOne(query);
    await this.updateOne(before ? { _id: before._id } : query, change, options);
    return returnDocument === 'after' ? this.findOne(before ? { _id: before._id } : query) : before;
  }

  async delete(q, limit) {
    return { acknowledged: true, deletedCount: this.ask({ delete: this.name, deletes: [{ q, limit }] }).n };
  }

  deleteOne = (query) => this.delete(query, 1);
  deleteMany = (query = {}) => this.delete(query, 0);

  async findOneAndDelete(query) {
    const found = await this.findOne(query);
    if (found) await this.deleteOne({ _id: found._id });
    return found;
  }
}

/** The time in milliseconds for which a client tries to reach its server. */
const patience = 30000;

class MongoClient extends EventEmitter {
  constructor(url) {
    super();
    const [, user = '', password = '', host, port = '27017', name = ''] =
      /^mongodb:\/\/(?:([^:@/]*):?([^@/]*)@)?([^:/?,]+)(?::(\d+))?(?:\/([\w-]*))?(?=\?|$)/.exec(url) ?? [];
    // A URL with several hosts names a replica set, which isn't simulated.
    if (!host) ask('lacks', 'mongodb');
    this.place = {
      host: host ?? '?',
      port: Number(port),
      user: decodeURIComponent(user),
      password: decodeURIComponent(password),
    };
    this.name = name || 'test';
  }

  db(name = this.name) {
    const command = (given) => {
      const body = { ...this.place, database: name, command: written(given) };
      const reply = read(server('mongo', this.place, {}, JSON.stringify(body)));
      if (reply.ok !== 1) throw Object.assign(new Error(reply.errmsg), { code: reply.code });
      return reply;
    };
    const database = { databaseName: name, ask: command, command: async (given) => command(given) };
    database.collection = (one) => withCallbacks(new Collection(database, one));
    return database;
  }

  connect = eitherWay(() => this.#reach(patience));

  async #reach(patience) {
    const begun = Date.now();
    for (;;) {
      try {
        this.db().ask({ ping: 1 });
        return this;
      } catch (error) {
        if (typeof error.code !== 'string') throw error;
        if (Date.now() - begun >= patience) throw Object.assign(error, { name: 'MongoServerSelectionError' });
      }
      await new Promise((done) => setTimeout(done, 500));
    }
  }

  /**
   * Connects to a server. With a callback it tries only once, as old releases do, unless `useUnifiedTopology` is set.
   */
  static connect(url, ...words) {
    const isOld = typeof words.at(-1) === 'function' && !words[0].useUnifiedTopology;
    return eitherWay(() => new MongoClient(url).#reach(isOld ? 0 : patience))(...words);
  }

  /** Lets the client act as a database object, because `connect` returned one before version 3. */
  collection = (name) => this.db().collection(name);
  async close() {}
}

module.exports = { MongoClient, ObjectId, ObjectID: ObjectId };
