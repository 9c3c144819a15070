/// Who gets what of the services as they are shipped, by each way to log in.
@NullMarked
package io.pgbaton.login;

import org.jspecify.annotations.NullMarked;
