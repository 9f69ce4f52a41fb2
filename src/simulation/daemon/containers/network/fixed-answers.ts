// The answers of servers that aren't containers: a host on the internet, and an engine's metrics.
import { assumedText } from '../../../../api';
import type { HttpOutcome, HttpRequest } from '../../../unix';

const installsDocker = '#!/bin/sh\n{ apt-get update && apt-get install -y docker-ce; } >/dev/null 2>&1 || true\n';

/** Returns the assumed answer of a web server on the internet, whose pages are unknown. */
export function internetAnswer(host: string, port: number, { headers }: HttpRequest): HttpOutcome {
  const hops = [`${host} is on the internet: the simulation assumes only web servers there, on ports 80 and 443`];
  const script = headers.host === 'get.docker.com' ? installsDocker : '';
  return port === 80 || port === 443
    ? {
        kind: 'answer',
        status: 200,
        headers: {},
        body: `${script}${assumedText}\n`,
        hops,
        assumed: true,
        secure: port === 443,
      }
    : { kind: 'refused', hops };
}

export function engineMetricsAnswer(text: string, { path }: HttpRequest, hostname: string): HttpOutcome {
  const hops = [`the engine of ${hostname}`];
  return path.split('?')[0] === '/metrics'
    ? {
        kind: 'answer',
        status: 200,
        headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' },
        body: text,
        hops,
      }
    : { kind: 'answer', status: 404, headers: {}, body: '404 page not found\n', hops };
}
