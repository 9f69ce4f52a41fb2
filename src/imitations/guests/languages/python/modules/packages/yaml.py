"""PyYAML, for plain data. The host parses and writes the YAML."""
from _site import ask

Loader = SafeLoader = FullLoader = Dumper = SafeDumper = None


class YAMLError(Exception):
    pass


def load_all(source, Loader=None):
    text = source.read() if hasattr(source, "read") else source
    told = ask("yaml", text.decode() if isinstance(text, bytes) else text)
    if "wrong" in told:
        raise YAMLError(told["wrong"])
    return iter(told["documents"])


def load(source, Loader=None):
    documents = list(load_all(source))
    if len(documents) > 1:
        raise YAMLError("expected a single document in the stream")
    return documents[0] if documents else None


def dump(data, stream=None, sort_keys=True, **options):
    text = ask("as yaml", [data, bool(sort_keys)])
    if stream is None:
        return text
    stream.write(text)


safe_load = full_load = load
safe_load_all = load_all
safe_dump = dump
