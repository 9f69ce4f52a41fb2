/* Node's `net` module, with only the checks for IP addresses. */
const isIPv4 = (text) => /^(?:\d{1,3}\.){3}\d{1,3}$/.test(text);
const isIPv6 = (text) => /^[\da-f:]+:[\da-f:.]*$/i.test(text);

module.exports = { isIPv4, isIPv6, isIP: (text) => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0) };
