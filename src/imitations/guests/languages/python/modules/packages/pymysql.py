from _sql import Error, Error as MySQLError, IntegrityError, OperationalError, ProgrammingError, connect_to


class cursors:
    DictCursor = dict


def _unreached(is_unknown, host, _):
    why = "[Errno -2] Name or service not known" if is_unknown else "[Errno 111] Connection refused"
    return """(2003, "Can't connect to MySQL server on '%s' (%s)")""" % (host, why)


connect = connect_to(3306, "root", _unreached)
