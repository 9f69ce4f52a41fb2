import type { Cause } from '../cause';

export const yamlSyntax: Cause = {
  code: 'yaml-syntax',
  errorTexts: [/\byaml: (?:line \d+|unmarshal errors)/i, /top-level object must be a mapping/i],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'The file is not valid YAML',
    what: 'Docker deploys no part of the stack. The mistake is often one line before the line that the error message names.',
    rule: 'All entries of a mapping start in the same column. Use spaces, not tabs, for the indentation. Each key appears only once in a mapping. To merge several anchors, write `<<: [*one, *other]`.',
    fix: 'Compare the indentation with the lines around it, and look for a missing quote or colon.',
  },
};
