import { expect, it } from 'vitest';
import { readSymptom } from './read';

const accessLine = (status: number) =>
  `203.0.113.7 - - [01/Jan/2027:00:00:00 +0000] "GET / HTTP/1.1" ${status} 5 "-" "-" 1 "site@swarm" "http://10.0.0.5:80" 4ms`;

it.each([
  [accessLine(502), { answer: 'bad-gateway', address: '10.0.0.5' }],
  [accessLine(504), { answer: 'gateway-timeout', address: '10.0.0.5' }],
  [accessLine(500), undefined],
  ['GET http://api:80/ failed: 502 Bad Gateway', undefined],
  ['GET http://api:80/ failed: 504 Gateway Timeout', undefined],
])('a gateway’s status is a symptom only in the proxy’s own log: %s', (line, expected) => {
  expect(readSymptom(line, () => true)).toEqual(expected);
});
