import { decodeTextFile } from '../../formats/text';
import type { Example } from '../check/testing/example';
import { causes } from '../list';
import { table } from '../testing/table';
import type { Project } from './testing/project';
import { inProject } from './testing/project';
import { yamlSyntax } from './yaml-syntax';

export const examples: readonly Example[] = [
  { bad: 'services:\n  a:\n\timage: x\n', marks: '\timage: x', fine: 'services:\n  a:\n    image: x\n', repairs: true },
  { bad: 'services: {a: {image: x, image: y}}', marks: 'image', fine: 'services: {a: {image: x}}' },
];

const lines = (...all: string[]) => ({ stack: `services:\n  web:\n${all.map((line) => `${line}\n`).join('')}` });
const merging = (...all: string[]) => ({ stack: `x-a: &a {image: a}\nx-b: &b {user: b}\n${lines(...all).stack}` });

/** A slip shows under any cause, so these rows see all problems that the editor underlines. */
const findUnderlined = (project: Project) => inProject(...causes)(project).filter((text) => !text.startsWith('note'));
const shop = (...all: string[]) => lines('    image: nginx:1.27', ...all);
const variables = ['    environment:', '      MODE: swarm'];

export const tables = [
  table(
    inProject(yamlSyntax),
    ['a list isn’t closed', { stack: 'services: [\n' }, /: yaml: line \d+: [^.]*\nNO FIX/],
    ['it is closed', { stack: 'services: []\n' }],
    ['the file is a list', { stack: '- web\n' }, 'top-level object must be a mapping'],
    [
      'the file has Markdown fences',
      { stack: '```yaml\nservices: {}\n```\n' },
      /Remove the Markdown fences\nFIXED:\nservices: \{\}\n$/,
    ],
    ['a line has a no-break space', lines('\u00a0   image: a'), 'Use plain spaces'],
    ['lines have tabs, and another error', lines('\timage: "a', '\tuser: ['), /indented with a tab.*NO FIX/s],
    [
      'the items of a list don’t line up',
      lines('    ports:', '      - 80', '     - 81', '    - 82'),
      'This list item is indented differently',
    ],
    [
      'the keys don’t line up',
      lines('    image: a', '   user: b', '   tty: true', '    init: true'),
      'The indentation of this line',
    ],
    ['text follows a quoted value', lines('    command: "a" b "c"'), /: yaml: .*expected key\nNO FIX/],
    ['a brace closes nothing', { stack: 'services: {}\n}\n}\n' }, /: yaml: .*expected key\nNO FIX/],
    [
      'the file is in Latin-1',
      { stack: decodeTextFile(Uint8Array.of(0x23, 0xe9, 0x20, 0xfc)) },
      'Save the file as UTF-8',
    ],
    ['a refused file has fences only in a quoted text', { stack: 'notes: "a\n```\nb"\n' }],
    ['the file is UTF-16', { stack: [...'services: {}\n'].join('\0') }, 'is UTF-16'],
    ['the file is nested too deeply', { stack: `x-a: ${'['.repeat(2000)}${']'.repeat(2000)}` }, 'nested'],
  ),
  table(
    inProject(yamlSyntax),
    [
      'a mapping has two merge keys',
      merging('    <<: *a', '    <<: *b'),
      /Since version 28.*FIXED:.*<<: \[\*b, \*a\]/s,
    ],
    ['it has one with a list', merging('    <<: [*b, *a]')],
    ['it repeats another key', merging('    user: a', '    user: b'), /: line \d+: mapping key "user" already defined/],
  ),
  table(
    findUnderlined,
    [
      'a variable isn’t indented enough',
      shop(...variables, '    TZ: UTC'),
      /^failure at TZ: UTC: This line isn’t indented enough/,
    ],
    ['it is indented right', shop(...variables, '      TZ: UTC')],
    [
      'Docker refuses other lines too',
      shop(...variables, '    TZ: UTC', '    mem_limit: 1G', '    tty: 3'),
      ['at TZ', 'at mem_limit', 'at 3'],
    ],
    ['another rule may have misread the file', shop('    networks: [front]', ...variables, '    TZ: UTC'), 'at TZ'],
    [
      'it may be an unknown key',
      shop(...variables, '    db_port: 2'),
      /doesn’t recognize.*FIXES: Indent the line .* \| Remove "db_port"/s,
    ],
    [
      'it may be a path of keys',
      shop(...variables, '    deploy.replicas: 2'),
      /doesn’t recognize.*FIXES: Indent the line .* \| Remove/s,
    ],
    [
      'another problem stays beside such a key',
      shop('    networks: [front]', ...variables, '    db_port: 2'),
      ['at front', 'at db_port'],
    ],
    ['it has a better fix', shop(...variables, '    hostnam: web'), 'FIXES: Change to "hostname"'],
    ['it is a key of docker compose', shop(...variables, '    platform: linux'), 'only docker compose'],
    ['the file can’t be read', shop('    colour: red', '    user: a', '    user: b'), 'already defined'],
    [
      'a list item swallows the next one',
      shop('    networks:', '      - front', '       - back'),
      'This line is indented too far',
    ],
    [
      'it swallows one that has a problem',
      shop('    environment:', '      - A=b', '       - HASH=$apr1$salt$hash'),
      'This line is indented too far',
    ],
    [
      'a problem elsewhere stays beside that item',
      shop('    privileged: true', '    environment:', '      - A="b"', '       - C="d"'),
      ['at privileged', 'This line is indented too far'],
    ],
    [
      'the networks have slipped among the volumes',
      shop('    networks: [front]', 'volumes:', '  data:', '  networks:', '  front:'),
      'belongs at the top level',
    ],
  ),
];
