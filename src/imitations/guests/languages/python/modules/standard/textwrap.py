"""Python's `textwrap` module, with only `dedent` and `indent`."""


def dedent(text):
    lines = [line if line.strip() else "" for line in text.split("\n")]
    indents = [len(line) - len(line.lstrip()) for line in lines if line]
    return "\n".join([line[min(indents) :] if line else "" for line in lines])


def indent(text, prefix):
    return "".join([(prefix if line.strip() else "") + line for line in text.splitlines(True)])
