import { expect, it } from 'vitest';
import { parsePorts, parseServicePorts, parseStackPorts } from './ports';

it("TALK-10: a port's protocol defaults to TCP", () => {
  expect(parsePorts('8080:80')).toEqual([{ port: '80/tcp', hostIP: '', hostPort: '8080' }]);
  expect(parsePorts('[::1]:53:53/UDP')).toEqual([{ port: '53/udp', hostIP: '::1', hostPort: '53' }]);
  expect(parseServicePorts('target=80')).toEqual([{ Protocol: 'tcp', TargetPort: 80, PublishMode: 'ingress' }]);
});

it("a stack file's port range is sorted as strings, as the docker command sorts it", () => {
  const { ports, warning } = parseStackPorts('127.0.0.1:1099-1101:99-101');
  expect(ports.map(({ target, published }) => [target, published])).toEqual([
    [100, 1100],
    [101, 1101],
    [99, 1099],
  ]);
  expect(warning).toBe("ignoring IP-address (127.0.0.1:1099-1101:99-101/tcp) service will listen on '0.0.0.0'");
});
