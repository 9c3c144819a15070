/// Commands that manage the CA, certificates, keys and access tokens.
@NullMarked
package io.pgbaton.cli.security;

import org.jspecify.annotations.NullMarked;
