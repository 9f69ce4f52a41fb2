"""The `dotenv` package: loads environment variables from a file."""
import os


def dotenv_values(dotenv_path=".env", **options):
    values = {}
    for line in open(dotenv_path) if os.path.isfile(str(dotenv_path)) else ():
        name, is_given, value = [one.strip() for one in line.replace("export ", "").partition("=")]
        if is_given and not name.startswith("#"):
            values[name] = value[1:].split(value[0])[0] if value[:1] in ("'", '"') else value.split(" #")[0].strip()
    return values


def load_dotenv(dotenv_path=".env", override=False, **options):
    os.environ.update({name: value for name, value in dotenv_values(dotenv_path).items() if override or name not in os.environ})
    return os.path.isfile(str(dotenv_path))
