"""Python's `argparse` module, which parses a program's options and arguments."""
import sys

SUPPRESS = "==SUPPRESS=="


class ArgumentDefaultsHelpFormatter:
    pass


RawDescriptionHelpFormatter = RawTextHelpFormatter = ArgumentDefaultsHelpFormatter


class Namespace:
    def __init__(self, **values):
        for name in values:
            setattr(self, name, values[name])

    def __repr__(self):
        return "Namespace(%s)" % ", ".join(["%s=%r" % one for one in self.__dict__.items()])


class Argument:
    def __init__(self, names, action="store", nargs=None, const=None, default=None, type=None, choices=None, required=False, help="", metavar=None, dest=None, version=""):
        long = [one for one in names if one.startswith("--")] or names
        self.names = names
        self.dest = dest or long[0].lstrip("-").replace("-", "_")
        self.is_option = names[0].startswith("-")
        self.action = action
        self.nargs = nargs
        self.const = const
        self.default = {"store_true": False, "store_false": True}.get(action) if default is None else default
        self.type = type
        self.choices = choices
        self.required = required
        self.help = help or ""
        self.version = version
        self.takes = action in ("store", "append")
        name = "{" + ",".join([str(one) for one in choices]) + "}" if choices else self.dest.upper() if self.is_option else self.dest
        self.title = metavar or self.dest
        self.metavar = metavar or name

    def shown(self):
        if not self.is_option:
            return {"?": "[%s]", "*": "[%s ...]", "+": "%s [%s ...]" % (self.metavar, self.metavar)}.get(self.nargs, "%s").replace("%s", self.metavar)
        text = self.names[0] + (" " + self.metavar if self.takes else "")
        return text if self.required else "[" + text + "]"


class ArgumentParser:
    def __init__(self, prog=None, description=None, epilog=None, **options):
        self.prog = prog or sys.argv[0].split("/")[-1]
        self.description = description
        self.epilog = epilog
        self.arguments = []
        self.commands = None
        self.values = {}

    def add_argument(self, *names, **options):
        self.arguments.append(Argument(names, **options))

    def add_argument_group(self, *names, **options):
        return self

    def add_mutually_exclusive_group(self, **options):
        return self

    def set_defaults(self, **values):
        self.values.update(values)

    def add_subparsers(self, dest=None, required=False, **options):
        self.commands = {}
        self.command = dest
        self.needs = required
        return self

    def add_parser(self, name, **options):
        self.commands[name] = ArgumentParser(prog=self.prog + " " + name, description=options.get("description"))
        return self.commands[name]

    def format_usage(self):
        options = [one.shown() for one in self.arguments if one.is_option]
        rest = [one.shown() for one in self.arguments if not one.is_option]
        if self.commands is not None:
            rest.append("{" + ",".join(self.commands) + "} ...")
        return "usage: " + " ".join([self.prog, "[-h]"] + options + rest) + "\n"

    def format_help(self):
        text = self.format_usage()
        if self.description:
            text += "\n" + self.description + "\n"
        rows = [(one.metavar, one.help) for one in self.arguments if not one.is_option]
        options = [("-h, --help", "show this help message and exit")]
        for one in self.arguments:
            if one.is_option:
                options.append((", ".join([name + (" " + one.metavar if one.takes else "") for name in one.names]), one.help))
        for title, lines in (("positional arguments", rows), ("options", options)):
            if lines:
                text += "\n" + title + ":\n"
            for name, told in lines:
                text += "  " + name + (" " * (22 - len(name)) if len(name) < 21 else "\n" + " " * 24) + told + "\n"
        return text + ("\n" + self.epilog + "\n" if self.epilog else "")

    def print_help(self, file=None):
        (file or sys.stdout).write(self.format_help())

    def print_usage(self, file=None):
        (file or sys.stdout).write(self.format_usage())

    def error(self, message):
        sys.stderr.write(self.format_usage() + "%s: error: %s\n" % (self.prog, message))
        sys.exit(2)

    def value(self, argument, word):
        name = "/".join(argument.names) if argument.is_option else argument.title
        try:
            value = argument.type(word) if argument.type else word
        except (ValueError, TypeError):
            self.error("argument %s: invalid %s value: %r" % (name, getattr(argument.type, "__name__", ""), word))
        if argument.choices and value not in argument.choices:
            self.error("argument %s: invalid choice: %r (choose from %s)" % (name, word, ", ".join([str(one) for one in argument.choices])))
        return value

    def parse_known_args(self, words=None):
        words = list(sys.argv[1:] if words is None else words)
        found = dict([(one.dest, one.default) for one in self.arguments])
        found.update(self.values)
        rest, unknown, given = [], [], set()
        while words:
            word = words.pop(0)
            if word in ("-h", "--help"):
                self.print_help()
                sys.exit(0)
            if not word.startswith("-") or word == "-" or word[1:2].isdigit():
                rest.append(word)
                if self.commands is not None and len(rest) > len([one for one in self.arguments if not one.is_option]):
                    break
                continue
            name, equal, value = word.partition("=")
            options = [one for one in self.arguments if one.is_option]
            argument = ([one for one in options if name in one.names] or [None])[0]
            if argument is None and word[1:2] != "-":
                argument = ([one for one in options if word[:2] in one.names] or [None])[0]
                if argument:
                    equal, value = "=", word[2:]
            if argument is None:
                unknown.append(word)
                continue
            given.add(argument.dest)
            if argument.action == "version":
                print(argument.version)
                sys.exit(0)
            if not argument.takes:
                fixed = {"store_true": True, "store_false": False, "store_const": argument.const}
                found[argument.dest] = (found[argument.dest] or 0) + 1 if argument.action == "count" else fixed[argument.action]
                continue
            values = [value] if equal else []
            many = argument.nargs in ("*", "+") or isinstance(argument.nargs, int)
            while words and not equal and not (words[0].startswith("-") and not words[0][1:2].isdigit()) and (many or not values):
                values.append(words.pop(0))
            if not values and argument.nargs not in ("*", "?"):
                self.error("argument %s: expected one argument" % "/".join(argument.names))
            values = [self.value(argument, one) for one in values]
            value = values if many else values[0] if values else argument.const
            found[argument.dest] = (found[argument.dest] or []) + [value] if argument.action == "append" else value
        missing = []
        for argument in [one for one in self.arguments if not one.is_option]:
            if argument.nargs in ("*", "+"):
                if rest or argument.nargs == "+":
                    found[argument.dest] = [self.value(argument, one) for one in rest]
                if not rest and argument.nargs == "+":
                    missing.append(argument.metavar)
                rest = []
            elif rest:
                found[argument.dest] = self.value(argument, rest.pop(0))
            elif argument.nargs != "?":
                missing.append(argument.metavar)
        missing += ["/".join(one.names) for one in self.arguments if one.required and one.dest not in given]
        if self.commands is not None:
            name = rest.pop(0) if rest else None
            if self.command:
                found[self.command] = name
            if name is None and self.needs:
                missing.append(self.command or "{" + ",".join(self.commands) + "}")
            elif name is not None and name not in self.commands:
                self.error("argument %s: invalid choice: %r (choose from %s)" % (self.command or "command", name, ", ".join(self.commands)))
            elif name is not None:
                found.update(self.commands[name].parse_args(words).__dict__)
        if missing:
            self.error("the following arguments are required: " + ", ".join(missing))
        return Namespace(**found), unknown + rest

    def parse_args(self, words=None):
        found, unknown = self.parse_known_args(words)
        if unknown:
            self.error("unrecognized arguments: " + " ".join(unknown))
        return found
