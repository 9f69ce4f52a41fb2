"""Python's interactive prompt, which runs each statement and prints the value of each expression."""
import sys

from _program import report
from _site import Unknown, ask


def _run(text, scope):
    try:
        code = compile(text, "<stdin>", "eval")
    except SyntaxError:
        return exec(compile(text, "<stdin>", "exec"), scope)
    value = eval(code, scope)
    if value is not None:
        scope["_"] = value
        print(repr(value))


def converse():
    scope = {"__name__": "__main__"}
    print('Python %s on linux\nType "help", "copyright", "credits" or "license" for more information.' % sys.version)
    while True:
        try:
            sys.stdout.flush()
            text = (yield ("statement", None)).get("text")
            if text is None:
                return print()
            if text.strip() in ("exit", "quit"):
                return
            _run(text, scope)
        except KeyboardInterrupt:
            print("\nKeyboardInterrupt")
        except Unknown as error:
            print("# The simulation can't run this statement: %s" % error)
        except Exception as error:
            sys.stderr.write(ask("traceback", report(error))["text"])
