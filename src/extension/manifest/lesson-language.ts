/** The language ID of lesson cells: shell commands, with their own editor settings. */
export const lessonLanguage = 'swarmscope-shell';
