/* Month names, day names and zero padding, for formatting dates. */
module.exports = {
  months: 'January February March April May June July August September October November December'.split(' '),
  days: 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' '),
  pad: (value, size = 2) => String(value).padStart(size, '0'),
};
