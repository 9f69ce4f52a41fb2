/* Programs of containers write to no terminal. */
module.exports = { isatty: () => false };
