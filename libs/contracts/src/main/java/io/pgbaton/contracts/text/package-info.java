/// Parsing and sanitizing of text from untrusted sources.
@NullMarked
package io.pgbaton.contracts.text;

import org.jspecify.annotations.NullMarked;
