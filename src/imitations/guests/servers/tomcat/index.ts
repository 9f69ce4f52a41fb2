import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { joinWithin, mediaTypeOfFile } from '../../../../simulation/daemon/guests/site';
import type { HttpRequest, Process } from '../../../../simulation/unix';

const folder = '/usr/local/tomcat/webapps';
const usualPages = ['index.html', 'index.htm', 'index.jsp'];

/** Imitates Tomcat. It serves the static pages of the applications in `webapps`, but can't run their code. */
class Tomcat implements Server {
  constructor(private readonly process: Process) {}

  answer(_port: number, { path }: HttpRequest): HttpReply {
    const { fs, machine } = this.process;
    const [name = '/'] = path.split('?');
    const [, first = ''] = name.split('/');
    const own = [first, 'ROOT'].find(
      (one) => one !== '' && (fs.exists(`${folder}/${one}`) || fs.exists(`${folder}/${one}.war`)),
    );
    if (own === undefined) {
      const isAssumed = machine?.mounts.some(({ assumed, target }) => assumed && `${target}/`.startsWith(`${folder}/`));
      return isAssumed ? { status: 200, body: '' } : this.#missing();
    }
    const place = joinWithin(`${folder}/${own}`, own === first ? name.slice(first.length + 1) : name);
    if (own === first && name === `/${first}`) return { status: 302, headers: { location: `${name}/` }, body: '' };
    const file = fs.isFolder(place) ? usualPages.map((one) => `${place}/${one}`).find((one) => fs.exists(one)) : place;
    const text = file === undefined ? undefined : fs.read(file);
    const body = file?.endsWith('.jsp') ? text?.replace(/<%=[\w\s.()]*\.getServerInfo\(\)\s*%>/g, this.#name) : text;
    const isProgram = fs.exists(`${folder}/${own}.war`) || fs.exists(`${folder}/${own}/WEB-INF`);
    if (body === undefined && !isProgram) return this.#missing();
    if (body === undefined || (file!.endsWith('.jsp') && body.includes('<%'))) return { status: 200, body: '' };
    return { status: 200, headers: { 'content-type': mediaTypeOfFile(file!, 'text/html') }, body };
  }

  get #name(): string {
    const version = this.process.env.get('TOMCAT_VERSION');
    return version ? `Apache Tomcat/${version}` : 'Apache Tomcat';
  }

  #missing(): HttpReply {
    const title = 'HTTP Status 404 – Not Found';
    const why =
      'The origin server did not find a current representation for the target resource or is not willing to disclose that one exists.';
    return {
      status: 404,
      headers: { 'content-type': 'text/html;charset=utf-8', 'content-language': 'en' },
      body: `<!doctype html><html lang="en"><head><title>${title}</title></head><body><h1>${title}</h1><hr class="line" /><p><b>Type</b> Status Report</p><p><b>Description</b> ${why}</p><hr class="line" /><h3>${this.#name}</h3></body></html>`,
    };
  }
}

export const tomcat: Guest = { servers: { tomcat: { open: ({ process }) => new Tomcat(process) } } };
