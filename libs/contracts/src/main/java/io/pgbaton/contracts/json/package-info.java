/// The wire format: one JSON object per record, with the record type in the property `type`.
@NullMarked
package io.pgbaton.contracts.json;

import org.jspecify.annotations.NullMarked;
