import time

from _site import Unknown, ask, serve
from django import Application, get_version
import os


def execute_from_command_line(argv):
    """Serves the application for `manage.py runserver ADDRESS:PORT`. Other commands aren't simulated."""
    if argv[1:2] != ["runserver"]:
        raise Unknown()
    words = [word for word in argv[2:] if not word.startswith("-")]
    host, _, port = (words or ["127.0.0.1:8000"])[0].rpartition(":")
    host = {"": "127.0.0.1", "0": "0.0.0.0"}.get(host, host)
    application = Application()
    if "--noreload" not in argv:
        ask("reloads")
    ask("print", [2, "Watching for file changes with StatReloader\n"])
    at = time.strftime("%B %d, %Y - %H:%M:%S")
    print("Performing system checks...\n\nSystem check identified no issues (0 silenced).")
    print("%s\nDjango version %s, using settings '%s'" % (at, get_version(), os.environ.get("DJANGO_SETTINGS_MODULE")))
    print("Starting development server at http://%s:%s/\nQuit the server with CONTROL-C." % (host, port))
    serve(port, application.answer_and_tell, host, True)
