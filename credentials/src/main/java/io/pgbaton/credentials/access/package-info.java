/// Roles and per-cluster grants.
@NullMarked
package io.pgbaton.credentials.access;

import org.jspecify.annotations.NullMarked;
