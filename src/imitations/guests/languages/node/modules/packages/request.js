/* The `request` package, an HTTP client with callbacks. */
const { fetch } = require('node:http');

const send = (given, more, done = more) => {
  const options = { ...(typeof given === 'string' ? { url: given } : given), ...(more !== done && more) };
  const { url, uri = url, method = 'GET', json, headers = {}, body = '' } = options;
  const sent = typeof json === 'object' ? json : body;
  const isText = typeof sent === 'string';
  const told = async () => {
    const type = isText ? {} : { 'content-type': 'application/json' };
    const answer = await fetch(uri, {
      method,
      headers: { ...type, ...headers },
      body: isText ? sent : JSON.stringify(sent),
    });
    const text = await answer.text();
    let value = text;
    try {
      if (json) value = JSON.parse(text);
    } catch {}
    return { statusCode: answer.status, headers: Object.fromEntries(answer.headers), body: value };
  };
  told().then(
    (answer) => done?.(null, answer, answer.body),
    (error) => done?.(error),
  );
};
for (const method of ['get', 'post', 'put', 'patch', 'delete'])
  send[method] = (given, more, done = more) =>
    send(given, { ...(typeof more === 'object' && more), method: method.toUpperCase() }, done);

module.exports = send;
