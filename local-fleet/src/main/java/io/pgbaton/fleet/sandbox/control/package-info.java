/// The `./sandbox` commands that inject faults, restart components and switch over.
@NullMarked
package io.pgbaton.fleet.sandbox.control;

import org.jspecify.annotations.NullMarked;
