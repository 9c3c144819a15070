@org.jspecify.annotations.NullMarked
package io.pgbaton.service.access;
