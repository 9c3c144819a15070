/// Tests of the shared service infrastructure.
@NullMarked
package io.pgbaton.service;

import org.jspecify.annotations.NullMarked;
