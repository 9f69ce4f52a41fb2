"""The `pymongo` package, a client for the simulated MongoDB."""
import json
import sys

from _site import Failure, Unknown, ask_server
from bson import ObjectId, json_util

ASCENDING, DESCENDING = 1, -1


class errors:
    PyMongoError = type("PyMongoError", (Failure,), {})
    ConfigurationError = type("ConfigurationError", (PyMongoError,), {})
    ConnectionFailure = type("ConnectionFailure", (PyMongoError,), {})
    AutoReconnect = type("AutoReconnect", (ConnectionFailure,), {})
    ServerSelectionTimeoutError = type("ServerSelectionTimeoutError", (AutoReconnect,), {})
    OperationFailure = type("OperationFailure", (PyMongoError,), {})
    DuplicateKeyError = type("DuplicateKeyError", (OperationFailure,), {})


sys.modules["pymongo.errors"] = errors


class ReturnDocument:
    BEFORE, AFTER = False, True


class Result:
    acknowledged = True

    def __init__(self, **fields):
        for name, value in fields.items():
            setattr(self, name, value)


def _keys(keys, direction=1):
    return {keys: direction} if isinstance(keys, str) else dict(keys)


class Cursor:
    def __init__(self, collection, filter=None, projection=None, skip=0, limit=0, sort=(), **options):
        projection = {name: 1 for name in projection} if isinstance(projection, list) else projection
        self._command = {"find": collection.name, "filter": filter or {}, "projection": projection or {}}
        self._database, self._rest = collection.database, None
        self.sort(sort or ()).skip(skip).limit(limit)

    def _with(self, name, value):
        self._command[name] = value
        return self

    sort = lambda self, keys, direction=1: self._with("sort", _keys(keys, direction))
    skip = lambda self, skip: self._with("skip", skip)
    limit = lambda self, limit: self._with("limit", limit)

    def __iter__(self):
        self._rest = self._rest or iter(self._database.command(self._command)["cursor"]["firstBatch"])
        return self._rest

    def __next__(self):
        return next(self.__iter__())


class _Unknown:
    """Treats an unknown attribute as a database or collection, as pymongo does. Calling such an attribute raises
    `Unknown`, because the program then meant a method that isn't simulated.
    """

    def __call__(self, *values, **named):
        raise Unknown("pymongo's %s isn't simulated" % self.name.split(".")[-1])

    def __getattr__(self, name):
        if name.startswith("_") or name in ("answer", "send"):
            raise AttributeError(name)
        return self[name]


class Collection(_Unknown):
    def __init__(self, database, name):
        self.database = database
        self.name = name

    def __getitem__(self, name):
        return Collection(self.database, self.name + "." + name)

    def _ask(self, command, **more):
        return self.database.command(command, self.name, **more)

    def insert_one(self, document):
        return Result(inserted_id=self.insert_many([document]).inserted_ids[0])

    def insert_many(self, documents, ordered=True):
        documents = list(documents)
        ids = [one.setdefault("_id", ObjectId()) for one in documents]
        self._ask("insert", documents=documents)
        return Result(inserted_ids=ids)

    def find(self, *values, **options):
        return Cursor(self, *values, **options)

    def find_one(self, filter=None, *values, **options):
        filter = filter if filter is None or isinstance(filter, dict) else {"_id": filter}
        return (list(self.find(filter, *values, **options).limit(1)) + [None])[0]

    def count_documents(self, filter):
        return self._ask("count", query=filter)["n"]

    def estimated_document_count(self):
        return self.count_documents({})

    def distinct(self, key, filter=None):
        return self._ask("distinct", key=key, query=filter or {})["values"]

    def update_one(self, filter, update, upsert=False, multi=False):
        reply = self._ask("update", updates=[{"q": filter, "u": update, "upsert": upsert, "multi": multi}])
        return Result(matched_count=reply["n"], modified_count=reply["nModified"], upserted_id=reply.get("upserted", [None])[0])

    replace_one = update_one

    def update_many(self, filter, update, upsert=False):
        return self.update_one(filter, update, upsert, True)

    def find_one_and_update(self, filter, update, projection=None, sort=(), upsert=False, return_document=False):
        found = self.find_one(filter, sort=sort)
        before = found and self.find_one(found["_id"], projection)
        made = self.update_one({"_id": found["_id"]} if found else filter, update, upsert).upserted_id
        return self.find_one({"_id": found["_id"] if found else made}, projection) if return_document else before

    def delete_one(self, filter, limit=1):
        return Result(deleted_count=self._ask("delete", deletes=[{"q": filter, "limit": limit}])["n"])

    def delete_many(self, filter):
        return self.delete_one(filter, 0)

    def create_index(self, keys, **options):
        return self._ask("createIndexes", key=_keys(keys), options=options)["name"]

    def drop(self):
        self._ask("drop")


class Database(_Unknown):
    def __init__(self, client, name):
        self.client = client
        self.name = name

    def command(self, command, value=1, **more):
        place = self.client.place
        body = dict(place, database=self.name, command=dict({command: value}, **more) if isinstance(command, str) else command)
        text = json.dumps(body, default=lambda one: json_util.default(one, False))
        failure, reply = ask_server("mongo", place["host"], place["port"], {}, text)
        if failure:
            why = "[Errno -2] Name or service not known" if failure == "unknown" else "[Errno 111] Connection refused"
            raise errors.ServerSelectionTimeoutError("%s:%d: %s" % (place["host"], place["port"], why))
        if reply.get("ok") != 1:
            if "simulated" in reply["errmsg"] or reply.get("code") == 59:
                raise Unknown(reply["errmsg"])
            error = (errors.DuplicateKeyError if reply.get("code") == 11000 else errors.OperationFailure)(reply["errmsg"])
            error.code, error.details = reply.get("code"), reply
            raise error
        return dict(json_util.read(reply), ok=1.0)

    def list_collection_names(self):
        return self.command("listCollections")["names"]

    def create_collection(self, name, **options):
        self.command("create", name)
        return self[name]

    def __getitem__(self, name):
        return Collection(self, name)

    get_collection = __getitem__


class MongoClient(_Unknown):
    def __init__(self, host="localhost", port=27017, username="", password="", **options):
        name, _, rest = (host or "localhost").split("://", 1)[-1].partition("/")
        if "@" in name:
            user, name = name.rsplit("@", 1)
            username, _, password = map(__import__("urllib.parse").parse.unquote, user.partition(":"))
        if "," in name:
            raise Unknown()
        name, _, given = name.partition(":")
        self.place = {"host": name, "port": int(given or port), "user": username or "", "password": password or ""}
        self._usual = rest.split("?")[0]

    def get_database(self, name=None):
        if not (name or self._usual):
            raise errors.ConfigurationError("No default database defined")
        return Database(self, name or self._usual)

    __getitem__ = get_database

    def get_default_database(self, default=None):
        return self[self._usual or default]

    def server_info(self):
        return self.admin.command("buildInfo")

    def list_database_names(self):
        return [one["name"] for one in self.admin.command("listDatabases")["databases"]]

    def close(self):
        pass
