/* The `axios` package, an HTTP client. */
const { fetch } = require('node:http');

const make = (usual = {}) => {
  const ask = async (given, more) => {
    const options = { ...usual, ...(typeof given === 'string' ? { url: given } : given), ...more };
    const { method = 'get', data, params } = options;
    const query = params ? `?${new URLSearchParams(params)}` : '';
    const isObject = typeof data === 'object' && data !== null;
    const headers = { accept: 'application/json, text/plain, */*', ...options.headers };
    if (isObject) headers['content-type'] ??= 'application/json';
    const response = await fetch(`${options.baseURL ?? ''}${options.url}${query}`, {
      method: method.toUpperCase(),
      headers,
      body: isObject ? JSON.stringify(data) : (data ?? ''),
    });
    const text = await response.text();
    let value = text;
    try {
      value = JSON.parse(text);
    } catch {}
    const answer = {
      status: response.status,
      headers: Object.fromEntries(response.headers),
      data: value,
      config: options,
    };
    if (response.status < 400) return answer;
    throw Object.assign(new Error(`Request failed with status code ${response.status}`), { response: answer });
  };
  for (const method of ['get', 'delete', 'head']) ask[method] = (url, more) => ask({ ...more, method, url });
  for (const method of ['post', 'put', 'patch']) ask[method] = (url, data, more) => ask({ ...more, method, url, data });
  return require('./_stand-in').completed(Object.assign(ask, { request: ask, create: make }), 'axios');
};

module.exports = make();
module.exports.default = module.exports;
