/// The reports that agents send about their nodes. Each was true when it was sent; consumers must consider its age.
@NullMarked
package io.pgbaton.contracts.report;

import org.jspecify.annotations.NullMarked;
