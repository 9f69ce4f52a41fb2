import { describe, expect, it, vi } from 'vitest';
import { second } from '../../runtime';
import { ContainerProcess } from '../containers/processes/container-process';
import { exec, run, testNode } from '../testing/node';

/** Starts an Alpine container with curl, and beside it a server `who` on port 8000. */
function box() {
  const { daemon, sim } = testNode();
  run(daemon, 'jwilder/whoami', [], { Hostname: 'me' }, {}, 'who');
  const container = run(daemon, 'alpine', ['sleep', '100000'], { Hostname: 'box' }, {}, 'box');
  sim.runFor(2 * second);
  container.extraTools = new Set([
    'ab',
    'iperf3',
    'nmap',
    'tcpdump',
    'curl',
    'host',
    'dig',
    'redis-cli',
    'mongosh',
    'mongo',
  ]);
  const sh = (line: string) => exec(daemon, container, ['sh', '-c', line]);
  return { daemon, sim, container, sh };
}

/** Delay before an exec's command starts, in microseconds. */
const startOfExec = 10_000;
const who = '172.17.0.2';

describe('ab', () => {
  it('ab sends the given number of requests and prints a summary', () => {
    const { sh } = box();
    const { out, code } = sh('ab -n 20 -c 5 http://who:8000/');
    expect(code).toBe(0);
    expect(out).toMatch(/\(be patient\)\.{5}done\n[\s\S]*^Document Length: {8}7 bytes$/m);
    expect(out).toMatch(/^Time taken for tests: {3}0\.004 seconds\nComplete requests: {6}20\nFailed requests: {8}0$/m);
    expect(out).toMatch(/^Requests per second: {4}5000\.00 \[#\/sec\] \(mean\)$/m);
    const long = sh('ab -t 2 -n 9000000 -c 50 http://who:8000/');
    expect(long.out).toMatch(/tests: +2\.000 seconds\nComplete requests: +100000\n/);
    expect(long.err).toMatch(/^# The simulation sent \d{4} of these requests/);
    expect(sh('ab http://who:8000')).toMatchObject({ code: 22, err: expect.stringContaining('ab: invalid URL') });
    expect(sh('ab http://who/')).toMatchObject({ code: 111, err: '\napr_socket_recv: Connection refused (111)\n' });
  });
});

describe('iperf3 and nmap', () => {
  it('iperf3 and nmap report which ports are open, and iperf3 says that it has no rate to measure', () => {
    const { sh } = box();
    expect(sh('iperf3 -c who').err).toContain('unable to connect to server: Connection refused');
    expect(sh('iperf3 -c who -p 8000').err).toContain('no rate to measure');
    expect(sh('nmap -p 7999-8000 who').out).toMatch(/^7999\/tcp closed unknown\n8000\/tcp open {3}unknown$/m);
  });
});

describe('tcpdump', () => {
  const caught = (options: string, traffic: string) => {
    const { out, err, code } = box().sh(
      `(sleep 1; { ${traffic}; } > /dev/null 2>&1) & timeout 5 tcpdump -tn ${options}`,
    );
    return { lines: out.split('\n').filter(Boolean), err, code };
  };

  it('tcpdump shows pings, and exits after -c packets', () => {
    const { lines, err, code } = caught('-c 2', `ping -c 2 ${who}`);
    expect(lines.map((line) => line.replace(/id \d+/, 'id N'))).toEqual([
      `IP 172.17.0.3 > ${who}: ICMP echo request, id N, seq 0, length 64`,
      `IP ${who} > 172.17.0.3: ICMP echo reply, id N, seq 0, length 64`,
    ]);
    expect([code, err]).toEqual([0, expect.stringMatching(/^listening on eth0, .*\n2 packets captured$/m)]);
  });

  it('tcpdump shows the TCP segments that match its filter', () => {
    const traffic = `ping -c 1 ${who}; curl ${who}:8000; nc -z ${who} 81`;
    const flags = (filter: string) => caught(filter, traffic).lines.map((line) => /\[(.*?)\]/.exec(line)?.[1]);
    expect(flags('tcp').join(' ')).toBe('S S. . P. . P. . F. F. . S R.');
    expect(flags(`'src net 172.17 and src port 80 or 81'`)).toEqual(['R.']);
    expect(flags(`'not (icmp || portrange 7000-8000)'`)).toEqual(['S', 'R.']);
    expect(flags('-i lo')).toEqual([]);
  });

  it('tcpdump on a server shows incoming connections', () => {
    const { daemon, sim, sh } = box();
    const server = run(daemon, 'alpine', ['sh', '-c', 'apk add tcpdump; tcpdump -qtn -i any'], {}, {}, 'server');
    sim.runFor(10 * second);
    sh('nc -z 172.17.0.4 22; sleep 1');
    expect(server.written.map(({ text }) => text).join('')).toMatch(
      /eth0 {2}In {2}IP 172.17.0.3.\d+ > 172.17.0.4.22: tcp 0\neth0 {2}Out /,
    );
  });

  it.each([
    ['-i eth7', 'eth7: No such device exists'],
    ['port web', "unknown port 'web'"],
    ['tcp and', 'syntax error'],
    ['-w file', 'The simulation has -A'],
    [`'tcp[13] = 2'`, 'filters only by'],
  ])('tcpdump refuses %s', (options, said) => {
    expect(box().sh(`tcpdump ${options}`)).toMatchObject({ code: 1, err: expect.stringContaining(said) });
  });
});

describe('ping', () => {
  it("ping prints the same as BusyBox's ping, also with -q", () => {
    const { sh } = box();
    expect(sh('ping -c2 who').out).toMatch(
      /^PING who \(172\.17\.0\.2\): 56 data bytes\n64 bytes from 172\.17\.0\.2: seq=0 ttl=64 time=0\.\d{3} ms\n64 bytes from 172\.17\.0\.2: seq=1 ttl=64 time=0\.\d{3} ms\n\n--- who ping statistics ---\n2 packets transmitted, 2 packets received, 0% packet loss\nround-trip min\/avg\/max = 0\.\d{3}\/0\.\d{3}\/0\.\d{3} ms\n$/,
    );
    expect(sh('ping -c1 -q who').out).toMatch(/data bytes\n\n--- who ping statistics ---\n1 packets/);
    expect(sh('ping -c1 nosuch')).toMatchObject({ code: 1, err: "ping: bad address 'nosuch'\n" });
  });

  it('ping counts lost packets, and waits as long as -W and -w say', () => {
    const { sh, sim } = box();
    let begun = sim.now;
    expect(sh('ping -c1 -W1 172.17.0.77')).toMatchObject({
      code: 1,
      out: 'PING 172.17.0.77 (172.17.0.77): 56 data bytes\n\n--- 172.17.0.77 ping statistics ---\n1 packets transmitted, 0 packets received, 100% packet loss\n',
    });
    expect(sim.now - begun).toBe(second + startOfExec);
    begun = sim.now;
    expect(sh('ping -w 3 172.17.0.77').out).toContain('3 packets transmitted, 0 packets received');
    expect(sim.now - begun).toBe(3 * second + startOfExec);
  });
});

describe('hostname', () => {
  it('hostname -f and -d use the first name in /etc/hosts, and -i prints the address (recorded)', () => {
    const { daemon, sh } = box();
    sh('echo "172.17.0.3 box.a.b box" > /etc/hosts');
    expect(sh('hostname -f; hostname -d; hostname -i; hostname -s').out).toBe('box.a.b\na.b\n172.17.0.3\nbox\n');
    const debian = run(daemon, 'redis', [], {}, {}, 'debian');
    expect(exec(daemon, debian, ['hostname', '-i']).out).toBe('172.17.0.4\n');
    expect(sh('getent hosts box').out).toBe('172.17.0.3        box.a.b  box.a.b box\n');
    expect(sh('netstat -rn').out).toContain('Genmask         Flags   MSS Window  irtt Iface\n');
    expect(sh('route -n').out).toContain('Genmask         Flags Metric Ref    Use Iface\n');
  });
});

describe('ss and netstat', () => {
  it("ss and netstat list a container's listening ports with the real column widths (recorded)", () => {
    const { daemon, sim } = testNode();
    const nginx = run(daemon, 'nginx', []);
    sim.runFor(2 * second);
    nginx.extraTools = new Set(['ss', 'netstat']);
    expect(exec(daemon, nginx, ['ss', '-tln']).out).toMatch(
      /^State {2}Recv-Q Send-Q Local Address:Port {2}Peer Address:PortProcess\nLISTEN 0 {6}4096 {9}0\.0\.0\.0:80 {9}0\.0\.0\.0:\* {10}\n/,
    );
    expect(exec(daemon, nginx, ['ss', '-ltnH']).out).toMatch(/^LISTEN 0 {6}4096 {6}0\.0\.0\.0:80 {4}0\.0\.0\.0:\*\n/);
    expect(exec(daemon, nginx, ['ss', '-uln']).out).not.toContain(':80 ');
    expect(exec(daemon, nginx, ['netstat', '-tln']).out).toContain(
      'tcp        0      0 0.0.0.0:80              0.0.0.0:*               LISTEN',
    );
  });
});

describe('a container without a network', () => {
  it('ping and traceroute without a network print musl\'s "Network unreachable"', () => {
    const { daemon } = box();
    const lone = run(daemon, 'alpine', ['sleep', '100000'], {}, { NetworkMode: 'none' }, 'lone');
    const said = (line: string) => exec(daemon, lone, ['sh', '-c', line]);
    expect(said('ping -c1 8.8.8.8')).toMatchObject({ code: 1, err: 'ping: sendto: Network unreachable\n' });
    expect(said('traceroute 8.8.8.8').err).toBe(
      "traceroute: can't connect to remote host (8.8.8.8): Network unreachable\n",
    );
    expect(said('ping -c1 -W1 127.0.0.1').code).toBe(0);
  });
});

describe('curl', () => {
  it.each([
    ['curl -s who:8000', "I'm me\n", 0],
    ['curl -s -o /dev/null -w "%{http_code} %{remote_ip} %{time_total}\\n" who:8000', `200 ${who} 0.001000\n`, 0],
    ['curl -s -o /tmp/f who:8000; cat /tmp/f', "I'm me\n", 0],
    ['curl -s --resolve web:80:172.17.0.2 -o /dev/null -w "%{http_code}" http://web; echo " $?"', '000 7\n', 0],
    ['curl -s http://; echo $?', '3\n', 0],
    ['curl -sS nosuch 2>&1', 'curl: (6) Could not resolve host: nosuch\n', 6],
    ['curl -sS who:9 2>&1', 'curl: (7) Failed to connect to who port 9 after 0 ms: Could not connect to server\n', 7],
    ['curl -sS -m 2 172.17.0.77 2>&1', 'curl: (28) Connection timed out after 2000 milliseconds\n', 28],
    ['curl -sSlR -C - --proto =http --retry-max-time 9 -o /dev/null who:8000', '', 0],
    ['curl -sS --nosuch who 2>&1 | head -1', 'curl: option --nosuch: is unknown\n', 0],
  ])('curl has the expected output and exit code: %s', (line, out, code) => {
    expect(box().sh(line)).toMatchObject({ out, code });
  });

  it('curl prints the response headers with -i and -I, and the whole exchange with -v', () => {
    const { sh } = box();
    expect(sh('curl -si who:8000').out).toMatch(
      /^HTTP\/1\.1 200 OK\r\nDate: Thu, 01 Jan 2026 00:00:0\d GMT\r\n.*\r\n\r\nI'm me\n$/s,
    );
    expect(sh('curl -sI who:8000').out).toMatch(/^HTTP\/1\.1 200 OK\r\n.*\r\n\r\n$/s);
    expect(sh('curl -sv -o /dev/null who:8000').err).toMatch(
      /\* {3}Trying 172\.17\.0\.2:8000\.\.\.\n.*> GET \/ HTTP\/1\.1\n> Host: who:8000\n.*< HTTP\/1\.1 200 OK\n/s,
    );
  });

  it('curl retries as often as --retry says', () => {
    const { sh, sim } = box();
    const begun = sim.now;
    expect(sh('curl -s --retry 2 --retry-connrefused who:9').code).toBe(7);
    expect(sim.now - begun).toBe(3 * second + startOfExec);
  });
});

describe('wget', () => {
  it.each([
    ['wget -qO- who:8000', "I'm me\n", 0],
    [
      'wget -O- who:8000 2>&1',
      `Connecting to who:8000 (${who}:8000)\nwriting to stdout\nI'm me\n-                    100% |********************************|     7  0:00:00 ETA\nwritten to stdout\n`,
      0,
    ],
    [
      'cd /tmp; wget http://who:8000/ 2>&1; cat index.html',
      `Connecting to who:8000 (${who}:8000)\nsaving to 'index.html'\nindex.html           100% |********************************|     7  0:00:00 ETA\n'index.html' saved\nI'm me\n`,
      0,
    ],
    ['wget --spider who:8000 2>&1', `Connecting to who:8000 (${who}:8000)\nremote file exists\n`, 0],
    ['wget -O- nosuch 2>&1', "wget: bad address 'nosuch'\n", 1],
    ['wget -qO- who:9 2>&1', `wget: can't connect to remote host (${who}): Connection refused\n`, 1],
    ['wget -T 1 -qO- 172.17.0.77 2>&1', 'wget: download timed out\n', 1],
  ])('wget has the expected output and exit code: %s', (line, out, code) => {
    expect(box().sh(line)).toMatchObject({ out, code });
  });
});

describe('nc, telnet, redis-cli and traceroute', () => {
  it.each([
    ['nc -zv who 8000 2>&1', `who (${who}:8000) open\n`, 0],
    ['nc -zv who 9 2>&1', `nc: who (${who}:9): Connection refused\n`, 1],
    ['nc -z who 9 2>&1', '', 1],
    ['nc who 9 2>&1', `nc: can't connect to remote host (${who}): Connection refused\n`, 1],
    ['nc -w 1 172.17.0.77 80 2>&1', 'nc: timed out\n', 1],
    ['nc -z nosuch 80 2>&1', "nc: bad address 'nosuch'\n", 1],
    ['telnet who 9 2>&1', `telnet: can't connect to remote host (${who}): Connection refused\n`, 1],
    ['telnet who 8000 < /dev/null', 'Connected to who\n', 0],
    ['redis-cli ping 2>&1', 'Could not connect to Redis at 127.0.0.1:6379: Connection refused\n', 1],
  ])('a TCP client has the expected output and exit code: %s', (line, out, code) => {
    expect(box().sh(line)).toMatchObject({ out, code });
  });

  it('a web server answers a raw HTTP request sent with nc', () => {
    const { sh } = box();
    expect(sh('printf "GET / HTTP/1.0\\r\\n\\r\\n" | nc who 8000').out).toMatch(
      /^HTTP\/1\.1 200 OK\r\n.*Connection: close\r\n\r\nI'm me\n$/s,
    );
    expect(sh('printf "nonsense\\r\\n" | nc who 8000').out).toMatch(/^HTTP\/1\.1 400 Bad Request\r\n/);
  });

  it('redis-cli ping gets PONG from Redis', () => {
    const { daemon, sim } = testNode();
    const redis = run(daemon, 'redis', [], {}, {}, 'redis');
    sim.runFor(5 * second);
    expect(exec(daemon, redis, ['redis-cli', 'ping']).out).toBe('PONG\n');
    expect(exec(daemon, redis, ['redis-cli', '-h', 'redis', 'ping']).out).toBe('PONG\n');
  });

  it('traceroute shows one hop to a container on the same network', () => {
    const { sh } = box();
    expect(sh('traceroute -n who').out).toMatch(
      /^traceroute to who \(172\.17\.0\.2\), 30 hops max, 46 byte packets\n 1 {2}172\.17\.0\.2 {2}0\.\d{3} ms {2}0\.\d{3} ms {2}0\.\d{3} ms\n$/,
    );
    expect(sh('traceroute -m 2 -w 1 172.17.0.77').out).toContain(' 1  * * *\n 2  * * *\n');
  });
});

describe('interfaces and routes', () => {
  it("ip, route and ifconfig print interfaces and routes in BusyBox's format", () => {
    const { sh } = box();
    expect(sh('ip -o -4 addr').out).toMatch(
      /^1: lo {4}inet 127\.0\.0\.1\/8 scope host lo\\ {7}valid_lft forever preferred_lft forever\n\d+: eth0 {4}inet 172\.17\.0\.3\/16 brd 172\.17\.255\.255 scope global eth0\\/,
    );
    expect(sh('ip link show lo').out).toMatch(
      /^1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536.*\n {4}link\/loopback 00:00:00:00:00:00/,
    );
    expect(sh('ip addr show dev nosuch')).toMatchObject({ code: 1, err: "ip: can't find device 'nosuch'\n" });
    expect(sh('ip route get 172.17.0.2').out).toBe('172.17.0.2 dev eth0  src 172.17.0.3 \n');
    expect(sh('route -n').out).toContain(
      '172.17.0.0      0.0.0.0         255.255.0.0     U     0      0        0 eth0\n',
    );
    expect(sh('ifconfig eth0').out).toMatch(
      /^eth0 {6}Link encap:Ethernet {2}HWaddr [0-9A-F:]{17} {2}\n {10}inet addr:172\.17\.0\.3 {2}Bcast:172\.17\.255\.255 {2}Mask:255\.255\.0\.0\n/,
    );
    expect(sh('ifconfig nosuch').err).toBe(
      'ifconfig: nosuch: error fetching interface information: Device not found\n',
    );
  });
});

describe('name lookups', () => {
  it('getent and host resolve container names, and fail with their own exit codes', () => {
    const { sh } = box();
    expect(sh('getent hosts who').out).toBe('172.17.0.2        who  who\n');
    expect(sh('getent hosts nosuch').code).toBe(2);
    expect(sh('getent ahosts who').out).toBe(
      '172.17.0.2      STREAM who\n172.17.0.2      DGRAM  \n172.17.0.2      RAW    \n',
    );
    expect(sh('getent passwd root').out).toMatch(/^root:x:0:0:/);
    expect(sh('host who').out).toBe('who has address 172.17.0.2\n');
    expect(sh('host nosuch')).toMatchObject({ code: 1, out: 'Host nosuch not found: 3(NXDOMAIN)\n' });
  });
});

describe('package managers', () => {
  it('TALK-15: apk add prints the packages that it installs, including dependencies', () => {
    const { sh } = box();
    expect(sh('drill who').err).toBe('sh: drill: not found\n');
    expect(sh('apk add --update drill').out).toBe(
      'fetch alpine/v3.21/main/x86_64/APKINDEX.tar.gz\nfetch alpine/v3.21/community/x86_64/APKINDEX.tar.gz\n' +
        '(1/2) Installing ldns (1.8.4-r0)\n(2/2) Installing drill (1.8.4-r0)\nExecuting busybox-1.37.0-r12.trigger\nOK: 9 MiB in 17 packages\n',
    );
    expect(sh('drill who').code).toBe(0);
    expect(sh('apk add drill').out).toBe('OK: 9 MiB in 17 packages\n');
    expect(sh('apk add no/such')).toMatchObject({
      code: 1,
      err: 'ERROR: unable to select packages:\n  no/such (no such package):\n    required by: world[no/such]\n',
    });
    // Packages that the simulation doesn't list can still be installed.
    expect(sh('apk add --virtual .deps apache2-utils "curl>8" zsh').out).toContain('Installing curl (8.12.1-r1)\n');
    expect(sh('which curl ab').code).toBe(0);
  });

  it('TALK-15: apt-get install finds packages only after apt-get update', () => {
    const { daemon, sim } = testNode();
    const web = run(daemon, 'nginx', [], {}, {}, 'web');
    sim.runFor(second);
    const sh = (line: string) => exec(daemon, web, ['sh', '-c', line]);
    expect(sh('dig web').code).toBe(127);
    expect(sh('apt-get install -y dnsutils')).toMatchObject({
      code: 100,
      err: 'E: Unable to locate package dnsutils\n',
    });
    expect(sh('apt-get update && apt-get install -y dnsutils').out).toContain(
      'Setting up dnsutils (1:9.18.33-1~deb12u2) ...\n',
    );
    expect(sh('dig +short web').code).toBe(0);
  });
});

describe('wget and redirects', () => {
  it('wget follows five redirects, and gives up at the sixth', () => {
    const { sh } = box();
    const asked: string[] = [];
    const http = vi.spyOn(ContainerProcess.prototype, 'http').mockImplementation((_address, _port, request) => {
      const path = typeof request === 'string' ? request : request.path;
      asked.push(path);
      const next = Number(path.slice(1)) - 1;
      const headers: Record<string, string> = next < 0 ? {} : { location: `/${next}` };
      return { kind: 'answer', status: next < 0 ? 200 : 302, headers, body: 'there', hops: [] };
    });
    expect(sh('wget -qO- who:8000/5')).toMatchObject({ code: 0, out: 'there' });
    expect(asked).toEqual(['/5', '/4', '/3', '/2', '/1', '/0']);
    expect(sh('wget -qO- who:8000/6')).toMatchObject({ code: 1, err: 'wget: too many redirections\n' });
    http.mockRestore();
  });
});
