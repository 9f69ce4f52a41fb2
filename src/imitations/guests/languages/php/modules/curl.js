/* PHP's curl functions. Responses arrive at once, so requests never time out. */
const { PhpArray, text, bool } = require('./_php/values');

const options =
  'CONNECTTIMEOUT CUSTOMREQUEST HTTPHEADER POST POSTFIELDS RETURNTRANSFER SSL_VERIFYHOST SSL_VERIFYPEER TIMEOUT URL';
/** The value of each `CURLOPT_` constant is the option's name. */
const constants = {
  ...Object.fromEntries(options.split(' ').map((name) => [`CURLOPT_${name}`, name])),
  CURLINFO_HTTP_CODE: 'status',
  CURLINFO_RESPONSE_CODE: 'status',
};

function lacking(name) {
  ask('lacks', name);
  throw new Error(`${name} isn't simulated`);
}

const functions = {
  curl_init: (URL) => ({ URL, status: 0, errno: 0, error: '' }),
  curl_setopt: (handle, name, value) => Boolean(Object.assign(handle, { [name]: value })),
  curl_setopt_array: (handle, all) => Boolean(Object.assign(handle, Object.fromEntries(all))),
  curl_exec(handle) {
    if (handle.POSTFIELDS instanceof PhpArray) lacking('forms in several parts');
    const isPost = bool(handle.POST) || 'POSTFIELDS' in handle;
    const headers = { accept: '*/*', ...(isPost && { 'content-type': 'application/x-www-form-urlencoded' }) };
    for (const line of handle.HTTPHEADER?.values() ?? []) {
      const [name, value] = line.split(/: *(.*)/);
      headers[name.toLowerCase()] = value;
    }
    const url = text(handle.URL).replace(/^(?!\w+:\/\/)/, 'http://');
    const method = handle.CUSTOMREQUEST ?? (isPost ? 'POST' : 'GET');
    const { failure, status = 0, body } = ask('http', { method, url, headers, body: text(handle.POSTFIELDS) });
    Object.assign(handle, { status, errno: 0, error: '' });
    if (!failure) return bool(handle.RETURNTRANSFER) ? body : Boolean(this.php.echo(body) ?? true);
    const [, host, port = 80] =
      /\/\/([\w-]+)(?::(\d+))?(?:$|[/?])/.exec(url) ?? lacking('servers outside of the swarm');
    [handle.errno, handle.error] = /resolve/.test(failure)
      ? [6, `Could not resolve host: ${host}`]
      : [7, `Failed to connect to ${host} port ${port} after 0 ms: Could not connect to server`];
    return false;
  },
  curl_getinfo: (handle, name) => (name === 'status' ? handle.status : lacking('curl_getinfo()')),
  curl_errno: (handle) => handle.errno,
  curl_error: (handle) => handle.error,
  curl_close() {},
};

module.exports = { constants, functions };
