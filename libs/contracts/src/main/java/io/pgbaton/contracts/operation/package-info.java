/// Long-running operations on many clusters, and the cluster state that they manage.
@NullMarked
package io.pgbaton.contracts.operation;

import org.jspecify.annotations.NullMarked;
