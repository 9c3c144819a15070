/// Issues certificates to remote components: the first for a join token, and later ones for the current
/// certificate.
@NullMarked
package io.pgbaton.authority.join;

import org.jspecify.annotations.NullMarked;
