import { afterEach, describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

const create = async (hostConfig: object, query = '') => {
  const body = { Image: 'alpine', HostConfig: hostConfig };
  const { status, json } = await lab.ask('POST', `/containers/create${query}`, body);
  return [status, (json as { message?: string }).message];
};

describe("behaviour that Moby's integration tests expect", () => {
  it('container create refuses invalid namespace modes, CPU shares and annotations', async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    for (const [hostConfig, message] of [
      [{ IpcMode: 'odd' }, 'invalid IPC mode: odd'],
      [{ PidMode: 'container' }, 'invalid PID mode: container'],
      [{ UTSMode: 'odd' }, 'invalid UTS mode: odd'],
      [{ CpuShares: -1 }, 'invalid CPU shares (-1): value must be a positive integer'],
      [{ Annotations: { '': 'a' } }, 'invalid Annotations: the empty string is not permitted as an annotation key'],
    ] as const)
      expect(await create(hostConfig)).toEqual([400, message]);
    expect((await create({ IpcMode: 'shareable', PidMode: 'host', UTSMode: 'host' }))[0]).toBe(201);
  });

  it('container create returns 404 if the image is for another platform', async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    const why = 'its platform (linux/amd64) does not match the specified platform (linux/s390x)';
    expect(await create({}, '?platform=linux/s390x')).toEqual([
      404,
      `image with reference alpine was found but ${why}`,
    ]);
    expect((await create({}, '?platform=linux/amd64'))[0]).toBe(201);
  });

  it('creating a container on several networks needs API 1.44 or later', async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    const body = { Image: 'alpine', NetworkingConfig: { EndpointsConfig: { a: {}, b: {} } } };
    const { status, json } = await lab.ask('POST', '/v1.43/containers/create', body);
    expect([status, json]).toEqual([
      400,
      { message: 'Container cannot be created with multiple network endpoints: a, b' },
    ]);
    expect((await lab.ask('POST', '/v1.44/containers/create', body)).status).toBe(201);
  });

  it('exec create refuses an unknown user, and resize accepts only unsigned 32-bit sizes', async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd: ['sleep', '100'], Tty: true });
    expect((await lab.askFor(2, 'POST', `/containers/${Id}/start`)).status).toBe(204);
    const { status, json } = await lab.ask('POST', `/containers/${Id}/exec`, { Cmd: ['id'], User: 'nobody-here' });
    expect([status, json]).toEqual([
      400,
      { message: 'unable to find user nobody-here: no matching entries in passwd file' },
    ]);
    for (const [size, message] of [
      ['w=9', 'invalid resize height "": invalid syntax'],
      ['h=9&w=x', 'invalid resize width "x": invalid syntax'],
      ['h=-9&w=9', 'invalid resize height "-9": value out of range'],
      ['h=9&w=4294967296', 'invalid resize width "4294967296": value out of range'],
    ])
      expect((await lab.ask('POST', `/containers/${Id}/resize?${size}`)).json).toEqual({ message });
    const exec = await lab.must('POST', `/containers/${Id}/exec`, { Cmd: ['sleep', '50'], Tty: true });
    expect((await lab.askFor(5, 'POST', `/containers/${Id}/stop?t=0`)).status).toBe(204);
    expect(await lab.ask('POST', `/exec/${exec.Id}/resize?h=9&w=9`)).toMatchObject({
      status: 409,
      json: { message: `container ${Id} is not running` },
    });
  });

  it('a container with AutoRemove survives a restart, and an update can clear its PidsLimit', async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    const body = { Image: 'alpine', Cmd: ['sleep', '100'], WorkingDir: '/tmp/', HostConfig: { AutoRemove: true } };
    const { Id } = await lab.must('POST', '/containers/create', body);
    expect((await lab.askFor(2, 'POST', `/containers/${Id}/start`)).status).toBe(204);
    expect((await lab.askFor(5, 'POST', `/containers/${Id}/restart?t=0`)).status).toBe(204);
    for (const [limit, shown] of [
      [9, 9],
      [-1, 0],
    ]) {
      await lab.must('POST', `/containers/${Id}/update`, { PidsLimit: limit });
      const { State, Config, HostConfig } = await lab.get(`/containers/${Id}/json`);
      expect([State.Status, Config.WorkingDir, HostConfig.PidsLimit]).toEqual(['running', '/tmp', shown]);
    }
    expect((await lab.askFor(5, 'POST', `/containers/${Id}/stop?t=0`)).status).toBe(204);
    expect((await lab.ask('GET', `/containers/${Id}/json`)).status).toBe(404);
  });

  it('a config at any path is a separate tmpfs mount, and GET /networks/ works with its trailing slash', async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    const { ID: ConfigID } = await lab.must('POST', '/configs/create', { Name: 'site', Data: 'eA==' });
    const File = { Name: '/site.conf', UID: '0', GID: '0', Mode: 0o444 };
    await lab.service('web', { Configs: [{ ConfigID, ConfigName: 'site', File }] });
    await lab.run(10);
    const { output } = await lab.exec(await lab.container('web.1'), ['mount']);
    expect(output).toContain('tmpfs on /site.conf type tmpfs (ro,relatime)\n');
    expect(await lab.get('/networks/')).toEqual(await lab.get('/networks'));
  });

  it("busybox's httpd serves the files of its folder", async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    const script = 'mkdir /www; echo home > /www/index.html; httpd -f -p 8000 -h /www & sleep 100';
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'busybox', Cmd: ['sh', '-c', script] });
    expect((await lab.askFor(2, 'POST', `/containers/${Id}/start`)).status).toBe(204);
    const ask = async (path: string, port = 8000) =>
      (await lab.must('POST', '/lab/http', { from: Id, url: `http://127.0.0.1:${port}${path}` })) as object;
    expect(await ask('/')).toMatchObject({ status: 200, body: 'home\n' });
    expect(await ask('/../etc/passwd')).toMatchObject({ status: 404 });
  });

  it('privileged or host-namespace containers get label=disable, unless an SELinux label is given', async () => {
    lab = await Lab.create({ profile: '28', registry: 'offline' });
    const options = async (HostConfig: object) => {
      const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', HostConfig });
      return (await lab.get(`/containers/${Id}/json`)).HostConfig.SecurityOpt;
    };
    expect(await options({ Privileged: true })).toEqual(['label=disable']);
    expect(await options({ PidMode: 'host', SecurityOpt: ['no-new-privileges'] })).toEqual([
      'no-new-privileges',
      'label=disable',
    ]);
    expect(await options({ IpcMode: 'host', SecurityOpt: ['label=user:x'] })).toEqual(['label=user:x']);
    expect(await options({ UTSMode: 'host' })).toBeNull();
  });
});
