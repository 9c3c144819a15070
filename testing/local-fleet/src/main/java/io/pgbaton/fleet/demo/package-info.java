/// `./sandbox demo`: injects failures into a fleet, prints a timeline and checks the outcome.
@NullMarked
package io.pgbaton.fleet.demo;

import org.jspecify.annotations.NullMarked;
