"""The Docker SDK for Python, implemented by running `docker` commands."""
import json
import sys
from collections import namedtuple

import subprocess
from shlex import split
from _program import waits
from _site import Unknown


class DockerException(Exception):
    pass


class APIError(DockerException):
    def __init__(self, message):
        super().__init__(message)
        self.explanation = message


class NotFound(APIError):
    pass


class ImageNotFound(NotFound):
    pass


class errors:
    DockerException = DockerException
    APIError = APIError
    NotFound = NotFound
    ImageNotFound = ImageNotFound


sys.modules["docker.errors"] = errors


class Engine:
    """The Docker engine that a client talks to, through the `docker` command."""

    def __init__(self, url):
        scheme, _, self.host = (url or "").rstrip("/").partition("://")
        self.scheme = {"ssh": "ssh", "tcp": "tcp", "http": "tcp", "https": "tcp"}.get(scheme)
        self.command = ["docker"] + (["-H", self.scheme + "://" + self.host] if self.scheme else [])

    def run(self, *words):
        done = yield from subprocess._run(self.command + [str(one) for one in words], capture_output=True, text=True)
        if done.returncode:
            message = done.stderr.strip().split("\n")[0].replace("Error response from daemon: ", "")
            raise (NotFound if "o such" in message or "not found" in message else APIError)(message)
        return done

    def docker(self, *words):
        return (yield from self.run(*words)).stdout

    def told(self, *words):
        return json.loads((yield from self.docker(*words)))

    def info(self):
        return (yield from self.told("info", "--format", "{{json .}}"))

    def version(self):
        return (yield from self.told("version", "--format", "{{json .Server}}"))

    def ping(self):
        yield from self.version()
        return True


def _filters(filters):
    words = []
    for name, value in (filters or {}).items():
        for one in value if isinstance(value, list) else [value]:
            words += ["--filter", "%s=%s" % (name, str(one).lower() if isinstance(one, bool) else one)]
    return words


ExecResult = namedtuple("ExecResult", ("exit_code", "output"))


class Thing:
    """A Docker object, such as a container or service, with its `inspect` data."""

    def __init__(self, engine, kind, attrs):
        self.engine = engine
        self.kind = kind
        self.attrs = attrs
        self.id = attrs.get("ID") or attrs.get("Id") or attrs.get("Name") or ""
        self.short_id = self.id[:12]
        spec = attrs.get("Spec") or {}
        self.name = (spec.get("Name") or attrs.get("Name") or "").lstrip("/")
        self.labels = spec.get("Labels") or (attrs.get("Config") or {}).get("Labels") or attrs.get("Labels") or {}
        state = attrs.get("State")
        self.status = state["Status"] if isinstance(state, dict) else None
        self.tags = attrs.get("RepoTags") or []
        if kind == "container":
            name = attrs["Config"]["Image"]
            self.image = Thing(engine, "image", {"Id": attrs["Image"], "RepoTags": [name if ":" in name.split("/")[-1] else name + ":latest"]})
        for name in ("reload", "remove", "stop", "start", "restart", "kill", "logs", "exec_run", "tasks", "scale", "update", "force_update", "stats", "wait"):
            setattr(self, name, waits(getattr(self, "_" + name)))

    def __repr__(self):
        title = {"node": "Node", "service": "Service", "container": "Container", "network": "Network", "image": "Image"}.get(self.kind, "Thing")
        return "<%s: %s>" % (title, self.tags if self.kind == "image" else self.short_id)

    def _reload(self):
        self.__init__(self.engine, self.kind, (yield from self.engine.told(self.kind, "inspect", self.id))[0])

    def _remove(self, force=False, **options):
        yield from self.engine.docker(self.kind, "rm", *(["-f"] if force else []) + [self.id])

    def _plain(self, command):
        yield from self.engine.docker(self.kind, command, self.id)

    def _stop(self, **options):
        yield from self._plain("stop")

    def _start(self):
        yield from self._plain("start")

    def _restart(self, **options):
        yield from self._plain("restart")

    def _kill(self, **options):
        yield from self._plain("kill")

    def _logs(self, stream=False, timestamps=False, tail="all", **options):
        is_service = self.kind == "service"
        words = ["--tail", tail if isinstance(tail, int) and tail >= 0 else "all"] + ["-t"] * bool(timestamps) + ["--raw"] * is_service
        for name in ("since", "until"):
            moment = options.get(name)
            if moment:
                words += ["--" + name, moment.timestamp() if hasattr(moment, "timestamp") else moment]
        done = yield from self.engine.run(self.kind, "logs", *words + [self.id])
        text = "".join([said for name, said in (("stdout", done.stdout), ("stderr", done.stderr)) if options.get(name, not is_service)])
        return iter([line.encode() for line in text.splitlines(True)]) if stream or is_service else text.encode()

    def _exec_run(self, cmd, **options):
        words = ["sh", "-c", cmd] if isinstance(cmd, str) else cmd
        done = yield from subprocess._run(self.engine.command + ["exec", self.id] + words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        return ExecResult(done.returncode, done.stdout)

    def _wait(self, **options):
        return {"StatusCode": int((yield from self.engine.docker("wait", self.id)).strip()), "Error": None}

    def _stats(self, stream=True, **options):
        if stream:
            raise Unknown()
        scheme, host = self.engine.scheme, self.engine.host
        way = ["curl", "-s"] + ([] if scheme == "tcp" else ["--unix-socket", "/var/run/docker.sock"])
        url = "http://%s/containers/%s/stats?stream=false" % (host if scheme == "tcp" else "docker", self.id)
        done = yield from subprocess._run((["ssh", "-n", host] if scheme == "ssh" else []) + way + [url], capture_output=True)
        return json.loads(done.stdout)

    def _tasks(self, filters=None):
        words = _filters({name: value for name, value in (filters or {}).items() if name != "service"})
        names = (yield from self.engine.docker("service", "ps", "-q", "--no-trunc", *words + [self.id])).split()
        return (yield from self.engine.told("inspect", "--type", "task", *names)) if names else []

    def _scale(self, replicas):
        yield from self.engine.docker("service", "scale", "-d", "%s=%d" % (self.name, replicas))
        return True

    def _force_update(self):
        yield from self.engine.docker("service", "update", "-d", "--force", self.name)
        return True

    def _update(self, image=None, **options):
        if options:
            raise Unknown()
        yield from self.engine.docker("service", "update", "-d", *(["--image", image] if image else []) + [self.name])


class Things:
    """The collection of all Docker objects of one kind, such as `client.containers`."""

    def __init__(self, engine, kind):
        self.engine = engine
        self.kind = kind
        for name in ("list", "get", "create", "run", "pull", "prune"):
            setattr(self, name, waits(getattr(self, "_" + name)))

    def _list(self, all=False, filters=None, **options):
        words = (["-a"] if all else []) + _filters(filters)
        ids = (yield from self.engine.docker(self.kind, "ls", "-q", *words)).split()
        return [Thing(self.engine, self.kind, one) for one in (yield from self.engine.told(self.kind, "inspect", *ids))] if ids else []

    def _get(self, name=None, **options):
        name = name or list(options.values())[0]
        return Thing(self.engine, self.kind, (yield from self.engine.told(self.kind, "inspect", name))[0])

    def _words(self, image, command, options):
        """Converts the options of a new container or service to command-line arguments."""
        words = []
        for name, value in options.items():
            if name in ("detach", "remove", "tty", "privileged"):
                flag = {"detach": "-d", "remove": "--rm", "tty": "-t"}.get(name, "--" + name)
                words += [flag] if value else []
            elif name in ("environment", "env"):
                pairs = ["%s=%s" % one for one in value.items()] if isinstance(value, dict) else value
                for one in pairs:
                    words += ["--env", one]
            elif name == "ports" and self.kind == "container":
                for inner, outer in value.items():
                    words += ["--publish", "%s:%s" % (outer, inner)]
            elif name in ("networks", "constraints", "labels"):
                pairs = ["%s=%s" % one for one in value.items()] if isinstance(value, dict) else value
                for one in pairs:
                    words += ["--" + name[:-1], one]
            elif name in ("name", "network", "hostname", "replicas", "user", "entrypoint", "mem_limit", "working_dir", "cpuset_cpus"):
                words += ["--" + {"mem_limit": "memory", "working_dir": "workdir"}.get(name, name.replace("_", "-")), value]
            elif name == "volumes" and self.kind == "container":
                for place in value:
                    inner = place if isinstance(value, list) else "%s:%s:%s" % (place, value[place]["bind"], value[place].get("mode", "rw"))
                    words += ["--volume", inner]
            elif name == "restart_policy" and self.kind == "container":
                words += ["--restart", value["Name"]]
            elif name in ("stdout", "stderr"):
                pass
            elif name == "endpoint_spec":
                for outer, inner in value.ports.items():
                    words += ["--publish", "%s:%s" % (outer, inner)]
            elif name == "mode":
                words += ["--mode", value.mode] + (["--replicas", value.replicas] if value.replicas else [])
            else:
                raise Unknown()
        command = split(command) if isinstance(command, str) else command
        return words + [image] + (command or [])

    def _create(self, image=None, command=None, **options):
        if self.kind in ("secret", "config"):
            data = options["data"]
            done = yield from subprocess._run(
                self.engine.command + [self.kind, "create", image or options["name"], "-"], input=data, capture_output=True, text=True, check=True
            )
            return (yield from self._get(done.stdout.strip()))
        image = image or options["name"]
        if self.kind in ("network", "volume"):
            words = ["--driver", options["driver"]] if options.get("driver") else []
            made = yield from self.engine.docker(self.kind, "create", *words + ["--attachable"] * bool(options.get("attachable")) + [image])
        elif self.kind == "service":
            made = yield from self.engine.docker("service", "create", "-q", "-d", *self._words(image, command, options))
        else:
            made = yield from self.engine.docker("container", "create", *self._words(image, command, options))
        return (yield from self._get(made.strip().split("\n")[-1]))

    def _run(self, image, command=None, **options):
        out = yield from self.engine.docker("run", "-q", *self._words(image, command, options))
        return (yield from self._get(out.strip())) if options.get("detach") else out.encode()

    def _pull(self, name, tag=None, **options):
        name = name + ":" + tag if tag else name
        yield from self.engine.docker("pull", "-q", name)
        return (yield from self._get(name))

    def _prune(self, filters=None):
        filters = dict(filters or {})
        words = ["-a"] if str(filters.pop("dangling", True)).lower() in ("false", "0") else []
        lines = (yield from self.engine.docker(self.kind, "prune", "-f", *words + _filters(filters))).split("\n")
        gone = [line for line in lines if line and not line.startswith("Deleted ") and not line.startswith("Total ")]
        if self.kind == "image":
            gone = [{line[0].upper() + line[1:].split(": ")[0]: line.split(": ")[1]} for line in gone]
        told = {self.kind[0].upper() + self.kind[1:] + "sDeleted": gone or ([] if self.kind == "volume" else None)}
        for line in lines:
            if line.startswith("Total "):
                size = line.split()[-1][:-1]
                told["SpaceReclaimed"] = round(float(size.rstrip("kMGT")) * 1000 ** ("kMGT".find(size[-1]) + 1))
        return told


class Swarm:
    def __init__(self, engine):
        self.engine = engine
        for name in ("init", "leave", "reload"):
            setattr(self, name, waits(getattr(self, "_" + name)))

    def _init(self, advertise_addr=None, **options):
        yield from self.engine.docker("swarm", "init", *(["--advertise-addr", advertise_addr] if advertise_addr else []))
        return (yield from self.engine.docker("info", "--format", "{{.Swarm.NodeID}}")).strip()

    def _leave(self, force=False):
        yield from self.engine.docker("swarm", "leave", *(["--force"] if force else []))
        return True

    def _reload(self):
        self.attrs = (yield from self.engine.told("info", "--format", "{{json .Swarm.Cluster}}"))
        self.attrs["JoinTokens"] = {}
        for role in ("worker", "manager"):
            self.attrs["JoinTokens"][role[:1].upper() + role[1:]] = (yield from self.engine.docker("swarm", "join-token", "-q", role)).strip()


class DockerClient:
    def __init__(self, base_url=None, **options):
        engine = Engine(base_url)
        for kind in ("node", "service", "container", "network", "image", "volume", "secret", "config"):
            setattr(self, kind + "s", Things(engine, kind))
        self.swarm = Swarm(engine)
        self.info = waits(engine.info)
        self.version = waits(engine.version)
        self.ping = waits(engine.ping)

    def close(self):
        pass


def from_env(**options):
    return DockerClient()


class types:
    class EndpointSpec:
        def __init__(self, mode=None, ports=None):
            self.ports = ports or {}

    class ServiceMode:
        def __init__(self, mode, replicas=None):
            self.mode = mode
            self.replicas = replicas


sys.modules["docker.types"] = types
