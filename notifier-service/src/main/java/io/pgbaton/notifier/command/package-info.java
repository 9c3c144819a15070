/// Runs a local command in the same way as repmgr's `event_notification_command`.
@NullMarked
package io.pgbaton.notifier.command;

import org.jspecify.annotations.NullMarked;
