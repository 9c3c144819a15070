/// The fleet's certificate authority (CA): issuing, renewing and revoking certificates, login tokens and join
/// tokens.
@NullMarked
package io.pgbaton.authority;

import org.jspecify.annotations.NullMarked;
