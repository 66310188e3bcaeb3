/** The audit log: who did what on this device. */
@NullMarked
package io.aion.spring.audit;

import org.jspecify.annotations.NullMarked;
