import { t } from '../views/model/l10n';

/** Returns the site's translated texts. The page fills in placeholders such as `{0}`. */
export function siteStrings(): Record<string, string> {
  return {
    about: t('A simulated Docker Swarm in this tab: type docker commands and see what they do.'),
    try: t('Try:'),
    tryList: t('List the services'),
    tryScale: t('Add three tasks'),
    tryDrain: t('Drain a node'),
    terminal: t('Terminal'),
    terminals: t('Terminals of the nodes'),
    topology: t('Map'),
    dns: 'DNS',
    panels: t('Panels'),
    timeline: t('Timeline'),
    lesson: t('Lesson'),
    noLesson: t('No lesson'),
    leave: t('End the Lesson'),
    run: t('Run'),
    doIt: t('Do It for Me'),
    hint: t('Hint'),
    ticked: t('Step {0} is done.', '{0}'),
    lessonDone: t('You have finished this lesson.'),
    nextLesson: t('Next Lesson'),
    startOver: t('Start Over'),
    back: t('Back to the Previous Swarm'),
    notKept: t('This tab can’t store everything for a reload. To keep the swarm, save it with Share….'),
    open: t('Open…'),
    share: t('Share…'),
    shareTitle: t('Share This Swarm'),
    shareLink: t('Link to this swarm'),
    shareText: t(
      'The link and the file leave out secrets, private keys, files that Git ignores and the credentials that Swarmscope recognizes. Other files and the output of containers are included, and may contain other credentials. The link itself contains the swarm, so nothing is stored on a server.',
    ),
    shareFiles: t('These files are included'),
    shareLarge: t(
      'This swarm is too large for a link. Save it as a file, and open the file on this page or in the editor.',
    ),
    copy: t('Copy the Link'),
    copied: t('The link is copied.'),
    saveFile: t('Save as a File'),
    close: t('Close'),
    keys: t('Press F6 to leave the terminal.'),
    ended: t('The simulation stopped: {0} Reload the page to start a new one.', '{0}'),
  };
}
