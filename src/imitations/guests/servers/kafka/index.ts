import type { Guest } from '../../../../simulation/daemon/guest';
import type { Process } from '../../../../simulation/unix';

/**
 * Puts the broker's ID into Kafka's last startup line. With ZooKeeper that line has different wording, and IDs start at
 * 1001.
 */
function kafkaLog(usual: string, { env }: Process): string {
  const setting = (name: string) => env.get(`KAFKA_CFG_${name}`) || env.get(`KAFKA_${name}`);
  const id = /^\d+$/.exec(setting('NODE_ID') ?? setting('BROKER_ID') ?? '')?.[0];
  return setting('ZOOKEEPER_CONNECT') && !setting('PROCESS_ROLES')
    ? usual.replace(/\[KafkaRaftServer.*/, `[KafkaServer id=${id ?? 1001}] started (kafka.server.KafkaServer)`)
    : usual.replace('nodeId=1', `nodeId=${id ?? 1}`);
}

export const kafka: Guest = {
  fill: (text, _, process) => (text.includes('[KafkaRaftServer') ? kafkaLog(text, process) : undefined),
};
