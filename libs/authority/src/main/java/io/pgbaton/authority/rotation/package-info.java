/// Key rotation without downtime: distribute the new key, start using it, then invalidate the old one.
@NullMarked
package io.pgbaton.authority.rotation;

import org.jspecify.annotations.NullMarked;
