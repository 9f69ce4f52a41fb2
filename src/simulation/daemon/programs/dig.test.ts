import { describe, expect, it } from 'vitest';
import { exec, run, testNode } from '../testing/node';

/** Runs dig in a container beside a container `web` with the address 172.17.0.2. */
function dig(...words: string[]) {
  const { daemon } = testNode();
  run(daemon, 'nginx', [], {}, {}, 'web');
  const util = run(daemon, 'alpine', ['sleep', '1000000000']);
  exec(daemon, util, ['apk', 'add', 'bind-tools']);
  return exec(daemon, util, ['dig', ...words]);
}

describe('dig', () => {
  it("dig says that it queries only the container's own name server", () => {
    expect(dig('@10.9.9.9', 'web').err).toContain('own name server, not 10.9.9.9');
  });

  it('TALK-8: dig aligns columns with tabs, and uses one space after a name that is too long', () => {
    expect(dig('web').out).toContain(';web.\t\t\t\tIN\tA\n');
    expect(dig('web').out).toContain('web.\t\t\t600\tIN\tA\t172.17.0.2\n');
    expect(dig('-x', '10.0.1.16').out).toContain(';16.1.0.10.in-addr.arpa.\t\tIN\tPTR\n');
    expect(dig('web.1.v64hylp810sh4zqb91h177iug').out).toContain(';web.1.v64hylp810sh4zqb91h177iug. IN\tA\n');
  });

  it('TALK-8: dig uses a tab only where the padding crosses a tab stop, and spaces otherwise (recorded)', () => {
    const name = 'x'.repeat(63);
    expect(dig(name).out).toContain(`;${name}. IN A\n`);
    expect(dig(`${name}.net`).out).toContain(`;${name}.net. IN\tA\n`);
  });

  it('TALK-8: dig +noall +answer prints only the records, and +short only the addresses', () => {
    expect(dig('+noall', '+answer', 'web').out).toBe('web.\t\t\t600\tIN\tA\t172.17.0.2\n');
    expect(dig('+short', 'web').out).toBe('172.17.0.2\n');
  });

  it('TALK-8: dig -c shows the class as given, and treats a type that follows as another name', () => {
    const { out } = dig('-c', 'CH', 'web', 'A');
    expect(out).toContain(';web.\t\t\t\tCH\tA\n');
    expect(out).toContain(';A.\t\t\t\tCH\tA\n');
    expect(out.match(/malformed message packet/g)).toHaveLength(1);
    expect(out.match(/DiG 9/g)).toHaveLength(1);
    expect(dig('-c', 'ANY', 'web').out).not.toContain('malformed');
  });

  it('DISC-16: dig accepts name and type in either order, and sends ANY queries over TCP', () => {
    expect(dig('web', 'AAAA').out).toContain(';web.\t\t\t\tIN\tAAAA\n');
    expect(dig('AAAA', 'web').out).toContain(';web.\t\t\t\tIN\tAAAA\n');
    expect(dig('web', 'ANY').out).toContain('127.0.0.11#53(127.0.0.11) (TCP)');
  });

  it('DISC-16: the resolver answers an unknown opcode with a header only, and the status NOTIMP', () => {
    const { out } = dig('+opcode=update', 'web');
    expect(out).toContain('opcode: UPDATE, status: NOTIMP');
    expect(out).toContain('flags: qr rd ad; QUERY: 0, ANSWER: 0');
    expect(out).toContain('MSG SIZE  rcvd: 12');
    expect(out).toContain("retry with '+noedns'");
    expect(dig('+opcode=1', '+noedns', 'web').out).not.toContain("+noedns'\n");
    expect(dig('+opcode=notify', 'web').out).toContain('opcode: NOTIFY, status: NOERROR');
  });

  it('DISC-15: dig -x reverses an IPv6 address digit by digit', () => {
    expect(dig('-x', 'fe80::1').out).toContain(`;1.${'0.'.repeat(28)}8.e.f.ip6.arpa. IN PTR\n`);
  });

  it('dig refuses a label longer than 63 characters without sending a query', () => {
    expect(dig('a'.repeat(64))).toMatchObject({ code: 10 });
  });
});
