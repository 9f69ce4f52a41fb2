/* The `compression` package. It compresses nothing, because simulated clients never ask for compression. */
module.exports = () => (_request, response, next) => {
  response.setHeader('Vary', 'Accept-Encoding');
  next();
};
