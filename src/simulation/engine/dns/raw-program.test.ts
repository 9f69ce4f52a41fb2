import { describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

const hexName = (name: string) => {
  const label = Buffer.from(name);
  return `${label.length.toString(16).padStart(2, '0')}${label.toString('hex')}00`;
};
const question = (name: string, header = '010000010000000000000000'.slice(0, 20)) =>
  `1234${header}${hexName(name)}00010001`;
const address = (name: string, last: string) =>
  `123481800001000100000000${hexName(name)}00010001${hexName(name)}00010001000002580004ac1200${last}`;

/** Creates `c1` and `c2` on a bridge. `c1` has `dnsraw` as a file, and mounts a folder of the machine. */
async function place() {
  const lab = await Lab.create({ profile: '20.10', registry: 'any' });
  await lab.must('POST', '/networks/create', { Name: 'br', IPAM: { Config: [{ Subnet: '172.18.0.0/16' }] } });
  await lab.askFor(30, 'POST', '/images/create?fromImage=alpine&tag=latest');
  for (const name of ['c1', 'c2']) {
    const HostConfig = { NetworkMode: 'br', Binds: ['/opt:/opt'] };
    const body = { Image: 'alpine', Cmd: ['sleep', '1000000'], HostConfig };
    await lab.must('POST', `/containers/create?name=${name}`, body);
    await lab.askFor(2, 'POST', `/containers/${name}/start`);
  }
  const { containers } = lab.live.cluster.engines[0]!.daemon;
  const files = containers.filesOf(containers.get('c1'));
  files.write('/dnsraw', '\x7fELF\0\x01');
  files.change('/dnsraw', { mode: 0o755 });
  files.write('/other', '\x7fELF\0\x01');
  files.change('/other', { mode: 0o755 });
  const c1 = await lab.container('c1');
  const say = async (...command: readonly string[]) => (await lab.exec(c1, command, 30)).output.trim().split('\n');
  return { lab, say };
}

describe('dnsraw in a container', () => {
  it('DISC-10, DISC-11: dnsraw sends raw bytes, and prints each reply or "timeout"', async () => {
    const { say } = await place();
    const response = question('c2', '81000001000000000000');
    expect(await say('/dnsraw', question('c2'), response, question('C1'), '1234')).toEqual([
      address('c2', '03'),
      'timeout',
      address('C1', '02'),
      'timeout',
    ]);
    expect(await say('/opt/dnsraw', question('c2', '01000002000000000000'))).toEqual(['123481010000000000000000']);
  });

  it('DISC-11: the resolver handles split and joined TCP messages, and waits for the rest of a partial one', async () => {
    const { say } = await place();
    const framed = `0014${question('c2')}`;
    const answer = `0026${address('c2', '03')}`;
    expect(await say('/dnsraw', '-t', framed, framed + framed, framed.slice(0, 20), framed.slice(20))).toEqual([
      answer,
      answer + answer,
      'timeout',
      answer,
    ]);
    expect(await say('/dnsraw', '-t', framed.slice(0, 20), framed.slice(20))).toEqual(['closed', 'closed']);
  });

  it('a binary other than dnsraw prints that it is not simulated', async () => {
    const { say } = await place();
    expect(await say('/other')).toEqual(['/other: what this program does is not simulated']);
  });
});
