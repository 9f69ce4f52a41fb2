import { describe, expect, it } from 'vitest';
import { addressParseError, macParseError, portParseError, prefixParseError } from './go-addresses';

describe("parsing addresses like Go's netip", () => {
  it.each(['10.0.0.1', '0.0.0.0', '::', '::1', 'fd00::', 'fe80::1%eth0', '1:2:3:4:5:6:7:8', '::ffff:1.2.3.4'])(
    'accepts the IP address %s',
    (text) => expect(addressParseError(text)).toBeUndefined(),
  );

  it.each([
    ['', 'ParseAddr(""): unable to parse IP'],
    ['web', 'ParseAddr("web"): unable to parse IP'],
    ['10.1.0', 'ParseAddr("10.1.0"): IPv4 address too short'],
    ['1.2.3.4.5', 'ParseAddr("1.2.3.4.5"): IPv4 address too long'],
    ['10.0.0.256', 'ParseAddr("10.0.0.256"): IPv4 field has value >255'],
    ['10.0.0.01', 'ParseAddr("10.0.0.01"): IPv4 field has octet with leading zero'],
    ['10..0.1', 'ParseAddr("10..0.1"): IPv4 field must have at least one digit (at ".0.1")'],
    ['10.0.0.x', 'ParseAddr("10.0.0.x"): unexpected character (at "x")'],
    ['1::2::3', 'ParseAddr("1::2::3"): multiple :: in address (at ":3")'],
    ['1:2:3', 'ParseAddr("1:2:3"): address string too short'],
    ['1:2:3:4:5:6:7:8:9', 'ParseAddr("1:2:3:4:5:6:7:8:9"): trailing garbage after address (at "9")'],
    ['fd00:zz::', 'ParseAddr("fd00:zz::"): each colon-separated field must have at least one digit (at "zz::")'],
  ])("rejects the IP address %j with Go's message: %s", (text, fault) => expect(addressParseError(text)).toBe(fault));

  it.each([
    ['10.0.0.0/24', undefined],
    ['fd00::/8', undefined],
    ['10.0.0.0', `netip.ParsePrefix("10.0.0.0"): no '/'`],
    ['10.0/8', 'netip.ParsePrefix("10.0/8"): ParseAddr("10.0"): IPv4 address too short'],
    ['10.0.0.0/033', 'netip.ParsePrefix("10.0.0.0/033"): bad bits after slash: "033"'],
    ['10.0.0.0/33', 'netip.ParsePrefix("10.0.0.0/33"): prefix length out of range'],
  ])('parsing the subnet %s returns the same error as Go: %s', (text, fault) =>
    expect(prefixParseError(text)).toBe(fault),
  );

  it("accepts valid MAC addresses and ports, and rejects invalid ones with Go's messages", () => {
    expect(['02:42:ac:11:00:02', '02-42-ac-11-00-02', '0242.ac11.0002'].map(macParseError)).toEqual(
      Array(3).fill(undefined),
    );
    expect(macParseError('02:42:ac')).toBe('address 02:42:ac: invalid MAC address');
    expect(['80', '80/tcp', '0/udp'].map(portParseError)).toEqual(Array(3).fill(undefined));
    expect(['', '/tcp', 'a/tcp', '70000'].map(portParseError)).toEqual([
      'invalid port: value is empty',
      "invalid port '': value is empty",
      "invalid port 'a': invalid syntax",
      "invalid port '70000': value out of range",
    ]);
  });
});
