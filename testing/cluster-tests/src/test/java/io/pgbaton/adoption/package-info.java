/// Tests the adoption of a running repmgr cluster.
@NullMarked
package io.pgbaton.adoption;

import org.jspecify.annotations.NullMarked;
