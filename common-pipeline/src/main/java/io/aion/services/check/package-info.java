/** The faults that only the whole file shows, such as an edge to a microservice that does not exist. */
@NullMarked
package io.aion.services.check;

import org.jspecify.annotations.NullMarked;
