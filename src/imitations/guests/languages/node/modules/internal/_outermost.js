/* The interpreter doesn't report broken promises. Most come from a call that begins a line, as `main();`, so these calls hand theirs over. */
const call = /^(?:(?!(?:for|if|while)\b)[\w$.]+\(|\(async\b)/;

/** A program whose outermost calls give their results to the global `_outermost`. */
module.exports = (text) => {
  let [isInText, mayBegin] = [false, true];
  return text.replace(/^.+/gm, (line) => {
    const isCall = mayBegin && !isInText && call.test(line);
    if (line.replace(/\\./g, '').split('`').length % 2 === 0) isInText = !isInText;
    if (!/^\s*(?:\/\/|$)/.test(line)) mayBegin = /(?:[;})]|\*\/)\s*$/.test(line);
    return isCall ? `_outermost = ${line}` : line;
  });
};
