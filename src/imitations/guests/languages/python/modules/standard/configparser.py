"""Python's `configparser` module, which reads INI files."""


class Section(dict):
    def getint(self, name, fallback=None):
        return int(self[name]) if name in self else fallback

    def getboolean(self, name, fallback=None):
        return self[name].lower() in ("1", "yes", "true", "on") if name in self else fallback


class ConfigParser:
    def __init__(self, *_, **options):
        self.all = {}
        self.optionxform = lambda name: name.lower()

    def read(self, names, encoding=None):
        found = []
        for name in [names] if isinstance(names, str) else names:
            try:
                with open(name) as file:
                    self.read_string(file.read())
                found.append(name)
            except OSError:
                pass
        return found

    def read_string(self, text):
        section = None
        for line in text.splitlines():
            line = line.strip()
            if line.startswith("[") and line.endswith("]"):
                section = self.all.setdefault(line[1:-1], Section())
            elif line and line[0] not in "#;":
                at = min([line.find(one) for one in "=:" if one in line])
                section[self.optionxform(line[:at].strip())] = line[at + 1 :].strip()

    def sections(self):
        return [one for one in self.all if one != "DEFAULT"]

    def has_section(self, name):
        return name in self.all

    def has_option(self, section, name):
        return name in self.all.get(section, {})

    def get(self, section, name, fallback=None, **options):
        return self.all.get(section, {}).get(self.optionxform(name), fallback)

    def getint(self, section, name, fallback=None):
        return int(self.get(section, name, fallback))

    def __getitem__(self, name):
        return self.all[name]

    def __contains__(self, name):
        return name in self.all


RawConfigParser = ConfigParser
