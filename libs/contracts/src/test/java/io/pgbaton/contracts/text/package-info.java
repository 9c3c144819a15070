/// Tests of text parsing and sanitizing.
@NullMarked
package io.pgbaton.contracts.text;

import org.jspecify.annotations.NullMarked;
