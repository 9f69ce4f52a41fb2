"""Python's `pathlib` module."""
import os


class Path:
    def __init__(self, *parts):
        whole = os.path.join("", *parts)
        self.root = self.anchor = "/" * whole.startswith("/")
        self._names = [one for one in whole.split("/") if one not in ("", ".")]
        self.parts = tuple(list(self.root) + self._names)
        self.name = "".join(self._names[-1:])
        self.stem, self.suffix = os.path.splitext(self.name)

    @classmethod
    def cwd(cls):
        return cls(os.getcwd())

    @classmethod
    def home(cls):
        return cls("~").expanduser()

    def __str__(self):
        return self.root + "/".join(self._names) or "."

    as_posix = __fspath__ = __str__

    def __repr__(self):
        return "PosixPath(%r)" % str(self)

    def __eq__(self, other):
        return isinstance(other, Path) and self.parts == other.parts

    def __lt__(self, other):
        return self.parts < other.parts

    def __gt__(self, other):
        return self.parts > other.parts

    def __hash__(self):
        return hash(str(self))

    def joinpath(self, *others):
        return Path(self, *others)

    __truediv__ = joinpath

    def __rtruediv__(self, other):
        return Path(other, self)

    @property
    def parent(self):
        return Path(self.root, *self._names[:-1])

    @property
    def parents(self):
        return [Path(self.root, *self._names[:size]) for size in range(len(self._names) - 1, -1, -1)]

    @property
    def suffixes(self):
        return ["." + one for one in self.name.lstrip(".").split(".")[1:]]

    def with_name(self, name):
        return self.parent / name

    def with_suffix(self, suffix):
        return self.with_name(self.stem + suffix)

    def is_absolute(self):
        return self.root == "/"

    def is_relative_to(self, other):
        return Path(other) in [self] + self.parents

    def relative_to(self, other):
        if not self.is_relative_to(other):
            raise ValueError("%r is not in the subpath of %r" % (str(self), str(other)))
        return Path(*self.parts[len(Path(other).parts) :])

    def absolute(self):
        return Path(os.getcwd(), self)

    def resolve(self, strict=False):
        return Path(os.path.abspath(self))

    def expanduser(self):
        return Path(os.path.expanduser(self))

    def stat(self):
        return os.stat(self)

    def exists(self):
        return os.path.exists(str(self))

    def is_dir(self):
        return os.path.isdir(str(self))

    def is_file(self):
        return os.path.isfile(str(self))

    def open(self, mode="r", *rest, **options):
        return open(self, mode)

    def read_text(self, encoding=None, errors=None):
        return self.open().read()

    def read_bytes(self):
        return self.open("rb").read()

    def write_text(self, data, encoding=None, errors=None, newline=None):
        with self.open("w") as file:
            return file.write(data)

    write_bytes = write_text

    def touch(self, mode=0o666, exist_ok=True):
        self.open("a" if exist_ok else "x").close()

    def mkdir(self, mode=0o777, parents=False, exist_ok=False):
        os.makedirs(self, exist_ok=exist_ok)

    def chmod(self, mode):
        os.chmod(self, mode)

    def unlink(self, missing_ok=False):
        if not missing_ok or self.exists():
            os.remove(self)

    def rmdir(self):
        os.rmdir(self)

    def rename(self, target):
        os.rename(self, target)
        return Path(target)

    replace = rename

    def iterdir(self):
        return iter([self / one for one in os.listdir(self)])

    def glob(self, pattern):
        from glob import found_below

        return iter([Path(one) for one in found_below(str(self), pattern.split("/"), True)])

    def rglob(self, pattern):
        return self.glob("**/" + pattern)


PurePath = PosixPath = PurePosixPath = Path
