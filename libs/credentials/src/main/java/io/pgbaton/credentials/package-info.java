/// A component's identity, trust and access rights, and its directory of certificates and keys, reloaded on change.
@NullMarked
package io.pgbaton.credentials;

import org.jspecify.annotations.NullMarked;
