"""Python's `subprocess` module. The simulation runs the commands."""
from _program import waits
from _site import ask

PIPE = -1
STDOUT = -2
DEVNULL = -3


class SubprocessError(Exception):
    pass


class CalledProcessError(SubprocessError):
    def __init__(self, returncode, cmd, output=None, stderr=None):
        super().__init__("Command '%s' returned non-zero exit status %d." % (cmd, returncode))
        self.returncode = returncode
        self.cmd = cmd
        self.output = self.stdout = output
        self.stderr = stderr


class TimeoutExpired(SubprocessError):
    pass


class CompletedProcess:
    def __init__(self, args, returncode, stdout, stderr):
        self.args = args
        self.returncode = returncode
        self.stdout = stdout
        self.stderr = stderr

    def check_returncode(self):
        if self.returncode:
            raise CalledProcessError(self.returncode, self.args, self.stdout, self.stderr)


def _wanted(args, input=None, capture_output=False, stdout=None, stderr=None, shell=False, env=None, cwd=None, **options):
    import sys

    sys.stdout.flush()
    if not shell and isinstance(args, str) and " " in args:
        raise _missing(args)
    return {
        "shell": (args if isinstance(args, str) else args[0]) if shell else None,
        "argv": [args] if isinstance(args, str) else [str(one) for one in args],
        "input": input.decode() if isinstance(input, bytes) else input,
        "env": env,
        "cwd": None if cwd is None else str(cwd),
        "shown": [number for number, place in ((1, stdout), (2, stderr)) if place is None and not capture_output],
    }


def _missing(name):
    return FileNotFoundError("[Errno 2] No such file or directory: '%s'" % name)


def _run(args, **options):
    wanted = _wanted(args, **options)
    told = yield ("command", wanted)
    if told.get("missing"):
        raise _missing(wanted["argv"][0])
    return _completed(args, told, **options)


def _completed(args, told, capture_output=False, stdout=None, stderr=None, check=False, text=False, universal_newlines=False, encoding=None, **options):
    is_text = text or universal_newlines or encoding
    outputs = []
    both = told["out"] + told["err"] if stderr == STDOUT else told["out"]
    for number, place, said in ((1, PIPE if capture_output else stdout, both), (2, PIPE if capture_output else stderr, told["err"])):
        if hasattr(place, "write"):
            place.write(said)
        outputs.append((said if is_text else said.encode()) if place == PIPE else None)
    done = CompletedProcess(args, told["status"], outputs[0], outputs[1])
    if check:
        done.check_returncode()
    return done


def _output(args, **options):
    return (yield from _run(args, stdout=PIPE, check=True, **options)).stdout


def _status(args, **options):
    return (yield from _run(args, **options)).returncode


def _checked(args, **options):
    return (yield from _run(args, check=True, **options)).returncode


def _shell(command):
    done = yield from _run(command, shell=True, stdout=PIPE, stderr=STDOUT, text=True)
    return done.returncode, done.stdout.rstrip("\n")


def _shell_output(command):
    return (yield from _shell(command))[1]


run = waits(_run)
check_output = waits(_output)
call = waits(_status)
check_call = waits(_checked)
getstatusoutput = waits(_shell)
getoutput = waits(_shell_output)


class Popen:
    """A command that runs in the background. If its input is a pipe, it starts only when `communicate` supplies that
    input.
    """

    def __init__(self, args, **options):
        self.args = args
        self.options = options
        self.returncode = self.job = None
        self.communicate = waits(self._communicate)
        self.wait = waits(self._wait)
        if options.get("stdin") != PIPE:
            self._start(None)

    def _start(self, input):
        wanted = _wanted(self.args, input=input, **self.options)
        self.job = ask("start", wanted)
        if self.job == "missing":
            raise _missing(wanted["argv"][0])

    def poll(self):
        told = self.returncode is None and self.job is not None and ask("job", self.job)
        if told:
            self.done = _completed(self.args, told, **self.options)
            self.returncode = self.done.returncode
        return self.returncode

    def _communicate(self, input=None, timeout=None):
        if self.job is None:
            self._start(input)
        last = None if timeout is None else ask("clock") + timeout
        while self.poll() is None:
            if last is not None and ask("clock") >= last:
                raise TimeoutExpired("Command '%s' timed out after %s seconds" % (self.args, timeout))
            yield ("job", [self.job, None if last is None else last - ask("clock")])
        return self.done.stdout, self.done.stderr

    def _wait(self, timeout=None):
        yield from self._communicate(timeout=timeout)
        return self.returncode

    def send_signal(self, number):
        ask("signal job", [self.job, number])

    def terminate(self):
        self.send_signal(15)

    def kill(self):
        self.send_signal(9)

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass
