/* Sends a request to a server that isn't a web server, such as a database. */
module.exports = (kind, { host, port }, headers, body) => {
  const told = ask('server', { host, port, kind, path: '/', headers, body });
  if (told.failure) {
    const [address = host] = host === 'localhost' ? ['127.0.0.1'] : ask('addresses', host);
    const [code, text] =
      told.failure === 'unknown'
        ? ['ENOTFOUND', `getaddrinfo ENOTFOUND ${host}`]
        : ['ECONNREFUSED', `connect ECONNREFUSED ${address}:${port}`];
    throw Object.assign(new Error(text), { code });
  }
  if (told.type !== `application/${kind}`) {
    ask('lacks', kind);
    throw new Error('nobody knows what this server answers');
  }
  return JSON.parse(told.body);
};
