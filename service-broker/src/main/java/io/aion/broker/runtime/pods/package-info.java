/** The health of AION's own pods on Kubernetes. */
@NullMarked
package io.aion.broker.runtime.pods;

import org.jspecify.annotations.NullMarked;
