/* Imitates `serve` and `http-server`. Their own pages for folders and missing files aren't simulated. */
const express = require('./express');
const { existsSync } = require('./fs');

module.exports = ({ server, port, shown: { folder, isSingle } }) => {
  const root = folder ?? (server === 'http-server' && existsSync('public') ? 'public' : '.');
  const files = express.static(root);
  const unknown = (_request, response) => ask('doubts') && response.end();
  const startPage = (request, response, next) =>
    isSingle ? files({ url: '/', method: request.method }, response, next) : next();
  express().disable('x-powered-by').use(files, startPage, unknown).listen(port);
};
