import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { json } from '../../../../simulation/daemon/guests/http';
import { toolAnswer, toolRequest } from '../../../../simulation/daemon/guests/tools';
import type { HttpRequest } from '../../../../simulation/unix';
import { runTool } from './ctl';
import { managementAnswer } from './management';
import type { Message } from './node';
import { RabbitNode } from './node';

export class Rabbitmq extends RabbitNode implements Server {
  readonly keepAlive = 60;
  listens(port: number): false | undefined {
    return port === 15_672 && this.state.stopped ? false : undefined;
  }

  answer(port: number, request: HttpRequest): HttpReply {
    const argv = toolRequest(request);
    if (argv) return toolAnswer(runTool(this, argv));
    if (request.method === 'NODE') {
      const { to = '', join, leave, from = '', state, argv } = JSON.parse(request.body) as Message;
      const isNamed =
        to.split('.')[0] === this.node.split('.')[0] || this.process.fs.exists('/etc/rabbitmq/rabbitmq-env.conf');
      if (request.headers.cookie !== this.cookie || !isNamed) return { status: 403, body: '' };
      if (argv) return json(200, runTool(this, argv, true));
      if (this.state.nodes.includes(from)) this.takeNewer(state);
      const nodes = [...new Set(this.state.nodes.concat(join ?? []))].filter((one) => one !== leave);
      if (join || leave) this.set({ nodes });
      return json(200, this.state);
    }
    return port === 15_672 ? managementAnswer(this, request) : { status: 400, body: '' };
  }
}
