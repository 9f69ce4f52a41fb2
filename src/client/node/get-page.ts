import * as http from 'node:http';
import * as https from 'node:https';

/** Sends a GET on a new connection, and reads no body. */
export function getPage(
  url: URL,
  cookies: readonly string[],
  signal: AbortSignal,
): Promise<Pick<http.IncomingMessage, 'statusCode' | 'headers'>> {
  const client = url.protocol === 'https:' ? https : http;
  const headers = { 'user-agent': 'swarmscope', ...(cookies.length > 0 && { cookie: cookies.join('; ') }) };

  return new Promise((resolve, reject) => {
    const request = client.get(url, { agent: false, signal, headers }, (response) => {
      resolve(response);
      response.destroy();
    });
    request.on('error', reject).on('close', () => resolve({ headers: {} }));
  });
}
