import { closestSpelling } from '../../../../formats/spelling';
import type { ToolReply } from '../../../../simulation/daemon/guests/tools';

/** The commands that `rabbitmqctl help` lists in 3.13 and 4. */
const commands =
  `activate_free_disk_space_monitoring add_user add_vhost authenticate_user autocomplete await_online_nodes await_startup cancel_sync_queue
  change_cluster_node_type change_password check_if_any_deprecated_features_are_used clear_global_parameter clear_operator_policy clear_parameter
  clear_password clear_permissions clear_policy clear_topic_permissions clear_user_limits clear_vhost_limits close_all_connections
  close_all_user_connections close_connection cluster_status deactivate_free_disk_space_monitoring decode decrypt_conf_value delete_queue delete_user
  delete_vhost disable_vhost_deletion_protection enable_feature_flag enable_vhost_deletion_protection encode encrypt_conf_value environment eval
  eval_file exec export_definitions force_boot force_gc force_reset force_standalone_khepri_boot forget_cluster_node has_reached_target_cluster_size
  hash_password help hipe_compile import_definitions join_cluster list_bindings list_channels list_ciphers list_connections list_consumers
  list_deprecated_features list_exchanges list_feature_flags list_global_parameters list_hashes list_node_auth_attempt_stats list_operator_policies
  list_parameters list_permissions list_policies list_queues list_topic_permissions list_unresponsive_queues list_user_limits list_user_permissions
  list_user_topic_permissions list_users list_vhost_limits list_vhosts node_health_check ping purge_queue reconcile_vhosts
  remove_classic_queue_mirroring_from_policies rename_cluster_node report reset restart_vhost resume_listeners rotate_logs schema_info set_cluster_name
  set_disk_free_limit set_global_parameter set_log_level set_operator_policy set_parameter set_permissions set_permissions_globally set_policy
  set_topic_permissions set_user_limits set_user_tags set_vhost_limits set_vhost_tags set_vm_memory_high_watermark shutdown start_app status stop
  stop_app suspend_listeners sync_queue trace_off trace_on update_cluster_nodes update_vhost_metadata version wait`.split(
    /\s+/,
  );

/** Matches the names of commands that RabbitMQ's plugins add. */
const ofPlugins = /amqp10|auth_backend|federation|ldap|mqtt|shovel|signing_key|stats_db|stomp|stream|uaa/;

/** Returns the error for a command that `rabbitmqctl` doesn't have, or undefined if the command may exist. */
export function unknownCommand(command: string): ToolReply | undefined {
  if (command === '' || commands.includes(command) || ofPlugins.test(command)) return undefined;
  const meant = closestSpelling(command, commands);
  return { err: `\nCommand '${command}' not found. \n${meant ? `Did you mean '${meant}'? \n\n` : ''}`, code: 64 };
}
