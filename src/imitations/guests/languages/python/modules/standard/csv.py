"""Python's `csv` module."""


def reader(lines, delimiter=",", quotechar='"', **options):
    row, cell, is_quoted = [], "", False
    for line in lines:
        line = line.rstrip("\r\n") + "\n"
        for at, one in enumerate(line):
            if one == quotechar:
                if is_quoted or cell == "" or line[at - 1] != quotechar:
                    is_quoted = not is_quoted
                else:
                    cell += one
                    is_quoted = True
            elif is_quoted or one not in (delimiter, "\n"):
                cell += one
            else:
                row.append(cell)
                cell = ""
                if one == "\n":
                    yield row if row != [""] else []
                    row = []


def _cell(value, delimiter):
    text = "" if value is None else str(value)
    return '"' + text.replace('"', '""') + '"' if [one for one in (delimiter, '"', "\n") if one in text] else text


class writer:
    def __init__(self, file, delimiter=",", lineterminator="\r\n", **options):
        self.file = file
        self.delimiter = delimiter
        self.end = lineterminator

    def writerow(self, row):
        self.file.write(self.delimiter.join([_cell(one, self.delimiter) for one in row]) + self.end)

    def writerows(self, rows):
        for row in rows:
            self.writerow(row)


class DictReader:
    def __init__(self, lines, fieldnames=None, **options):
        self.rows = reader(lines, **options)
        self.fieldnames = fieldnames or next(self.rows, None)

    def __iter__(self):
        for row in self.rows:
            if row:
                yield dict(zip(self.fieldnames, row))


class DictWriter(writer):
    def __init__(self, file, fieldnames, **options):
        super().__init__(file, **options)
        self.fieldnames = fieldnames

    def writeheader(self):
        self.writerow(self.fieldnames, False)

    def writerow(self, row, is_named=True):
        super().writerow([row.get(one, "") for one in self.fieldnames] if is_named else row)
