import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();

it("systemctl show prints a unit's settings and defaults, even for an unknown unit", async () => {
  const { out } = await run(`systemctl show nope -p ActiveState,LoadState -p MemoryMax; echo $?
    mkdir /etc/systemd/system/docker.service.d; systemctl set-property docker MemoryMax=2G
    printf '[Service]\\nEnvironment="A=1" "B=2"\\n' > /etc/systemd/system/docker.service.d/proxy.conf
    systemctl show docker --property=Environment,MemoryMax,RestartUSec,TimeoutStopUSec,KillMode; systemctl show -P Id docker cron`);
  expect(out.split('\n')).toEqual([
    ...['MemoryMax=infinity', 'LoadState=not-found', 'ActiveState=inactive', '0', 'RestartUSec=2s'],
    ...['TimeoutStopUSec=1min 30s', 'MemoryMax=2147483648', 'Environment=A=1 B=2', 'KillMode=process'],
    ...['docker.service', '', 'cron.service', ''],
  ]);
});

it('a machine runs no cron jobs while its cron service is stopped', async () => {
  expect(
    await printed(`echo '* * * * * echo x >> /var/log/b.log' | crontab -; systemctl stop cron; sleep 130; echo stopped; cat /var/log/b.log
    systemctl start cron; sleep 60; cat /var/log/b.log`),
  ).toBe('stopped\nx\n');
});

it('a unit that a script wrote is disabled until systemctl enable links it', async () => {
  const link = '/etc/systemd/system/multi-user.target.wants/x.service';
  expect(
    await printed(`printf '[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=multi-user.target\\n' > /etc/systemd/system/x.service; exec 2>&1
    systemctl is-enabled x || systemctl enable x; systemctl enable x; systemctl is-enabled x; systemctl disable x.service
    systemctl list-unit-files --no-legend x.service | xargs; systemctl -q enable x; systemctl is-enabled x docker`),
  ).toBe(
    `disabled\nCreated symlink ${link} → /etc/systemd/system/x.service.\nenabled\nRemoved "${link}".\nx.service disabled enabled\nenabled\nenabled\n`,
  );
});

it("chkconfig, update-rc.d, rc-update and Docker's install script each undo systemctl disable docker", async () => {
  const printed = async (script: string) => (await run(script)).out.trimEnd().split('\n');
  const lines = await printed(`for how in 'chkconfig docker on' 'update-rc.d docker enable' 'rc-update add docker' \\
    'curl -fsSL https://get.docker.com | sh'; do
    systemctl disable docker; eval "$how" > /dev/null; systemctl is-enabled docker; done
    chkconfig --level 35 docker off; systemctl is-enabled docker`);
  expect(lines).toEqual(['enabled', 'enabled', 'enabled', 'enabled', 'disabled']);
});

it('docker manifest, swarm ca, journalctl, openssl dhparam and VBoxManage print what scripts expect', async () => {
  const { out, err } =
    await run(`docker manifest inspect nginx | jq -r '.manifests[0].platform.os'; docker manifest inspect nginx:broken
    docker swarm ca | openssl x509 -noout -enddate | grep -o 2045; journalctl -u docker -p err
    openssl dhparam 2048 2> /dev/null | head -1; VBoxManage controlvm one natpf1 'web,tcp,,80,,80' && echo set`);
  expect(out).toBe('linux\n2045\n-- No entries --\n-----BEGIN DH PARAMETERS-----\nset\n');
  expect(err.replace(/^# The simulated engine logs.*\n/m, '')).toBe(
    'no such manifest: docker.io/library/nginx:broken\n',
  );
});

it.each([
  ['ConditionPathExists=/nope', 'inactive'],
  ['ConditionPathExists=!/nope', 'active'],
  ['ConditionPathExists=|/nope\nConditionPathIsDirectory=|/etc', 'active'],
  ['ConditionPathIsMountPoint=|/opt', 'inactive'],
  ['[Service]\nExecCondition=/bin/false', 'inactive'],
])('a systemd unit with %j is %s after systemctl start', async (lines, state) => {
  const { out } =
    await run(`printf '[Unit]\n${lines}\n[Service]\nExecStart=/bin/sleep 9\n' >/etc/systemd/system/x.service
    systemctl start x && systemctl is-active x`);
  expect(out).toBe(`${state}\n`);
});

it('systemctl status shows a started timer under its own name, as waiting', async () => {
  const { out } = await run(
    'echo [Timer] >/etc/systemd/system/x.timer; systemctl start x.timer; systemctl status x.timer',
  );
  expect(out).toMatch(/^● x\.timer .*\n.*\(\/etc\/systemd\/system\/x\.timer;.*\n.*active \(waiting\)/);
});

it('a unit with only ExecStop starts even after another one fails, and gets an INVOCATION_ID', async () => {
  const { out } = await run(`cd /etc/systemd/system; printf 'Type=oneshot\nExecStart=false' > a.service
    printf 'Type=oneshot\nRemainAfterExit=yes\nExecStop=printenv INVOCATION_ID' > b.service
    systemctl start a b; echo $?; systemctl stop b; journalctl -u b -o cat | grep -v service`);
  expect(out).toMatch(/^1\n[\da-f]{32}\n$/);
});

it('logger writes to the journal and syslog, and rsync -b keeps a backup of the old file', async () => {
  const { out } = await run(`logger -t x a b; echo c | logger -t x; journalctl -t x -o cat; grep -c ' x' /var/log/syslog
    cd /srv; echo new > a; echo old > b; rsync -ab a b; cat b b~`);
  expect(out).toBe('a b\nc\n2\nnew\nold\n');
});

it('systemctl refuses a verb that it does not know', async () => {
  expect(await printed('systemctl restrat cron 2>&1; echo $?; systemctl restart cron; echo $?')).toBe(
    'Unknown command verb restrat.\n1\n0\n',
  );
});
