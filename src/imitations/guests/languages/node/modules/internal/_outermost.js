/*
 * QuickJS doesn't report unhandled rejections. Most come from a call at the start of a line, such as `main();`, so such
 * calls are rewritten to pass on their promises.
 */
const call = /^(?:(?!(?:for|if|while)\b)[\w$.]+\(|\(async\b)/;

/** Rewrites a program so that its top-level calls assign their results to the global `_outermost`. */
module.exports = (text) => {
  let [isInText, mayBegin] = [false, true];
  return text.replace(/^.+/gm, (line) => {
    const isCall = mayBegin && !isInText && call.test(line);
    if (line.replace(/\\./g, '').split('`').length % 2 === 0) isInText = !isInText;
    if (!/^\s*(?:\/\/|$)/.test(line)) mayBegin = /(?:[;})]|\*\/)\s*$/.test(line);
    return isCall ? `_outermost = ${line}` : line;
  });
};
