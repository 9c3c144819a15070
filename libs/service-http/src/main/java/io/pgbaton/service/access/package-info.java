/// Authorization of HTTP requests. Every decision is made by one table.
@NullMarked
package io.pgbaton.service.access;

import org.jspecify.annotations.NullMarked;
