import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();
const unit = `unit() { printf '%s\\n' "\${@:2}" > /etc/systemd/system/$1; }`;

it('a systemd timer starts its service on schedule until the timer is stopped', async () => {
  const { out } = await run(`${unit}; unit b.service Type=oneshot 'ExecStart=date +%%T'
    unit b.timer OnCalendar=*:0/2 OnUnitActiveSec='1min 30s'; systemctl start b.timer; sleep 250
    systemctl status b.timer | grep Trigger; systemctl stop b.timer; sleep 200; journalctl -u b -o cat | grep ^0`);
  expect(out.split('\n')).toEqual([
    expect.stringMatching(/^ {4}Trigger: Thu 2026-01-01 00:05:30 UTC; 1min \d+s left$/),
    '   Triggers: ● b.service',
    ...['00:02:00', '00:03:30', '00:04:00', ''],
  ]);
});

it('a systemd timer pauses while its machine is off, and stopping it lets a running service finish', async () => {
  const { out } =
    await run(`${unit}; ssh swarm-2 "$(declare -f unit); unit b.timer OnCalendar=minutely WantedBy=timers.target
    unit b.service Type=oneshot 'ExecStart=sh -c \\"sleep 20; date +%%M\\"'; systemctl enable --now b.timer; sleep 90; poweroff"
    sleep 200; docker-machine start swarm-2 >/dev/null
    ssh swarm-2 'until systemctl -q is-active b; do sleep 1; done; systemctl stop b.timer; sleep 200; journalctl -u b -o cat | grep ^0'`);
  expect(out).toBe('01\n05\n06\n');
});

it("systemd template instances get their own names, and a reboot stops timers that aren't enabled", async () => {
  const { out } = await run(`${unit}; unit a@.service Type=oneshot 'ExecStart=sh -c "echo %I >> /opt/ran"'
    unit a@.timer OnCalendar=minutely WantedBy=timers.target; systemctl enable --now a@b-c.timer; systemctl start a@d.timer
    reboot; sleep 70; cat /opt/ran; systemctl list-timers | grep -o 'a@.*timer'`);
  expect(out).toBe('b/c\na@b-c.timer\n');
});

it('systemctl list-timers shows the next time for each OnCalendar expression', async () => {
  const events = {
    daily: 'Fri 2026-01-02 00:00:00',
    'Mon..Wed *-*-* 02:30': 'Mon 2026-01-05 02:30:00',
    'Sunday *-*-8..14 4:00': 'Sun 2026-01-11 04:00:00',
    'Fri..Sun 0/6:15:20': 'Fri 2026-01-02 00:15:20',
    '*-02-30': '-',
    never: '-',
  };
  const { out } = await run(`${unit}; for event in '${Object.keys(events).join("' '")}'; do
    unit $((++n)).timer "OnCalendar=$event"; systemctl start $n.timer; done; systemctl list-timers --no-legend`);
  expect(out.match(/^(?:-|\w.*?(?= UTC))/gm)).toEqual(Object.values(events));
});

it('systemd logs why a service failed or was skipped', async () => {
  const { out } = await run(`${unit}; unit a.service Description=Backup ConditionPathExists=/backup ExecStart=true
    unit b.service Type=oneshot ExecStart=false; systemctl start a b; journalctl -u a -o cat; journalctl -u b -o cat
    systemctl is-failed b; systemctl --failed --no-legend | wc -l; systemctl reset-failed; systemctl is-active b`);
  expect(out.split('\n')).toEqual([
    'a.service - Backup was skipped because of an unmet condition check (ConditionPathExists=/backup).',
    'Starting b.service...',
    'b.service: Main process exited, code=exited, status=1/FAILURE',
    "b.service: Failed with result 'exit-code'.",
    'Failed to start b.service.',
    ...['failed', '1', 'inactive', ''],
  ]);
});
