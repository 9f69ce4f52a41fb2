"""Python's `glob` module, which finds files by pattern."""
import fnmatch
import os


def found_below(folder, parts, shows_hidden):
    if not parts:
        return [folder] if folder and os.path.exists(folder) else []
    part, rest = parts[0], parts[1:]
    if not any(one in part for one in "*?["):
        return found_below(os.path.join(folder, part), rest, shows_hidden)
    if not os.path.isdir(folder or "."):
        return []
    names = [one for one in os.listdir(folder or ".") if shows_hidden or one[0] != "." or part[0] == "."]
    paths = [os.path.join(folder, one) for one in names if part == "**" or fnmatch.fnmatch(one, part)]
    if part != "**":
        return [one for path in paths for one in found_below(path, rest, shows_hidden)]
    deeper = [found_below(path, parts, shows_hidden) if os.path.isdir(path) else [path] * (not rest) for path in paths]
    return sum(deeper, found_below(folder, rest, shows_hidden))


def glob(pathname, recursive=False):
    pattern = str(pathname) if recursive else str(pathname).replace("**", "*")
    return found_below("/" * pattern.startswith("/"), pattern.lstrip("/").split("/"), False)


def iglob(pathname, recursive=False):
    return iter(glob(pathname, recursive))
