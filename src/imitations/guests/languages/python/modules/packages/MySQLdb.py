from pymysql import Error, OperationalError, ProgrammingError, connect
