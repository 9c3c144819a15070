/// Infrastructure that the three services share: credentials, audit events, HTTP filters, metrics and the clock.
@NullMarked
package io.pgbaton.service;

import org.jspecify.annotations.NullMarked;
