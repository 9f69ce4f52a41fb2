import { expect, it } from 'vitest';
import { Template } from '../../../formats/template';
import { Time } from './time';

const At = new Time('2026-12-25T19:55:42.917696Z');

/** Template expressions, with the output recorded from docker 28. */
it.each([
  [
    '.At.Format "Mon Monday Jan January _2 02 2 002 06 1 01 15 3 03 4 04 5 05 PM pm MST"',
    'Fri Friday Dec December 25 25 25 359 26 12 12 19 7 07 55 55 42 42 PM pm UTC',
  ],
  [
    '.At.Format "Z07:00 -0700 -07 Z0700 .000 .999 ,000000 05.999999999 _2006 Janx Month 20060102150405"',
    'Z +0000 +00 Z .917 .917 ,917696 42.917696 _2026 Janx Month 20261225195542',
  ],
  ['.At.UnixNano', '1798228542917696000'],
  ['.At.UTC', '2026-12-25 19:55:42.917696 +0000 UTC'],
  ['"2006" | .At.Format', '2026'],
  ['printf "%d %s" .At.Month .At.Month', '12 December'],
  ['.At.Sub .At', '0s'],
  ['.At.After .At', 'false'],
])('the template {{%s}} prints the same time value as docker 28', (text, printed) => {
  expect(new Template(`{{${text}}}`).execute({ At })).toBe(printed);
});
