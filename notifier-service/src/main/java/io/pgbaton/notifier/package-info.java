/// The notifier service, which consumes cluster events and sends notifications to the configured receivers. This
/// package assembles the service and holds the operations behind its REST API.
@NullMarked
package io.pgbaton.notifier;

import org.jspecify.annotations.NullMarked;
