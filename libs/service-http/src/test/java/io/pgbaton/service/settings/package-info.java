@org.jspecify.annotations.NullMarked
package io.pgbaton.service.settings;
