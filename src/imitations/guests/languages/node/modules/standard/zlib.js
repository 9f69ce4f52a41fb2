/* Nothing is compressed here. */
module.exports = {};
