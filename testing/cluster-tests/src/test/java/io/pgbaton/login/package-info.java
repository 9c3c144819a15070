/// Tests the authorization of the shipped services with each authentication method.
@NullMarked
package io.pgbaton.login;

import org.jspecify.annotations.NullMarked;
