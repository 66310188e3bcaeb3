/** Carries a worker's reports to its master, and its part of services.yml back. The service brokers decide. */
@NullMarked
package io.aion.fleet.workers;

import org.jspecify.annotations.NullMarked;
