import { say } from '../../formats/message';
import { table } from '../testing/table';
import { guessedStart } from './guess';
import { onChange } from './testing/service-change';

export const tables = [
  table(
    onChange(guessedStart),
    [
      'the trial has assumed a log server',
      { to: {}, change: { guessed: [say('A log server runs.')] } },
      /^note: A log/,
    ],
    ['it has assumed nothing', { change: { guessed: [] } }],
  ),
];
