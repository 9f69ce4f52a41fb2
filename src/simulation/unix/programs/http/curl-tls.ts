import { normalizePath } from '../../files/file-system';
import type { Handshake } from '../../outside';
import type { Process } from '../../process';
import type { CurlMistake, CurlRequest } from './curl-options';

const advice = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.`;

/** Returns the file of CA certificates that curl trusts, if an option or variable names one. */
export const curlCaFile = ({ env }: Process, options: CurlRequest): string | undefined =>
  options.cacert ?? (env.get('CURL_CA_BUNDLE') || env.get('SSL_CERT_FILE') || undefined);

/** Returns curl's error if it rejects the server's certificate, or undefined if it accepts it. */
export function curlCertificateError(
  process: Process,
  options: CurlRequest,
  host: string,
  shown: Handshake,
): CurlMistake | undefined {
  if (options.insecure) return undefined;
  const file = curlCaFile(process, options);
  if (file !== undefined && !process.fs.read(normalizePath(file, process.cwd))?.includes('-----BEGIN '))
    return { code: 77, text: `error setting certificate file: ${file}` };
  if (shown.problem) return { code: 60, text: `SSL certificate problem: ${shown.problem.text}${advice}` };
  if (shown.fits) return undefined;
  const mismatch =
    shown.commonName === undefined
      ? 'no alternative certificate subject name matches'
      : `certificate subject name '${shown.commonName}' does not match`;
  return { code: 60, text: `SSL: ${mismatch} target host name '${host}'${advice}` };
}

/** Returns the lines that `curl -v` prints about a certificate. */
export const certificateLines = ({ subject, dates, issuer, problem }: Handshake): string =>
  `* Server certificate:\n*  subject: ${subject}\n*  start date: ${dates[0]}\n*  expire date: ${dates[1]}\n*  issuer: ${issuer}\n` +
  `*  SSL certificate verify ${problem ? `result: ${problem.text} (${problem.number}), continuing anyway` : 'ok'}.\n`;
