/** An AION on Kubernetes, reached by kubectl. */
@NullMarked
package io.aion.ctl.cluster;

import org.jspecify.annotations.NullMarked;
