// visit.mjs ADDRESS:PORT HOST PAUSE PATH...: asks the paths in turn from several addresses, and prints each result.
import http from 'node:http';

const [place, host, pause, ...paths] = process.argv.slice(2);
let count = 0;

setInterval(() => {
  const options = { headers: { host }, localAddress: `192.168.99.${11 + (count % 4)}`, agent: false };
  const signal = AbortSignal.timeout(5_000);
  const request = http.get(`http://${place}${paths[count++ % paths.length]}`, { ...options, signal });
  request.on('response', (response) => console.log(response.resume().statusCode));
  request.on('error', () => console.log(0));
}, Number(pause));
