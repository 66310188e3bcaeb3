/**
 * Diagnoses why an instance has no running pod. Only {@code PodExplainer} and {@code FactsReader} query Kubernetes. The
 * other classes are pure functions.
 */
@NullMarked
package io.aion.broker.kubernetes.explain;

import org.jspecify.annotations.NullMarked;
