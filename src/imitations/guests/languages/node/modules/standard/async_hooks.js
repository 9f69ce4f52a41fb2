/* Node's `async_hooks` module. It is empty, as only debugging tools use it. */
module.exports = {};
