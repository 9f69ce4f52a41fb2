import { describe, expect, it } from 'vitest';
import type { DnsRecord, DnsReply } from '../../../../api';
import { digText } from './dig-text';

const when = Date.UTC(2026, 10, 24, 14, 19, 50) * 1_000;

function reply(name: string, type: string, answers: readonly DnsRecord[], change: Partial<DnsReply> = {}): DnsReply {
  return {
    id: 4604,
    silent: false,
    rcode: 'NOERROR',
    flags: { qr: true, aa: false, tc: false, rd: true, ra: true },
    question: { name, type },
    answers,
    authority: [],
    size: 40,
    server: '127.0.0.11',
    ...change,
  };
}

function a(name: string, data: string, type = 'A', ttl = 600): DnsRecord {
  return { name, type, ttl, data };
}

const rootAuthority: DnsRecord = { name: '.', type: 'SOA', ttl: 900, data: 'a.root. h.root. 1 1800 900 604800 86400' };
const web = reply('web.', 'A', [a('web.', '10.0.1.2')]);
const nosuch = reply('nosuch.', 'A', [], {
  rcode: 'NXDOMAIN',
  authority: [rootAuthority],
  size: 82,
  edns: { udpSize: 8192 },
});

describe("dig's output", () => {
  it('dig prints a local answer exactly as dig 9.18 does', () => {
    expect(digText(web, when, 'web')).toBe(`
; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> web
;; global options: +cmd
;; Got answer:
;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 4604
;; flags: qr rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 0

;; QUESTION SECTION:
;web.\t\t\t\tIN\tA

;; ANSWER SECTION:
web.\t\t\t600\tIN\tA\t10.0.1.2

;; Query time: 0 msec
;; SERVER: 127.0.0.11#53(127.0.0.11) (UDP)
;; WHEN: Tue Nov 24 14:19:50 UTC 2026
;; MSG SIZE  rcvd: 40

`);
  });

  it('dig prints an upstream NXDOMAIN reply with its OPT and authority sections', () => {
    expect(digText(nosuch, when, 'nosuch')).toBe(`
; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> nosuch
;; global options: +cmd
;; Got answer:
;; ->>HEADER<<- opcode: QUERY, status: NXDOMAIN, id: 4604
;; flags: qr rd ra; QUERY: 1, ANSWER: 0, AUTHORITY: 1, ADDITIONAL: 1

;; OPT PSEUDOSECTION:
; EDNS: version: 0, flags:; udp: 8192
;; QUESTION SECTION:
;nosuch.\t\t\t\tIN\tA

;; AUTHORITY SECTION:
.\t\t\t900\tIN\tSOA\ta.root. h.root. 1 1800 900 604800 86400

;; Query time: 0 msec
;; SERVER: 127.0.0.11#53(127.0.0.11) (UDP)
;; WHEN: Tue Nov 24 14:19:50 UTC 2026
;; MSG SIZE  rcvd: 82

`);
  });

  it('dig omits the answer section when there are no records', () => {
    const text = digText(reply('web.', 'AAAA', [], { size: 21 }), when, 'web AAAA');
    expect(text).toContain(';web.\t\t\t\tIN\tAAAA\n\n;; Query time: 0 msec\n');
  });

  it.each([
    ['tasks.web.', ';tasks.web.\t\t\tIN\tA', 'tasks.web.\t\t600\tIN\tA\t10.0.1.4'],
    ['www.example.test.', ';www.example.test.\t\tIN\tA', 'www.example.test.\t600\tIN\tA\t10.0.1.4'],
    ['3.0.18.172.in-addr.arpa.', ';3.0.18.172.in-addr.arpa.\tIN\tA', '3.0.18.172.in-addr.arpa. 600\tIN\tA\t10.0.1.4'],
  ])('dig aligns the columns for the name %s', (name, question, answer) => {
    const text = digText(reply(name, 'A', [a(name, '10.0.1.4')]), when, name);
    expect(text.split('\n')).toEqual(expect.arrayContaining([question, answer]));
  });

  it('dig uses single spaces after a name that is longer than its column', () => {
    const name = `${'1.'.repeat(32)}ip6.arpa.`;
    expect(digText(reply(name, 'PTR', []), when, `-x ::1`)).toContain(`\n;${name} IN PTR\n`);
  });

  it('dig gives up after three timeouts', () => {
    const silent = reply('foo.local.', 'A', [], { silent: true });
    expect(digText(silent, when, 'foo.local')).toBe(
      `${';; communications error to 127.0.0.11#53: timed out\n'.repeat(3)}
; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> foo.local
;; global options: +cmd
;; no servers could be reached
`,
    );
  });

  it("dig lists only the reply's flags that are set", () => {
    const flags = { qr: true, aa: false, tc: true, rd: false, ra: true };
    expect(digText(reply('web.', 'A', [], { flags }), when, 'web')).toContain(';; flags: qr tc ra; QUERY: 1');
  });
});
