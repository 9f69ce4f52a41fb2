/* Go's `time` package. */
const { days, months, pad } = require('./_calendar');
const { _Duration: Duration, Channel } = require('./_go/values');

const second = 1e9;

/** Go's `time.Time`. Layouts for `Format` use the reference time of January 2, 2006, 15:04:05. */
class Time {
  constructor(value = Date.now()) {
    Object.defineProperty(this, 'date', { value: new Date(value) });
  }

  Format(form) {
    const { date } = this;
    const parts = {
      2006: date.getUTCFullYear(),
      January: months[date.getUTCMonth()],
      Jan: months[date.getUTCMonth()].slice(0, 3),
      Monday: days[date.getUTCDay()],
      Mon: days[date.getUTCDay()].slice(0, 3),
      MST: 'UTC',
      'Z07:00': 'Z',
      '-0700': '+0000',
      15: pad(date.getUTCHours()),
      '03': pad(date.getUTCHours() % 12 || 12),
      '04': pad(date.getUTCMinutes()),
      '05': pad(date.getUTCSeconds()),
      '01': pad(date.getUTCMonth() + 1),
      '02': pad(date.getUTCDate()),
      '-07:00': '+00:00',
      '06': pad(date.getUTCFullYear() % 100),
      _2: String(date.getUTCDate()).padStart(2),
      1: date.getUTCMonth() + 1,
      2: date.getUTCDate(),
      3: date.getUTCHours() % 12 || 12,
      4: date.getUTCMinutes(),
      5: date.getUTCSeconds(),
      pm: date.getUTCHours() < 12 ? 'am' : 'pm',
      PM: date.getUTCHours() < 12 ? 'AM' : 'PM',
    };
    const fraction = (part) => {
      const digits = `.${pad(date.getUTCMilliseconds(), 3)}`.padEnd(10, '0').slice(0, part.length);
      return part[1] === '9' ? digits.replace(/\.?0*$/, '') : digits;
    };
    const marks = /2006|January|Jan|Monday|Mon|MST|Z07:00|-07:?00|15|0[1-6]|_2(?!006)|[1-5]|PM|pm|\.(?:0+|9+)(?!\d)/g;
    return form.replace(marks, (part) => parts[part] ?? fraction(part));
  }

  String = () => this.Format('2006-01-02 15:04:05.999999999 -0700 MST');
  toJSON = () => this.Format(module.exports.RFC3339Nano);
  Unix = () => Math.floor(this.date / 1000);
  UnixNano = () => this.date * 1e6;
  UTC = () => this;
  Local = () => this;
  Add = (duration) => new Time(this.date.getTime() + duration / 1e6);
  Sub = (other) => new Duration((this.date - other.date) * 1e6);
  Year = () => this.date.getUTCFullYear();
}

/** Creates a channel that receives the time after a delay, repeatedly if `start` is `setInterval`. */
function timer(start, duration) {
  const C = new Channel(1);
  const own = start(() => C.values.length === 0 && C.send(new Time()), duration / 1e6);
  return { C, Stop: () => clearTimeout(own) };
}

module.exports = {
  Nanosecond: 1,
  Microsecond: 1e3,
  Millisecond: 1e6,
  Second: second,
  Minute: 60 * second,
  Hour: 3600 * second,
  RFC3339: '2006-01-02T15:04:05Z07:00',
  RFC3339Nano: '2006-01-02T15:04:05.999999999Z07:00',
  RFC822: '02 Jan 06 15:04 MST',
  RFC850: 'Monday, 02-Jan-06 15:04:05 MST',
  UnixDate: 'Mon Jan _2 15:04:05 MST 2006',
  DateTime: '2006-01-02 15:04:05',
  Kitchen: '3:04PM',
  RFC1123: 'Mon, 02 Jan 2006 15:04:05 MST',
  Sleep: (duration) => new Promise((done) => setTimeout(done, duration / 1e6)),
  After: (duration) => timer(setTimeout, duration).C,
  Tick: (duration) => timer(setInterval, duration).C,
  NewTimer: (duration) => timer(setTimeout, duration),
  NewTicker: (duration) => timer(setInterval, duration),
  Now: () => new Time(),
  Since: (then) => then && new Time().Sub(then),
  Duration: Number,
  Time,
};
