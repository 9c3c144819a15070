/// Server measurements that matter over hours or days and do not affect failover decisions.
@NullMarked
package io.pgbaton.contracts.vitals;

import org.jspecify.annotations.NullMarked;
