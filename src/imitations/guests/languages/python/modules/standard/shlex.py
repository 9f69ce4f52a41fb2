"""Python's `shlex` module, which splits and quotes shell arguments."""


def split(text):
    words, word, quote = [], None, ""
    marks = iter(text)
    for one in marks:
        if one == "\\" and quote != "'":
            word = (word or "") + next(marks, "")
        elif quote:
            quote, word = ("", word) if one == quote else (quote, word + one)
        elif one in "'\"":
            quote, word = one, word or ""
        elif one in " \t\n":
            words += [] if word is None else [word]
            word = None
        else:
            word = (word or "") + one
    return words + ([] if word is None else [word])


def quote(text):
    return "'" + text.replace("'", "'\"'\"'") + "'"


def join(words):
    return " ".join([quote(one) for one in words])
