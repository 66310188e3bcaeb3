/** The programs that travel from a master to its workers, kept by content. The service broker and send-anything share the store. */
@NullMarked
package io.aion.spring.programs;

import org.jspecify.annotations.NullMarked;
