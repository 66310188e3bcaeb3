/** Tests with generated pipelines that a broken sensor decides nothing. {@code BrokenSensorOracle} states the property. */
@NullMarked
package io.aion.rules.sensors;

import org.jspecify.annotations.NullMarked;
