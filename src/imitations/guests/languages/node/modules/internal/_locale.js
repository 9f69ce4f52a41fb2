/* Formats dates and numbers as Node does in American English and UTC. */
const withZone = (text) => text.replace(/GMT\+0000$/, '$& (Coordinated Universal Time)');
const withoutZeros = (text) => text.replace(/(^|[ /])0/g, '$1');

function mend(name, mended) {
  const plain = Date.prototype[name];
  Date.prototype[name] = function () {
    return mended(plain.call(this));
  };
}

for (const name of ['toString', 'toTimeString']) mend(name, withZone);
for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']) mend(name, withoutZeros);
Number.prototype.toLocaleString = function () {
  return String(Number(this.toFixed(3))).replace(/\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ','));
};
