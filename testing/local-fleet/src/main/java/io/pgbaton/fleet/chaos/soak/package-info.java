/// `./bench soak`: a seeded schedule of overlapping faults on a busy database, and the checks of its history.
@NullMarked
package io.pgbaton.fleet.chaos.soak;

import org.jspecify.annotations.NullMarked;
