/** The health of AION's own pods on Kubernetes. */
@NullMarked
package io.aion.broker.pods;

import org.jspecify.annotations.NullMarked;
