/* Answers stay as they are: clients of the simulation ask for no compression. */
module.exports = () => (_request, response, next) => {
  response.setHeader('Vary', 'Accept-Encoding');
  next();
};
