/** The connection to the log store, through Spring Data MongoDB. */
@NullMarked
package io.aion.spring.mongo;

import org.jspecify.annotations.NullMarked;
