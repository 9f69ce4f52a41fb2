import type { Guest, Server } from '../../../../simulation/daemon/guest';
import { unknownReply } from '../../../../simulation/daemon/guests/http';
import type { Process } from '../../../../simulation/unix';

/**
 * Imitates Jenkins 2, which sends anonymous clients to its login page unless custom configuration replaces the setup
 * wizard.
 */
const open = ({ argv, env, fs, machine }: Process, image = ''): Server => ({
  answer(_port, { headers, path }) {
    const home = env.get('JENKINS_HOME');
    const isSetUp =
      /runSetupWizard=false|--prefix|CASC_/.test([...argv, ...env].join()) ||
      machine?.mounts.some(({ assumed, target }) => assumed && target === home) ||
      [home, env.get('REF')].some((at) => fs.exists(`${at}/config.xml`) || fs.list(`${at}/init.groovy.d`).length > 0);
    const isClosed = /^\/(?:api|computer|crumbIssuer|job|manage|script|view)?(?:$|[/?])/.test(path);
    if (!isClosed || isSetUp || headers.authorization || headers.cookie || /:1\./.test(image)) return unknownReply;
    const refresh = `<meta http-equiv='refresh' content='1;url=/login?from=${encodeURIComponent(path)}'/>`;
    const body = `<html><head>${refresh}</head><body>\nAuthentication required\n</body></html>\n`;
    return { status: 403, headers: { 'content-type': 'text/html;charset=utf-8' }, body };
  },
});

export const jenkins: Guest = { servers: { jenkins: { open: ({ process, image }) => open(process, image) } } };
