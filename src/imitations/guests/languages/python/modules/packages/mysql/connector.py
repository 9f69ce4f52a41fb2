from _sql import Error, IntegrityError, OperationalError, ProgrammingError, connect_to


def _unreached(is_unknown, host, port):
    if is_unknown:
        return "2005 (HY000): Unknown MySQL server host '%s' (-2)" % host
    return "2003 (HY000): Can't connect to MySQL server on '%s:%d' (111)" % (host, port)


connect = connect_to(3306, "root", _unreached)
