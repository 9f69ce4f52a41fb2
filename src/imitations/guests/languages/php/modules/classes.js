/* PHP's built-in classes, and those of its common extensions. */
const { pdoClass, mysqliClass, redisClass } = require('./_php/databases');

/** Creates the classes for one request. `php` returns that request's state. */
module.exports = (php) => {
  class Throwable {}
  const derived = (name, Base) => Object.defineProperty(class extends Base {}, 'name', { value: name });
  class Exception extends Throwable {
    #place = { ...php().place };
    message = '';
    code = 0;
    __construct(message = '', code = 0, previous = null) {
      Object.assign(this, { message, code, previous });
    }
    getMessage = () => this.message;
    getCode = () => this.code;
    getPrevious = () => this.previous;
    getLine = () => this.#place.line;
    getFile = () => this.#place.file;
    getTraceAsString = () => '#0 {main}';
  }
  const PDOException = derived('PDOException', Exception);
  const mysqli_sql_exception = derived('mysqli_sql_exception', Exception);

  const ofErrors = Object.fromEntries(
    [
      'Error',
      'TypeError',
      'ArgumentCountError',
      'DivisionByZeroError',
      'UnhandledMatchError',
      'RuntimeException',
      'InvalidArgumentException',
      'LogicException',
      'RedisException',
      'JsonException',
    ].map((name) => [name, derived(name, Exception)]),
  );
  class DateTime {
    __construct(given = 'now') {
      this.time = given === 'now' ? Date.now() / 1000 : Date.parse(given) / 1000;
    }
    format = (form) => php().functions.date(form, this.time);
    getTimestamp = () => Math.floor(this.time);
  }
  return {
    Throwable,
    Exception,
    ...ofErrors,
    PDOException,
    mysqli_sql_exception,
    PDO: pdoClass(PDOException),
    mysqli: mysqliClass(mysqli_sql_exception),
    Redis: redisClass(php),
    DateTime,
    stdClass: class stdClass {},
  };
};
