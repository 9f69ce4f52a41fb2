import { expect, it } from 'vitest';
import { textInput } from '../../simulation/unix';
import { startShell } from '../../terminal/shell/shell';
import { testMachine } from '../../terminal/shell/testing/testbed';

/** Runs a script. With `typed`, the script has a terminal, at which the user types these lines. */
function run(script: string, typed?: readonly string[]) {
  return new Promise<{ code: number; out: string; err: string }>((resolve) => {
    let [out, err] = ['', ''];
    startShell(testMachine(), {
      argv: ['bash', '-c', script],
      env: {},
      cwd: '/home/me',
      stdin: textInput(typed?.map((line) => `${line}\n`).join('') ?? ''),
      isTerminal: (descriptor) => descriptor === 0 && typed !== undefined,
      stdout: (text) => (out += text),
      stderr: (text) => (err += text),
      ended: (code) => resolve({ code, out, err }),
    });
  });
}

const rows = `0 0 0 a A on 'b c' B on 'd*' D off`;

/**
 * Each case has a command, the typed lines, and the exit code and output of the real whiptail 0.52.23 or dialog 1.3.
 */
const cases: readonly (readonly [command: string, typed: readonly string[], result: string])[] = [
  ['whiptail --menu Pick 0 0 0 web Web db Data', ['7', '2'], '0 db'],
  ['whiptail --menu Pick 0 0 0 0 Zero 1 One', ['1'], '0 1'],
  ['dialog --default-item c --no-items --menu Pick 0 0 0 a b c', [''], '0 c'],
  ['whiptail --menu Pick 0 0 0 a A', ['<'], '1 '],
  ['whiptail --menu Pick 0 0 0 a A', ['\x1b'], '255 '],
  [`whiptail --checklist Pick ${rows}`, [''], '0 "a" "b c"'],
  [`dialog --checklist Pick ${rows}`, ['3 1 2'], '0 a "b c" "d\\*"'],
  [`whiptail --checklist Pick ${rows} --separate-output`, [''], '0 a\nb c'],
  [`whiptail --checklist Pick ${rows}`, ['-'], '0 '],
  [`whiptail --radiolist Pick ${rows}`, [''], '0 b c'],
  [`dialog --radiolist Pick ${rows}`, [''], '0 a'],
  ['whiptail --inputbox Name 8 40 -- -x', [''], '0 -x'],
  ['whiptail --passwordbox Word 8 40 </dev/null', [' a"b '], '0  a"b '],
  ['whiptail --yesno Sure 8 40', [''], '0 '],
  ['dialog --defaultno --yesno Sure 8 40', [''], '1 '],
  ['whiptail --msgbox Done 8 40', [''], '0 '],
  ['whiptail --textbox none 8 40', [], '255 none: No such file or directory'],
  ['whiptail --stdout --msgbox Done 8 40', [], '1 --stdout: unknown option'],
  ['echo 50 | whiptail --gauge Wait 8 40 0', [], '0 '],
];

it('whiptail and dialog return the same answers as the real tools, and print their prompts on the screen', async () => {
  const lines = cases.map(([command]) => `answer=$(${command} 3>&1 1>&2 2>&3); echo "$? $answer"`);
  const others = ['2>&1 >/dev/tty', '--stdout', '--output-fd 3 3>&1 >/dev/null'].map(
    (way) => `echo "$(dialog ${way} --inputbox Asked 0 0)"`,
  );
  const { out, err } = await run([...lines, ...others].join('\n'), [...cases.flatMap(([, typed]) => typed), ...'xyz']);
  expect(out).toBe(`${cases.map(([, , result]) => `${result}\n`).join('')}x\ny\nz\n`);
  expect(err).toContain('Pick\n  1) web  Web\n  2) db  Data\n');
  expect(err).toContain('Wait\n50%\n');
  expect(err.match(/Asked/g)).toHaveLength(3);
});

it('whiptail reports that it gets no input, and a script that keeps asking is ended', async () => {
  const loop = 'while :; do answer=$(whiptail --menu Pick 0 0 0 a A 2>&1) && exit; echo $?; done';
  expect(await run(`trap 'echo left' EXIT; ${loop}`)).toMatchObject({
    code: 129,
    out: `${'255\n'.repeat(9)}left\n`,
    err: expect.stringContaining('it has no terminal'),
  });
  expect(await run(`trap '' HUP; ${loop}`, [])).toMatchObject({
    code: 137,
    err: expect.stringContaining('the input has ended'),
  });
});
