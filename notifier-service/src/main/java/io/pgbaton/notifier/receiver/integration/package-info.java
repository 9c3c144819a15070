/// Receivers for chat and paging services, webhooks, templated HTTP requests, Kafka topics and local commands.
@NullMarked
package io.pgbaton.notifier.receiver.integration;

import org.jspecify.annotations.NullMarked;
