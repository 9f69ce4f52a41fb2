import { expect, it } from 'vitest';
import { Lab } from '../testing/lab';

async function follow(lab: Lab, path: string) {
  const answer = await lab.live.request('swarm-1', { method: 'GET', path });
  const heard = { text: '', ended: false };
  answer.stream?.({
    write: (bytes) => {
      heard.text += typeof bytes === 'string' ? bytes : new TextDecoder().decode(bytes);
    },
    end: () => {
      heard.ended = true;
    },
    onClose: () => {},
  });
  return heard;
}

it('API-61: following a log sends the selected earlier lines first, and ends if until is in the past', async () => {
  const lab = await Lab.create({ nodes: 1 });
  await lab.askFor(60, 'POST', '/images/create?fromImage=alpine&tag=latest');
  const { Id } = await lab.must('POST', '/containers/create', {
    Image: 'alpine',
    Tty: true,
    Cmd: ['sh', '-c', 'for i in 1 2 3 4 5 6; do echo line $i; sleep 10; done'],
  });
  await lab.askFor(1, 'POST', `/containers/${Id}/start`);
  const begun = lab.now;
  await lab.run(21);
  const logs = `/containers/${Id}/logs?stdout=1&follow=1`;
  const all = await follow(lab, logs);
  const last = await follow(lab, `${logs}&tail=1`);
  const late = await follow(lab, `${logs}&since=${Math.floor(begun + 5)}`);
  const past = await follow(lab, `${logs}&until=${Math.floor(begun + 5)}`);
  const lines = (...numbers: number[]) => numbers.map((number) => `line ${number}\r\n`).join('');
  expect([all.text, last.text, late.text]).toEqual([lines(1, 2, 3), lines(3), lines(2, 3)]);
  await lab.run(10);
  expect([all.text, last.text, late.text]).toEqual([lines(1, 2, 3, 4), lines(3, 4), lines(2, 3, 4)]);
  expect(past).toEqual({ text: lines(1), ended: true });
});

it('API-61: log details show the chosen labels, variables and tag, and bad log options fail the start', async () => {
  const lab = await Lab.create({ nodes: 1 });
  await lab.askFor(60, 'POST', '/images/create?fromImage=alpine&tag=latest');
  const logged = async (Config: object) => {
    const config = { Image: 'alpine', Cmd: ['echo', 'hi'], Tty: true, Labels: { l: 'a b', other: '1' }, Env: ['E=2'] };
    const { Id } = await lab.must('POST', '/containers/create', { ...config, HostConfig: { LogConfig: { Config } } });
    const { status, json } = await lab.askFor(2, 'POST', `/containers/${Id}/start`);
    if (status !== 204) return json.message;
    await lab.run(1);
    const answer = await follow(lab, `/containers/${Id}/logs?stdout=1&details=1`);
    await lab.run(0);
    return answer.text;
  };
  const failed = 'failed to create task for container: failed to initialize logging driver: ';
  expect(await logged({})).toBe(' hi\r\n');
  expect(await logged({ labels: 'l,x', 'env-regex': '^E', tag: '{{.ImageName}}!' })).toBe(
    'E=2,l=a+b,tag=alpine%21 hi\r\n',
  );
  expect(await logged({ 'max-size': 'x' })).toBe(`${failed}invalid size: 'x'`);
  expect(await logged({ 'max-file': '0' })).toBe(`${failed}max-file cannot be less than 1`);
  expect(await logged({ 'max-file': 'x' })).toBe(`${failed}strconv.Atoi: parsing "x": invalid syntax`);
  expect(await logged({ compress: 'true' })).toContain('compress cannot be true when max-file is less than 2');
});
