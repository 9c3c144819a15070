/// Identifiers of clusters, nodes, timelines and requests, and WAL positions. This package does not depend on the
/// records.
@NullMarked
package io.pgbaton.contracts.id;

import org.jspecify.annotations.NullMarked;
